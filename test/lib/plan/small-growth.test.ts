import {pairs, range, sum} from "d3-array";
import fc from "fast-check";
import {expect, test} from "vitest";
import {type PriceBookId, priceBookIds} from "../../../src/lib/catalog/price-books.js";
import type {Catalog} from "../../../src/lib/catalog/tables.js";
import {findLargestClusterDemand, type Plan, plan} from "../../../src/lib/plan/plan.js";
import {buildTierRows} from "../../../src/lib/plan/tiers.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {catalogs} from "../../priced.js";
import {tries} from "../../tries.js";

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

/** The largest machine that is bought, and what the dearest costs in a month with its disk. */
function largestNode({bought, cost}: Plan) {
  const lines = bought?.lines ?? [];
  const month = new Map(cost?.byLine.map((line) => [line.id, line.month.plan]));
  return {
    vcpu: Math.max(...lines.map(({vcpu}) => vcpu.plan)),
    month: Math.max(...lines.map(({lineId, count}) => (month.get(lineId) ?? 0) / count.plan))
  };
}

type Fleet = ScenarioInput & {readonly clusters: number; readonly density: number};

/**
 * Sizes that a maker publishes are steps, and so are nodes for Prometheus beside such servers, which get no smaller without
 * it. The plan names both before they come; those of Prometheus come where it said, and all else grows slowly.
 */
function takesNamedStep(before: Plan, after: Plan, catalog: Catalog): boolean {
  const [sizes, metrics] = ["control-plane", "observability"].map((wanted) =>
    [before, after].map(({bill}) => bill.find(({role}) => role === wanted)?.vcpu.plan)
  );
  if (sizes?.[0] !== sizes?.[1]) return before.notices.some(({code}) => code === "platform-next-size");
  if (before.scenario.platform !== "rancher" || metrics?.[0] !== undefined || metrics?.[1] === undefined) return false;
  const row = buildTierRows(before, catalog).find(({id}) => id === "observability");
  const named = /Dedicated nodes are needed above about ([\d,]+) clusters per management cluster/.exec(
    row?.why ?? ""
  )?.[1];
  expect(Number(named?.replace(",", "")) / Number(findLargestClusterDemand(after)?.clusters)).toBeCloseTo(1, 1);
  const others = ({bought}: Plan) =>
    sum(bought?.lines ?? [], ({lineId, count, vcpu}) => (/observability$/.test(lineId) ? 0 : count.plan * vcpu.plan));
  expect(others(after)).toBeLessThanOrEqual(1.05 * others(before) + largestNode(after).vcpu);
  return true;
}

/**
 * Holds one per cent more clusters to five per cent more and one node; false where a step that is named was taken. Below 100
 * clusters one more is more than that, and is held to five times its part. Two tiers may each get a node, if no cluster
 * brings both.
 */
function growsSlowly({density, ...input}: Fleet, priceBook: PriceBookId): boolean {
  const planned = (clusters: number) =>
    plan({...input, priceBook, clusters, machines: clusters * density}, catalogs[priceBook]);
  const end = Math.ceil(input.clusters * 1.01);
  const [before, after] = [planned(input.clusters), planned(end)];
  if (before.management.clusters !== after.management.clusters) return false;
  if (takesNamedStep(before, after, catalogs[priceBook])) return false;
  const node = largestNode(after);
  const isWithin = (from: Plan, to: Plan, part: number, nodes: number) => {
    const most = (all = 0, one = 0) => (1 + part) * all + one * nodes * after.management.clusters;
    return (
      (to.cost?.month.plan ?? 0) <= most(from.cost?.month.plan, node.month) &&
      (to.bought?.totals.vcpu.plan ?? 0) <= most(from.bought?.totals.vcpu.plan, node.vcpu)
    );
  };
  const part = Math.max(0.05, 5 / input.clusters);
  const areApart = () =>
    pairs(range(input.clusters, end + 1).map(planned)).every(([one, next]) => isWithin(one, next, 0.01, 1));
  if (!isWithin(before, after, part, 1)) expect(isWithin(before, after, part, 2) && areApart()).toBe(true);
  return true;
}

const evenly = (names: readonly string[]) => names.map((name) => ({name, share: 1 / names.length}));

test("one per cent more clusters never takes five per cent more, but for one node at a time in each management cluster", () => {
  let compared = 0;
  fc.assert(
    fc.property(fleets, ({regions, priceBook, ...fleet}) => {
      if (growsSlowly({...fleet, regions: evenly(regions)}, priceBook)) compared++;
    }),
    {numRuns: tries(500, 60)}
  );
  expect(compared).toBeGreaterThan(0);
});

test.each<[string, Fleet, PriceBookId]>([
  [
    "two well used management clusters in a region",
    {clusters: 2_264, density: 25, platform: "argo-cd", regions: evenly(["a", "b", "c"])},
    "onprem"
  ],
  ["a part more of Prometheus and Thanos", {clusters: 2_231, density: 3, centraliseMetrics: true}, "onprem"],
  [
    "a worker three clusters after a node for Prometheus",
    {clusters: 863, density: 1, platform: "argo-cd", centraliseMetrics: true, metricsFilter: "all"},
    "onprem"
  ],
  [
    "a small Thanos that outgrows its machines",
    {clusters: 258, density: 10, platform: "cluster-api", centraliseMetrics: true},
    "hetzner"
  ],
  [
    "a worker whose high end outgrows the disk that it comes with",
    {clusters: 10, density: 50, platform: "cluster-api", centraliseMetrics: true, metricsFilter: "all"},
    "hetzner"
  ],
  ["unfiltered metrics", {clusters: 830, density: 10, centraliseMetrics: true, metricsFilter: "all"}, "aws"]
])("%s: one node more at most, or one at a time", (_, fleet, priceBook) => {
  expect(growsSlowly(fleet, priceBook)).toBe(true);
});

test("Prometheus beside the servers of Rancher gets nodes of its own where the plan said so before", () => {
  const fleet = {clusters: 97, density: 25, platform: "rancher", centraliseMetrics: true} as const;
  expect(growsSlowly({...fleet, regions: evenly(["a", "b", "c"])}, "onprem")).toBe(false);
  expect(growsSlowly({...fleet, clusters: 387, density: 3}, "hetzner")).toBe(false); // beside the largest of its sizes
});

test("the step from one size of Rancher to the next stands in the plan before it comes", () => {
  const [before, after] = [300, 301].map((clusters) =>
    plan({clusters, machines: clusters, platform: "rancher"}, catalogs.onprem)
  );
  expect(before?.notices.find(({code}) => code === "platform-next-size")?.message).toBe(
    "Rancher needs its next deployment size above 300 clusters or 3,000 machines per management cluster. That size has 3 nodes with 16 vCPU and 64 GiB RAM each, up from 8 vCPU and 32 GiB."
  );
  expect([before, after].map((one) => one?.bill[0]?.vcpu.plan)).toEqual([8, 16]);
});

test("a fleet with fifteen times the machines sends many times the metrics", () => {
  const [few, many] = [6_000, 90_000].map((machines) =>
    plan({clusters: 1_800, machines, provider: "metal3", centraliseMetrics: true}, catalogs.onprem)
  );
  const stored = ({totals}: Plan) => totals.objectTB.plan;
  expect(few && many && stored(many) / stored(few)).toBeGreaterThan(5);
});
