import fc from "fast-check";
import {expect, test} from "vitest";
import {priceBookIds} from "../src/lib/catalog/price-books.js";
import {comparePlansInFull} from "../src/lib/compare/compare.js";
import {type Evaluated, evaluateAsNumbers} from "../src/lib/engine/value.js";
import {createStepValueResolver} from "../src/lib/operations/checklists/values.js";
import {computeEtcdFlags} from "../src/lib/operations/config/control-plane.js";
import {formatPlanHeadline} from "../src/lib/plan/headline.js";
import {type Plan, plan} from "../src/lib/plan/plan.js";
import {computeSizingAndCost, type SizingAndCost} from "../src/lib/risk/simulate.js";
import {layoutIds, type ScenarioInput} from "../src/lib/scenario/fields.js";
import {completeScenario, scenarioPresets} from "../src/lib/scenario/scenario.js";
import {restartMinutesFormula} from "../src/lib/sizing/demand/controllers.js";
import {findNumericTarget} from "../src/lib/sizing/demand/targets.js";
import {contextFor} from "./config-context.js";
import {catalog, operations, pricedCatalog} from "./library.js";
import {onprem as priced} from "./priced.js";
import {tries} from "./tries.js";

const GIB = 2 ** 30;
const threeRegions = ["a", "b", "c"].map((name) => ({name, share: 1 / 3}));
const twoRegions = ["us-east", "eu-west"].map((name) => ({name, share: 1 / 2}));
const limitOf = ({limits}: Plan, id: string) => limits.find((limit) => limit.id === id);

test("one etcd quota: demand, targets, alarm, limit, configuration and operations agree", () => {
  for (const {input} of scenarioPresets) {
    const planned = plan(input, catalog);
    const [quota, alarm] = [
      findNumericTarget(planned.targets, "quota"),
      findNumericTarget(planned.targets, "quota-alarm")
    ];
    expect([quota, alarm]).toEqual([8, 6]);
    for (const {etcdQuotaGiB, etcdAlarmMB} of planned.demand.managementClusters) {
      expect(etcdQuotaGiB).toEqual({low: 8, likely: 8, high: 8});
      expect(etcdAlarmMB.likely).toBeCloseTo((6 * GIB) / 1e6, 6);
    }
    expect(limitOf(planned, "etcd-db")?.capacity).toBeCloseTo((6 * GIB) / 1e6, 6);
    const flag = computeEtcdFlags(contextFor(input)).find(({name}) => name === "--quota-backend-bytes");
    expect(Number(flag?.value)).toBe(8 * GIB);
    expect(createStepValueResolver(planned, operations, catalog)("quota").filling).toBe(8);
  }
});

test("one number of management clusters: no limit asks for more than are planned", () => {
  const fleets: ScenarioInput[] = [
    ...scenarioPresets.map(({input}) => input),
    {clusters: 1_800, machines: 36_000, regions: threeRegions}
  ];
  for (const input of fleets) {
    const {limits, management, needed} = plan(input, catalog);
    const mended = limits.filter(({needs, id}) => needs !== null && !id.startsWith("client-"));
    expect(mended.length).toBeGreaterThan(3);
    for (const {id, needs, utilisation} of mended) {
      expect([id, utilisation <= 1]).toEqual([id, true]);
      expect(needs).toBeLessThanOrEqual(management.clusters);
    }
    expect(needed.advice.managementClusters).toBeLessThanOrEqual(management.clusters);
  }
});

test("layers above the management clusters are sized by demand", () => {
  const {bill, demand, totals} = plan(
    {clusters: 1_800, machines: 45_000, regions: threeRegions, centraliseMetrics: true},
    catalog
  );
  expect(totals.objectTB.plan).toBe(demand.fleet.objectStorageTB.likely);
  expect(bill.every(({basis}) => basis === "demand")).toBe(true);
});

test("client limits are held against a restart beside the steady state", () => {
  expect(60 * restartMinutesFormula.apply(0, 400, 1, 20)).toBe(20); // 400 calls at once at 20 a second
  const wave = (input: ScenarioInput) => limitOf(plan(input, catalog), "client-wave");
  const [old, tuned] = [wave({clusters: 400, capiVersion: "v1.12"}), wave({clusters: 400})];
  expect([old?.withoutFlags?.capacity, old?.capacity]).toEqual([10, 20]); // the default, and the longest that a flag sets
  // five times the calls a second: at least the part that waits for the client gets shorter
  expect(old?.withoutFlags?.demand).toBeGreaterThan(tuned?.demand ?? Number.POSITIVE_INFINITY);
  expect(wave({clusters: 400, syncPeriodMin: 25})).toMatchObject({capacity: 25, withoutFlags: {capacity: 25}});
});

