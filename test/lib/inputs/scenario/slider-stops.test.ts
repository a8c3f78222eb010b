import {pairs} from "d3-array";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {
  createSliderTrack,
  findNearestStop,
  includeStop,
  isOnTrack
} from "../../../../src/lib/inputs/scenario/slider-stops.js";

const MAX_CLUSTERS = 50_000;

describe("createSliderTrack", () => {
  test("has ten stops for each doubling, from half the anchor to four times it", () => {
    const {stops, ticks} = createSliderTrack(1_800, MAX_CLUSTERS);
    expect(stops).toHaveLength(31);
    expect(stops.filter((_, index) => index % 10 === 0)).toEqual([900, 1_800, 3_600, 7_200]);
    expect(ticks).toEqual([900, 1_800, 3_600, 7_200]);
  });

  test("rounds the stops in between", () => {
    // 1,000 × 2^(1/10) is 1,072, followed by 1,149, 1,231 and 1,320. The step is 20 up to 1,250, and then 50.
    expect(createSliderTrack(1_000, MAX_CLUSTERS).stops.slice(10, 15)).toEqual([1_000, 1_080, 1_140, 1_240, 1_300]);
  });

  test.each([
    [1, [1, 2, 3, 4, 5, 6, 7, 8]],
    [3, [2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]]
  ])("has each whole number once for a fleet of %i", (anchor, stops) => {
    expect(createSliderTrack(anchor, MAX_CLUSTERS).stops).toEqual(stops);
  });

  test("ends at the upper bound, and drops the label that would collide with it", () => {
    const {stops, ticks} = createSliderTrack(20_000, MAX_CLUSTERS);
    expect(stops.at(-1)).toBe(MAX_CLUSTERS);
    expect(ticks).toEqual([10_000, 20_000, 50_000]);
  });

  test("always has ascending whole stops that include the anchor and every label", async () => {
    await fc.assert(
      fc.property(fc.integer({min: 1, max: MAX_CLUSTERS}), (anchor) => {
        const {stops, ticks} = createSliderTrack(anchor, MAX_CLUSTERS);
        expect(stops).toEqual(expect.arrayContaining([anchor, ...ticks]));
        expect(stops.filter((stop) => !Number.isInteger(stop) || stop < 1 || stop > MAX_CLUSTERS)).toEqual([]);
        expect(pairs(stops).filter(([stop, next]) => next <= stop)).toEqual([]);
      })
    );
  });
});

describe("isOnTrack", () => {
  test("includes both ends and the values between stops", () => {
    const track = createSliderTrack(100, MAX_CLUSTERS);
    expect([49, 50, 101, 400, 401].filter((value) => isOnTrack(value, track))).toEqual([50, 101, 400]);
  });
});

describe("findNearestStop", () => {
  test("compares ratios, not differences", () => {
    // The geometric mean of 100 and 400 is 200.
    expect([1, 199, 201, 9_000].map((value) => findNearestStop(value, [100, 400]))).toEqual([0, 0, 1, 1]);
  });
});

describe("includeStop", () => {
  test.each([
    ["keeps the stops if one has the value", 120, 100, [80, 100, 120]],
    ["replaces the nearest stop", 117, 100, [80, 100, 117]],
    ["replaces the stop above the kept one", 101, 100, [80, 100, 101]],
    ["replaces the stop below the kept one", 99, 100, [99, 100, 120]],
    ["adds nothing beyond a kept end", 121, 120, [80, 100, 120]]
  ])("%s", (_, value, kept, stops) => {
    expect(includeStop([80, 100, 120], value, kept)).toEqual(stops);
  });
});
