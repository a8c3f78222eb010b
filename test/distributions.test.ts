import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {logUniform, logUniformReal, realInRange, uniform} from "./support/distributions.js";
import {fleet} from "./support/scenarios.js";

const DRAWS = 20_000;

/** A correct generator exceeds this error with a probability of 2·exp(−2 · DRAWS · 0.02²) ≈ 2e-7 (DKW inequality). */
const TOLERANCE = 0.02;

const draw = async <T>(arbitrary: fc.Arbitrary<T>): Promise<T[]> => await fc.sample(arbitrary, {numRuns: DRAWS});

const shareOf = <T>(draws: readonly T[], matches: (value: T) => boolean): number =>
  draws.filter(matches).length / draws.length;

/** Checks the empirical distribution function against the analytic `cdf` at each of `points`. */
function expectDistribution(draws: readonly number[], cdf: (x: number) => number, points: readonly number[]): void {
  for (const point of points) {
    const observed = shareOf(draws, (value) => value <= point);
    expect(Math.abs(observed - cdf(point)), `P(X ≤ ${point}) = ${observed}`).toBeLessThan(TOLERANCE);
  }
}

describe("logUniform", () => {
  test.each([60, 500, 50_000])("samples a log-uniform distribution from 1 to %i", async (max) => {
    const points = [1, 2, 3, 5, 10, 30, 100, 300, 1_000, 3_000, 10_000, 30_000].filter((point) => point < max);

    expectDistribution(await draw(logUniform(max)), (k) => Math.log(k + 1) / Math.log(max + 1), points);
  });

  test("generates every integer from 1 to max, and nothing else", async () => {
    expect(new Set(await draw(logUniform(5)))).toEqual(new Set([1, 2, 3, 4, 5]));
  });

  test("shrinks to the smallest failing value", async () => {
    const run = fc.assert(
      fc.property(logUniform(50_000), (value) => value < 137),
      {numRuns: 100, endOnFailure: false}
    );

    await expect(run).rejects.toThrow("Counterexample: [137]");
  });
});

describe("logUniformReal", () => {
  test("samples a continuous log-uniform distribution", async () => {
    const points = [0.002, 0.01, 0.1, 1, 10, 100, 500];

    expectDistribution(await draw(logUniformReal(0.001, 1_000)), (x) => (Math.log10(x) + 3) / 6, points);
  });
});

describe("uniform", () => {
  test("samples a uniform distribution", async () => {
    expectDistribution(await draw(uniform(-1, 3)), (x) => (x + 1) / 4, [-1, -0.9, -0.001, 0.001, 1, 2, 2.9, 3]);
  });
});

describe("realInRange", () => {
  test("generates tiny, moderate and large values, all within the range", async () => {
    const draws = await draw(realInRange(0, 1e6));

    expect(shareOf(draws, (value) => value < 0 || value > 1e6)).toBe(0);
    expect(shareOf(draws, (value) => value < 1e-9)).toBeGreaterThan(0.2);
    expect(shareOf(draws, (value) => value >= 0.1 && value < 1_000)).toBeGreaterThan(0.1);
    expect(shareOf(draws, (value) => value >= 1e5)).toBeGreaterThan(0.25);
  });
});

describe("random fleet generator", () => {
  test("generates a single-cluster fleet less than 15% of the time", async () => {
    // Half of the draws are log-uniform (6.4% are 1), and half are tier boundaries (1 in 14).
    expect(shareOf(await draw(fleet), ({clusters}) => clusters === 1)).toBeLessThan(0.15);
  });
});
