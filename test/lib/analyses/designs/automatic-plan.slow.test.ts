// Checks that Headroom has one opinion: the automatic plan, the recommendation and the offers next to the plan agree.

import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {assessDesign} from "../../../../src/lib/analyses/designs/assessment/assess.js";
import {buildDesignReport} from "../../../../src/lib/analyses/designs/report.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {createEqualRegions} from "../../../../src/lib/inputs/scenario/parse.js";
import {listSlowLinks} from "../../../../src/lib/model/placement/latency.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {getCatalog, realisticFleet, toScenario} from "../../../sizing-properties/fleets.js";
import {type DesignSearchResult, reportDesigns, searchDesigns} from "../../../support/designs.js";
import {onprem} from "../../../support/priced.js";
import {xlOnNkp} from "../../../support/xl.js";

const TODAY = "2026-12-28";

const search = (input: ScenarioInput): DesignSearchResult => searchDesigns(input, getCatalog(input), TODAY);
const getTco = (input: ScenarioInput) => forecastGrowth(input, getCatalog(input), TODAY).money?.tco;

test("the automatic plan is within 5 percent of the recommendation for 90 percent of generated fleets", async () => {
  // One in four on-premises fleets buys its servers.
  const hosts = fc.noBias(fc.constantFrom<ScenarioInput>({}, {}, {}, {hosts: "new"}));
  const fleets = (
    await fc.sample(
      fc.tuple(
        realisticFleet.filter(({clusters}) => clusters <= 3_000),
        hosts
      ),
      {
        numRuns: Number(process.env.SEARCH_FLEETS ?? 30),
        seed: 1 // A share of a small sample varies too much for a new seed every night.
      }
    )
  ).map(([fleet, hosts]) => ({...toScenario(fleet), ...hosts}));

  const apart = fleets.filter((input) => {
    // The recommendation adds hubs for a slow link, which the automatic plan does only on request.
    const catalog = getCatalog(input);
    const isSlow = listSlowLinks(plan(input, catalog), catalog).length > 0;
    const result = search(isSlow ? {...input, maxRttMs: 200} : input);
    const recommended = result.designs.find(({isRecommended}) => isRecommended);
    return (
      !recommended ||
      Math.abs(Number(result.designs.find(({isCurrent}) => isCurrent)?.tco) / recommended.tco - 1) > 0.05
    );
  });
  expect(apart.length, JSON.stringify(apart)).toBeLessThanOrEqual(0.1 * fleets.length);
}, 1_800_000);

describe("a cheaper design that gives something up", () => {
  test("is listed, but neither recommended nor a way to save, if it manages regions remotely", () => {
    const input = {clusters: 1_200, machines: 30_000, regions: createEqualRegions(3)};
    const {designs, savings} = reportDesigns(input, onprem, TODAY);
    const cheapest = designs.find(({isLowestCost}) => isLowestCost);

    expect(designs[0]).toMatchObject({isRecommended: true, layout: "regional", tradeOff: "", regionBlastRadius: 1 / 3});
    expect(cheapest).toMatchObject({name: "Centralized"});
    expect(cheapest?.tradeOff).toMatch(/^Manages .*region-[23].* remotely/);
    expect(savings.filter(({changes}) => "layout" in changes || "managementRegions" in changes)).toEqual([]);
  });

  test("is a way to save if it drops the workers, and brings no other advice once it is applied", () => {
    const input = {clusters: 100, provider: "vsphere", horizon: 12} as const;
    const compact = buildDesignReport(input, onprem, TODAY).savings.find(({id}) => id === "compact");
    expect(compact?.changes).toEqual({managementTopology: "compact"});
    expect(search({...input, ...compact?.changes}).designs[0]).toMatchObject({isCurrent: true, isRecommended: true});
  });

  test("is not recommended if it outgrows the largest tested hub", () => {
    // Red Hat measured 3,619 clusters on one hub.
    const input = {
      clusters: 3_700,
      machines: 11_100,
      controlPlaneMachines: 1,
      platform: "nkp-starter",
      horizon: 1
    } as const;
    expect(assessDesign({...input, layout: "sharded"}, onprem, TODAY).tradeOff).toContain("3,619");
    expect(assessDesign(input, onprem, TODAY).tradeOff).toBe("");
  });

  test("includes the cheaper provider for the only hub of a hybrid fleet", () => {
    const input = {
      clusters: 180,
      provider: "vsphere",
      regions: ["dc1", "dc2", "eastus"].map((name) => ({name, share: 1 / 3})),
      regionProviders: ["eastus:azure"],
      horizon: 12
    } as const;
    const {designs} = searchDesigns(input, getCatalog(input), TODAY);
    const hubs = designs.filter(({changes}) => changes.hybridManagement === "hub" && !changes.survive);

    const tcos = ["dc1", "eastus"].map((globalRegion) =>
      Number(getTco({...input, hybridManagement: "hub", globalRegion}))
    );
    expect(hubs).toMatchObject([{tco: Math.min(...tcos), isRecommended: false}]);
    expect(designs[0]).toMatchObject({isCurrent: true, isRecommended: true});
  });
});

describe("the offer of a cheaper design", () => {
  const offer = (input: ScenarioInput) => buildDesignReport(input, getCatalog(input), TODAY).cheaperDesign;

  test("has the price of applying it, and then disappears", () => {
    const input = {...xlOnNkp, machines: 58_500, survive: "region"} as const;
    const found = offer(input);
    const applied = {...input, ...found?.changes};

    expect(found?.addedUsd).toBe(Math.round(getTco(applied) ?? 0) - Math.round(getTco(input) ?? 0));
    expect(found?.addedUsd).toBeLessThan(0);
    expect(offer(applied)).toBeNull();
  });

  test.each<ScenarioInput>([
    {layout: "regional"},
    {layout: "hierarchical"},
    {managementClusters: 2, fleetController: true}
  ])("is not made if it would undo %j", (choice) => {
    const input = {clusters: 100, regions: createEqualRegions(2), horizon: 12, ...choice};
    expect(search(input).designs.find(({isLowestCost}) => isLowestCost)?.managementClusters).toBe(1);
    expect(offer(input)).toBeNull();
  });

  test("is a way to save if only the count differs", () => {
    const input = {clusters: 100, managementClusters: 6, horizon: 12};
    const {cheaperDesign, savings} = buildDesignReport(input, onprem, TODAY);
    expect(cheaperDesign).toBeNull();
    expect(savings.find(({id}) => id === "design")).toMatchObject({
      changes: {managementClusters: "auto"},
      design: {managementClusters: 1, tco: getTco({clusters: 100, horizon: 12})}
    });
  });
});
