import fc from "fast-check";
import {expect, test} from "vitest";
import {fieldKeys, fields} from "../../../src/lib/scenario/fields.js";
import {serializeFieldValue} from "../../../src/lib/scenario/link.js";
import {
  countSweepScenarios,
  createSweepGrid,
  generateSpacedValues,
  getSweepScenario,
  isSweepAxisText,
  parseRegionCountAxis,
  parseSweepAxis,
  type SweepAxis
} from "../../../src/lib/sweep/grid.js";

const cells = ({points}: SweepAxis) => points.map(({cell}) => cell);

test("isAxis(field, text): commas and two dots make an axis of a number, commas one of a choice or a switch", () => {
  for (const text of ["1,2", "1..5", "1..5/lin3", "1..5/log3", "auto,3"])
    expect(isSweepAxisText(fields.clusters, text)).toBe(true);
  for (const text of ["300", "0.5", "auto", "abc", ""]) expect(isSweepAxisText(fields.clusters, text)).toBe(false);
  expect(isSweepAxisText(fields.layout, "single,regional")).toBe(true);
  expect(isSweepAxisText(fields.layout, "single")).toBe(false);
  expect(isSweepAxisText(fields.layout, "single..regional")).toBe(false);
  expect(isSweepAxisText(fields.centraliseMetrics, "true,false")).toBe(true);
});

test("isAxis(field, text): what has commas or dots of its own is one value", () => {
  expect(isSweepAxisText(fields.name, "east, 1..5")).toBe(false);
  expect(isSweepAxisText(fields.regions, "us:0.5,eu:0.5")).toBe(false);
  expect(isSweepAxisText(fields.classes, "edge:10:1:0:1,core:5:3:20:1")).toBe(false);
  expect(isSweepAxisText(fields.prices, "a:1,b:2")).toBe(false);
  expect(isSweepAxisText(fields.residency, "us,eu")).toBe(false);
  const single = {regions: [{name: "us", share: 1}]};
  for (const key of fieldKeys)
    expect([key, isSweepAxisText(fields[key], serializeFieldValue(key, single))]).toEqual([key, false]);
});

test("readAxis(number) takes lists, ranges, and words in lists", () => {
  expect(cells(parseSweepAxis("clusters", "100, 200,300"))).toEqual([100, 200, 300]);
  expect(cells(parseSweepAxis("managementClusters", "auto,1,5"))).toEqual(["auto", 1, 5]);
  expect(cells(parseSweepAxis("shards", "3..6"))).toEqual([3, 4, 5, 6]);
  expect(cells(parseSweepAxis("clusters", "7..7"))).toEqual([7]);
  expect(cells(parseSweepAxis("clusters", "1..1000/log4"))).toEqual([1, 10, 100, 1_000]);
  expect(cells(parseSweepAxis("machines", "1000..100000/lin3"))).toEqual([1_000, 50_500, 100_000]);
  expect(cells(parseSweepAxis("rttMs", "1..100/10"))).toEqual([1, 12, 23, 34, 45, 56, 67, 78, 89, 100]);
  expect(cells(parseSweepAxis("upgradeWindowHours", "0.5..8/log5"))).toEqual([0.5, 1, 2, 4, 8]);
});

test("readAxis(axis) keeps equal values once and counts what was asked for", () => {
  expect(parseSweepAxis("clusters", "5,6,5")).toMatchObject({asked: 3, points: [{cell: 5}, {cell: 6}]});
  expect(parseSweepAxis("clusters", "1..20/log50")).toMatchObject({asked: 50, points: {length: 20}});
});

test("readRegionsCount(axis) gives so many regions with equal shares, also for one value", () => {
  const axis = parseRegionCountAxis("1..3");
  expect(cells(axis)).toEqual([1, 2, 3]);
  expect(axis.points[1]?.value).toEqual([
    {name: "region-1", share: 0.5},
    {name: "region-2", share: 0.5}
  ]);
  expect(cells(parseRegionCountAxis("4"))).toEqual([4]);
  expect(() => parseRegionCountAxis("1..11")).toThrow("must be a whole number from 1 to 10, got 11");
  expect(() => parseRegionCountAxis("many")).toThrow('must be a whole number from 1 to 10, got "many"');
});

