// Checks that every command gives a plan the same verdict on its requirements.

import {describe, expect, test} from "vitest";
import {commandLine} from "../support/cli-files.js";

const fleet = {
  schema: "headroom.scenario/2",
  version: 18,
  provider: "aws",
  clusters: 300,
  sizedFor: "first-order",
  start: "2027-02"
};
const run = (line: string, budget: number) =>
  commandLine(line, {"fleet.json": JSON.stringify({...fleet, budget})}, {today: "2027-01-12"});
const commands = ["plan fleet.json", "grow fleet.json", "compare fleet.json fleet.json"];

const {summary} = JSON.parse((await run("plan fleet.json --format json", 1_000_000)).output);
/** It covers the first order, but not the growth after it. */
const budget = Math.ceil(summary.amortizedMonthlyUsd) + 5;

describe("a monthly budget that a later order exceeds", () => {
  test.each(commands)("fails %s", async (command) => {
    const {over, output} = await run(`${command} --fail-on requirements --format table`, budget);
    expect(over).toMatch(/exceeds the budget .* from /);
    expect(output).not.toContain("Check passed");
  });

  test.each(["", "--fail-on requirements", "--fail-on hard"])(
    "is in the pull request comment with %j",
    async (flags) => {
      const {output} = await run(`compare fleet.json fleet.json --format markdown ${flags}`.trim(), budget);
      expect(output.match(/exceeds the budget/gi)).toHaveLength(1);
    }
  );
});

test.each(commands)("a budget that every month meets passes %s", async (command) => {
  expect((await run(`${command} --fail-on requirements --format table`, 10 * budget)).over).toBe("");
});
