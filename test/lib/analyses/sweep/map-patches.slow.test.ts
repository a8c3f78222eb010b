import {cross, range, sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {computeScaleMapGeometry} from "../../../../src/components/scale/map-frame.js";
import {
  planFleetSizesForScaleMap,
  type ScaleMapFleetSize,
  type ScaleMapPlanSummary
} from "../../../../src/lib/analyses/sweep/fleet-summary.js";
import type {ScaleMapClassifier} from "../../../../src/lib/analyses/sweep/map-areas.js";
import {computeFullMapAxes, computeMapAxes, type ScaleMapAxes} from "../../../../src/lib/analyses/sweep/map-axes.js";
import {getFleetSizeKey} from "../../../../src/lib/analyses/sweep/map-grid.js";
import {
  findPatch,
  listCoarseGridFleetSizes,
  type ScaleMapPatch,
  traceScaleMap
} from "../../../../src/lib/analyses/sweep/map-patches.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {withoutFleetSize} from "../../../../src/lib/inputs/scenario/machine-ratio.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {pricedCatalog} from "../../../support/library.js";
import {xlOnNkp} from "../../../support/xl.js";

const catalog = await pricedCatalog("onprem");
const xl = {clusters: 1_800, machines: 45_000};
const axes = computeFullMapAxes([xl]);
const byCount: ScaleMapClassifier = ({managementClusters}) => ({label: String(managementClusters), legend: ""});

/** Refines a map until nothing is missing, and returns the count that it draws for a fleet. */
function trace(grid: ScaleMapAxes, summarize: (fleet: ScaleMapFleetSize) => ScaleMapPlanSummary) {
  const known = new Map<string, ScaleMapPlanSummary>();
  const steps: (readonly ScaleMapPatch[])[] = [];
  for (;;) {
    const {patches, missing} = traceScaleMap(grid, (fleet) => known.get(getFleetSizeKey(fleet)), byCount, "count");
    const drawnAt = (fleet: ScaleMapFleetSize) => findPatch(patches, fleet)?.sample.managementClusters;
    steps.push(patches);
    if (!missing.length) return {patches, steps, drawnAt, plans: known.size};
    for (const fleet of missing) known.set(getFleetSizeKey(fleet), summarize(fleet));
  }
}

const traceRule = (grid: ScaleMapAxes, count: (fleet: ScaleMapFleetSize) => number) =>
  trace(grid, (fleet) => ({...fleet, managementClusters: count(fleet)}) as ScaleMapPlanSummary);

describe("traceScaleMap", () => {
  test("draws nothing before any plan is computed, and requests only valid fleet sizes", () => {
    const {patches, missing} = traceScaleMap(axes, () => undefined, byCount, "count");
    expect(patches).toEqual([]);
    expect(missing.filter(({clusters, machines}) => machines < clusters)).toEqual([]);
  });

  test("requests no further plans if the coarse grid has the same result everywhere", () => {
    expect(traceRule(axes, () => 1).plans).toBe(listCoarseGridFleetSizes(axes).length);
  });

  test("draws no count that a later step corrects", () => {
    const count = ({machines}: ScaleMapFleetSize) => (machines > 47_100 ? 6 : 3);
    const {steps} = traceRule(axes, count);
    const drawn = steps.map((patches) => findPatch(patches, xl)?.sample.managementClusters);
    expect(new Set(drawn)).toEqual(new Set([undefined, 3]));
    expect(steps.at(-1)).toEqual(expect.arrayContaining(steps.flat()));
  });

  test("covers the map once", () => {
    const grid = computeMapAxes([xl]);
    const {patches} = traceRule(grid, ({clusters, machines}) => Math.ceil((10 * clusters + machines) / 7_000));
    const length = (stops: readonly number[]) => (stops.at(-1) ?? 0) - (stops[0] ?? 0);
    expect(sum(patches, ({clusters, machines}) => length(clusters) * length(machines))).toBe(
      length(grid.clusters) * length(grid.machines)
    );
  });

  test.each([
    ["clusters", "x", [103, 205, 730, 1_001, 1_040, 1_830]],
    ["machines", "y", [3_030, 15_100, 30_700, 47_100]]
  ] as const)("locates a boundary in %s within 3 px", (dimension, axis, boundaries) => {
    // The map is about this wide in a 1440 px window.
    const scale = computeScaleMapGeometry(axes, 800)[axis];
    for (const boundary of boundaries) {
      const {patches} = traceRule(axes, (fleet) => (fleet[dimension] > boundary ? 6 : 3));
      const fleet = {clusters: 50, machines: 100_000};
      const drawn = range(boundary, 0, -1).find(
        (count) => findPatch(patches, {...fleet, [dimension]: count})?.sample.managementClusters === 3
      );
      expect(Math.abs(scale.apply(drawn) - scale.apply(boundary))).toBeLessThanOrEqual(3);
      expect(findPatch(patches, {...fleet, [dimension]: boundary + 1})?.sample.managementClusters).toBe(6);
    }
  });

  test("needs few plans for a boundary on a grid line", () => {
    const {drawnAt, plans} = traceRule(axes, ({machines}) => (machines > 60_000 ? 6 : 3));
    expect([60_000, 60_001].map((machines) => drawnAt({clusters: 500, machines}))).toEqual([3, 6]);
    expect(plans).toBeLessThan(1.5 * listCoarseGridFleetSizes(axes).length);
  });
});

describe("the bands of the scale map", () => {
  const grid = computeMapAxes([xl, {clusters: 3_110, machines: 77_750}]);

  test.each<[string, ScenarioInput]>([
    ["the example", {}],
    ["a cap of 730 clusters", {scaleOutAt: 730}]
  ])("agree with plan() on both sides of every boundary, for %s", (_, changes) => {
    const settings = withoutFleetSize({...xlOnNkp, ...changes});
    const count = (fleet: ScaleMapFleetSize) =>
      plan({...settings, ...fleet, lookahead: "none"}, catalog).management.clusters;
    const {drawnAt} = trace(
      grid,
      (fleet) => planFleetSizesForScaleMap(settings, [fleet], catalog, false)[0] as ScaleMapPlanSummary
    );

    // The fleets follow lines across the map in steps of 0.5% or less. They are checked just before each change of
    // color, and five steps after it, which is the 3 px within which a boundary is drawn.
    const lines = [
      ...[35_000, 45_000, 77_750].map((machines) => range(1_500, 3_500, 7).map((clusters) => ({clusters, machines}))),
      ...[1_400, 3_110].map((clusters) => range(32_000, 88_000, 150).map((machines) => ({clusters, machines})))
    ];
    const nearBoundaries = lines.flatMap((fleets) => {
      const counts = fleets.map(drawnAt);
      const changesAt = range(1, fleets.length).filter((index) => counts[index] !== counts[index - 1]);
      return cross(changesAt, [-1, 5], (index, step) => fleets[index + step] ?? []).flat();
    });

    expect(nearBoundaries.length).toBeGreaterThan(3);
    expect([xl, ...nearBoundaries].map(drawnAt)).toEqual([xl, ...nearBoundaries].map(count));
    expect(drawnAt(xl)).toBe(3);
  });
});
