import {pairs, range, sum} from "d3-array";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {type PriceBookId, priceBookIds} from "../../../../src/lib/inputs/catalog/price-books.js";
import type {Catalog} from "../../../../src/lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {findLargestManagementClusterDemand} from "../../../../src/lib/model/plan/hardware.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {summarizeBomTiers} from "../../../../src/lib/notices/tiers.js";
import {catalogs} from "../../../support/priced.js";
import {tries} from "../../../support/tries.js";

const share = fc.noBias(fc.integer({min: 0, max: 10_000})).map((x) => x / 10_000);
const fleets = fc.record({
  clusters: share.map((x) => Math.round(5 * 600 ** x)),
  density: fc.constantFrom(1, 3, 10, 25, 50),
  regions: fc.constantFrom(["a"], ["a", "b", "c"]),
  priceBook: fc.constantFrom(...priceBookIds),
  platform: fc.constantFrom("auto" as const, "argo-cd" as const, "cluster-api" as const, "rancher" as const),
  centraliseMetrics: fc.boolean(),
  metricsFilter: fc.constantFrom("filtered" as const, "all" as const)
});

/** Returns the vCPU of the largest node and the monthly cost of the most expensive node, including its disk. */
function largestNode({provisioned, cost}: Plan) {
  const lines = provisioned?.lines ?? [];
  const month = new Map(cost?.byLine.map((line) => [line.id, line.month.plan]));
  return {
    vcpu: Math.max(...lines.map(({vcpu}) => vcpu.plan)),
    month: Math.max(...lines.map(({lineId, count}) => (month.get(lineId) ?? 0) / count.plan))
  };
}

type Fleet = ScenarioInput & {readonly clusters: number; readonly density: number};

/**
 * Checks whether growth crosses a step that the plan announces in advance. Vendor-published sizes are such steps. So
 * is moving Prometheus off Rancher's servers, which do not shrink as a result. That move must happen at the
 * announced cluster count, and the other tiers must still grow slowly.
 */
function crossesAnnouncedStep(before: Plan, after: Plan, catalog: Catalog): boolean {
  const [sizes, metrics] = ["control-plane", "observability"].map((wanted) =>
    [before, after].map(({bill}) => bill.find(({role}) => role === wanted)?.vcpu.plan)
  );
  if (sizes?.[0] !== sizes?.[1]) return listNotices(before).some(({code}) => code === "platform-next-size");
  if (before.scenario.platform !== "rancher" || metrics?.[0] !== undefined || metrics?.[1] === undefined) return false;
  const row = summarizeBomTiers(withoutOrder(before), catalog).find(({id}) => id === "observability");
  expect(Number(row?.thresholdClusters) / Number(findLargestManagementClusterDemand(after)?.clusters)).toBeCloseTo(
    1,
    1
  );
  const others = ({provisioned}: Plan) =>
    sum(provisioned?.lines ?? [], ({lineId, count, vcpu}) =>
      /observability$/.test(lineId) ? 0 : count.plan * vcpu.plan
    );
  expect(others(after)).toBeLessThanOrEqual(1.05 * others(before) + largestNode(after).vcpu);
  return true;
}

/**
 * Asserts that 1% more clusters add at most 5% plus one node, and returns false if the growth crosses an announced
 * step. Below 100 clusters, one more cluster exceeds 1%, so the allowance is five times its share. Two tiers may
 * each gain a node, provided that no single cluster triggers both.
 */
function growsSlowly({density, ...input}: Fleet, priceBook: PriceBookId): boolean {
  const planned = (clusters: number) =>
    plan({...input, priceBook, clusters, machines: clusters * density}, catalogs[priceBook]);
  const end = Math.ceil(input.clusters * 1.01);
  const before = planned(input.clusters);
  const after = planned(end);
  if (before.management.clusters !== after.management.clusters) return false;
  if (crossesAnnouncedStep(before, after, catalogs[priceBook])) return false;
  const node = largestNode(after);
  const isWithin = (from: Plan, to: Plan, growthShare: number, nodes: number) => {
    const allowance = (all = 0, perNode = 0) => (1 + growthShare) * all + perNode * nodes * after.management.clusters;
    return (
      (to.cost?.month.plan ?? 0) <= allowance(from.cost?.month.plan, node.month) &&
      (to.provisioned?.totals.vcpu.plan ?? 0) <= allowance(from.provisioned?.totals.vcpu.plan, node.vcpu)
    );
  };
  const growthShare = Math.max(0.05, 5 / input.clusters);
  const addsNodesSeparately = () =>
    pairs(range(input.clusters, end + 1).map(planned)).every(([previous, next]) => isWithin(previous, next, 0.01, 1));
  if (!isWithin(before, after, growthShare, 1))
    expect(isWithin(before, after, growthShare, 2) && addsNodesSeparately()).toBe(true);
  return true;
}

