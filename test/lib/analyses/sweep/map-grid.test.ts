import {describe, expect, test} from "vitest";
import {planFleetSizesForScaleMap, type ScaleMapPlanSummary} from "../../../../src/lib/analyses/sweep/fleet-summary.js";
import {
  createCostBandClassifier,
  createManagementClusterCountClassifier
} from "../../../../src/lib/analyses/sweep/map-areas.js";
import {computeFullMapAxes, computeMapAxes} from "../../../../src/lib/analyses/sweep/map-axes.js";
import {findMapCell, getFleetSizeAtGridPoint} from "../../../../src/lib/analyses/sweep/map-grid.js";
import {withoutFleetSize} from "../../../../src/lib/inputs/scenario/machine-ratio.js";
import {planBom} from "../../../../src/lib/model/plan/bom-plan.js";
import {pricedCatalog} from "../../../support/library.js";
import {xlOnNkp} from "../../../support/xl.js";

const catalog = await pricedCatalog("onprem");
const xl = {clusters: 1_800, machines: 45_000};
const axes = computeFullMapAxes([xl]);

const stubSummary = (figures: Partial<ScaleMapPlanSummary>) => figures as ScaleMapPlanSummary;

describe("the cluster and machine axes of the scale map", () => {
  test("have a grid line at each scale tier boundary of the NKP scaling guide", () => {
    expect(axes.clusters).toEqual(expect.arrayContaining([20, 100, 500, 2_000]));
    expect(axes.machines).toEqual(expect.arrayContaining([500, 2_500, 10_000, 50_000]));
  });

  test("stay the same for any fleet size that fits on the map", () => {
    expect(computeFullMapAxes([{clusters: 15, machines: 300}])).toEqual(axes);
  });
});

describe("computeMapAxes", () => {
  const forecast = [
    {clusters: 60, machines: 900},
    {clusters: 100, machines: 1_500}
  ];
  const getEnds = ({clusters, machines}: typeof axes) => [clusters, machines].map((stops) => [stops[0], stops.at(-1)]);

  test("covers a third of the fleet to ten times its forecast", () => {
    expect(getEnds(computeMapAxes(forecast))).toEqual([
      [20, 1_000],
      [300, 15_000]
    ]);
  });

  test("ends with the scale tiers, unless that is less than three times the forecast", () => {
    expect(computeMapAxes([xl]).clusters.at(-1)).toBe(10_000);
    expect(computeMapAxes([{clusters: 5_000, machines: 50_000}]).clusters.at(-1)).toBe(15_000);
  });

  test.each([0.5, 2])("stays the same for a what-if of %d times the baseline", (factor) => {
    const whatIf = forecast.map(({clusters, machines}) => ({clusters: factor * clusters, machines: factor * machines}));
    expect(computeMapAxes(forecast, whatIf)).toEqual(computeMapAxes(forecast));
  });

  test("extends beyond a distant fleet", () => {
    expect(getEnds(computeMapAxes(forecast, [{clusters: 2_000, machines: 30_000}]))).toEqual([
      [20, 3_000],
      [300, 40_000]
    ]);
  });
});

describe("scale map cell lookup", () => {
  test.each([
    {clusters: 1, machines: 1},
    {clusters: 5, machines: 100},
    {clusters: 1_000, machines: 1_000},
    {clusters: 50_000, machines: 2_000_000}
  ])("finds $clusters clusters with $machines machines in both ranges of the map", (fleet) => {
    for (const grid of [computeFullMapAxes([fleet]), computeMapAxes([fleet])]) {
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

describe("the plan summary for a map cell", () => {
  test("adds a management cluster per region once each passes 26,000 Machines", () => {
    const fleets = [78_000, 78_003].map((machines) => ({clusters: 1_200, machines}));
    const summaries = planFleetSizesForScaleMap(withoutFleetSize(xlOnNkp), fleets, catalog, false);
    expect(summaries).toMatchObject([
      {
        managementClusters: 3,
        closestLimit: "Objects per resource type",
        utilization: expect.closeTo(1, 3),
        bom: undefined
      },
      {managementClusters: 6}
    ]);
  });

  test("reports the purchased hardware and its cost in the display currency", () => {
    const {provisioned, cost} = planBom({...xlOnNkp, sizedFor: "today"}, catalog).ordered;
    const [summary] = planFleetSizesForScaleMap({...xlOnNkp, currency: {EUR: 0.5}}, [xl], catalog, true);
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
    const findArea = createManagementClusterCountClassifier(3);
    const legends = [1, 3, 4, 6, 12, 13].map((count) => findArea(stubSummary({managementClusters: count})).legend);
    expect(legends).toEqual(["1", "2–3", "4–6", "4–6", "10–12", "13 or more"]);
  });

  test("surround a high count of the fleet's own, which keeps a color to itself", () => {
    const findArea = createManagementClusterCountClassifier(3, 18);
    const labels = [9, 15, 18, 21, 36, 39].map(
      (count) => findArea(stubSummary({managementClusters: count})).shortLabel
    );
    expect(labels).toEqual(["1–9", "10–17", "18", "19–27", "28–36", "37+"]);
  });

  test("divide costs at round amounts in the display currency", () => {
    const costing = (amortized: number) => ({bom: {amortized}}) as ScaleMapPlanSummary;
    const findArea = createCostBandClassifier([costing(1), costing(1e6)], {code: "EUR", rate: 0.92});
    const labels = [10, 11, 100_001].map((amount) => findArea(costing(amount)).label);
    expect(labels).toEqual(["Up to €10", "€10–€100", "Over €100,000"]);
  });
});
