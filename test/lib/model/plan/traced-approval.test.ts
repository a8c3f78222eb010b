// Checks that an approved plan has the same design when its numbers are explained.

import {expect, test} from "vitest";
import {approvePlan} from "../../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {toNumberFromOneSample} from "../../../../src/lib/common/engine/value.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {createEqualRegions} from "../../../../src/lib/inputs/scenario/parse.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {createSizingContext} from "../../../../src/lib/model/base/context.js";
import {evaluateWithExplanations} from "../../../../src/lib/model/base/explanation.js";
import {resolveDesign} from "../../../../src/lib/model/fleet/resolve-design.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {prepareScenario} from "../../../../src/lib/model/plan/prepare.js";
import {onprem} from "../../../support/priced.js";

test("a fleet that outgrew its approval can be explained after the rules were cited for another plan", () => {
  const fleet: ScenarioInput = {
    clusters: 990,
    machines: 7_920,
    regions: createEqualRegions(2),
    basis: "larger",
    provider: "vsphere",
    hosts: "new",
    start: "2027-02-01"
  };
  const approval = approvePlan(forecastGrowth(fleet, onprem, "2027-01-30"));
  const grown = {...fleet, ...approval, clusters: 1_980, machines: 15_840};
  const {input, catalog} = prepareScenario(grown, onprem, "2027-08-30");
  const scenario = completeScenario(input, catalog);

  const explained = evaluateWithExplanations(() => {
    const {rule} = createSizingContext(scenario, catalog);
    for (const {id} of catalog.rules) rule(id);
    return toNumberFromOneSample(resolveDesign(scenario, catalog).managed.management.clusters);
  });
  expect(explained).toBe(plan(scenario, catalog).management.clusters);
});