test("a fleet that no number of management clusters holds has the most there can be", () => {
  const input = {machines: 275_640, crsPayloadKB: 100_000, controlPlaneMachines: 0} as const;
  const [fewer, more, most] = [6_891, 7_087, 50_000].map((clusters) => plan({...input, clusters}, catalog));
  expect(more?.management.clusters).toBeGreaterThanOrEqual(fewer?.management.clusters ?? Number.POSITIVE_INFINITY);
  expect(more && limitOf(more, "etcd-db")?.utilisation).toBeLessThanOrEqual(1);
  expect(most?.management.clusters).toBe(200);
  expect(most && limitOf(most, "etcd-db")?.utilisation).toBeGreaterThan(1);
});

test("a comparison sees what a regional layout is for: 70 clusters that lose no manager with the other region", () => {
  const compared = (["single", "regional"] as const).map((layout) => {
    const planned = plan({clusters: 140, machines: 3_100, regions: twoRegions, layout}, catalog);
    return {name: layout, plan: planned, catalog};
  });
  const [single] = compared;
  // each region has its part of the fleet, also where the first one manages all of it
  expect(single?.plan.management.regions.map(({workloadClusters}) => workloadClusters)).toEqual([70, 70]);
  const ofRegion = (figure: string) =>
    comparePlansInFull(compared)
      .find((row) => row.id === "region" && row.figure === figure)
      ?.values.map((value) => value?.plan);
  expect(ofRegion("clustersDown")).toEqual([70, 70]);
  expect(ofRegion("clustersUnmanaged")).toEqual([70, 0]);
});

test("a cap of one's own is a limit once it is set, and not before", () => {
  const cap = (input: ScenarioInput) =>
    limitOf(plan({clusters: 140, ...input}, catalog), "clusters-per-management-cluster");
  expect(cap({})).toBeUndefined();
  expect(cap({policyCap: 100, layout: "single"})).toMatchObject({
    class: "policy",
    capacity: 100,
    status: "over",
    needs: 2
  });
  expect(formatPlanHeadline(plan({clusters: 140, policyCap: 100, layout: "single"}, catalog), catalog)).toContain(
    "140 clusters per management cluster vs. a maximum of 100"
  );
});

/** What a larger fleet shall not have less of; without the cost where a machine fits no host, and is in no total. */
const grownFigures = ({figures: {totals, management}, month = Number.NaN, incomplete}: Evaluated<SizingAndCost>) => [
  management.clusters,
  totals.vcpu.plan,
  totals.memoryGiB.plan,
  ...(incomplete ? [] : [month])
];

/** What grows: clusters with their machines, more clusters of as many machines, or more machines in as many clusters. */
const growths = [["clusters", "machines"], ["clusters"], ["machines"]] as const;

test("a small fleet on hosts that are there costs no less with a cluster more, also where workers get machines of their own", () => {
  const costs = Array.from({length: 80}, (_, index) => plan({clusters: index + 1, provider: "vsphere"}, priced));
  const months = costs.map(({cost}) => cost?.month.plan ?? 0);
  expect(months.filter((month, index) => month < (months[index - 1] ?? 0))).toEqual([]);
});

// Each fleet grows in 20 steps. The guide's own tiers are left out: their tables fall by themselves.
test("cost and hardware never fall when clusters or machines grow, step by step", async () => {
  const books = await Promise.all(
    priceBookIds.map(async (priceBook) => ({priceBook, priced: await pricedCatalog(priceBook)}))
  );
  let compared = 0;
  const fleets = fc.record({
    book: fc.constantFrom(...books),
    crsPayloadKB: fc.constantFrom(0, 0, 500, 20_000),
    layout: fc.constantFrom(...layoutIds),
    regions: fc.constantFrom([{name: "a", share: 1}], threeRegions),
    density: fc.integer({min: 1, max: 40}),
    start: fc.integer({min: 1, max: 2_000}),
    grows: fc.constantFrom(...growths),
    steps: fc.array(fc.double({min: 1.01, max: 1.25, noNaN: true}), {minLength: 20, maxLength: 20})
  });
  fc.assert(
    fc.property(fleets, ({book: {priceBook, priced}, density, start, grows, steps, ...rest}) => {
      const planOf = (fleet: {clusters: number; machines: number}) =>
        grownFigures(
          evaluateAsNumbers(() =>
            computeSizingAndCost(completeScenario({...rest, priceBook, ...fleet}, priced), priced)
          )
        );
      let fleet = {clusters: start, machines: start * density};
      let had = planOf(fleet);
      for (const step of steps) {
        const larger = {...fleet};
        for (const key of grows) larger[key] = Math.min(200_000, Math.ceil(fleet[key] * step));
        fleet = {clusters: Math.min(10_000, larger.clusters), machines: Math.max(larger.clusters, larger.machines)};
        const has = planOf(fleet);
        for (const [index, figure] of has.entries()) expect(figure).toBeGreaterThanOrEqual((had[index] ?? 0) - 1e-6);
        compared++;
        had = has;
      }
    }),
    {numRuns: tries(150, 15), seed: 42, endOnFailure: true}
  );
  expect(compared).toBeGreaterThan(0);
});
