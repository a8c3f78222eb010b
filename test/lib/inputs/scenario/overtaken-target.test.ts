import {expect, test} from "vitest";
import {followTarget} from "../../../../src/lib/inputs/scenario/overtaken-target.js";

const baseline = {clusters: 28, to: 60};

test.each([
  ["stays while the fleet is below it", baseline, 59, 60],
  ["scales with a fleet that overtakes it", baseline, 112, 240],
  ["keeps scaling", {clusters: 112, to: 240}, 140, 300],
  ["returns with the fleet", {clusters: 112, to: 240}, 40, 60],
  ["stays if the user entered it in the what-if", {clusters: 112, to: 150}, 40, 150],
  ["stays if the fleet is meant to shrink", {clusters: 100, to: 40}, 200, 40]
])("a growth target %s", (_, current, count, expected) => {
  expect(followTarget(current, count, [baseline])).toBe(expected);
});
