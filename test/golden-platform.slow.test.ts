import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {explain} from "../src/lib/analyses/explain/explain.js";
import type {LowPlanHigh} from "../src/lib/common/engine/estimates.js";
import {toNumberBranchingOnSamples} from "../src/lib/common/engine/value.js";
import type {ScenarioInput} from "../src/lib/inputs/scenario/fields.js";
import type {Explanation} from "../src/lib/model/base/explanation.js";
import {withoutOrder} from "../src/lib/model/plan/bom-plan.js";
import {type Plan, plan} from "../src/lib/model/plan/plan.js";
import {listNotices} from "../src/lib/notices/plan-notices.js";
import {catalog, reference} from "./support/library.js";
import {scenario} from "./support/scenarios.js";
import {tries} from "./support/tries.js";

const planOf = (input: ScenarioInput) => plan(input, catalog);
const totalSize = ({totals}: Plan) => ({vcpu: totals.vcpu.plan, memoryGiB: totals.memoryGiB.plan});
const listComponents = ({platform}: Plan) => {
  if (!platform) throw new Error("no platform");
  return platform.parts;
};
const sumUsage = (parts: NonNullable<Plan["platform"]>["parts"], key: "vcpu" | "memoryGiB") =>
  parts.reduce((sum, part) => sum + part[key].plan, 0);

interface Size {
  readonly vcpu: number;
  readonly memoryGiB: number;
}

/** Asserts that a planned size is at least the known size, and at most `times` that size. */
function expectCovers(what: string, ours: Size, known: Size, times: number): void {
  for (const key of ["vcpu", "memoryGiB"] as const) {
    const ratio = ours[key] / known[key];
    expect([what, key, ratio, ratio >= 1 && ratio <= times]).toEqual([what, key, ratio, true]);
  }
}

