import {cross, range} from "d3-array";
import {describe, expect, test} from "vitest";
import {
  planFleetSizesForScaleMap,
  type ScaleMapFleetSize,
  type ScaleMapPlanSummary,
  withoutFleetSize
} from "../../../../src/lib/analyses/sweep/fleet-summary.js";
import {
  createCostBandClassifier,
  createManagementClusterCountClassifier
} from "../../../../src/lib/analyses/sweep/map-areas.js";
import {
  computeFullMapAxes,
  computeZoomedMapAxes,
  type ScaleMapAxes
} from "../../../../src/lib/analyses/sweep/map-axes.js";
import {
  fillScaleMapGrid,
  findMapCell,
  getFleetSizeAtGridPoint,
  getFleetSizeKey,
  isValidMapCell,
  listCoarseGridFleetSizes
} from "../../../../src/lib/analyses/sweep/map-grid.js";
import {initialExampleScenario} from "../../../../src/lib/inputs/scenario/scale-tiers.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {pricedCatalog} from "../../../support/library.js";

const catalog = await pricedCatalog("onprem");
const xl = {clusters: 1_800, machines: 45_000};
const axes = computeFullMapAxes([xl]);

const stubSummary = (figures: Partial<ScaleMapPlanSummary>) => figures as ScaleMapPlanSummary;
const byCount = ({managementClusters}: ScaleMapPlanSummary) => String(managementClusters);

/** Refines a grid until nothing is missing, and returns its cells and the number of plans that it took. */
function refineFully(grid: ScaleMapAxes, countClusters: (fleet: ScaleMapFleetSize) => number) {
  const known = new Map<string, ScaleMapPlanSummary>();
  for (;;) {
    const {cells, missing} = fillScaleMapGrid(grid, (fleet) => known.get(getFleetSizeKey(fleet)), byCount);
    if (!missing.length) return {cells, plans: known.size};
    for (const fleet of missing)
      known.set(getFleetSizeKey(fleet), stubSummary({...fleet, managementClusters: countClusters(fleet)}));
  }
}

describe("the cluster and machine axes of the scale map", () => {
  test("have a grid line at each scale tier boundary of the NKP scaling guide", () => {
    expect(axes.clusters).toEqual(expect.arrayContaining([20, 100, 500, 2_000]));
    expect(axes.machines).toEqual(expect.arrayContaining([500, 2_500, 10_000, 50_000]));
  });

  test("stay the same for any fleet size that fits on the map", () => {
    expect(computeFullMapAxes([{clusters: 15, machines: 300}])).toEqual(axes);
  });
});

describe("the zoomed-in scale map", () => {
  test("extends to the comparison baseline only if the baseline's fleet size is close to the current one", () => {
    const near = {clusters: 1_200, machines: 30_000};
    const far = {clusters: 15, machines: 300};
    expect(findMapCell(computeZoomedMapAxes([xl], near), near)).toBeDefined();
    expect(computeZoomedMapAxes([xl], far)).toEqual(computeZoomedMapAxes([xl], xl));
  });
});

describe("scale map cell lookup", () => {
  test.each([
    {clusters: 1, machines: 1},
    {clusters: 5, machines: 100},
    {clusters: 1_000, machines: 1_000},
    {clusters: 50_000, machines: 2_000_000}
  ])("finds $clusters clusters with $machines machines on both the full and zoomed-in maps", (fleet) => {
    for (const grid of [computeFullMapAxes([fleet]), computeZoomedMapAxes([fleet], fleet)]) {
      expect(findMapCell(grid, fleet)).toBeDefined();
      expect([...grid.clusters, ...grid.machines].every(Number.isInteger)).toBe(true);
      expect(grid.clusters.at(-1)).toBeLessThanOrEqual(50_000);
      expect(grid.machines.at(-1)).toBeLessThanOrEqual(2_000_000);
    }
  });

  test("rounds a fleet size up to the next grid point, such as 1,800 clusters to 2,000", () => {
    const cell = findMapCell(axes, {clusters: 1_800, machines: 30_000});
    expect(cell && getFleetSizeAtGridPoint(axes, cell)).toEqual({clusters: 2_000, machines: 30_000});
  });

  test("finds nothing outside the map or with fewer machines than clusters", () => {
    expect(findMapCell(axes, {clusters: 2, machines: 300})).toBeUndefined();
    expect(findMapCell(axes, {clusters: 5_000, machines: 300})).toBeUndefined();
  });
});

