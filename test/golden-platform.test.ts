import {csvParse} from "d3";
import fc from "fast-check";
import {expect, test} from "vitest";
import type {Range} from "../src/lib/engine/estimates.js";
import {toConcreteNumber} from "../src/lib/engine/value.js";
import {formatDetailedBomCsv} from "../src/lib/export/plan.js";
import {explain} from "../src/lib/plan/explain.js";
import {type Plan, plan} from "../src/lib/plan/plan.js";
import {splitUsageByBillLine} from "../src/lib/plan/roll-up.js";
import type {ScenarioInput} from "../src/lib/scenario/fields.js";
import {catalog, reference} from "./library.js";
import {scenario} from "./scenarios.js";
import {tries} from "./tries.js";

const planOf = (input: ScenarioInput) => plan(input, catalog);
const sizeOf = ({totals}: Plan) => ({vcpu: totals.vcpu.plan, memoryGiB: totals.memoryGiB.plan});
const partsOf = ({platform}: Plan) => {
  if (!platform) throw new Error("no platform");
  return platform.parts;
};
const sumOf = (parts: ReturnType<typeof partsOf>, key: "vcpu" | "memoryGiB") =>
  parts.reduce((sum, part) => sum + part[key].plan, 0);

interface Size {
  readonly vcpu: number;
  readonly memoryGiB: number;
}

/** A plan is not below a size that is known, and not so far above that one would not buy it. */
function covers(what: string, ours: Size, known: Size, times: number): void {
  for (const key of ["vcpu", "memoryGiB"] as const) {
    const ratio = ours[key] / known[key];
    expect([what, key, ratio, ratio >= 1 && ratio <= times]).toEqual([what, key, ratio, true]);
  }
}

// Nutanix Kubernetes Platform guide 2.17, Table 67: 3 × 4 vCPU/16 GiB and 4 × 8/32, before the first workload cluster.
test("NKP Pro and Ultimate take the size that Nutanix asks for, from the requests of their applications", () => {
  for (const clusters of [1, 20, 60]) {
    const planned = planOf({clusters});
    expect(sizeOf(planned)).toEqual({vcpu: 44, memoryGiB: 176});
    expect(planned.bill.map(({nodes, vcpu, memoryGiB}) => [nodes.plan, vcpu.plan, memoryGiB.plan])).toEqual([
      [3, 4, 16],
      [4, 8, 32]
    ]);
    expect(planned.platform).toMatchObject({id: "nkp", minimum: {vcpu: 44, memoryGiB: 176, source: "nkp-guide"}});
  }
});

// Requests of kommander-applications v2.17.1 with daemons and pods of Kubernetes, added up by hand: 20.8 cores on 7
// nodes, of which 16.9 with 27.2 GiB on the four workers.
test("the parts of NKP add up to what its applications ask for", () => {
  const parts = partsOf(planOf({clusters: 1}));
  const requested = parts.filter(({id, group}) => group !== "cluster-api" && id !== "kubelet");
  expect(Math.abs(sumOf(requested, "vcpu") / 20.8 - 1)).toBeLessThan(0.02);
  const daemons = requested.filter(({group}) => group === "node");
  const others = requested.filter(({group}) => group === "platform" || group === "monitoring");
  const onWorkers = (key: "vcpu" | "memoryGiB") => sumOf(others, key) + (sumOf(daemons, key) * 4) / 7;
  expect(onWorkers("vcpu")).toBeCloseTo(16.9, 1);
  expect(onWorkers("memoryGiB")).toBeCloseTo(27.2, 1);
});

// These sizes are the rows that the plan takes them from: shown to be the same, and no check of them.
test("Rancher and Palette take the sizes that their makers publish", () => {
  const published = reference.otherSystems.filter(({system}) => system === "Rancher");
  expect(published).toHaveLength(3);
  for (const {clusters = 0, machines, vcpu, memoryGiB} of published)
    expect(sizeOf(planOf({clusters: clusters ?? 0, machines: machines ?? 0, platform: "rancher"}))).toEqual({
      vcpu,
      memoryGiB
    });
  const workers = (clusters: number) => {
    const {bill} = planOf({clusters, machines: 10 * clusters, platform: "palette"});
    return bill.filter(({role}) => role === "platform").map(({total}) => [total.vcpu.plan, total.memoryGiB.plan]);
  };
  expect([100, 300, 500].map(workers)).toEqual([[[24, 48]], [[48, 96]], [[96, 192]]]);
});

