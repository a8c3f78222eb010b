import fc from "fast-check";
import {describe, expect, test} from "vitest";
import {computeSliderRange} from "../../../src/lib/scenario/slider-range.js";

describe("rangeAround", () => {
  test.each([
    [1, {min: 1, max: 10, step: 1}],
    [60, {min: 30, max: 120, step: 1}],
    [1_800, {min: 900, max: 3_600, step: 50}],
    [50_000, {min: 25_000, max: 50_000, step: 500}]
  ])("goes from half to twice %i", (value, range) => {
    expect(computeSliderRange(value, 1, 50_000)).toEqual(range);
  });

  test("has whole stops within the bounds, and comes within a step of the value", () => {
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