describe("platform sizing, compared with published sizes,", () => {
  // Nutanix Kubernetes Platform guide 2.17, Table 67: 3 × 4 vCPU/16 GiB and 4 × 8/32, before the first workload
  // cluster.
  test("adds one worker to Nutanix's required size for NKP Pro and Ultimate, which is not N+1", () => {
    for (const clusters of [1, 12]) {
      const planned = planOf({clusters});
      expect(totalSize(planned)).toEqual({vcpu: 44 + 8, memoryGiB: 176 + 32});
      expect(planned.bill.map(({nodes, vcpu, memoryGiB}) => [nodes.plan, vcpu.plan, memoryGiB.plan])).toEqual([
        [3, 4, 16],
        [5, 8, 32]
      ]);
      expect(planned.platform).toMatchObject({id: "nkp", minimum: {vcpu: 44, memoryGiB: 176, source: "nkp-guide"}});
    }
  });

  // The plan reads its sizes from these same rows, so this is not an independent check.
  test("uses the vendor's published sizes for Rancher and Palette", () => {
    const published = reference.otherSystems.filter(({system}) => system === "Rancher");
    expect(published).toHaveLength(3);
    for (const {clusters = 0, machines, vcpu, memoryGiB} of published)
      expect(
        totalSize(planOf({growthPercent: 0, clusters: clusters ?? 0, machines: machines ?? 0, platform: "rancher"}))
      ).toEqual({
        vcpu,
        memoryGiB
      });
    const workers = (clusters: number) => {
      const {bill} = planOf({growthPercent: 0, clusters, machines: 10 * clusters, platform: "palette"});
      return bill.filter(({role}) => role === "platform").map(({total}) => [total.vcpu.plan, total.memoryGiB.plan]);
    };
    expect([100, 300, 500].map(workers)).toEqual([[[24, 48]], [[48, 96]], [[96, 192]]]);
  });

  // rancher/dartboard, December 2023, used 6 cores with 100 clusters and 300 nodes. rancher/docs issue 3153 used 1.66
  // cores and 9.1 GiB with 5 clusters and 93 nodes, on unstable machines with 2 vCPU and 4 GB.
  test("sizes Rancher nodes above publicly measured usage", () => {
    const nodes = (clusters: number, machines: number) => totalSize(planOf({clusters, machines, platform: "rancher"}));
    expect(nodes(100, 300).vcpu).toBeGreaterThan(6);
    expect(nodes(5, 93).vcpu).toBeGreaterThan(3 * 2);
    expect(nodes(5, 93).memoryGiB).toBeGreaterThan(3 * 4);
  });

  // stolostron/capacity-planning, 22 August 2023, measured hub usage with single-node clusters. The model is fitted to
  // the points at 1, 501 and 3,501 clusters; the others are held out.
  test("sizes a Red Hat ACM hub at 1 to 2.5 times its measured usage", () => {
    const known = new Set(catalog.platformUse.map(({clusters}) => clusters));
    const heldOut = reference.acmHub.filter(({clusters}) => !known.has(clusters));
    expect(heldOut.map(({clusters}) => clusters)).toEqual([1_001, 1_501, 2_001, 2_501, 3_001, 3_619]);
    for (const {clusters, hubCores, hubMemoryGB} of heldOut) {
      const planned = planOf({
        clusters,
        machines: clusters,
        controlPlaneMachines: 1,
        platform: "acm",
        layout: "single",
        managementClusters: 1
      });
      expectCovers(`${clusters} clusters`, totalSize(planned), {vcpu: hubCores, memoryGiB: hubMemoryGB}, 2.5);
    }
  });

  // cnoe.io, 21 November 2023: 10,000 applications in 500 clusters fill one machine of 8 vCPU and 32 GB, 30,000 fill
  // two, and 50,000 fill three. The model is fitted to the first and last points; 30,000 is held out.
  test("predicts Argo CD's measured usage, whether it runs as the platform or alongside one", () => {
    const argoCd = (input: ScenarioInput) => {
      const planned = planOf({clusters: 500, machines: 500, layout: "single", managementClusters: 1, ...input});
      const found = listComponents(planned).filter(({id}) => id === "argo-cd");
      expect(found).toHaveLength(1);
      return {vcpu: sumUsage(found, "vcpu"), memoryGiB: sumUsage(found, "memoryGiB")};
    };
    const platform = argoCd({platform: "argo-cd", applicationsPerCluster: 60});
    expectCovers("30,000 applications", platform, {vcpu: 16, memoryGiB: 64}, 2.5);
    expect(argoCd({platform: "argo-cd", tenants: {"argo-cd": 60}})).toEqual(platform);
    expect(argoCd({platform: "nkp", tenants: {"argo-cd": 60}})).toEqual(platform);
    expectCovers("10,000, taken for the line", argoCd({platform: "argo-cd"}), {vcpu: 8, memoryGiB: 32}, 2.5);
  });
});

