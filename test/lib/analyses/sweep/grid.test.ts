import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {
  countSweepScenarios,
  createSweepGrid,
  generateSpacedValues,
  getSweepScenario,
  isSweepListOrRange,
  parseRegionCountAxis,
  parseSweepAxis,
  type SweepAxis
} from "../../../../src/lib/analyses/sweep/grid.js";
import {fieldKeys, scenarioFields} from "../../../../src/lib/inputs/scenario/fields.js";
import {serializeFieldValue} from "../../../../src/lib/inputs/scenario/link.js";

const cells = ({points}: SweepAxis) => points.map(({cell}) => cell);

describe("detecting which flag values a sweep varies", () => {
  test("treats lists and numeric ranges as axes", () => {
    for (const text of ["1,2", "1..5", "1..5/lin3", "1..5/log3", "auto,3"])
      expect(isSweepListOrRange(scenarioFields.clusters, text)).toBe(true);
    for (const text of ["300", "0.5", "auto", "abc", ""])
      expect(isSweepListOrRange(scenarioFields.clusters, text)).toBe(false);
    expect(isSweepListOrRange(scenarioFields.layout, "single,regional")).toBe(true);
    expect(isSweepListOrRange(scenarioFields.layout, "single")).toBe(false);
    expect(isSweepListOrRange(scenarioFields.layout, "single..regional")).toBe(false);
    expect(isSweepListOrRange(scenarioFields.centraliseMetrics, "true,false")).toBe(true);
  });

  test("treats a text or list field that contains commas as a single value", () => {
    expect(isSweepListOrRange(scenarioFields.name, "east, 1..5")).toBe(false);
    expect(isSweepListOrRange(scenarioFields.regions, "us:0.5,eu:0.5")).toBe(false);
    expect(isSweepListOrRange(scenarioFields.classes, "edge:10:1:0:1,core:5:3:20:1")).toBe(false);
    expect(isSweepListOrRange(scenarioFields.prices, "a:1,b:2")).toBe(false);
    expect(isSweepListOrRange(scenarioFields.residency, "us,eu")).toBe(false);
    const single = {regions: [{name: "us", share: 1}]};
    for (const key of fieldKeys)
      expect([key, isSweepListOrRange(scenarioFields[key], serializeFieldValue(key, single))]).toEqual([key, false]);
  });
});

describe("sweep axis parsing", () => {
  test("accepts lists, keywords, and linear or logarithmic ranges", () => {
    expect(cells(parseSweepAxis("clusters", "100, 200,300"))).toEqual([100, 200, 300]);
    expect(cells(parseSweepAxis("managementClusters", "auto,1,5"))).toEqual(["auto", 1, 5]);
    expect(cells(parseSweepAxis("shards", "3..6"))).toEqual([3, 4, 5, 6]);
    expect(cells(parseSweepAxis("clusters", "7..7"))).toEqual([7]);
    expect(cells(parseSweepAxis("clusters", "1..1000/log4"))).toEqual([1, 10, 100, 1_000]);
    expect(cells(parseSweepAxis("machines", "1000..100000/lin3"))).toEqual([1_000, 50_500, 100_000]);
    expect(cells(parseSweepAxis("rttMs", "1..100/10"))).toEqual([1, 12, 23, 34, 45, 56, 67, 78, 89, 100]);
    expect(cells(parseSweepAxis("upgradeWindowHours", "0.5..8/log5"))).toEqual([0.5, 1, 2, 4, 8]);
  });

  test("removes duplicate values but records how many were requested", () => {
    expect(parseSweepAxis("clusters", "5,6,5")).toMatchObject({requestedCount: 3, points: [{cell: 5}, {cell: 6}]});
    expect(parseSweepAxis("clusters", "1..20/log50")).toMatchObject({requestedCount: 50, points: {length: 20}});
  });

  test("expands a region count into regions with equal shares", () => {
    const axis = parseRegionCountAxis("1..3");
    expect(cells(axis)).toEqual([1, 2, 3]);
    expect(axis.points[1]?.value).toEqual([
      {name: "region-1", share: 0.5},
      {name: "region-2", share: 0.5}
    ]);
    expect(cells(parseRegionCountAxis("4"))).toEqual([4]);
  });

  test("rejects a region count that is not a whole number from 1 to 50", () => {
    expect(() => parseRegionCountAxis("1..51")).toThrow("must be a whole number from 1 to 50, got 51");
    expect(() => parseRegionCountAxis("many")).toThrow('must be a whole number from 1 to 50, got "many"');
  });
});

