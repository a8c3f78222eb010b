import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {apportionByWeight, createEvenSplitFormula} from "../../../../src/lib/common/engine/apportion.js";
import {tries} from "../../../support/tries.js";

/** A slow reference implementation of the Sainte-Laguë method that allocates one unit at a time, in integers. */
function allocateOneByOne(total: number, weights: readonly bigint[]): number[] {
  const allocation = weights.map(() => 0);
  const byWeight = weights
    .map((_, index) => index)
    .sort((a, b) => Number((weights[b] ?? 0n) - (weights[a] ?? 0n)) || a - b);
  for (const index of byWeight.slice(0, total)) allocation[index] = 1;
  for (let remaining = total - Math.min(total, weights.length); remaining > 0; remaining--) {
    let best = 0;
    for (let i = 1; i < weights.length; i++) {
      const challenger = (weights[i] ?? 0n) * BigInt(2 * (allocation[best] ?? 0) + 1);
      if (challenger > (weights[best] ?? 0n) * BigInt(2 * (allocation[i] ?? 0) + 1)) best = i;
    }
    allocation[best] = (allocation[best] ?? 0) + 1;
  }
  return allocation;
}

const weights = fc.array(fc.integer({min: 1, max: 10_000}), {minLength: 1, maxLength: 10});

describe("proportional allocation", () => {
  test("gives every recipient one unit, then allocates the rest by weight, with ties going to the first", () => {
    expect(apportionByWeight(3, [1, 1, 1])).toEqual([1, 1, 1]);
    expect(apportionByWeight(4, [1, 1, 1])).toEqual([2, 1, 1]);
    expect(apportionByWeight(10, [0.7, 0.2, 0.1])).toEqual([7, 2, 1]);
    expect(apportionByWeight(4, [0.6, 0.2, 0.2])).toEqual([2, 1, 1]);
    expect(apportionByWeight(10, [0.99, 0.01])).toEqual([9, 1]);
  });

  test("gives units to the recipients with the largest weights if there are fewer units than recipients", () => {
    expect(apportionByWeight(0, [1, 2])).toEqual([0, 0]);
    expect(apportionByWeight(1, [0.2, 0.5, 0.3])).toEqual([0, 1, 0]);
    expect(apportionByWeight(2, [0.25, 0.5, 0.25])).toEqual([1, 1, 0]);
  });

  test("matches a reference implementation of the Sainte-Laguë method", async () => {
    await fc.assert(
      fc.property(fc.integer({min: 0, max: 3_000}), weights, (total, integerWeights) => {
        expect(
          apportionByWeight(
            total,
            integerWeights.map((weight) => weight / 10_000)
          )
        ).toEqual(allocateOneByOne(total, integerWeights.map(BigInt)));
      }),
      {numRuns: tries(400)}
    );
  });

  test("allocates exactly the total, and gives no recipient less when the total grows", async () => {
    await fc.assert(
      fc.property(fc.integer({min: 1, max: 2_000_000}), weights, (total, list) => {
        const allocation = apportionByWeight(total, list);
        const nextAllocation = apportionByWeight(total + 1, list);
        expect(allocation.reduce((a, b) => a + b, 0)).toBe(total);
        expect(nextAllocation.every((count, index) => count >= (allocation[index] ?? 0))).toBe(true);
      })
    );
  });

  test("gives the remainder of an even split to the first recipients", () => {
    expect([0, 1, 2].map((index) => createEvenSplitFormula(index).apply(8, 3))).toEqual([3, 3, 2]);
  });
});
