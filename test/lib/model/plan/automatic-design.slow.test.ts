import {pairs, range} from "d3-array";
import {describe, expect, test} from "vitest";
import {explain} from "../../../../src/lib/analyses/explain/explain.js";
import {analyzeZoneClusterAndRegionOutages} from "../../../../src/lib/analyses/failure/failure.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {computeFleetSizingWithCostTotals, keepPlannedServer} from "../../../../src/lib/analyses/risk/simulate.js";
import {evaluateAsNumbers} from "../../../../src/lib/common/engine/value.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {parseScenarioFile} from "../../../../src/lib/inputs/scenario/file.js";
import {CURRENT_DEFAULTS_VERSION} from "../../../../src/lib/inputs/scenario/legacy-defaults.js";
import {createEqualRegions} from "../../../../src/lib/inputs/scenario/parse.js";
import {includesStandby} from "../../../../src/lib/model/placement/placement.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {getCapacity} from "../../../../src/lib/model/plan/capacity.js";
import {getCountRule} from "../../../../src/lib/model/plan/origin.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {onprem} from "../../../support/priced.js";

const TODAY = "2026-12-28";

const count = (input: ScenarioInput) => plan(input, onprem).management.clusters;
const getUsd = (input: ScenarioInput) => plan(input, onprem).cost?.month.plan ?? Number.NaN;
const getTco = (input: ScenarioInput) => forecastGrowth(input, onprem, TODAY).money?.tco ?? Number.NaN;

/** Counts the management clusters of a scenario file and of a plan file that were saved with a defaults version. */
const countReopened = (input: ScenarioInput, version: number) =>
  [
    {schema: "headroom.scenario/2", version, ...input},
    {schema: "headroom.plan/2", version, scenario: plan(input, onprem).scenario}
  ].map((file) => count(parseScenarioFile(JSON.stringify(file), onprem).input));

/** Lists the forecast months in which a region has fewer management clusters than in the month before. */
const listMonthsWithFewer = (input: ScenarioInput) =>
  pairs(forecastGrowth(input, onprem, TODAY).months).flatMap(([before, {plan, fleet}]) =>
    plan.management.regions.some(
      ({managementClusters}, index) =>
        managementClusters < (before.plan.management.regions[index]?.managementClusters ?? 0)
    )
      ? fleet.month
      : []
  );

describe("the automatic failover reserve", () => {
  const inRegions = (clusters: number, regions: number): ScenarioInput => ({
    clusters,
    machines: 32.5 * clusters,
    regions: createEqualRegions(regions),
    survive: "management-cluster"
  });
  // Each region has 19,500 machines, and a management cluster holds 26,000, so two cannot absorb the third.
  const xl = inRegions(1_800, 3);

  test("is one standby for three regions that cannot absorb each other", () => {
    const planned = plan(xl, onprem);
    expect(planned.management.regions.map(({managementClusters}) => managementClusters)).toEqual([2, 1, 1]);
    expect(analyzeZoneClusterAndRegionOutages(planned, onprem).rows[1]).toMatchObject({outcome: "taken-over"});
    expect(getCapacity(planned).within(["management"]).clusters).toBe((3 * 26_000) / 32.5);
  });

  test("is spread if a standby would leave a region without a management cluster", () => {
    expect(includesStandby(plan(inRegions(200, 2), onprem).management)).toBe(false);
  });

  test.each([2, 3, 5])(
    "is the cheaper kind that adds no management cluster in %i regions, and never shrinks with growth",
    (regions) => {
      const fleets = range(300, 6_000, 450).map((clusters) => inRegions(clusters, regions));
      const counts = fleets.map(count);

      expect(counts).toEqual(counts.toSorted((a, b) => a - b));
      for (const fleet of fleets) {
        const kinds = (["spread", "standby"] as const).map((failoverReserve) => ({...fleet, failoverReserve}));
        const rivals = kinds.filter((kind) => count(kind) <= count(fleet));
        expect(rivals).not.toEqual([]);
        // A management cluster that is built early costs more today, so it has to pay off within the horizon.
        const isEarly = getCountRule(plan(fleet, onprem)) === "nodes";
        for (const rival of rivals) {
          const getCost = isEarly && count(rival) < count(fleet) ? getTco : getUsd;
          expect(getCost(fleet)).toBeLessThanOrEqual(1.05 * getCost(rival));
        }
      }
    }
  );

  test("keeps every management cluster of a growing fleet", () => {
    expect(listMonthsWithFewer({...inRegions(1_000, 3), growthPercent: 80, horizon: 24})).toEqual([]);
  });

  test("stays spread in files of earlier versions", () => {
    const spread = count({...xl, failoverReserve: "spread", lookahead: "none"});
    expect(spread).toBeGreaterThan(4);
    expect(countReopened({...xl, lookahead: "none"}, 11)).toEqual([spread, spread]);
    expect(countReopened(xl, CURRENT_DEFAULTS_VERSION)).toEqual([4, 4]);
  });
});

describe("the automatic number of hubs on new servers", () => {
  const edge = (clusters: number): ScenarioInput => ({
    clusters,
    machines: 2 * clusters,
    controlPlaneMachines: 1,
    platform: "acm",
    provider: "metal3",
    bareMetal: true
  });
  const fewest = {minManagementClusters: 1};
  const getTco = (input: ScenarioInput) => Number(forecastGrowth(input, onprem, "2026-12-29").money?.tco);
  const sizes = range(200, 3_001, 200);
  const split = edge(sizes.find((clusters) => count(edge(clusters)) > 1) ?? 0);

  test("is what the first purchase period requires", () => {
    expect(count({...split, ...fewest})).toBe(1);
    const countRequired = (fleet: ScenarioInput) =>
      forecastGrowth({...fleet, ...fewest}, onprem, "2026-12-29").periods[0].plan.management.clusters;
    for (const fleet of sizes.map(edge)) expect(count(fleet)).toBe(countRequired(fleet));
  });

  test("never makes a fleet cost over 5 percent more than a larger one", () => {
    const tcos = sizes.map((clusters) => getTco(edge(clusters)));
    expect(pairs(tcos).filter(([smaller, larger]) => larger < 0.95 * smaller)).toEqual([]);
  });

  test("is the same in the explanation and the simulation", () => {
    const planned = plan(split, onprem);
    const simulated = evaluateAsNumbers(() =>
      computeFleetSizingWithCostTotals(planned.scenario, onprem, keepPlannedServer(split, onprem))
    );
    expect(explain(withoutOrder(planned), onprem, "management.clusters").value).toBe(planned.management.clusters);
    expect(simulated.month).toBe(planned.cost?.month.plan);
  });

  test.each([60, -20])("is kept while the fleet changes by %i percent a year", (growthPercent) => {
    expect(listMonthsWithFewer({...split, growthPercent, horizon: 24})).toEqual([]);
  });

  test("stays the fewest in files of earlier versions", () => {
    expect(countReopened(split, 11)).toEqual([1, 1]);
    expect(countReopened(split, CURRENT_DEFAULTS_VERSION)).toEqual([count(split), count(split)]);
  });
});

test("the standby global tier has no service that reads the bucket, which stays in the first region", () => {
  const {bill} = plan(
    {clusters: 600, regions: createEqualRegions(2), centraliseMetrics: true, survive: "region"},
    onprem
  );
  const roles = bill.filter(({id}) => id.endsWith("-standby")).map(({role}) => role);

  expect(roles).toContain("thanos-query");
  expect(roles).not.toContain("thanos-store");
  expect(roles).not.toContain("thanos-compactor");
});
