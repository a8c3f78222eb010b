// Checks that a saved plan gives the same answers later, and through the library.

import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import * as library from "../../src/library.js";
import {commandOutput} from "../support/cli-files.js";

const TARGET =
  "--clusters 600 --provider vsphere --to 1500 --target-date 2029-12 --set tested/machine=20000 --lookahead first-period";

async function countClusters(flags: string, saved = ""): Promise<number> {
  const output = await commandOutput(`plan ${flags} --today 2027-09-01 --format table`, {"saved.json": saved});
  return Number(/(\d+) management cluster/.exec(output)?.[1]);
}

describe("a plan with a target date, eight months later", () => {
  const save = (format: string) => commandOutput(`plan ${TARGET} --today 2026-12-31 --format ${format}`);

  test("would need a second management cluster if it were new", async () => {
    expect(await countClusters(TARGET)).toBe(2);
  });

  test.each(["json", "scenario"])("keeps the one that --format %s saved", async (format) => {
    expect(await countClusters("--scenario saved.json", await save(format))).toBe(1);
  });

  test("keeps it in a plan file whose scenario has no start date", async () => {
    const {schema: _, saved: _saved, ...scenario} = JSON.parse(await save("json")).scenario;
    // Up to version 14, only the forecast recorded the start date.
    const older = {
      schema: "headroom.plan/2",
      version: 14,
      scenario: {...scenario, start: "auto"},
      outlook: {from: scenario.start}
    };
    expect(await countClusters("--scenario saved.json", JSON.stringify(older))).toBe(1);
  });

  test("keeps it in the library", async () => {
    for (const scenario of [JSON.parse(await save("json")).scenario, JSON.parse(await save("scenario"))])
      expect(library.plan(scenario, {today: "2027-09-01"}).summary.managementClusters).toBe(1);
  });
});

test("the library keeps the lookahead of a scenario from a 0.6.0 plan", () => {
  const scenario = JSON.parse(readFileSync("test/fixtures/plan-scenario-0.6.0.json", "utf8"));
  // The scenario recorded no result, so it gets today's limit unless it names that release's.
  scenario.overrides = {"tested/machine": 20_000};
  const count = (changes: object) =>
    library.plan({...scenario, ...changes}, {today: "2026-12-31"}).summary.managementClusters;
  expect([{}, {version: 13}, {lookahead: "horizon"}].map(count)).toEqual([1, 1, 2]);
});