describe("sweep grid", () => {
  test("enumerates every combination, with the last axis varying fastest", () => {
    const grid = createSweepGrid(
      [parseSweepAxis("clusters", "10,20"), parseSweepAxis("layout", "single,multi,regional")],
      {edition: "pro"}
    );
    expect(countSweepScenarios(grid)).toBe(6);
    expect(Array.from({length: 6}, (_, index) => getSweepScenario(grid, index))).toEqual([
      {edition: "pro", clusters: 10, layout: "single"},
      {edition: "pro", clusters: 10, layout: "multi"},
      {edition: "pro", clusters: 10, layout: "regional"},
      {edition: "pro", clusters: 20, layout: "single"},
      {edition: "pro", clusters: 20, layout: "multi"},
      {edition: "pro", clusters: 20, layout: "regional"}
    ]);
  });

  test("drops a field's constant value if the sweep also varies that field", () => {
    expect(createSweepGrid([parseSweepAxis("clusters", "10,20")], {clusters: 5, rttMs: 2}).fixed).toEqual({rttMs: 2});
  });

  test("has one scenario if there are no axes", () => {
    const singleScenarioGrid = createSweepGrid([], {clusters: 5});
    expect([countSweepScenarios(singleScenarioGrid), getSweepScenario(singleScenarioGrid, 0)]).toEqual([
      1,
      {clusters: 5}
    ]);
  });
});

describe("axis point spacing", () => {
  test("spaces linear points evenly, with exact endpoints", () => {
    expect(generateSpacedValues(1, 100, 10, "lin", 3)).toEqual([1, 12, 23, 34, 45, 56, 67, 78, 89, 100]);
    expect(generateSpacedValues(0, 1, 11, "lin", 3)).toEqual([0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1]);
    expect(generateSpacedValues(1, 2, 4, "lin", 3)).toEqual([1, 1.333, 1.667, 2]);
    expect(generateSpacedValues(1, 4, 3, "lin", 0)).toEqual([1, 3, 4]);
    expect(generateSpacedValues(7, 7, 2, "lin", 0)).toEqual([7]);
  });

  test("spaces logarithmic points at equal ratios", () => {
    expect(generateSpacedValues(1, 1_000, 4, "log", 0)).toEqual([1, 10, 100, 1_000]);
    expect(generateSpacedValues(1, 16, 5, "log", 3)).toEqual([1, 2, 4, 8, 16]);
    expect(generateSpacedValues(100, 15_000, 3, "log", 0)).toEqual([100, 1_225, 15_000]); // sqrt(1,500,000) = 1,224.7
    expect(generateSpacedValues(0.001, 1_000, 3, "log", 3)).toEqual([0.001, 1, 1_000]);
  });

  test("returns ascending integers within rounding error of the exact linear or logarithmic spacing", async () => {
    const range = fc.tuple(fc.integer({min: 1, max: 50_000}), fc.integer({min: 0, max: 1_950_000}));
    await fc.assert(
      fc.property(
        range,
        fc.integer({min: 2, max: 60}),
        fc.constantFrom("lin", "log"),
        ([from, span], count, spacing) => {
          const to = from + span;
          const points = generateSpacedValues(from, to, count, spacing as "lin" | "log", 0);
          expect([points[0], points.at(-1)]).toEqual([from, to]);
          expect(points).toEqual([...new Set(points)].sort((a, b) => a - b));
          const exactPoints = Array.from({length: count}, (_, step) => {
            const fraction = step / (count - 1);
            return spacing === "lin" ? from + (to - from) * fraction : from * (to / from) ** fraction;
          });
          for (const exact of exactPoints)
            expect(Math.min(...points.map((point) => Math.abs(point - exact)))).toBeLessThan(0.5 + 1e-6);
        }
      )
    );
  });
});
