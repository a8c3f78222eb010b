import {min} from "d3-array";
import fc from "fast-check";
import {describe, expect, test} from "vitest";
import {assessDesign} from "../../../../src/lib/analyses/designs/assessment/assess.js";
import {findRequirementMisses} from "../../../../src/lib/analyses/designs/assessment/requirements.js";
import {applyChanges, createFleet, type Fleet} from "../../../../src/lib/analyses/designs/candidates/settings.js";
import {
  listPlacements,
  listRequiredReserves,
  listTopologies
} from "../../../../src/lib/analyses/designs/candidates/space.js";
import {qualifies, searchDesigns} from "../../../../src/lib/analyses/designs/search.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {createEqualRegions} from "../../../../src/lib/inputs/scenario/parse.js";
import {initialExampleScenario} from "../../../../src/lib/inputs/scenario/scale-tiers.js";
import {resolvePriceBookId} from "../../../../src/lib/inputs/scenario/scenario.js";
import {realisticFleet} from "../../../sizing-properties/fleets.js";
import {catalogs, onprem} from "../../../support/priced.js";

/** Lists every candidate that can be recommended. The search skips the parts that cannot win. */
function listDesignSpace(fleet: Fleet): ScenarioInput[] {
  const placements = listPlacements(listRequiredReserves(fleet.scenario), fleet).flat();
  return placements.flatMap((changes) => listTopologies(changes, fleet));
}

const TODAY = "2026-12-28";
const bank = {clusters: 900, regions: createEqualRegions(2), survive: "management-cluster", rtoMinutes: 59} as const;

describe("the search for a bank that requires failover within 59 minutes", () => {
  const {designs} = searchDesigns(bank, onprem, TODAY);

  test("ranks first a design that meets both requirements in every month", () => {
    expect(designs[0]).toMatchObject({isRecommended: true, meetsRequirements: true, isCurrent: false});
    expect(findRequirementMisses(forecastGrowth(designs[0]?.scenario ?? {}, onprem, TODAY).months, onprem)).toEqual([]);
  });

  test("shows the TCO that applying each design's changes gives", () => {
    const applied = designs.map(({changes}) => forecastGrowth({...bank, ...changes}, onprem, TODAY).money?.tco);
    expect(designs.map(({tco}) => tco)).toEqual(applied);
  });

  test("says what each cheaper design misses", () => {
    const cheaper = designs.filter(({tco}) => tco < (designs[0]?.tco ?? 0));
    expect(cheaper.length).toBeGreaterThan(0);
    expect(cheaper.filter(qualifies)).toEqual([]);
  });

  test("finds nothing better once the recommendation is applied", () => {
    expect(searchDesigns(designs[0]?.scenario ?? {}, onprem, TODAY).designs[0]?.isCurrent).toBe(true);
  });
});

describe("the search", () => {
  test("offers a relaxed requirement with which a design qualifies, if none does", () => {
    const input = {clusters: 200, rtoMinutes: 5, horizon: 12};
    const {designs, relaxations} = searchDesigns(input, onprem, TODAY);
    const relaxed = assessDesign({...input, ...relaxations[0]?.changes}, onprem, TODAY);

    expect(designs.some(({isRecommended}) => isRecommended)).toBe(false);
    expect(relaxations).toMatchObject([{requirement: "rtoMinutes", tco: relaxed.tco}]);
    expect(qualifies(relaxed)).toBe(true);
  });

  test("finds the cheapest count even if lower counts already cost too much", () => {
    const input = {
      clusters: 914,
      machines: 7_312,
      provider: "oci",
      platform: "gdc",
      centraliseMetrics: true,
      regions: [0.4, 0.3, 0.2, 0.1].map((share, index) => ({name: `region-${index + 1}`, share})),
      remoteManagement: false,
      survive: "management-cluster",
      rtoMinutes: 120,
      maxBlastRadius: 34
    } as const;
    // A forecast of every candidate finds that this design costs the least.
    const cheapest = assessDesign(
      {...input, minManagementClusters: 24, managementTopology: "compact"},
      catalogs.oci,
      TODAY
    );

    const {designs} = searchDesigns(input, catalogs.oci, TODAY);
    expect(designs.find(({isLowestCost}) => isLowestCost)?.tco).toBeLessThanOrEqual(cheapest.tco);
  });

  test("keeps chosen node pools and server sizes in every design", () => {
    const chosen = {pools: ["control-plane=5:16x64"], hosts: "new", serverSize: "64-cores"} as const;
    const {designs} = searchDesigns({clusters: 200, maxBlastRadius: 50, horizon: 12, ...chosen}, onprem, TODAY);

    expect(designs[0]?.managementClusters).toBe(2);
    for (const {scenario} of designs) expect(scenario).toMatchObject(chosen);
  });

  test("does not add management clusters to locked hardware", () => {
    const locked = {pools: ["control-plane=3:8x32", "platform=6:8x32"], lockHardware: true, managementClusters: 1};
    const {designs} = searchDesigns({clusters: 60, maxBlastRadius: 50, ...locked}, onprem, TODAY);
    expect(designs).toMatchObject([{isCurrent: true, meetsRequirements: false}]);
  });
});

