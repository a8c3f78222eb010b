import {randomLcg} from "d3";
import {range, shuffler} from "d3-array";
import {describe, expect, test} from "vitest";
import {computeQuantilesLogScaledIfWide} from "../../../../src/lib/analyses/risk/distributions.js";
import {buildLowLikelyHigh, type LowLikelyHigh} from "../../../../src/lib/common/engine/estimates.js";
import {evaluateAsNumbers} from "../../../../src/lib/common/engine/value.js";
import {combineIndependentRanges} from "../../../../src/lib/model/demand/independent-ranges.js";

function combine(...factors: LowLikelyHigh[]): LowLikelyHigh {
  const product = buildLowLikelyHigh((level) => factors.reduce((total, factor) => total * factor[level], 1));
  const named = Object.fromEntries(factors.entries());
  return evaluateAsNumbers(() => combineIndependentRanges("Product", "", product, named));
}

describe("combineIndependentRanges", () => {
  test("combines the factors' log-scale errors as a root sum of squares", () => {
    // Errors of 3 and 4 doublings combine to 5 doublings, and errors of 5 and 12 halvings to 13.
    const {low, likely, high} = combine({low: 2 ** -5, likely: 1, high: 8}, {low: 1, likely: 2 ** 12, high: 2 ** 16});
    expect([low, likely, high].map((value) => Math.log2(value).toFixed(6))).toEqual([
      "-1.000000",
      "12.000000",
      "17.000000"
    ]);
  });

  test("keeps the range of a single uncertain factor", () => {
    const {low, high} = combine({low: 2, likely: 3, high: 7}, {low: 10, likely: 10, high: 10});
    expect(low).toBeCloseTo(20, 6);
    expect(high).toBeCloseTo(70, 6);
  });

  test("returns 0 if a factor is 0", () => {
    expect(combine({low: 2, likely: 3, high: 7}, {low: 0, likely: 0, high: 0})).toEqual({low: 0, likely: 0, high: 0});
  });

  test("returns a range that contains 98% of the products of randomly sampled factors", () => {
    const factors = [
      {low: 0.7, likely: 1, high: 1.6},
      {low: 2.7, likely: 3.1, high: 6.6},
      {low: 5.5, likely: 11, high: 18},
      {low: 1.05, likely: 1.1, high: 1.4}
    ];
    const count = 5_000;
    const probabilities = Float64Array.from(range(count), (index) => (index + 0.5) / count);
    const shuffle = shuffler(randomLcg(0.5));
    const samples = factors.map((factor) =>
      shuffle([...computeQuantilesLogScaledIfWide({kind: "pert", ...factor}, probabilities)])
    );
    const products = range(count).map((index) => samples.reduce((total, values) => total * Number(values[index]), 1));

    const {low, high} = combine(...factors);
    expect(products.filter((product) => low <= product && product <= high).length / count).toBeGreaterThan(0.98);
  });
});
