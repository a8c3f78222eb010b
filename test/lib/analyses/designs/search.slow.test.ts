import {describe, expect, test} from "vitest";
import {assessDesign} from "../../../../src/lib/analyses/designs/assessment/assess.js";
import {findRequirementMisses} from "../../../../src/lib/analyses/designs/assessment/requirements.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {createEqualRegions} from "../../../../src/lib/inputs/scenario/parse.js";
import {searchDesigns} from "../../../support/designs.js";
import {onprem} from "../../../support/priced.js";

const qualifies = ({meetsRequirements, drawback}: {meetsRequirements: boolean; drawback: string}) =>
  meetsRequirements && !drawback;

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