const requirements = fc.record(
  {
    survive: fc.constantFrom("zone", "management-cluster", "region"),
    rtoMinutes: fc.constantFrom(60, 90, 120),
    maxBlastRadius: fc.constantFrom(25, 34, 50)
  },
  {requiredKeys: []}
);

/** Set SEARCH_FLEETS=100 for the full comparison. */
const fleetCount = Number(process.env.SEARCH_FLEETS ?? 4);

const fleets = fc
  .sample(
    fc
      .tuple(realisticFleet, requirements)
      .filter(([{clusters}]) => clusters <= 3_000)
      .filter(([{regions}, {survive}]) => survive !== "region" || regions !== undefined),
    {numRuns: fleetCount, seed: Number(process.env.SEED ?? 1)}
  )
  .map(([{machinesPerCluster, ...fleet}, required]): ScenarioInput => {
    return {...fleet, machines: fleet.clusters * machinesPerCluster, ...required};
  });

/** Fleets whose TCO falls again at a higher count. */
const uneven: ScenarioInput[] = [
  {...initialExampleScenario, provider: "metal3"},
  {...initialExampleScenario, survive: "region"},
  {
    clusters: 605,
    machines: 52_635,
    provider: "proxmox",
    platform: "palette",
    centraliseMetrics: true,
    hosts: "new",
    survive: "management-cluster",
    rtoMinutes: 120
  }
];

test.each([...fleets, ...uneven])(
  "the recommended and the lowest-cost design match an exhaustive search: %j",
  (input) => {
    const catalog = catalogs[resolvePriceBookId(input)];
    const {designs} = searchDesigns(input, catalog, TODAY);
    const [best] = designs;
    const space = [{}, ...listDesignSpace(createFleet(input, catalog, TODAY))];
    const assessed = space.map((changes) => assessDesign(applyChanges(input, changes), catalog, TODAY));
    const lowestTco = min(assessed.filter(qualifies), ({tco}) => tco);
    const withoutTradeOffs = assessed.filter((design) => qualifies(design) && !design.tradeOff);

    if (lowestTco !== undefined) {
      expect(best?.isRecommended).toBe(true);
      // The automatic plan stays unless another design saves over 5%.
      expect(best?.tco).toBeLessThanOrEqual(
        (best?.isCurrent ? 1 / 0.95 : 1.02) * (min(withoutTradeOffs, ({tco}) => tco) ?? lowestTco)
      );
      if (!best?.isCurrent && assessed[0] && qualifies(assessed[0]))
        expect(best?.tco).toBeLessThan(0.95 * assessed[0].tco);
      expect(Boolean(best?.tradeOff)).toBe(!withoutTradeOffs.length);
      expect(designs.find(({isLowestCost}) => isLowestCost)?.tco).toBeLessThanOrEqual(1.02 * lowestTco);
    }
    const misses = findRequirementMisses(forecastGrowth(best?.scenario ?? {}, catalog, TODAY).months, catalog);
    expect(best?.isRecommended && misses.length > 0).toBe(false);
  },
  600_000
);
