/** Tests which settings the Settings drawer shows, and where the Plan your fleet dialog starts. */

import {describe, expect, test} from "vitest";
import type {FieldKey, ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {createNewPlanInput, resizeRegionList} from "../../../../src/lib/inputs/scenario/forms/new-plan.js";
import {
  explainWhySettingIsNotOffered,
  listChangedSettings,
  listMainSettingBlocks,
  matchesSettingSearch
} from "../../../../src/lib/inputs/scenario/forms/settings-layout.js";
import {findInfrastructureOptionByName} from "../../../../src/lib/inputs/scenario/runs-on.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {catalog} from "../../../support/library.js";
import {xlOnNkp as example} from "../../../support/xl.js";

/** Lists the settings outside Advanced. The NKP edition is part of the Platform dropdown. */
function listShown(input: ScenarioInput): FieldKey[] {
  const context = {input, scenario: completeScenario(input, catalog), catalog};
  return listMainSettingBlocks(listChangedSettings(input, catalog, example))
    .flat()
    .filter((key) => key !== "edition" && !explainWhySettingIsNotOffered(key, context));
}

describe("the main settings", () => {
  test.each<[string, ScenarioInput]>([
    ["the example", example],
    ["vSphere", {provider: "vsphere"}],
    ["bare metal", {provider: "metal3", platform: "acm"}],
    ["EKS", findInfrastructureOptionByName("eks")?.input ?? {}]
  ])("number about 15 for %s", (_, input) => {
    expect(Math.abs(listShown(input).length - 15)).toBeLessThanOrEqual(2);
  });

  test("include an advanced setting only if the user changed it", () => {
    expect(listShown({hosts: "new"})).not.toContain("serverSize");
    expect(listShown({hosts: "new", serverSize: "64-cores"})).toContain("serverSize");
    expect(listShown(example)).not.toContain("etcdNodes");
    expect(listShown({...example, etcdNodes: "shared"})).toContain("etcdNodes");
  });

  test.each<[ScenarioInput, boolean]>([
    [{}, true],
    [{provider: "vsphere", platform: "nkp-starter"}, true],
    [{provider: "vsphere"}, false],
    [{platform: "rancher"}, false],
    [{platform: "rancher", basis: "guide"}, true]
  ])("for %o include the sizing method: %s", (input, isShown) => {
    expect(listShown(input).includes("basis")).toBe(isShown);
  });
});

test("the search finds a setting by its label, an option or a field that shares its control", () => {
  expect(matchesSettingSearch("syncPeriodMin", "Period  sync")).toBe(true);
  expect(matchesSettingSearch("upgradeFirst", "all at once")).toBe(true);
  expect(matchesSettingSearch("regions", "provider per region")).toBe(true);
  expect(matchesSettingSearch("regions", "sync")).toBe(false);
});

describe("a new plan", () => {
  test("keeps the user's changes, but not hardware that was chosen for the example", () => {
    const changed: ScenarioInput = {...example, currency: {EUR: 0.9}, pools: ["control-plane=5:8x32"], basis: "guide"};
    expect(createNewPlanInput(changed, example)).toEqual({currency: {EUR: 0.9}});
  });

  test("keeps region names when their number changes", () => {
    const scenario = completeScenario({regions: [{name: "region-2", share: 1}]}, catalog);
    expect(resizeRegionList(scenario, 2).regions).toEqual([
      {name: "region-2", share: 0.5},
      {name: "region-3", share: 0.5}
    ]);
  });
});
