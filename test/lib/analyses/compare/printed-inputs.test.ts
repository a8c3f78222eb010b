import {describe, expect, test} from "vitest";
import {listScenarioSettingsForPrintout} from "../../../../src/lib/analyses/compare/assumptions.js";
import {describeSettingValue} from "../../../../src/lib/inputs/scenario/describe-changes.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {aws} from "../../../support/priced.js";

const imported: ScenarioInput = {
  classes: [
    {name: "prod", clusters: 15, controlPlaneMachines: 3, workers: 40, machineDeployments: 1},
    {name: "staging", clusters: 13, controlPlaneMachines: 1, workers: 6, machineDeployments: 1}
  ],
  fleetReading: '{"columns":{"Cluster Name":"name"}}',
  environments: [
    {name: "production", share: 0.7, classes: ["prod"]},
    {name: "test", share: 0.3, classes: ["staging"]}
  ]
};

function print(input: ScenarioInput): Record<string, string> {
  const groups = listScenarioSettingsForPrintout(completeScenario(input, aws), aws, "2026-12-31");
  return Object.fromEntries(groups.flatMap(({assumptions}) => assumptions.map(({label, value}) => [label, value])));
}

describe("the printed inputs", () => {
  test("leave out how a list was imported", () => {
    expect(Object.values(print(imported)).join()).not.toContain("Cluster Name");
  });

  test("size environments by their rows, without the shares", () => {
    expect(print(imported).Environments?.match(/\d+%?/g)).toEqual(["15", "13"]);
  });

  test("keep the shares that apply", () => {
    const environments = [
      {name: "production", share: 0.7},
      {name: "test", share: 0.3}
    ];
    expect(print({clusters: 100, environments}).Environments?.match(/\d+%?/g)).toEqual(["70%", "70", "30%", "30"]);
  });
});

test.each(["fleetReading", "environments"] as const)("the changed setting %s shows no JSON or unused share", (key) => {
  expect(describeSettingValue(key, completeScenario(imported, aws))).not.toMatch(/[{%]/);
});
