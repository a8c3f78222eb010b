// Checks the comparison sheet's rules on random meetings.

import {range} from "d3-array";
import {expect, test} from "vitest";
import {tries} from "../support/tries.js";
import {walk} from "./walk.js";

const first = 1_000 * Number(process.env.SEED ?? 0);

/** This meeting moves a locked plan to a cloud, copies it there, and unlocks the copy. */
const regressions = [180_231_113];

test.each([...range(first + 1, first + 1 + tries(200, 60)), ...regressions])("meeting %i keeps every rule", (seed) => {
  expect(walk(seed)).toEqual([]);
});
