// Checks the comparison sheet's rules on random meetings.

import {range} from "d3-array";
import {expect, test} from "vitest";
import {tries} from "../support/tries.js";
import {walk} from "./walk.js";

const first = 1_000 * Number(process.env.SEED ?? 0);

const regressions = [
  1_890_016, // Reopens an approval after the exchange rate was corrected.
  1_890_022, // Takes an offer of failover while a zone reserve is required.
  189_014 // Resets a what-if that unlocked the hardware and entered a price.
];

test.each([...range(first + 1, first + 1 + tries(200, 40)), ...regressions])("meeting %i keeps every rule", (seed) => {
  expect(walk(seed)).toEqual([]);
});
