import {describe, expect, test} from "vitest";
import {compare} from "../src/evidence/compare.js";
import {constant, predict} from "../src/evidence/measured.js";
import {analyzeZoneClusterAndRegionOutages} from "../src/lib/analyses/failure/failure.js";
import {variadicProductFormula} from "../src/lib/common/engine/common-formulas.js";
import {buildLowLikelyHigh, type LowLikelyHigh, type LowPlanHigh} from "../src/lib/common/engine/estimates.js";
import type {ScenarioInput} from "../src/lib/inputs/scenario/fields.js";
import {apiServerCacheHeapMBFormula} from "../src/lib/model/demand/demand.js";
import {plan} from "../src/lib/model/plan/plan.js";
import {listNotices} from "../src/lib/notices/plan-notices.js";
import {generateConfigFiles} from "../src/operations/config/files.js";
import {fleetContextFor} from "./support/fleet-context.js";
import {catalog, reference} from "./support/library.js";

/** Asserts that a publicly reported value is within the model's range for the same load. */
function expectInRange(what: string, reported: number, {low, high}: LowLikelyHigh): void {
  expect([what, low <= reported, reported <= high, reported]).toEqual([what, true, true, reported]);
}
const estimate = ({low, plan: likely, high}: LowPlanHigh) => ({low, likely, high});
const parameter = (id: string) => constant(id, catalog);
const hub = (input: ScenarioInput) => {
  const {demand, bill} = plan({clusters: 1, layout: "single", ...input}, catalog);
  const [hubDemand] = demand.managementClusters;
  if (!hubDemand) throw new Error("no management cluster");
  return {own: hubDemand, bill};
};

