// Checks the effect of the tested maximum of Machines that the sensitivity analysis reports.

import {describe, expect, test} from "vitest";
import {findTestedMachinesEffect} from "../../../../src/lib/analyses/risk/tested-machines.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {getCatalog} from "../../../sizing-properties/fleets.js";
import {commandOutput} from "../../../support/cli-files.js";

const TODAY = "2027-01-12";
const findEffect = (input: ScenarioInput) => findTestedMachinesEffect(input, getCatalog(input), TODAY);

describe("the tested maximum of Machines", () => {
  // The fleet grows from 21,000 to about 30,000 Machines, so only the forecast passes 26,000.
  const flags = `--clusters 300 --machines 21000 --horizon 24 --today ${TODAY}`;
  const input = {clusters: 300, machines: 21_000, horizon: 24};
  const runGrow = async (more: string) => JSON.parse(await commandOutput(`grow ${flags} --format json ${more}`));

  test("gives the TCO that overriding it does", async () => {
    const effect = findEffect(input);
    const raised = await runGrow("--set tested/machine=39000");
    expect(effect).toMatchObject({likely: 26_000, from: 13_000, to: 39_000, atTo: raised.summary.tcoUsd});
    expect(effect?.atTo).toBeLessThan(Number(effect?.tco));
    expect(effect?.atFrom).toBeGreaterThan(Number(effect?.tco));
  });

  test("varies around the user's own maximum", () => {
    expect(findEffect({...input, overrides: {"tested/machine": 24_000}})).toMatchObject({from: 12_000, to: 36_000});
  });

  test("has no effect on a small fleet", () => {
    expect(findEffect({clusters: 60})).toBeUndefined();
  });

  test("is in the report of `headroom risk`", async () => {
    expect(await commandOutput(`risk ${flags} --draws 100 --format table`)).toContain("tested/machine");
    expect(JSON.parse(await commandOutput(`risk ${flags} --draws 100`)).testedMachines.to).toBe(39_000);
  });
});
