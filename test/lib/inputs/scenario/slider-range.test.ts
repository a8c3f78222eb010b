import fc from "fast-check";
import {describe, expect, test} from "vitest";
import {computeSliderRange} from "../../../../src/lib/inputs/scenario/slider-range.js";

describe("slider range", () => {
  test.each([
    [1, {min: 1, max: 10, step: 1}],
    [60, {min: 30, max: 120, step: 1}],
    [1_800, {min: 900, max: 3_600, step: 50}],
    [50_000, {min: 25_000, max: 50_000, step: 500}]
  ])("spans about half to twice the value %i, within the allowed minimum and maximum", (value, range) => {
    expect(computeSliderRange(value, 1, 50_000)).toEqual(range);
  });

  test("starts and ends at multiples of the step within the allowed bounds", () => {
    fc.assert(
      fc.property(fc.integer({min: 1, max: 50_000}), fc.integer({min: 1, max: 40}), (clusters, size) => {
        const machines = clusters * size;
        const {min, max, step} = computeSliderRange(machines, clusters, 2_000_000);
        expect(min).toBeGreaterThanOrEqual(clusters);
        expect(max).toBeLessThanOrEqual(2_000_000);
        expect([min % step, max % step]).toEqual([0, 0]);
        expect(min - step).toBeLessThan(machines);
        expect(max).toBeGreaterThanOrEqual(machines);
        expect((max - min) / step).toBeLessThanOrEqual(102);
      })
    );
  });
});