describe("platform sizing", () => {
  test("yields at least six different hardware totals as the fleet grows from 10 to 2,000 clusters", () => {
    const sizes = new Map<string, Plan>();
    for (let clusters = 10; clusters <= 2_000; clusters += 10) {
      const planned = planOf({clusters, layout: "single"});
      const {vcpu, memoryGiB} = totalSize(planned);
      if (!sizes.has(`${vcpu} ${memoryGiB}`)) sizes.set(`${vcpu} ${memoryGiB}`, planned);
    }
    expect(sizes.size - 1).toBeGreaterThanOrEqual(5);
    for (const planned of sizes.values())
      expect(explain(withoutOrder(planned), catalog, "bill.mc1-platform.nodes.plan").substituted).toMatch(
        /^max\(4, \d+, \d+, \d+\)/
      );
  });

  test("sizes plain Cluster API at five VMs for up to 200 clusters", () => {
    for (const clusters of [1, 60, 200]) {
      const planned = planOf({clusters, platform: "cluster-api"});
      expect([planned.totals.nodes.plan, planned.totals.vcpu.plan, planned.totals.memoryGiB.plan]).toEqual([5, 20, 80]);
      expect(listComponents(planned).filter(({group}) => group === "platform")).toEqual([]);
    }
  });

  test("defaults to NKP on Nutanix and to Argo CD on other providers", () => {
    const id = (input: ScenarioInput) => planOf(input).platform?.id;
    expect([id({}), id({edition: "starter"}), id({edition: "ultimate"})]).toEqual(["nkp", "nkp-starter", "nkp"]);
    expect([id({provider: "aws"}), id({provider: "metal3"})]).toEqual(["argo-cd", "argo-cd"]);
    expect(id({provider: "aws", platform: "flux"})).toBe("flux");
    expect(id({basis: "guide"})).toBeUndefined();
  });

  test("uses the user's count of each component, such as two Vaults or no Ceph", () => {
    const base = listComponents(planOf({}));
    const changed = listComponents(planOf({components: {harbor: 1, vault: 2, "nkp-ceph": 0}}));
    const [vault] = changed.filter(({id}) => id === "vault");
    // There are two installations of three servers at 250m each.
    expect(vault?.vcpu.plan).toBe(2 * 3 * 0.25);
    const ids = new Set(changed.map(({id}) => id));
    expect([ids.has("harbor"), ids.has("nkp-ceph"), base.some(({id}) => id === "nkp-ceph")]).toEqual([
      true,
      false,
      true
    ]);
    expect(planOf({components: {harbor: 9}}).totals.vcpu.plan).toBeGreaterThan(planOf({}).totals.vcpu.plan);
  });

  test("fits the components of every platform on the planned nodes", async () => {
    const inOrder = ({low, plan, high}: LowPlanHigh) =>
      0 <= low && low <= plan && plan <= high && Number.isFinite(high);
    await fc.assert(
      fc.property(scenario, (input) => {
        const planned = planOf({...input, basis: "demand"});
        const parts = listComponents(planned);
        expect(parts.filter(({vcpu, memoryGiB}) => !inOrder(vcpu) || !inOrder(memoryGiB))).toEqual([]);
        // No node is large enough for an over-limit plan.
        if (planned.limits.some(({status}) => status === "over")) return;
        const managementLines = planned.bill.filter(
          ({managementCluster, role}) => managementCluster && role !== "hosted-control-planes"
        );
        for (const key of ["vcpu", "memoryGiB"] as const) {
          const nodes = managementLines.reduce((sum, {total}) => sum + total[key].plan, 0);
          // This notice means that even the largest nodes are too small.
          const hasWarning = listNotices(planned).some(({code}) => code === "nodes-too-small");
          if (!hasWarning) expect(sumUsage(parts, key)).toBeLessThanOrEqual(nodes);
        }
      }),
      {numRuns: tries(200)}
    );
  });

  test("traces a component's usage to its row in the data tables", () => {
    const planned = planOf({provider: "aws", clusters: 100});
    const inputs = (path: string): string[] => {
      const leaves = (at: Explanation): string[] =>
        at.terms
          ? at.terms.flatMap(leaves)
          : [at.cell ? `${at.cell.file} ${at.cell.row} ${at.cell.column}` : (at.field ?? "")];
      return leaves(explain(withoutOrder(planned), catalog, path));
    };
    expect(inputs("platform.parts.argo-cd.vcpu.plan")).toContain("platform/components.csv argo-cd coresPerObject");
    expect(inputs("platform.parts.velero.memoryGiB.high")).toEqual(["platform/components.csv velero memoryGiB"]);
    expect(inputs("bill.mc1-platform.nodes.plan")).toContain("platform/components.csv kyverno cores");
    const nkp = planOf({});
    expect(explain(withoutOrder(nkp), catalog, "platform.minimum.vcpu")).toMatchObject({
      value: 44,
      cell: {file: "platform/platforms.csv", row: "nkp"},
      source: "nkp-guide"
    });
    expect(
      toNumberBranchingOnSamples(explain(withoutOrder(nkp), catalog, "platform.parts.0.vcpu.plan"))
    ).toBeGreaterThan(0);
  });

  test("warns when the fleet exceeds the platform's published or measured scale", () => {
    const codes = (input: ScenarioInput) =>
      listNotices(planOf({layout: "single", managementClusters: 1, ...input})).flatMap(({code, message}) =>
        code.startsWith("platform-") ? [message] : []
      );
    expect(codes({clusters: 60})).toEqual([]);
    expect(codes({clusters: 400})[0]).toMatch(
      /^The platform's resource usage is an estimate\. The vendor publishes no scaling data for NKP Pro or Ultimate/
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
});
