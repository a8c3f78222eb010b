import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {type ScenarioInput, scenarioFields} from "../../../../src/lib/inputs/scenario/fields.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {projectFleetAtMonth, resolveForecastInputs, withFleetSize} from "../../../../src/lib/model/fleet/projection.js";
import {catalog} from "../../../support/library.js";
import {scenario} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

const TODAY = "2026-11-22";

function fleetAt(month: number, fleet: ScenarioInput, input: ScenarioInput) {
  return projectFleetAtMonth(month, resolveForecastInputs(completeScenario({...fleet, ...input}, catalog), TODAY));
}

/** Returns the cluster and machine counts in the given months. */
function counts(months: readonly number[], fleet: ScenarioInput, input: ScenarioInput) {
  return months.map((month) => {
    const {clusters, machines} = fleetAt(month, fleet, input);
    return [clusters, machines];
  });
}

describe("fleet size by month", () => {
  test("compounds a monthly growth rate", () => {
    // Growth of 10% per month gives 100, 110, 121 and 133.1 clusters, with 20 machines each.
    const monthly = {per: "month", clustersPercent: 10} as const;
    expect(counts([0, 1, 2, 3], {clusters: 100, machines: 2_000}, monthly)).toEqual([
      [100, 2_000],
      [110, 2_200],
      [121, 2_420],
      [133, 2_660]
    ]);
  });

  test("compounds separate yearly rates for clusters and machines", () => {
    // Growth of 44% per year is 20% per half year: 100, 120 and 144 clusters. Machines grow by 21%: 1,000, 1,100 and
    // 1,210.
    const yearly = {clustersPercent: 44, machinesPercent: 21};
    expect(counts([0, 6, 12], {clusters: 100, machines: 1_000}, yearly)).toEqual([
      [100, 1_000],
      [120, 1_100],
      [144, 1_210]
    ]);
  });

  test("shrinks the fleet at a negative rate", () => {
    // A rate of −50% leaves half after one year and a quarter after two.
    expect(counts([12, 24], {clusters: 100, machines: 2_000}, {clustersPercent: -50})).toEqual([
      [50, 1_000],
      [25, 500]
    ]);
  });

  test("applies linear growth, rounding halves up", () => {
    const monthly = {mode: "linear", per: "month", clustersNumber: 2.5, machinesNumber: 30} as const;
    expect(counts([0, 1, 2, 3], {clusters: 10, machines: 100}, monthly)).toEqual([
      [10, 100],
      [13, 130],
      [15, 160],
      [18, 190]
    ]);
    const yearly = {mode: "linear", clustersNumber: 6} as const;
    expect(counts([1, 2, 12], {clusters: 10, machines: 200}, yearly)).toEqual([
      [11, 220],
      [11, 220],
      [16, 320]
    ]);
  });

  test("interpolates between milestones by day", () => {
    const milestones = [
      {date: "2027-01-01", clusters: 100, machines: 2_000},
      {date: "2028-01-01", clusters: 465, machines: 9_300},
      {date: "2028-03-01", clusters: 525, machines: 9_300}
    ];
    const input = {mode: "milestones", start: "2027-01-01", milestones} as const;
    // The fleet gains one cluster and 20 machines per day in 2027: 31 days to February and 59 to March. It gains one
    // cluster per day for the 60 days in 2028.
    expect(counts([0, 1, 2, 12, 13, 14, 20], {clusters: 7}, input)).toEqual([
      [100, 2_000],
      [131, 2_620],
      [159, 3_180],
      [465, 9_300],
      [496, 9_300],
      [525, 9_300],
      [525, 9_300]
    ]);
  });

  test("starts at the scenario's fleet size, unless a milestone is dated before the start", () => {
    const later = [{date: "2027-01-31", clusters: 130, machines: 2_600}];
    const start = "2027-01-01";
    const fleet = {clusters: 100, machines: 2_000};
    expect(counts([0, 1], fleet, {mode: "milestones", start, milestones: later})).toEqual([
      [100, 2_000],
      [130, 2_600]
    ]);
    const before = [{date: "2026-12-02", clusters: 10, machines: 100}, ...later];
    // The start is 30 of the 60 days from 10 to 130 clusters and from 100 to 2,600 machines.
    expect(counts([0], fleet, {mode: "milestones", start, milestones: before})).toEqual([[70, 1_350]]);
    const past = [{date: "2026-01-01", clusters: 10, machines: 100}];
    expect(counts([0, 5], fleet, {mode: "milestones", start, milestones: past})).toEqual([
      [10, 100],
      [10, 100]
    ]);
    expect(counts([0, 5], fleet, {mode: "milestones", start})).toEqual([
      [100, 2_000],
      [100, 2_000]
    ]);
  });

  test("keeps the mix of cluster types, and gives the machines of a separate growth rate to the workers", () => {
    const classes = [
      {name: "edge", clusters: 60, controlPlaneMachines: 1, workers: 0, machineDeployments: 0},
      {name: "large", clusters: 20, controlPlaneMachines: 3, workers: 7, machineDeployments: 1}
    ];
    const grown = fleetAt(12, {classes}, {clustersPercent: 50});
    expect(grown).toMatchObject({clusters: 120, machines: 90 + 300});
    expect(grown.classes.map(({clusters}) => clusters)).toEqual([90, 30]);
    expect(fleetAt(0, {classes}, {machinesPercent: 50}).classes).toEqual(classes);
    expect(fleetAt(12, {classes}, {clustersPercent: 0, machinesPercent: 50})).toMatchObject({
      machines: 390,
      classes: [classes[0], {...classes[1], workers: (390 - 60 - 20 * 3) / 20}]
    });
  });

  test("starts at the scenario's fleet and yields valid integer counts in every month", async () => {
    const percent = fc.integer({min: -99, max: 1_000});
    await fc.assert(
      fc.property(scenario, percent, fc.integer({min: 0, max: 120}), (input, clustersPercent, month) => {
        const complete = completeScenario(input, catalog);
        const growth = resolveForecastInputs({...complete, clustersPercent}, TODAY);
        expect(withFleetSize(complete, projectFleetAtMonth(0, growth))).toEqual(complete);
        const {clusters, machines} = projectFleetAtMonth(month, growth);
        expect(Number.isInteger(clusters) && Number.isInteger(machines)).toBe(true);
        expect(clusters).toBeGreaterThanOrEqual(1);
        expect(machines).toBeGreaterThanOrEqual(clusters);
        expect(machines).toBeLessThanOrEqual(scenarioFields.machines.max);
      }),
      {numRuns: tries(200)}
    );
  });
});
