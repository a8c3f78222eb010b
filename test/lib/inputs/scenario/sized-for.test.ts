// Checks which plans are sized for the first order, and which keep the default of their release.

import {describe, expect, test} from "vitest";
import {parseGrowthSettingsFile, parseScenarioFile} from "../../../../src/lib/inputs/scenario/file.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {catalog} from "../../../support/library.js";

describe("the fleet that a stored plan is sized for", () => {
  test.each([
    ["?clusters=60", "first-order"],
    ["?clusters=60&basis=demand&v=20", "first-order"],
    ["?clusters=60&basis=demand&sizedFor=first-order&v=19", "first-order"],
    ["?clusters=60&basis=demand&v=19", "today"],
    ["?clusters=60&basis=demand", "today"]
  ])("in the link %s is %s, also when it is shared again", (query, sizedFor) => {
    const {input} = parseScenarioQuery(query, catalog);
    const shared = parseScenarioQuery(formatScenarioQuery(input, catalog), catalog).input;
    for (const opened of [input, shared]) expect(completeScenario(opened, catalog).sizedFor).toBe(sizedFor);
  });

  test.each([
    [{}, "first-order"],
    [{version: 20}, "first-order"],
    [{version: 19, sizedFor: "first-order"}, "first-order"],
    [{version: 19}, "today"],
    [{schema: "headroom.scenario/2"}, "today"]
  ])("in the file %j is %s", (file, sizedFor) => {
    const {input} = parseScenarioFile(JSON.stringify({...file, clusters: 60}), catalog);
    expect(completeScenario(input, catalog).sizedFor).toBe(sizedFor);
  });

  test("does not come from an earlier release's growth file", () => {
    const file = {schema: "headroom.growth-input/1", version: 19, clustersPercent: 60};
    expect(parseGrowthSettingsFile(JSON.stringify(file)).defaults).toEqual({});
  });
});