// rancher/dartboard, December 2023: 6 cores in use with 100 clusters and 300 nodes; rancher/docs issue 3153: 1.66 cores
// and 9.1 GiB with 5 clusters and 93 nodes, on machines of 2 vCPU and 4 GB that were unstable.
test("Rancher's nodes carry what others measured on theirs", () => {
  const nodes = (clusters: number, machines: number) => sizeOf(planOf({clusters, machines, platform: "rancher"}));
  expect(nodes(100, 300).vcpu).toBeGreaterThan(6);
  expect(nodes(5, 93).vcpu).toBeGreaterThan(3 * 2);
  expect(nodes(5, 93).memoryGiB).toBeGreaterThan(3 * 4);
});

// stolostron/capacity-planning, 22 August 2023: use of the hub with clusters of one node. The line goes through the
// points of 1, 501 and 3,501 clusters; the others are kept out of it.
test("a hub of Red Hat ACM is not below its measured use, and at most 2.5 times above", () => {
  const known = new Set(catalog.platformUse.map(({clusters}) => clusters));
  const keptOut = reference.acmHub.filter(({clusters}) => !known.has(clusters));
  expect(keptOut.map(({clusters}) => clusters)).toEqual([1_001, 1_501, 2_001, 2_501, 3_001, 3_619]);
  for (const {clusters, hubCores, hubMemoryGB} of keptOut) {
    const planned = planOf({
      clusters,
      machines: clusters,
      controlPlaneMachines: 1,
      platform: "acm",
      layout: "single",
      managementClusters: 1
    });
    covers(`${clusters} clusters`, sizeOf(planned), {vcpu: hubCores, memoryGiB: hubMemoryGB}, 2.5);
  }
});

// cnoe.io, 21 November 2023: 10,000 applications in 500 clusters fill one machine of 8 vCPU and 32 GB, 30,000 two,
// 50,000 three. What an application takes is from the first and the last; 30,000 is kept out of it.
test("Argo CD takes what it was measured to need for 30,000 applications, as a platform and as a tenant", () => {
  const argoCd = (input: ScenarioInput) => {
    const planned = planOf({clusters: 500, machines: 500, layout: "single", managementClusters: 1, ...input});
    const found = partsOf(planned).filter(({id}) => id === "argo-cd");
    expect(found).toHaveLength(1);
    return {vcpu: sumOf(found, "vcpu"), memoryGiB: sumOf(found, "memoryGiB")};
  };
  const platform = argoCd({platform: "argo-cd", applicationsPerCluster: 60});
  covers("30,000 applications", platform, {vcpu: 16, memoryGiB: 64}, 2.5);
  expect(argoCd({platform: "argo-cd", tenants: {"argo-cd": 60}})).toEqual(platform);
  expect(argoCd({platform: "nkp", tenants: {"argo-cd": 60}})).toEqual(platform);
  covers("10,000, taken for the line", argoCd({platform: "argo-cd"}), {vcpu: 8, memoryGiB: 32}, 2.5);
});

