// Stores scenarios of `npm run diff` in every way, and checks that each opens as the same plan.

import {describe, expect, test} from "vitest";
import {generateScenarios} from "../scripts/diff/scenarios.js";
import type {ScenarioInput} from "../src/lib/inputs/scenario/fields.js";
import {formatScenarioFile} from "../src/lib/inputs/scenario/file.js";
import {formatScenarioQuery, parseScenarioQuery} from "../src/lib/inputs/scenario/link.js";
import {bom, parseScenario, plan, regions} from "../src/library.js";
import {commandLine} from "./support/cli-files.js";
import {catalog} from "./support/library.js";

const options = {today: "2027-01-04"};
const throughJson = (value: unknown) => JSON.parse(JSON.stringify(value));

function summarize(scenario: ScenarioInput) {
  return {
    bom: bom(scenario, options),
    hubs: regions(scenario, options).map(({name, managedFrom}) => [name, managedFrom]),
    tco: plan(scenario, options).summary.tcoUsd
  };
}

/** Each scenario takes six forecasts, so the suite checks every sixth. STORED_PLANS=all checks all of them. */
const scenarios = generateScenarios().filter((_, index) => process.env.STORED_PLANS === "all" || index % 6 === 0);

describe.each(scenarios.map((scenario) => [JSON.stringify(scenario), scenario] as const))("%s", (_, scenario) => {
  test("is the same plan as a link, a file or a plan's scenario", () => {
    const expected = summarize(scenario);
    const planned = throughJson(plan(scenario, options).scenario);
    const stored = {
      link: parseScenarioQuery(formatScenarioQuery(scenario, catalog), catalog).input,
      file: parseScenario(formatScenarioFile(scenario)),
      planned,
      parsed: throughJson(parseScenario(planned))
    };
    for (const [way, opened] of Object.entries(stored)) expect(summarize(opened), way).toEqual(expected);
  });

  test("fits the hardware of its own approval", async () => {
    const texts = {"plan.json": JSON.stringify(plan(scenario, options))};
    const {over = ""} = await commandLine("plan --approved plan.json --fail-on hard --format csv", texts, options);
    expect(over).not.toContain("approved:");
  });
});
