/** Decides how much a test repeats itself. A full run has a seed: `npm run test:all`, or `SEED=7 npm test`. */

export const isFullRun = process.env.SEED !== undefined;

/** Returns how many inputs a property tries: `all` in a full run, and otherwise `usual`, a quarter by default. */
export function tries(all: number, usual = Math.ceil(all / 4)): number {
  return isFullRun ? all : usual;
}

/** Returns every case in a full run, and otherwise `count` cases that are spread evenly from the first to the last. */
export function sampleCases<Case>(cases: readonly Case[], count: number): readonly Case[] {
  if (isFullRun || cases.length <= count) return cases;
  const step = (cases.length - 1) / Math.max(1, count - 1);
  return Array.from({length: count}, (_, index) => cases[Math.round(index * step)] as Case);
}