test("a management cluster that grows from 10 to 2,000 clusters asks for more at least five times, and each time by a formula", () => {
  const sizes = new Map<string, Plan>();
  for (let clusters = 10; clusters <= 2_000; clusters += 10) {
    const planned = planOf({clusters, layout: "single"});
    const {vcpu, memoryGiB} = sizeOf(planned);
    if (!sizes.has(`${vcpu} ${memoryGiB}`)) sizes.set(`${vcpu} ${memoryGiB}`, planned);
  }
  expect(sizes.size - 1).toBeGreaterThanOrEqual(5);
  for (const planned of sizes.values())
    expect(explain(planned, catalog, "bill.mc1-platform.nodes.plan").substituted).toMatch(/^max\(4, ceil\(max\(/);
});

test("Cluster API alone is planned without a platform: 5 machines for up to 200 clusters", () => {
  for (const clusters of [1, 60, 200]) {
    const planned = planOf({clusters, platform: "cluster-api"});
    expect([planned.totals.nodes.plan, planned.totals.vcpu.plan, planned.totals.memoryGiB.plan]).toEqual([5, 20, 80]);
    expect(partsOf(planned).filter(({group}) => group === "platform")).toEqual([]);
  }
});

test("auto is NKP for Nutanix, in its edition, and a GitOps hub with Argo CD elsewhere", () => {
  const id = (input: ScenarioInput) => planOf(input).platform?.id;
  expect([id({}), id({edition: "starter"}), id({edition: "ultimate"})]).toEqual(["nkp", "nkp-starter", "nkp"]);
  expect([id({provider: "aws"}), id({provider: "metal3"})]).toEqual(["argo-cd", "argo-cd"]);
  expect(id({provider: "aws", platform: "flux"})).toBe("flux");
  expect(id({basis: "guide"})).toBeUndefined();
});

test("components are added and taken away, and a count multiplies them", () => {
  const base = partsOf(planOf({}));
  const changed = partsOf(planOf({components: {harbor: 1, vault: 2, "nkp-ceph": 0}}));
  const [vault] = changed.filter(({id}) => id === "vault");
  expect(vault?.vcpu.plan).toBe(2 * 3 * 0.25); // three servers of 250m, twice
  const ids = new Set(changed.map(({id}) => id));
  expect([ids.has("harbor"), ids.has("nkp-ceph"), base.some(({id}) => id === "nkp-ceph")]).toEqual([true, false, true]);
  expect(planOf({components: {harbor: 9}}).totals.vcpu.plan).toBeGreaterThan(planOf({}).totals.vcpu.plan);
});

test("the parts lie below the nodes that are asked for, each low, plan and high, with every platform", () => {
  const inOrder = ({low, plan, high}: Range) => 0 <= low && low <= plan && plan <= high && Number.isFinite(high);
  fc.assert(
    fc.property(scenario, (input) => {
      const planned = planOf({...input, basis: "demand"});
      const parts = partsOf(planned);
      expect(parts.filter(({vcpu, memoryGiB}) => !inOrder(vcpu) || !inOrder(memoryGiB))).toEqual([]);
      if (planned.limits.some(({status}) => status === "over")) return; // no node is large enough for them
      const own = planned.bill.filter(
        ({managementCluster, role}) => managementCluster && role !== "hosted-control-planes"
      );
      for (const key of ["vcpu", "memoryGiB"] as const) {
        const nodes = own.reduce((sum, {total}) => sum + total[key].plan, 0);
        const isTold = planned.notices.some(({code}) => code === "nodes-too-small"); // the largest are not large enough
        if (!isTold) expect(sumOf(parts, key)).toBeLessThanOrEqual(nodes);
      }
    }),
    {numRuns: tries(200)}
  );
});

test("the lines of the bill carry all parts of Cluster API and of the platform, in its CSV too", () => {
  for (const input of [{}, {clusters: 1_000}, {platform: "acm"}, {basis: "larger"}] as const) {
    const planned = planOf(input);
    const carried = [...splitUsageByBillLine(planned).values()];
    for (const key of ["vcpu", "memoryGiB"] as const) {
      const sum = carried.reduce((all, {clusterApi, platform}) => all + clusterApi[key] + platform[key], 0);
      expect(sum).toBeCloseTo(sumOf(partsOf(planned), key), 6);
    }
  }
  const [, workers] = csvParse(formatDetailedBomCsv(planOf({clusters: 1}), catalog, "").replace("\ufeff", ""));
  expect(Number(workers?.platform_vcpu)).toBeGreaterThan(10 * Number(workers?.cluster_api_vcpu));
});

test("explain() of a part ends at the row of its component", () => {
  const planned = planOf({provider: "aws", clusters: 100});
  const inputs = (path: string): string[] => {
    const leaves = (at: ReturnType<typeof explain>): string[] =>
      at.terms
        ? at.terms.flatMap(leaves)
        : [at.cell ? `${at.cell.file} ${at.cell.row} ${at.cell.column}` : (at.field ?? "")];
    return leaves(explain(planned, catalog, path));
  };
  expect(inputs("platform.parts.argo-cd.vcpu.plan")).toContain("platform/components.csv argo-cd coresPerObject");
  expect(inputs("platform.parts.velero.memoryGiB.high")).toEqual(["platform/components.csv velero memoryGiB"]);
  expect(inputs("bill.mc1-platform.nodes.plan")).toContain("platform/components.csv kyverno cores");
  const nkp = planOf({});
  expect(explain(nkp, catalog, "platform.minimum.vcpu")).toMatchObject({
    value: 44,
    cell: {file: "platform/platforms.csv", row: "nkp"},
    source: "nkp-guide"
  });
  expect(toConcreteNumber(explain(nkp, catalog, "platform.parts.0.vcpu.plan"))).toBeGreaterThan(0);
});

test("a plan says where its platform is larger than anybody measured or publishes", () => {
  const codes = (input: ScenarioInput) =>
    planOf({layout: "single", managementClusters: 1, ...input}).notices.flatMap(({code, message}) =>
      code.startsWith("platform-") ? [message] : []
    );
  expect(codes({clusters: 60})).toEqual([]);
  expect(codes({clusters: 400})[0]).toMatch(
    /^Resource usage for NKP Pro or Ultimate is estimated\. The vendor publishes no scaling data/
  );
  expect(codes({clusters: 600, machines: 600, platform: "rancher"})[0]).toMatch(
    /up to 500 clusters and 5,000 machines\. The largest management cluster has 600 clusters and 600 machines/
  );
  expect(codes({clusters: 4_000, machines: 4_000, platform: "acm"})[0]).toMatch(
    /Benchmarks cover up to 3,501 clusters/
  );
  expect(codes({clusters: 100, platform: "flux"})[0]).toMatch(
    /Flux are extrapolated\. Benchmarks cover up to 1,000 objects per management cluster/
  );
});