const evenly = (names: readonly string[]) => names.map((name) => ({name, share: 1 / names.length}));

describe("plan() when the fleet grows slightly", () => {
  test("raises cost and vCPU by at most about 5% plus a node or two for 1% more clusters", async () => {
    let compared = 0;
    await fc.assert(
      fc.property(fleets, ({regions, priceBook, ...fleet}) => {
        if (growsSlowly({...fleet, regions: evenly(regions)}, priceBook)) compared++;
      }),
      {numRuns: tries(500, 60)}
    );
    expect(compared).toBeGreaterThan(0);
  });

  test.each<[string, Fleet, PriceBookId]>([
    [
      "a region has two heavily used management clusters",
      {clusters: 2_264, density: 25, platform: "argo-cd", regions: evenly(["a", "b", "c"])},
      "onprem"
    ],
    ["Prometheus and Thanos gain a shard", {clusters: 2_231, density: 3, centraliseMetrics: true}, "onprem"],
    [
      "a worker is added three clusters after a Prometheus node",
      {clusters: 863, density: 1, platform: "argo-cd", centraliseMetrics: true, metricsFilter: "all"},
      "onprem"
    ],
    [
      "a small Thanos outgrows its instances",
      {clusters: 258, density: 10, platform: "cluster-api", centraliseMetrics: true},
      "hetzner"
    ],
    [
      "a worker's high estimate outgrows its bundled disk",
      {clusters: 10, density: 50, platform: "cluster-api", centraliseMetrics: true, metricsFilter: "all"},
      "hetzner"
    ],
    ["metrics are unfiltered", {clusters: 830, density: 10, centraliseMetrics: true, metricsFilter: "all"}, "aws"]
  ])("adds at most one node at a time when %s", (_, fleet, priceBook) => {
    expect(growsSlowly(fleet, priceBook)).toBe(true);
  });

  test("moves Prometheus off Rancher's server nodes at the cluster count that the plan predicted", () => {
    const fleet = {
      clusters: 108,
      density: 25,
      platform: "rancher",
      lookahead: "first-period",
      seriesEstimate: "openshift",
      centraliseMetrics: true
    } as const;
    expect(growsSlowly({...fleet, regions: evenly(["a", "b", "c"])}, "onprem")).toBe(false);
    // This fleet uses Rancher's largest deployment size.
    expect(growsSlowly({...fleet, clusters: 428, density: 3}, "hetzner")).toBe(false);
  });

  test("warns about Rancher's next deployment size before it is needed", () => {
    const [before, after] = [300, 301].map((clusters) =>
      plan({clusters, machines: clusters, platform: "rancher", lookahead: "first-period"}, catalogs.onprem)
    );
    expect(listNotices(before ?? expect.unreachable()).find(({code}) => code === "platform-next-size")?.message).toBe(
      "Rancher needs its next deployment size above 300 clusters or 3,000 machines per management cluster. That size has 3 nodes with 16 vCPU and 64 GiB RAM each, up from 8 vCPU and 32 GiB."
    );
    expect([before, after].map((planned) => planned?.bill[0]?.vcpu.plan)).toEqual([8, 16]);
  });

  test("stores over 5× the metrics for a fleet with 15× the machines", () => {
    const [few, many] = [6_000, 90_000].map((machines) =>
      plan({clusters: 1_800, machines, provider: "metal3", centraliseMetrics: true}, catalogs.onprem)
    );
    const stored = ({totals}: Plan) => totals.objectTB.plan;
    expect(few && many && stored(many) / stored(few)).toBeGreaterThan(5);
  });
});
