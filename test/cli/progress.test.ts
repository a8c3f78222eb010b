// Checks the progress line of slow commands.

import {expect, test} from "vitest";
import {startProgress} from "../../src/system/progress.js";
import {commandLine} from "../support/cli-files.js";

/** Returns what is written for updates that are given as [milliseconds, fraction]. */
function recordProgress(isTTY: boolean, updates: readonly (readonly [number, number])[]): string[] {
  const written: string[] = [];
  let time = 0;
  const update = startProgress("Searching", {isTTY, write: (text) => written.push(String(text)) > 0}, () => time);
  for (const [ms, fraction] of updates) {
    time = ms;
    update(fraction);
  }
  return written;
}

const slowRun = [
  [500, 0.2],
  [1_100, 0.5],
  [1_200, 0.501],
  [2_000, 1]
] as const;

test("a terminal shows progress after one second, and clears it at the end", () => {
  expect(recordProgress(true, slowRun)).toEqual(["\r\u001b[KSearching: 50%", "\r\u001b[K"]);
});

test("a pipe or a quick run shows no progress", () => {
  expect(recordProgress(false, slowRun)).toEqual([]);
  expect(recordProgress(true, [slowRun[0], [900, 1]])).toEqual([]);
});

test("`designs` reports progress that rises to 1", async () => {
  const fractions: number[] = [];
  await commandLine("designs --clusters 20", {}, {startProgress: () => (fraction) => fractions.push(fraction)});
  expect(new Set(fractions).size).toBeGreaterThan(3);
  expect(fractions).toEqual(fractions.toSorted((a, b) => a - b));
  expect(fractions.at(-1)).toBe(1);
});
