// Checks the file that a planning command takes without a flag, and the library's functions for the same list.

import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {bom, bomCsv, parseFleet, plan, regions} from "../../src/library.js";
import {readManifestFolder} from "../../src/system/read-folder.js";
import {commandLine, commandOutput} from "../support/cli-files.js";
import {MANIFESTS} from "../support/import-list.js";

const list = readFileSync("examples/fleet.csv", "utf8");
const texts = {"fleet.csv": list, "small.csv": "Cluster,Nodes\na,9\nb,7"};
const today = "2026-11-22";
const readScenario = async (line: string, files: Record<string, string> = texts) =>
  JSON.parse(await commandOutput(`${line} --format scenario`, files));

describe("a list as the argument", () => {
  test("is sized for the first order, as with --classes", async () => {
    const output = await commandOutput("bom fleet.csv --format csv", texts);
    expect(output).toBe(await commandOutput("bom --classes fleet.csv --sized-for first-order --format csv", texts));
    expect(output).toBe(await commandOutput("bom --classes fleet.csv --format csv", texts));
    expect((await readScenario("plan fleet.csv --sized-for today")).sizedFor).toBe("today");
  });

  test.each([
    ["-", list, 4],
    ["list.json", '{"clusters": [{"name": "a", "workers": 4}]}', 1],
    ["list.yaml", "- name: a\n  workers: 4", 1],
    ["list.txt", "NAME  NODES\na     5\nb     6", 2]
  ])("is recognized in %s", async (name, text, rows) => {
    expect((await readScenario(`plan ${name}`, {[name]: text})).classes).toHaveLength(rows);
  });

  test("can be a folder, whose objects choose the provider as on the site", async () => {
    const folder = `${MANIFESTS}/hosted-fleet`;
    const {output} = await commandLine(
      `plan ${folder} --format scenario`,
      {},
      {readManifests: readManifestFolder, listFiles: () => []}
    );
    expect(JSON.parse(output)).toMatchObject({provider: "aws", hostedControlPlanes: "hypershift"});
  });

  test("works with explain and compare", async () => {
    expect(await commandOutput("explain fleet.csv totals.nodes.plan", texts)).toBe(
      await commandOutput("explain totals.nodes.plan --classes fleet.csv", texts)
    );
    const {scenarios} = JSON.parse(await commandOutput("compare small.csv fleet.csv --format json", texts));
    expect(scenarios).toMatchObject([{scenario: {clusters: 2}}, {scenario: {clusters: 140}}]);
  });

  test("is repeated in the command that a failed check suggests", async () => {
    const {said} = await commandLine("plan fleet.csv --fail-on cost>1 --format table", texts);
    expect(said.join("\n")).toContain("headroom designs fleet.csv");
  });
});

test.each([
  ["plan.json", '{"clusters": 30}'],
  ["plan.yaml", "clusters: 30"]
])("a saved plan as the argument, %s, means --scenario", async (name, text) => {
  expect(await readScenario(`plan ${name}`, {[name]: text})).toEqual(
    await readScenario(`plan --scenario ${name}`, {[name]: text})
  );
});

test.each([
  ["plan fleet.csv --classes small.csv", "cannot be combined with --classes"],
  ["plan a.json --scenario a.json", "cannot be combined with --scenario"],
  ["plan a.json --columns Nodes=workers", "is a saved plan"],
  ["plan --scenario fleet.csv", 'as in "headroom plan fleet.csv"'],
  ["plan missing.csv", "missing.csv: cannot be read"]
])("%s is refused", async (line, cause) => {
  await expect(commandLine(line, {...texts, "a.json": "{}"})).rejects.toThrow(cause);
});

describe("the library", () => {
  const {scenario} = parseFleet(list);

  test("reads a list and writes the BOM as the CLI does", async () => {
    expect(bomCsv(scenario, {today})).toBe(await commandOutput("bom fleet.csv --format csv", texts));
  });

  test("leaves the same rows open, and takes their answer", () => {
    const text = "Region,Clusters,Nodes\nx,2,10\ny,3,20";
    expect(() => parseFleet(text)).toThrow("per cluster or for the whole row");
    expect(plan(parseFleet(text, {columns: {Nodes: "machinesInRow"}}).scenario).scenario.machines).toBe(30);
    expect(() => parseFleet(list, {columns: {Nods: "workers"}})).toThrow("must use the list's headings");
  });

  test("scales the rows to another cluster count", () => {
    for (const fleet of [scenario, plan(scenario, {today}).scenario])
      expect(plan({...fleet, clusters: 280}, {today}).scenario).toMatchObject({clusters: 280, machines: 6_200});
  });

  test("follows the edited shares of a plan's regions", () => {
    const planned = plan({...scenario, sizedFor: "today"}).scenario;
    const edited = planned.regions.map((region, index) => ({...region, share: index ? 0.1 : 0.9}));
    expect(regions({...planned, regions: edited}).map(({clusters}) => clusters)).toEqual([126, 14]);
  });

  test("gives a row one MachineDeployment by default", () => {
    const row = {name: "a", clusters: 5, controlPlaneMachines: 3, workers: 4};
    expect(bom({classes: [row as never]})).toEqual(bom({classes: [{...row, machineDeployments: 1}]}));
  });

  test("says where headroom/workbook runs", async () => {
    await expect(import("../../bin/workbook.js" as string)).rejects.toThrow("works only in a page");
  });
});