test("scenarioAt(grid, place) goes through every combination, the last axis fastest", () => {
  const grid = createSweepGrid(
    [parseSweepAxis("clusters", "10,20"), parseSweepAxis("layout", "single,multi,regional")],
    {edition: "pro"}
  );
  expect(countSweepScenarios(grid)).toBe(6);
  expect(Array.from({length: 6}, (_, place) => getSweepScenario(grid, place))).toEqual([
    {edition: "pro", clusters: 10, layout: "single"},
    {edition: "pro", clusters: 10, layout: "multi"},
    {edition: "pro", clusters: 10, layout: "regional"},
    {edition: "pro", clusters: 20, layout: "single"},
    {edition: "pro", clusters: 20, layout: "multi"},
    {edition: "pro", clusters: 20, layout: "regional"}
  ]);
});

test("gridOf(axes, fixed): an axis takes the place of the field, and no axes are one scenario", () => {
  expect(createSweepGrid([parseSweepAxis("clusters", "10,20")], {clusters: 5, rttMs: 2}).fixed).toEqual({rttMs: 2});
  const one = createSweepGrid([], {clusters: 5});
  expect([countSweepScenarios(one), getSweepScenario(one, 0)]).toEqual([1, {clusters: 5}]);
});

test("spacedPoints(lin) lie at even distances, rounded half up, and end exactly", () => {
  expect(generateSpacedValues(1, 100, 10, "lin", 3)).toEqual([1, 12, 23, 34, 45, 56, 67, 78, 89, 100]);
  expect(generateSpacedValues(0, 1, 11, "lin", 3)).toEqual([0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1]);
  expect(generateSpacedValues(1, 2, 4, "lin", 3)).toEqual([1, 1.333, 1.667, 2]);
  expect(generateSpacedValues(1, 4, 3, "lin", 0)).toEqual([1, 3, 4]);
  expect(generateSpacedValues(7, 7, 2, "lin", 0)).toEqual([7]);
});

test("spacedPoints(log) lie at even ratios: powers of ten and of two come out whole", () => {
  expect(generateSpacedValues(1, 1_000, 4, "log", 0)).toEqual([1, 10, 100, 1_000]);
  expect(generateSpacedValues(1, 16, 5, "log", 3)).toEqual([1, 2, 4, 8, 16]);
  expect(generateSpacedValues(100, 15_000, 3, "log", 0)).toEqual([100, 1_225, 15_000]); // sqrt(1,500,000) = 1,224.7
  expect(generateSpacedValues(0.001, 1_000, 3, "log", 3)).toEqual([0.001, 1, 1_000]);
});

test("spacedPoints(any range) rises from end to end and is the nearest to the powers of floating point", () => {
  const range = fc.tuple(fc.integer({min: 1, max: 50_000}), fc.integer({min: 0, max: 1_950_000}));
  fc.assert(
    fc.property(range, fc.integer({min: 2, max: 60}), fc.constantFrom("lin", "log"), ([from, more], count, spacing) => {
      const to = from + more;
      const points = generateSpacedValues(from, to, count, spacing as "lin" | "log", 0);
      expect([points[0], points.at(-1)]).toEqual([from, to]);
      expect(points).toEqual([...new Set(points)].sort((a, b) => a - b));
      const near = Array.from({length: count}, (_, step) => {
        const part = step / (count - 1);
        return spacing === "lin" ? from + (to - from) * part : from * (to / from) ** part;
      });
      for (const exact of near)
        expect(Math.min(...points.map((point) => Math.abs(point - exact)))).toBeLessThan(0.5 + 1e-6);
    })
  );
});
