// Decides how many inputs a test tries. The sample is small by default, standard with SAMPLE=standard, which .ci/full
// sets, and complete with a seed, as in `npm run test:all` or `SEED=7 npm test`.

export const isFullRun = process.env.SEED !== undefined;

/** Each sample is this many times as large as the one below it, unless a test gives its own sizes. */
const STEP = 4;

/** Returns how many inputs a property tries, given the sizes of its complete and its standard sample. */
export function tries(all: number, standard = Math.ceil(all / STEP)): number {
  if (isFullRun) return all;
  return process.env.SAMPLE === "standard" ? standard : Math.ceil(standard / STEP);
}

/** Returns a sample of cases that is spread evenly from the first to the last. The complete sample has them all. */
export function sampleCases<Case>(cases: readonly Case[], standard = cases.length): readonly Case[] {
  const count = tries(cases.length, standard);
  if (cases.length <= count) return cases;

  const step = (cases.length - 1) / Math.max(1, count - 1);
  return Array.from({length: count}, (_, index) => cases[Math.round(index * step)] as Case);
}
