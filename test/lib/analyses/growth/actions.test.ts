import {describe, expect, test} from "vitest";
import {buildActionPlan} from "../../../../src/lib/analyses/growth/actions.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {toForecastRows} from "../../../../src/lib/outputs/notebook-rows.js";
import {aws, onprem} from "../../../support/priced.js";

const TODAY = "2026-12-22";
function summarize(input: ScenarioInput, catalog = onprem) {
  const forecast = forecastGrowth(plan(input, catalog).scenario, catalog, TODAY);
  return {forecast, fleets: forecast.months.map(({fleet}) => fleet), actions: buildActionPlan(forecast, catalog)};
}

describe("the monthly forecast up to a target fleet size and date", () => {
  test("runs from next month to the target date, with monthly costs that add up to the total", () => {
    const {
      fleets,
      forecast: {months}
    } = summarize({clusters: 60, to: 200, by: "2028-12-01"});
    expect(fleets).toHaveLength(24);
    expect(fleets[0]).toMatchObject({date: "2027-01-01", clusters: 60, machines: 1_200});
    expect(fleets.at(-1)).toMatchObject({date: "2028-12-01", clusters: 200, machines: 4_000});
    const cents = months.slice(0, -1).map(({cost}) => Math.round(100 * (cost?.plan ?? Number.NaN)));
    expect(months.at(-1)?.spent?.plan).toBeCloseTo(cents.reduce((a, b) => a + b) / 100, 6);
  });

  test("treats a past target date as next month", () => {
    expect(summarize({clusters: 60, to: 70, by: "2020-01-01"}).fleets.map(({clusters}) => clusters)).toEqual([60, 70]);
  });

  test("looks at most ten years ahead", () => {
    expect(summarize({clusters: 60, to: 70, by: "2050-01-01"}).fleets).toHaveLength(121);
  });
});

describe("the schedule of actions that fleet growth requires", () => {
  test("dates every action no earlier than today and no later than its deadline", () => {
    const onHosts = summarize({
      vmManagerScope: "management-cluster",
      clusters: 60,
      to: 900,
      by: "2028-12-01",
      ownHosts: {hosts: 4, cores: 64, memoryGiB: 512, usedPercent: 60}
    });
    expect(new Set(onHosts?.actions.map(({kind}) => kind))).toEqual(
      new Set(["reserve", "flags", "order", "management-clusters", "limit"])
    );
    expect(onHosts?.actions[0]).toMatchObject({kind: "reserve", date: TODAY, neededBy: "2027-01-01", late: false});
    const cloud = buildActionPlan(
      forecastGrowth({clusters: 140, provider: "aws", capiVersion: "v1.11"}, aws, TODAY),
      aws
    );
    expect(cloud.map(({kind}) => kind)).toEqual(expect.arrayContaining(["order", "quota", "flags"]));
    for (const {date, neededBy} of [...cloud, ...(onHosts?.actions ?? [])]) {
      expect(date >= TODAY).toBe(true);
      expect(date <= neededBy).toBe(true);
    }
  });

  test("schedules nothing after the target date", () => {
    const actions = summarize({clusters: 60, provider: "nutanix", to: 200, by: "2028-12-01"})?.actions;
    expect(actions?.filter(({neededBy}) => neededBy > "2028-12-01")).toEqual([]);
  });

  test("schedules new management clusters for the date that they are needed", () => {
    const more = summarize({clusters: 400, provider: "nutanix", to: 1_400, by: "2028-12-01"})?.actions;
    const managementActions = more?.filter(({kind}) => kind === "management-clusters") ?? [];
    expect(managementActions.length).toBeGreaterThan(0);
    for (const {date, neededBy} of managementActions) expect(date).toBe(neededBy);
  });

  test("includes the estimated price in an action to order another host", () => {
    const ownHosts = {hosts: 3, cores: 32, memoryGiB: 256, usedPercent: 50};
    const growing = buildActionPlan(
      forecastGrowth({clusters: 8, provider: "vsphere", ownHosts}, onprem, TODAY),
      onprem
    );
    // The parts in data/prices/onprem.csv cost $4,000 + 32 × $85 + 256 × $35 + 3.84 × $750.
    expect(growing.map(({what}) => what)).toContain("Order 1 more host for about $18,560");
  });

  test("schedules adding worker nodes when a fleet outgrows a three-node management cluster", () => {
    const findMoves = (clusters: number) =>
      summarize({
        clusters,
        growthEvents: ["2028-01:400"],
        horizon: 24,
        start: "2027-01-01",
        provider: "vsphere"
      })?.actions.filter(({what}) => what.startsWith("Add platform workers and move pods"));
    // Three nodes are enlarged for up to 59 clusters.
    expect(findMoves(8)).toMatchObject([{neededBy: "2028-01-01", late: false}]);
    expect(findMoves(70)).toEqual([]);
  });

  test("does not tell the user to start nodes that are already running", () => {
    const ownNodes = {
      controlPlanes: 3,
      controlPlaneVcpu: 4,
      controlPlaneGiB: 16,
      workers: 3,
      workerVcpu: 8,
      workerGiB: 32
    };
    const forecast = summarize({clusters: 85, provider: "aws", to: 140, by: "2028-12-01", ownNodes}, aws);
    expect(toForecastRows(forecast.forecast)[0]).toMatchObject({vcpu: 36, memoryGiB: 144});
    expect(forecast?.actions.map(({what}) => what).filter((what) => what.startsWith("Start"))).toEqual([]);
  });
});

test("the launch step names the managed control planes", () => {
  const input = {clusters: 24, provider: "aws", minManagementClusters: 2} as const;
  const describeLaunch = (managedControlPlane: boolean) =>
    JSON.stringify(summarize({...input, managedControlPlane}, aws).actions[0]);

  expect(describeLaunch(true)).toContain(", with 2 managed control planes");
  expect(describeLaunch(false)).not.toContain("managed");
});
