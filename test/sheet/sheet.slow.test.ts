// Checks the comparison sheet's rules on random meetings.

import {range} from "d3-array";
import {expect, test} from "vitest";
import {tries} from "../support/tries.js";
import {walk} from "./walk.js";

const first = 1_000 * Number(process.env.SEED ?? 0);

test.each(range(first + 1, first + 1 + tries(200, 30)))("meeting %i keeps every rule", (seed) => {
  expect(walk(seed)).toEqual([]);
});