describe("the model, compared with public reports from production,", () => {
  test("predicts API server memory for 125 CRDs (azure-service-operator#2920)", () => {
    const each = predict(variadicProductFormula, parameter("heap-factor"), parameter("heap-per-crd"), 125);

    // The report shows API server memory rising from 0.38 GB to 2.0 GB.
    expectInRange("MB for 125 definitions", 2_000 - 380, each);
  });

  test("predicts API server memory for 10,000 Kustomizations (kubernetes#124680)", () => {
    // The report has 1 KiB objects in three API versions using about 1 GiB. managedFields doubles their size, as it
    // does for Cluster API objects.
    const stored = (10_000 * 2 * 1_024) / 1e6;
    const heap = predict(
      apiServerCacheHeapMBFormula,
      3,
      parameter("heap-per-custom-byte"),
      stored,
      parameter("heap-per-native-byte"),
      0
    );
    expectInRange(
      "MB for 10,000 Kustomizations",
      1_074,
      predict(variadicProductFormula, parameter("heap-factor"), heap)
    );
  });

  test("predicts a range that includes the reported 5.2× memory overhead of custom resources (kubernetes#142062)", () => {
    expectInRange("times", 5.2, parameter("heap-per-custom-byte"));
  });

  const reports = compare(catalog, reference).filter(({rows}) => rows.some((row) => row.startsWith("fieldReports/")));
  const TOLERANCE_PERCENT = 25;

  for (const {id, what, at, measured, unit, checks, within, errorPercent} of reports) {
    // Some reports are displayed for reference only.
    if (checks !== "checked") continue;
    test(`predicts ${what} at ${at} within its estimated range or 25% (${id}: ${measured} ${unit})`, () => {
      expect([within, Math.abs(errorPercent) <= TOLERANCE_PERCENT]).toContain(true);
    });
  }

  test.each(["kubeone-autoscaler", "thanos-query-incident"])("shows that %s used more memory than planned", (id) => {
    expect(reports.find((row) => row.id === `report-${id}`)?.errorPercent).toBeLessThan(0);
  });

  // These reports set the high estimates, so they guard against regressions but are not independent checks.
  test.each([
    "argo-repo-server-185",
    "argo-repo-server-340",
    "argo-repo-server-900",
    "maestro-works",
    "rancher-memory",
    "kubefleet-api-cpu",
    "kubefleet-api-memory",
    "openshift-disk-100"
  ])("covers %s with the high estimate, but not with the likely one", (id) => {
    const report = reports.find((row) => row.id === `report-${id}`);
    expect(report?.within).toBe(true);
    expect(report?.errorPercent).toBeLessThan(0);
  });

  test("adds the 11 GB that KubeFleet's hub agent used for 200,000 objects to Open Cluster Management", () => {
    const memoryGiB = (ocm: number) => {
      const fleet = {clusters: 1_000, machines: 1_000, controlPlaneMachines: 0, layout: "single"} as const;
      const {platform} = plan({...fleet, platform: "cluster-api", components: {ocm: 1}, tenants: {ocm}}, catalog);
      return platform?.parts.find(({id}) => id === "ocm")?.memoryGiB.plan ?? Number.NaN;
    };
    expect((memoryGiB(200) - memoryGiB(0)) * 1.073741824).toBeCloseTo(11.2 - 0.234, 1);
  });

  test.each(["rancher", "palette", "acm"] as const)("gives the usage of %s a range", (platform) => {
    const part = plan({clusters: 83, provider: "vsphere", platform}, catalog).platform?.parts.find(
      ({id}) => id === platform
    );
    expect(part?.memoryGiB.low).toBeLessThan(part?.memoryGiB.plan ?? Number.NaN);
    expect(part?.memoryGiB.high).toBeGreaterThan(part?.memoryGiB.plan ?? Number.NaN);
  });

  test("predicts the storage overhead of Thanos downsampling", () => {
    const stored = (scrapeSeconds: number, resolutions: number) =>
      hub({scrapeSeconds, resolutions, tieredRetention: false}).own.objectStorageTB;
    const times = (seconds: number) =>
      buildLowLikelyHigh((level) => stored(seconds, 3)[level] / stored(seconds, 1)[level]);
    for (const reported of [1.17, 1.3]) expectInRange("times", reported, times(30));
    for (const reported of [1.15, 1.25]) expectInRange("times", reported, times(15));
    // Downsampled data is never larger than the raw data.
    expect(stored(300, 2).likely / stored(300, 1).likely).toBeCloseTo(2, 9);
  });

  test("predicts Aiven's 750 GB/day of Thanos data for 100,000 machines", () => {
    const fleet = {clusters: 4_000, machines: 100_000, provider: "metal3", centraliseMetrics: true} as const;
    const kept = (objectRetentionDays: number) => plan({...fleet, objectRetentionDays}, catalog).totals.objectTB;
    const before = estimate(kept(30));
    const after = estimate(kept(31));
    expectInRange(
      "TB a day",
      0.75,
      buildLowLikelyHigh((level) => after[level] - before[level])
    );
  });

  test("predicts a range that includes the 348 worker nodes reported for 440 hosted control planes", () => {
    const {bill} = hub({clusters: 440, controlPlaneMachines: 0, hostedControlPlanes: "hypershift"});
    const line = bill.find(({role}) => role === "hosted-control-planes");
    if (!line) throw new Error("no line for hosted control planes");
    expect(line.vcpu.plan).toBe(16);
    expectInRange("nodes", 348, {low: line.nodes.low, likely: line.nodes.plan, high: line.nodes.high});
  });

  test("predicts ranges that include reported Argo CD and Flux resource usage (kubara, kustomize-controller#801 and #1111)", () => {
    const estimateUsage = (platform: "argo-cd" | "flux", clusters: number, applicationsPerCluster: number) => {
      const fleet = {clusters, machines: clusters, controlPlaneMachines: 1, platform, applicationsPerCluster} as const;
      const found = plan(fleet, catalog).platform?.parts.find(({id}) => id === platform);
      if (!found) throw new Error(`no part for ${platform}`);
      return {vcpu: estimate(found.vcpu), memoryGiB: estimate(found.memoryGiB)};
    };
    // The reports have 300, 600 and 900 applications with 6,000, 10,000 and 16,000 cached objects.
    for (const [clusters, cores, gib] of [
      [50, 0.8, 4.25],
      [100, 2.25, 11.5],
      [150, 19, 77.5]
    ] as const) {
      expectInRange(`cores for ${clusters} clusters`, cores, estimateUsage("argo-cd", clusters, 6).vcpu);
      expectInRange(`GiB for ${clusters} clusters`, gib, estimateUsage("argo-cd", clusters, 6).memoryGiB);
    }
    expectInRange("GiB with 184 Kustomizations, 20 at once", 7.1, estimateUsage("flux", 184, 1).memoryGiB);
    expectInRange("GiB with 12 Kustomizations", 3.2, estimateUsage("flux", 12, 1).memoryGiB);
  });

  test("predicts AWS's default and tuned Argo CD sync times for 10,000 applications", () => {
    const fleet = {clusters: 97, machines: 970, platform: "argo-cd", applicationsPerCluster: 103} as const;
    // Each of AWS's applications was one ConfigMap.
    const sync = plan({...fleet, objectsPerApplication: 1}, catalog).platform?.syncMinutes;
    if (!sync) throw new Error("no time to sync");
    for (const reported of [40, 45, 53]) expectInRange("minutes", reported, sync.byDefault);
    expectInRange("minutes, tuned", 11, sync.tuned);
  });

  test("predicts 43 to 45 Azure nodes for 100 hosted control planes (ARO-HCP#5243)", () => {
    const fleet = {clusters: 100, machines: 300, controlPlaneMachines: 0, hostedControlPlanes: "hypershift"} as const;
    const nodes = (provider: "azure" | "aws") =>
      hub({...fleet, provider}).bill.find(({role}) => role === "hosted-control-planes")?.nodes.low;
    expect([nodes("azure"), (nodes("aws") ?? 0) < 43]).toEqual([44, true]);
  });

  test("reserves 20 surge machines to upgrade 10 clusters (EKS Anywhere#3522)", () => {
    const notices = listNotices(plan({clusters: 10, machines: 100, provider: "vsphere"}, catalog));
    expect(notices.find(({code}) => code === "managers-upgrade")?.message).toContain(
      "Reserve surge capacity for 20 machines"
    );
  });

  test("adds a management cluster above 100 clusters on Google Distributed Cloud or 32 on Azure Local", () => {
    const managers = (platform: "gdc" | "aks-local" | "cluster-api", clusters: number) =>
      plan({growthPercent: 0, clusters, machines: 10 * clusters, provider: "metal3", platform}, catalog).management
        .clusters;
    expect([managers("gdc", 100), managers("gdc", 101), managers("aks-local", 33)]).toEqual([1, 2, 2]);
    expect(managers("cluster-api", 101)).toBe(1);
  });

  test("sizes the management cluster for eight vSphere clusters at three small VMs", () => {
    // Four vCPU run the load with one node down, but leave no headroom.
    const {bill, provisioned} = plan({clusters: 8, provider: "vsphere", vmSizes: ["any"]}, catalog);
    expect(bill.map(({nodes, vcpu, memoryGiB}) => [nodes.plan, vcpu.plan, memoryGiB.plan])).toEqual([[3, 5, 16]]);
    expect(plan({clusters: 8, provider: "vsphere", headroomPercent: 0}, catalog).bill[0]?.vcpu.plan).toBe(4);
    expect(provisioned?.totals.instances.plan ?? 3).toBe(3);
  });
});

