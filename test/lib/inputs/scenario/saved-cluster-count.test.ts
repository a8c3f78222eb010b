import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {formatScenarioFile, parseScenarioFile} from "../../../../src/lib/inputs/scenario/file.js";
import {parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";

const count = ({input}: {input: ScenarioInput}) => plan(input, catalog).management.clusters;
const open = (file: object) => parseScenarioFile(JSON.stringify(file), catalog);
const regions = ["us", "eu"].map((name) => ({name, share: 0.5}));
const centralized = {clusters: 90, provider: "azure", regions, layout: "multi"};

describe("the management cluster count of a saved plan", () => {
  test.each([
    [7, 2],
    [8, 1],
    [9, 1]
  ])("of version %i is %i for a Centralized fleet in two regions", (version, expected) => {
    const file = open({schema: "headroom.scenario/2", version, ...centralized});
    const link = parseScenarioQuery(`?clusters=90&provider=azure&regions=us,eu&layout=multi&v=${version}`, catalog);
    const savedAgain = parseScenarioFile(formatScenarioFile(file.input), catalog);
    expect([file, link, savedAgain].map(count)).toEqual([expected, expected, expected]);
  });

  test("follows the fields of a plan file, which has no version", () => {
    const version7 = {...centralized, platform: "auto"};
    const version8 = {...version7, managementTopology: "standard"};
    expect([version7, version8].map((scenario) => count(open({schema: "headroom.plan/2", scenario})))).toEqual([2, 1]);
  });

  test("assumes one Prism Central per management cluster up to version 8", () => {
    // 14,000 VMs are more than 80% of 12,500, and less than 80% of 20,000 Machines.
    expect([8, 9].map((version) => count(parseScenarioQuery(`?clusters=700&v=${version}`, catalog)))).toEqual([2, 1]);
  });
});
