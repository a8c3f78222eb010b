// Gives one fleet as flags, a list, a scenario file, a library call and a site link, and expects one answer.

import * as fc from "fast-check";
import {expect, test} from "vitest";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {formatScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {type PlanFile, plan} from "../../src/library.js";
import {commandLine} from "../support/cli-files.js";
import {catalog} from "../support/library.js";
import {tries} from "../support/tries.js";

const today = "2027-01-15";
const COST_LIMIT_USD = 2_000;

const fleets = fc.record({
  clusters: fc.integer({min: 5, max: 3_000}),
  workers: fc.integer({min: 3, max: 30}),
  provider: fc.constantFrom("vsphere", "nutanix", "aws", "azure"),
  managementClusters: fc.constantFrom<"auto" | 1>("auto", 1)
});

const pickAnswer = ({summary, bom, purchases}: PlanFile) => ({summary, bom, purchases});

test("a fleet has the same BOM, costs and gate results however it is given", async () => {
  const property = fc.property(fleets, async ({clusters, workers, ...settings}) => {
    const machines = clusters * (3 + workers);
    const scenario: ScenarioInput = {clusters, machines, ...settings};
    const files = {
      "fleet.csv": `Name,Clusters,Control plane nodes per cluster,Workers per cluster\nAll,${clusters},3,${workers}`,
      "fleet.json": JSON.stringify(scenario)
    };
    const run = async (source: string) => {
      const gate = `--fail-on hard,cost>${COST_LIMIT_USD} --today ${today} --format json`;
      const {output, over} = await commandLine(`plan ${source} ${gate}`, files);
      return {...pickAnswer(JSON.parse(output)), over};
    };

    const flags = `--provider ${settings.provider} --management-clusters ${settings.managementClusters}`;
    const {over, ...expected} = await run(`--clusters ${clusters} --machines ${machines} ${flags}`);
    const link = `https://example.com/${formatScenarioQuery(scenario, catalog)}`;
    for (const source of [`fleet.csv ${flags}`, "fleet.json", `--scenario ${link}`])
      expect(await run(source), source).toEqual({...expected, over});

    const planned = plan(scenario, {today});
    expect(JSON.parse(JSON.stringify(pickAnswer(planned)))).toEqual(expected);
    expect(over !== "").toBe(!planned.summary.feasible || planned.summary.amortizedMonthlyUsd > COST_LIMIT_USD);
  });
  await fc.assert(property, {numRuns: tries(40, 5), endOnFailure: true});
});

test("plain flags fail the gate for a fleet that outgrows its one management cluster before the next order", async () => {
  const command = "plan --clusters 3000 --provider vsphere --management-clusters 1 --fail-on hard";
  expect((await commandLine(command)).over).toMatch(/^check failed/);
  expect((await commandLine(`${command} --sized-for today`)).over).toBe("");
});
