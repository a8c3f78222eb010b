import {expect, test} from "vitest";
import {variadicProductFormula} from "../src/lib/engine/common-formulas.js";
import {buildEstimate, type Estimate, type Range} from "../src/lib/engine/estimates.js";
import {analyzeFailures} from "../src/lib/failure/failure.js";
import {generateConfigFiles} from "../src/lib/operations/config/files.js";
import {plan} from "../src/lib/plan/plan.js";
import type {ScenarioInput} from "../src/lib/scenario/fields.js";
import {decodedObjectHeapFormula, downsamplingFactorFormula} from "../src/lib/sizing/demand/demand.js";
import {fleetContextFor} from "./fleet-context.js";
import {catalog, reference} from "./library.js";
import {compare} from "./measurements/compare.js";
import {constant, predict} from "./measurements/measured.js";

/** Reports of others in the field: each lies within what the model says to the same load. */
function holds(what: string, reported: number, {low, high}: Estimate): void {
  expect([what, low <= reported, reported <= high, reported]).toEqual([what, true, true, reported]);
}
const estimate = ({low, plan: likely, high}: Range) => ({low, likely, high});
const known = (id: string) => constant(id, catalog);
const hub = (input: ScenarioInput) => {
  const {demand, bill} = plan({clusters: 1, layout: "single", ...input}, catalog);
  const [own] = demand.managementClusters;
  if (!own) throw new Error("no management cluster");
  return {own, bill};
};

test("azure-service-operator#2920: 125 definitions take an API server from 0.38 to 2.0 GB", () => {
  const each = predict(variadicProductFormula, known("heap-factor"), known("heap-per-crd"), 125);
  holds("MB for 125 definitions", 2_000 - 380, each);
});

test("kubernetes#124680: 10,000 Kustomizations of 1 KiB, served in three versions, take about 1 GiB", () => {
  const stored = (10_000 * 2 * 1_024) / 1e6; // as much again is managedFields, as with Cluster API's own
  const heap = predict(
    decodedObjectHeapFormula,
    3,
    known("heap-per-custom-byte"),
    stored,
    known("heap-per-native-byte"),
    0
  );
  holds("MB for 10,000 Kustomizations", 1_074, predict(variadicProductFormula, known("heap-factor"), heap));
});

test("kubernetes#142062: custom resources are held at 5.2 times their size, before the cache around them", () => {
  holds("times", 5.2, known("heap-per-custom-byte"));
});

const reports = compare(catalog, reference).filter(({rows}) => rows.some((row) => row.startsWith("fieldReports/")));
const NEAR = 25;

for (const {id, what, at, measured, unit, checks, within, errorPercent} of reports) {
  if (checks !== "checked") continue; // shown on its page, and no check
  test(`${id}: ${what}, ${at}, ${measured} ${unit}, lies within the range, or near the likely figure`, () => {
    expect([within, Math.abs(errorPercent) <= NEAR]).toContain(true);
  });
}

test("Thanos keeps 1.15 to 1.3 times the raw samples with all resolutions, and three times at a scrape of five minutes", () => {
  const times = (seconds: number) => predict(downsamplingFactorFormula, known("downsampled-aggregates"), seconds, 3);
  for (const reported of [1.17, 1.3]) holds("times", reported, times(30));
  for (const reported of [1.15, 1.25]) holds("times", reported, times(15));
  expect(times(3_600).likely).toBe(3);
  expect(predict(downsamplingFactorFormula, known("downsampled-aggregates"), 30, 1).high).toBe(1);
});

test("Aiven's Thanos takes 750 GB a day of more than 100,000 machines", () => {
  const fleet = {clusters: 4_000, machines: 100_000, provider: "metal3", centraliseMetrics: true} as const;
  const kept = (objectRetentionDays: number) => plan({...fleet, objectRetentionDays}, catalog).totals.objectTB;
  const [before, after] = [estimate(kept(30)), estimate(kept(31))];
  holds(
    "TB a day",
    0.75,
    buildEstimate((level) => after[level] - before[level])
  );
});

test("440 hosted clusters ran on 348 workers of 16 cores", () => {
  const {bill} = hub({clusters: 440, controlPlaneMachines: 0, hostedControlPlanes: "hypershift"});
  const line = bill.find(({role}) => role === "hosted-control-planes");
  if (!line) throw new Error("no line for hosted control planes");
  expect(line.vcpu.plan).toBe(16);
  holds("nodes", 348, {low: line.nodes.low, likely: line.nodes.plan, high: line.nodes.high});
});

