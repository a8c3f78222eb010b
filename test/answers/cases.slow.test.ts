// Checks that the generator of this directory combines its main choices.

import {expect, test} from "vitest";
import {drawAgreementCases, drawChoices, optionCounts} from "./cases.js";

test.each([1, 2, 3])("seed %d draws each pair of options", (seed) => {
  const rows = drawChoices(seed);
  for (const [i, first] of optionCounts.entries())
    for (const [j, second] of optionCounts.slice(0, i).entries())
      expect(new Set(rows.map((row) => `${row[i]} ${row[j]}`)).size).toBe(first * second);
});

test("the shorter run has Thanos with a first order and with today's fleet", async () => {
  const inputs = (await drawAgreementCases(28, 1, "2027-08-30")).map((draw) => draw().input);
  const sizings = inputs
    .filter(({centraliseMetrics}) => centraliseMetrics)
    .map(({sizedFor = "first-order"}) => sizedFor);
  expect(new Set(sizings)).toEqual(new Set(["first-order", "today"]));
});
