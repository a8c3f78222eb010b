import {expect, test} from "vitest";
import {scheduleActions, summarizeGrowth} from "../../../src/lib/growth/actions.js";
import {forecastGrowth} from "../../../src/lib/growth/forecast.js";
import {buildForecastVerdict} from "../../../src/lib/growth/headline.js";
import {plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {aws, onprem} from "../../priced.js";

const TODAY = "2026-12-22";
const aheadFor = (input: ScenarioInput, catalog = onprem) =>
  summarizeGrowth(plan(input, catalog).scenario, catalog, TODAY);

test("aheadOf(scenario) looks from the next month to the day, at which the fleet has its number, and adds up the years", () => {
  expect(aheadFor({clusters: 60})).toBeUndefined();
  const outlook = aheadFor({clusters: 60, to: 200, by: "2028-12-01"})?.outlook;
  expect(outlook?.months).toHaveLength(24);
  expect(outlook?.months[0]).toMatchObject({date: "2027-01-01", clusters: 60, machines: 1_200});
  expect(outlook?.months.at(-1)).toMatchObject({date: "2028-12-01", clusters: 200, machines: 4_000});
  expect(outlook?.years.map(({year, months}) => [year, months])).toEqual([[2027, 12], [2028, 11]]); // biome-ignore format: pairs
  const cents = (outlook?.months ?? []).slice(0, -1).map(({usd}) => Math.round(100 * (usd ?? Number.NaN)));
  expect(outlook?.total).toBeCloseTo(cents.reduce((a, b) => a + b) / 100, 6);
  expect(outlook?.years.reduce((sum, {usd}) => sum + usd, 0)).toBeCloseTo(outlook?.total ?? 0, 6);
});

test("aheadOf(scenario) takes a day that is past as the next month, and looks ten years ahead at most", () => {
  expect(aheadFor({clusters: 60, to: 70, by: "2020-01-01"})?.outlook.months.map(({clusters}) => clusters)).toEqual([
    60, 70
  ]);
  expect(aheadFor({clusters: 60, to: 70, by: "2050-01-01"})?.outlook.months).toHaveLength(121);
});

test("actionsOf(ahead) has what to reserve, order, ask for, set and set up, by its day and not before today", () => {
  const own = aheadFor({
    clusters: 60,
    to: 900,
    by: "2028-12-01",
    ownHosts: {hosts: 4, cores: 64, memoryGiB: 512, usedPercent: 60}
  });
  expect(new Set(own?.actions.map(({kind}) => kind))).toEqual(
    new Set(["reserve", "order", "version", "management-clusters"])
  );
  expect(own?.actions[0]).toMatchObject({kind: "reserve", date: TODAY, neededBy: "2027-01-01", late: false});
  const cloud = scheduleActions(
    forecastGrowth({clusters: 140, provider: "aws", capiVersion: "v1.11"}, aws, TODAY),
    aws
  );
  expect(cloud.map(({kind}) => kind)).toEqual(expect.arrayContaining(["order", "quota", "flags"]));
  for (const {date, neededBy} of [...cloud, ...(own?.actions ?? [])]) {
    expect(date >= TODAY).toBe(true);
    expect(date <= neededBy).toBe(true);
  }
});

test("actionsOf(ahead) has the day to have management clusters, and hosts with their price, by hand", () => {
  const actions = aheadFor({clusters: 60, provider: "nutanix", to: 200, by: "2028-12-01"})?.actions;
  expect(actions?.filter(({neededBy}) => neededBy > "2028-12-01")).toEqual([]); // nothing beyond the day
  const more = aheadFor({clusters: 400, provider: "nutanix", to: 900, by: "2028-12-01"})?.actions;
  const managers = more?.filter(({kind}) => kind === "management-clusters") ?? [];
  expect(managers.length).toBeGreaterThan(0);
  for (const {date, neededBy} of managers) expect(date).toBe(neededBy);
  const ownHosts = {hosts: 3, cores: 32, memoryGiB: 256, usedPercent: 50};
  const growing = scheduleActions(forecastGrowth({clusters: 8, provider: "vsphere", ownHosts}, onprem, TODAY), onprem);
  // the cheapest server as large in data/prices/onprem.csv
  expect(growing.map(({what}) => what)).toContain("Order 1 more host for about $14,700");
});

test("actionsOf(ahead) has the day on which pods move from the control plane to workers, by hand", () => {
  const moved = (clusters: number) =>
    aheadFor({clusters, to: 80, by: "2028-12-01", provider: "vsphere"})?.actions.filter(({what}) =>
      what.startsWith("Add platform workers and move pods")
    );
  // 8 clusters and 72 more in 23 months are 58 after 16 and 61 after 17; up to 59 fit three nodes
  expect(moved(8)).toMatchObject([{neededBy: "2028-06-01", late: false}]);
  expect(moved(70)).toEqual([]);
});

test("outlookOf(ahead) has the nodes that run, which nobody has to start", () => {
  const ownNodes = {
    controlPlanes: 3,
    controlPlaneVcpu: 4,
    controlPlaneGiB: 16,
    workers: 3,
    workerVcpu: 8,
    workerGiB: 32
  };
  const ahead = aheadFor({clusters: 85, provider: "aws", to: 140, by: "2028-12-01", ownNodes}, aws);
  expect(ahead?.outlook.months[0]?.has).toMatchObject({vcpu: 36, memoryGiB: 144});
  expect(ahead?.actions.map(({what}) => what).filter((what) => what.startsWith("Start"))).toEqual([]);
});

test("management clusters that the fleet outgrows before their servers come are set up with those for its growth", () => {
  const fleet = {clusters: 1_800, machines: 45_000, provider: "metal3", basis: "demand", hosts: "new"} as const;
  const ahead = forecastGrowth({...fleet, startsOnDelivery: false}, onprem, TODAY);
  const [now, onDelivery] = [0, 3].map((month) => ahead.months[month]?.plan.management.clusters ?? 0) as [
    number,
    number
  ];
  expect(onDelivery).toBeGreaterThan(now);
  expect(buildForecastVerdict(ahead).heading).toContain(`Build ${onDelivery} management clusters on these servers`);
  expect(scheduleActions(ahead, ahead.catalog).find(({kind}) => kind === "management-clusters")?.what).toContain(
    `Build ${onDelivery} management clusters on the new servers: ${now} for today's fleet`
  );
});