test("Argo CD and Flux asked for what kubara and kustomize-controller's issues 801 and 1111 say", () => {
  const asked = (platform: "argo-cd" | "flux", clusters: number, applicationsPerCluster: number) => {
    const fleet = {clusters, machines: clusters, controlPlaneMachines: 1, platform, applicationsPerCluster} as const;
    const found = plan(fleet, catalog).platform?.parts.find(({id}) => id === platform);
    if (!found) throw new Error(`no part for ${platform}`);
    return {vcpu: estimate(found.vcpu), memoryGiB: estimate(found.memoryGiB)};
  };
  // 300, 600 and 900 applications with 6,000, 10,000 and 16,000 cached objects
  for (const [clusters, cores, gib] of [
    [50, 0.8, 4.25],
    [100, 2.25, 11.5],
    [150, 19, 77.5]
  ] as const) {
    holds(`cores for ${clusters} clusters`, cores, asked("argo-cd", clusters, 6).vcpu);
    holds(`GiB for ${clusters} clusters`, gib, asked("argo-cd", clusters, 6).memoryGiB);
  }
  holds("GiB with 184 Kustomizations, 20 at once", 7.1, asked("flux", 184, 1).memoryGiB);
  holds("GiB with 12 Kustomizations", 3.2, asked("flux", 12, 1).memoryGiB);
});

test("AWS: Argo CD took 40 to 53 minutes to sync 10,000 applications, and 11 with a client limit of 200", () => {
  const fleet = {clusters: 97, machines: 970, platform: "argo-cd", applicationsPerCluster: 103} as const;
  const sync = plan(fleet, catalog).platform?.syncMinutes;
  if (!sync) throw new Error("no time to sync");
  for (const reported of [40, 45, 53]) holds("minutes", reported, sync.byDefault);
  holds("minutes, tuned", 11, sync.tuned);
});

test("ARO-HCP pull request 5243: routers of 100 hosted control planes take 43 to 45 nodes on Azure", () => {
  const fleet = {clusters: 100, machines: 300, controlPlaneMachines: 0, hostedControlPlanes: "hypershift"} as const;
  const nodes = (provider: "azure" | "aws") =>
    hub({...fleet, provider}).bill.find(({role}) => role === "hosted-control-planes")?.nodes.low;
  expect([nodes("azure"), (nodes("aws") ?? 0) < 43]).toEqual([44, true]);
});

test("EKS Anywhere issue 3522: all ten clusters at once need 20 more machines", () => {
  const {notices} = plan({clusters: 10, machines: 100, provider: "vsphere"}, catalog);
  expect(notices.find(({code}) => code === "managers-upgrade")?.message).toContain(
    "Reserve surge capacity for 20 machines"
  );
});

test("Google supports 100 clusters of ten nodes in an admin cluster, and Microsoft 32 on an Azure Local", () => {
  const managers = (platform: "gdc" | "aks-local" | "cluster-api", clusters: number) =>
    plan({clusters, machines: 10 * clusters, provider: "metal3", platform}, catalog).management.clusters;
  expect([managers("gdc", 100), managers("gdc", 101), managers("aks-local", 33)]).toEqual([1, 2, 2]);
  expect(managers("cluster-api", 101)).toBe(1);
});

test("eight clusters on hosts that are there need three small machines", () => {
  const {bill, bought} = plan({clusters: 8, provider: "vsphere"}, catalog);
  expect(bill.map(({nodes, vcpu, memoryGiB}) => [nodes.plan, vcpu.plan, memoryGiB.plan])).toEqual([[3, 4, 16]]);
  expect(bought?.totals.instances.plan ?? 3).toBe(3);
});

const gitops = {provider: "aws", platform: "argo-cd", layout: "single", managementClusters: 1} as const;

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
    /Argo CD .* up to 100 GiB\. .* not modeled/
  ],
  [
    "kustomize-controller issue 1111",
    {clusters: 184, platform: "flux"},
    "flux-at-once",
    /assumes the default Flux settings.* --concurrent=20/
  ],
  [
    "Thanos issue 6118",
    {clusters: 15, centraliseMetrics: true},
    "series-not-measured",
    /excludes .* Thanos Receive replicas/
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
])("who would meet what %s reports is warned, and told what is not counted", (_, input, code, words) => {
  const said = (fleet: ScenarioInput) =>
    plan(fleet, catalog).notices.flatMap((one) => (one.code === code ? one.message : []));
  expect(said(input)).toContainEqual(expect.stringMatching(words));
  expect(said({...gitops, clusters: 8})).toEqual([]);
});

test("Cluster API issues 3770 and 5957: plan and configuration say not to restore its objects by Velero", () => {
  const fleet = {clusters: 2, machines: 12, provider: "metal3", platform: "cluster-api"} as const;
  expect(analyzeFailures(plan(fleet, catalog), catalog).note).toContain(
    "Velero restores have caused machines to be replaced"
  );
  const readme = generateConfigFiles(fleetContextFor(fleet), ["velero"]).find(({path}) => path === "backup/README.md");
  expect(readme?.text).toContain("Do not restore Cluster API objects with Velero");
});

// No check of the figure: the report does not tell the limit with which the manager was killed.
test("Cluster API issue 4533: with 190 clusters and 950 machines the limit of the core manager holds its high end", () => {
  const context = fleetContextFor({clusters: 190, machines: 950, provider: "vsphere", platform: "cluster-api"});
  const values = generateConfigFiles(context).flatMap((file) => file.values);
  const limit = values.find(({of, name}) => of === "capi-controller-manager" && name.endsWith("limits.memory"));
  const [core] = context.plan.demand.managementClusters[0]?.controllers ?? [];
  expect(Number.parseInt(String(limit?.value), 10) / 1_024).toBeGreaterThan(core?.memoryGiB.high ?? Number.NaN);
});