describe("adaptive refinement of the scale map", () => {
  const positions = cross(range(axes.clusters.length), range(axes.machines.length), (column, row) => ({column, row}));
  const allCells = positions.filter((position) => isValidMapCell(axes, position));

  test("returns no map cells before any plan is computed, and requests plans only for valid fleet sizes", () => {
    const {cells, missing} = fillScaleMapGrid(axes, () => undefined, byCount);
    expect(cells).toEqual([]);
    expect(missing.filter(({clusters, machines}) => machines < clusters)).toEqual([]);
  });

  test("fills every map cell once the coarse grid has been planned", () => {
    const coarse = new Map(listCoarseGridFleetSizes(axes).map((fleet) => [getFleetSizeKey(fleet), fleet]));
    const lookUp = (fleet: ScaleMapFleetSize) =>
      coarse.has(getFleetSizeKey(fleet)) ? stubSummary({managementClusters: fleet.machines}) : undefined;
    expect(fillScaleMapGrid(axes, lookUp, byCount).cells).toHaveLength(allCells.length);
  });

  test("requests no further plans if the coarse grid has the same result everywhere", () => {
    expect(refineFully(axes, () => 1).plans).toBe(listCoarseGridFleetSizes(axes).length);
  });

  test("gets every map cell right while planning fewer than half of them", () => {
    const countClusters = ({clusters, machines}: ScaleMapFleetSize) =>
      Math.ceil(Math.max(machines / 60_000, clusters / 4_000));
    const {cells, plans} = refineFully(axes, countClusters);
    expect(cells).toHaveLength(allCells.length);
    expect(
      cells.filter((cell) => cell.sample.managementClusters !== countClusters(getFleetSizeAtGridPoint(axes, cell)))
    ).toEqual([]);
    expect(plans).toBeLessThan(cells.length / 2);
  });

  test("gives the same result as planning every map cell when zoomed in on the XL preset", () => {
    const grid = computeZoomedMapAxes([xl, {clusters: 3_110, machines: 77_750}], xl);
    const countClusters = (fleet: ScaleMapFleetSize) =>
      plan({...initialExampleScenario, ...fleet}, catalog).management.clusters;
    const {cells} = refineFully(grid, countClusters);
    expect(
      cells.filter((cell) => cell.sample.managementClusters !== countClusters(getFleetSizeAtGridPoint(grid, cell)))
    ).toEqual([]);
  });
});

describe("the plan summary for a map cell", () => {
  test("adds a management cluster per region once each passes 20,000 Machines", () => {
    const fleets = [60_000, 60_003].map((machines) => ({clusters: 1_200, machines}));
    const summaries = planFleetSizesForScaleMap(withoutFleetSize(initialExampleScenario), fleets, catalog, false);
    expect(summaries).toMatchObject([
      {managementClusters: 3, closestLimit: "Objects per resource type", utilization: 1, bom: undefined},
      {managementClusters: 6}
    ]);
  });

  test("reports the purchased hardware and its cost in the display currency", () => {
    const {provisioned, cost} = plan(initialExampleScenario, catalog);
    const [summary] = planFleetSizesForScaleMap({...initialExampleScenario, currency: {EUR: 0.5}}, [xl], catalog, true);
    expect(summary?.bom).toMatchObject({
      vcpu: provisioned?.totals.vcpu.plan,
      monthly: expect.closeTo((cost?.eachMonth.plan ?? 0) / 2, 0),
      amortized: expect.closeTo((cost?.month.plan ?? 0) / 2, 0)
    });
  });

  test("reports a workload cluster of more than 5,000 nodes as a problem", () => {
    const [summary] = planFleetSizesForScaleMap({}, [{clusters: 1, machines: 6_000}], catalog, false);
    expect(summary?.problem).toContain("6,000");
  });
});

describe("scale map color bands", () => {
  test("group management cluster counts by multiples of the region count, such as 4–6 and 10–12 for three regions", () => {
    const findArea = createManagementClusterCountClassifier(3, true);
    const legends = [1, 3, 4, 6, 12, 13].map((count) => findArea(stubSummary({managementClusters: count})).legend);
    expect(legends).toEqual(["1", "2–3", "4–6", "4–6", "10–12", "13 or more"]);
  });

  test("keep large management cluster counts, such as 15 and 18, separate when zoomed in", () => {
    const findArea = createManagementClusterCountClassifier(3, false);
    expect([15, 18].map((count) => findArea(stubSummary({managementClusters: count})).shortLabel)).toEqual([
      "15",
      "18"
    ]);
  });

  test("divide costs at round amounts in the display currency", () => {
    const costing = (amortized: number) => ({bom: {amortized}}) as ScaleMapPlanSummary;
    const findArea = createCostBandClassifier([costing(1), costing(1e6)], {code: "EUR", rate: 0.92});
    const labels = [10, 11, 100_001].map((amount) => findArea(costing(amount)).label);
    expect(labels).toEqual(["Up to €10", "€10–€100", "Over €100,000"]);
  });
});