const gitops = {provider: "aws", platform: "argo-cd", layout: "single", managementClusters: 1} as const;

describe("the planner, given a publicly reported problem,", () => {
  test.each<[string, ScenarioInput, string, RegExp]>([
    [
      "cert-manager issue 3748",
      {...gitops, clusters: 4_000, machines: 70_796},
      "part-memory",
      /cert-manager .* up to 8\.\d/
    ],
    [
      "Kubermatic issue 15666",
      {...gitops, clusters: 300},
      "part-memory",
      /Kyverno's memory .* exceeds the default limit in the Helm chart/
    ],
    [
      "Snapp's operator",
      {...gitops, clusters: 100, tenants: {own: 335}, ownTenant: {meanKB: 8}},
      "part-memory",
      /operators can use 4\.\d/
    ],
    [
      "kubara",
      {...gitops, clusters: 150, applicationsPerCluster: 6},
      "part-memory",
      /Argo CD .* high estimate is 108 GiB\. .* not modeled/
    ],
    [
      "kustomize-controller issue 1111",
      {clusters: 184, platform: "flux"},
      "flux-at-once",
      /Flux's memory .* --concurrent=20/
    ],
    ["Thanos issue 6118", {clusters: 15, centraliseMetrics: true}, "series-not-measured", /includes every replica/],
    [
      "OpenShift's Prometheus measurements",
      {clusters: 1, machines: 100, centraliseMetrics: true, metricsFilter: "all"},
      "series-not-measured",
      /memory \([\d.]+ GB\) and disk \([\d.]+ GB\) .* range is [\d,]+ to [\d,]+/
    ],
    [
      "Kyma's 6,000 objects",
      {clusters: 100, tenants: {own: 60}},
      "own-pace-unknown",
      /does not check their throughput .* With 6,000 .* 0\.1 s/
    ],
    [
      "backup-restore-operator issue 242",
      {clusters: 60, platform: "rancher"},
      "restore-stalls",
      /excludes stalled restores.* four days/
    ]
  ])("warns about the problem reported in %s", (_, input, code, pattern) => {
    const listMessages = (fleet: ScenarioInput) =>
      listNotices(plan(fleet, catalog)).flatMap((notice) => (notice.code === code ? notice.message : []));
    expect(listMessages(input)).toContainEqual(expect.stringMatching(pattern));
    expect(listMessages({...gitops, clusters: 8})).toEqual([]);
  });

  // Flux's benchmark upgrades 1,000 HelmReleases in 8 minutes. Of 20 applications per cluster, 9 are HelmReleases.
  test("advises sharding Flux once a fleet-wide change takes more than 10 minutes (flux-benchmark)", () => {
    const getMessage = (clusters: number) =>
      listNotices(plan({...gitops, platform: "flux", clusters}, catalog)).find(({code}) => code === "flux-at-once")
        ?.message;
    expect(getMessage(130)).toMatch(/^Monitor/);
    expect(getMessage(480)).toMatch(/^Shard Flux.* 35 min/);
    // 2,600 applications take 0.46 CPU seconds each, on 0.35 + 2,600 × 0.00029 cores.
    expect(getMessage(130)).toMatch(/every application takes about 18 min/);
  });

  test("warns against restoring with Velero (Cluster API#3770 and #5957)", () => {
    const fleet = {clusters: 2, machines: 12, provider: "metal3", platform: "cluster-api"} as const;
    expect(analyzeZoneClusterAndRegionOutages(plan(fleet, catalog), catalog).note).toContain(
      "a Velero restore can trigger machine replacement"
    );
    const readme = generateConfigFiles(fleetContextFor(fleet), ["velero"]).find(
      ({path}) => path === "backup/README.md"
    );
    expect(readme?.text).toContain("Do not restore Cluster API objects with Velero");
  });

  // The report does not give the limit at which the manager was killed, so this checks only against our own estimate.
  test("sets the core controller's memory limit above its highest estimated usage (Cluster API#4533)", () => {
    const context = fleetContextFor({clusters: 190, machines: 950, provider: "vsphere", platform: "cluster-api"});
    const values = generateConfigFiles(context).flatMap((file) => file.values);
    const limit = values.find(({of, name}) => of === "capi-controller-manager" && name.endsWith("limits.memory"));
    const [core] = context.plan.demand.managementClusters[0]?.controllers ?? [];
    expect(Number.parseInt(String(limit?.value), 10) / 1_024).toBeGreaterThan(core?.memoryGiB.high ?? Number.NaN);
  });
});
