import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {
  computePriceQuantiles,
  computeQuantiles,
  computeQuantilesLogScaledIfWide,
  findThreePointEstimateError,
  getThreePointEstimate,
  type ParameterDistribution
} from "../../../../src/lib/analyses/risk/distributions.js";
import {realInRange} from "../../../support/distributions.js";
import {pertMoments} from "./pert-moments.js";

const shares = Float64Array.from({length: 999}, (_, index) => (index + 1) / 1_000);
const pert = (low: number, likely: number, high: number) => ({kind: "pert", low, likely, high}) as const;

/** Returns the beta CDF for integer `a` and `b`: the probability of at least `a` heads in `a + b - 1` coin tosses. */
function betaChance(x: number, a: number, b: number): number {
  const throws = a + b - 1;
  let chance = 0;
  for (let heads = a; heads <= throws; heads++)
    chance += binomial(throws, heads) * x ** heads * (1 - x) ** (throws - heads);
  return chance;
}

function binomial(n: number, k: number): number {
  return k === 0 ? 1 : (binomial(n, k - 1) * (n - k + 1)) / k;
}

describe("the quantile function of a distribution", () => {
  test("matches the closed-form beta CDF for PERT distributions", () => {
    for (const [likely, a] of [
      [0, 1],
      [0.25, 2],
      [0.5, 3],
      [0.75, 4],
      [1, 5]
    ] as const) {
      const quantiles = computeQuantiles(pert(0, likely, 1), shares);
      for (const [index, share] of shares.entries())
        expect(betaChance(quantiles[index] ?? 0, a, 6 - a)).toBeCloseTo(share, 4);
    }
  });

  test("reproduces the exact PERT mean and standard deviation", () => {
    const count = 20_000;
    const fine = Float64Array.from({length: count}, (_, index) => (index + 0.5) / count);
    for (const spread of [pert(37_500, 43_750, 65_625), pert(0.05, 0.2, 2), pert(1, 1, 2), pert(3, 5, 5)]) {
      const values = computeQuantiles(spread, fine);
      const mean = values.reduce((sum, value) => sum + value, 0) / count;
      const deviation = Math.sqrt(values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / count);
      const exact = pertMoments(spread);
      expect(mean / exact.mean).toBeCloseTo(1, 4);
      expect(deviation / exact.deviation).toBeCloseTo(1, 3);
    }
  });

  test("uses a log scale only for ranges that span orders of magnitude", () => {
    const wide = pert(0.1, 0.35, 16.6);
    const narrow = pert(1, 4, 10);
    const {log} = Math;
    const logarithms = computeQuantiles(pert(log(0.1), log(0.35), log(16.6)), shares);
    for (const [index, value] of computeQuantilesLogScaledIfWide(wide, shares).entries())
      expect(log(value)).toBeCloseTo(logarithms[index] ?? Number.NaN, 9);
    for (const spread of [narrow, pert(0, 1, 50)])
      expect(computeQuantilesLogScaledIfWide(spread, shares)).toEqual(computeQuantiles(spread, shares));
  });

  test("puts the median of a price at its likely estimate, however skewed the range", () => {
    const quarters = Float64Array.of(0.000_001, 0.25, 0.5, 0.75, 0.999_999);
    for (const [low, likely, high] of [
      [30_000, 35_000, 52_500],
      [0.1, 0.146, 0.29],
      [184, 184, 217],
      [1, 3, 3]
    ] as const) {
      const [min = 0, below = 0, middle, above = 0, max = 0] = computePriceQuantiles(pert(low, likely, high), quarters);
      expect(middle).toBeCloseTo(likely, 6);
      expect(min).toBeGreaterThanOrEqual(low);
      expect(max).toBeLessThanOrEqual(high);
      expect([below <= likely, above >= likely]).toEqual([true, true]);
    }
    expect(computePriceQuantiles(pert(5, 5, 5), quarters)).toEqual(new Float64Array(5).fill(5));
  });

  test("reproduces the given P10, P50 and P90, however skewed", () => {
    const points = Float64Array.of(0.1, 0.5, 0.9);
    for (const spread of [
      {kind: "quantiles", p10: 250, p50: 300, p90: 400},
      {kind: "quantiles", p10: 5, p50: 5, p90: 90}
    ] as const) {
      const [p10, p50, p90] = computeQuantiles(spread, points);
      expect([p10, p50, p90].map((value) => value?.toFixed(9))).toEqual(
        getThreePointEstimate(spread).map((value) => value.toFixed(9))
      );
    }
  });

  test("increases with probability and stays within the PERT range", async () => {
    const sortedPoints = fc
      .tuple(...[1, 2, 3].map(() => realInRange(0, 1e6)))
      .map((points) => points.sort((a, b) => a - b) as [number, number, number]);
    await fc.assert(
      fc.property(sortedPoints, fc.boolean(), ([low, likely, high], isPert) => {
        const spread: ParameterDistribution = isPert
          ? pert(low, likely, high)
          : {kind: "quantiles", p10: low, p50: likely, p90: high};
        const values = computeQuantiles(spread, shares);
        for (let i = 1; i < values.length; i++) expect(values[i]).toBeGreaterThanOrEqual(values[i - 1] ?? 0);
        if (!isPert) return;
        expect(values[0]).toBeGreaterThanOrEqual(low);
        expect(values[998]).toBeLessThanOrEqual(high * (1 + 1e-12));
      })
    );
  });
});

describe("distribution validation", () => {
  test("accepts points in ascending order, including equal ones", () => {
    expect(findThreePointEstimateError(pert(1, 2, 3))).toBeUndefined();
    expect(findThreePointEstimateError(pert(2, 2, 2))).toBeUndefined();
  });

  test("names the points that are out of order or not numbers", () => {
    expect(findThreePointEstimateError(pert(5, 2, 3))).toBe("must have low no greater than likely, got 5 and 2");
    expect(findThreePointEstimateError(pert(1, 4, 3))).toBe("must have likely no greater than high, got 4 and 3");
    expect(findThreePointEstimateError(pert(1, Number.NaN, 3))).toBe("must have a number for likely, got NaN");
    expect(findThreePointEstimateError({kind: "quantiles", p10: 3, p50: 2, p90: 4})).toBe(
      "must have P10 no greater than P50, got 3 and 2"
    );
  });
});
