import {pairs} from "d3-array";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {
  computeFleetSizingWithCostTotals,
  type FleetSizingWithCostTotals
} from "../../src/lib/analyses/risk/simulate.js";
import {evaluateAsNumbers, type ModelValuesAsNumbers} from "../../src/lib/common/engine/value.js";
import {type PriceBookId, priceBookIds} from "../../src/lib/inputs/catalog/price-books.js";
import {managementLayoutIds, type ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {completeScenario} from "../../src/lib/inputs/scenario/scenario.js";
import {getCountRule} from "../../src/lib/model/plan/origin.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {pricedCatalog} from "../support/library.js";
import {tries} from "../support/tries.js";

const HUGE_GIB = 128;
const threeRegions = ["a", "b", "c"].map((name) => ({name, share: 1 / 3}));

/**
 * Returns the values that must not fall as a fleet grows. Cost is omitted if a VM fits no host and is therefore
 * unpriced.
 */
const monotonicValues = ({
  figures: {totals, management},
  month = Number.NaN,
  incomplete
}: ModelValuesAsNumbers<FleetSizingWithCostTotals>) => [
  management.clusters,
  totals.nodes.plan,
  totals.vcpu.plan,
  totals.memoryGiB.plan,
  ...(incomplete ? [] : [month])
];

/** The ways to grow a fleet: clusters and machines together, clusters only, or machines only. */
const growths = [["clusters", "machines"], ["clusters"], ["machines"]] as const;

type Fleet = {clusters: number; machines: number};

async function expectSteadyGrowth(settings: ScenarioInput & {priceBook: PriceBookId}, fleets: Fleet[]): Promise<void> {
  const priced = await pricedCatalog(settings.priceBook);
  const steps = fleets.map((fleet) => {
    const scenario = completeScenario({...settings, ...fleet}, priced);
    const sizing = evaluateAsNumbers(() => computeFleetSizingWithCostTotals(scenario, priced));
    const planned = plan({...settings, ...fleet}, priced);
    const {bill} = planned;
    const counts = bill.map(({nodes}) => nodes.plan);
    // The largest sizes differ in their memory per vCPU, so a step among them can trade one for the other.
    const hugeSizes = bill.flatMap(({vcpu, memoryGiB}) =>
      memoryGiB.plan > HUGE_GIB ? [vcpu.plan, memoryGiB.plan] : []
    );
    const isBuiltEarly = getCountRule(planned) === "nodes";
    return {fleet, values: monotonicValues(sizing), counts: [counts, hugeSizes].join(), isBuiltEarly};
  });

  for (const [before, after] of pairs(steps)) {
    const [managementClusters = 0] = before.values;
    const isProportional =
      after.fleet.machines * before.fleet.clusters === before.fleet.machines * after.fleet.clusters;
    // Whether an early management cluster pays depends on the machines per cluster.
    if (before.isBuiltEarly && !isProportional && Number(after.values[0]) < managementClusters) continue;

    // Adding a management cluster can shrink the others, so only the count must not fall then.
    const isComparable = after.values[0] === managementClusters && (isProportional || managementClusters < 3);
    // With N+1, another number of nodes can need less in total. They can also be of the next size, which has half as
    // much of the resource that the load does not need. A disk is projected from volumes in whole GB, so it can round
    // to the step below.
    const lowestShares = after.counts === before.counts ? [1, 1, 1, 1, 0.999] : [1, 0.5, 0.5, 0.5, 0.75];
    for (const [index, figure] of after.values.slice(0, isComparable ? undefined : 1).entries())
      expect(
        figure,
        `${before.values} became ${after.values} at ${JSON.stringify(after.fleet)}`
      ).toBeGreaterThanOrEqual(Number(lowestShares[index]) * (before.values[index] ?? 0));
  }
}

// Guide sizing is excluded because the guide's own tables are not monotonic.
describe("fleet growth", () => {
  test("never lowers cost or hardware by more than a step when the same management clusters get more load", async () => {
    const drags = fc.record({
      priceBook: fc.constantFrom(...priceBookIds),
      crsPayloadKB: fc.constantFrom(0, 0, 500, 20_000),
      layout: fc.constantFrom(...managementLayoutIds),
      regions: fc.constantFrom([{name: "a", share: 1}], threeRegions),
      density: fc.integer({min: 1, max: 40}),
      start: fc.integer({min: 1, max: 2_000}),
      grows: fc.constantFrom(...growths),
      steps: fc.array(fc.double({min: 1.01, max: 1.25, noNaN: true}), {minLength: 20, maxLength: 20})
    });
    await fc.assert(
      fc.property(drags, ({density, start, grows, steps, ...settings}) => {
        const fleets = [{clusters: start, machines: start * density}];
        for (const step of steps) {
          const larger = {...(fleets.at(-1) as Fleet)};
          for (const key of grows) larger[key] = Math.min(200_000, Math.ceil(larger[key] * step));
          const clusters = Math.min(10_000, larger.clusters);
          fleets.push({
            clusters,
            machines: grows.length === 2 ? clusters * density : Math.max(clusters, larger.machines)
          });
        }
        return expectSteadyGrowth(settings, fleets);
      }),
      {numRuns: tries(150, 15), seed: 42, endOnFailure: true}
    );
  });

  test("can trade vCPU for memory when Prometheus outgrows the standard sizes", () =>
    expectSteadyGrowth(
      {priceBook: "hetzner", crsPayloadKB: 500, layout: "sharded", regions: threeRegions},
      [145_000, 159_784].map((machines) => ({clusters: 1_970, machines}))
    ));

  test("can trade a Prometheus node for a platform worker", () =>
    expectSteadyGrowth(
      {priceBook: "gcp", crsPayloadKB: 500, layout: "single"},
      [796, 804, 1_819, 1_903].map((clusters) => ({clusters, machines: 38 * clusters}))
    ));
});
