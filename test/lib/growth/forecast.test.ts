import {expect, test} from "vitest";
import {subtractLeadTime} from "../../../src/lib/growth/fleet.js";
import {explainForecastValue, forecastGrowth} from "../../../src/lib/growth/forecast.js";
import {plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {catalog} from "../../library.js";
import {aws, onprem} from "../../priced.js";

const TODAY = "2026-11-22";

const {months} = forecastGrowth({clusters: 300, basis: "guide", horizon: 24, clustersPercent: 50}, onprem, TODAY);
const current = plan({clusters: 300, basis: "guide"}, onprem);

test("explainGrowth() explains numbers of the plan of a month, and of the plan at hand", () => {
  for (const month of [0, 7, 24]) {
    const {plan: planned} = months[month] ?? {};
    const value = (path: string) => explainForecastValue(months, current, onprem, `growth.${month}.${path}`).value;
    expect(value("totals.nodes.plan")).toBe(planned?.totals.nodes.plan);
    expect(value("cost.month.plan")).toBe(planned?.cost?.month.plan);
    expect(value("limits.objects-per-type.utilisation")).toBe(
      planned?.limits.find(({id}) => id === "objects-per-type")?.utilisation
    );
  }
  expect(explainForecastValue(months, current, onprem, "totals.nodes.plan").value).toBe(22);
});

const cases: readonly [ScenarioInput, ScenarioInput][] = [
  [{clusters: 300}, {horizon: 40}],
  [
    {clusters: 95, machines: 1_900, basis: "larger"},
    {horizon: 24, per: "month", clustersPercent: 4, machinesPercent: 6}
  ],
  [
    {clusters: 480, regions: ["a", "b", "c"].map((name) => ({name, share: 1 / 3}))},
    {horizon: 20, mode: "linear", per: "month", clustersNumber: 60}
  ]
];

test("growthOf() agrees with plan() of each month's fleet, every figure", () => {
  for (const [scenario, input] of cases) {
    const {months} = forecastGrowth({...scenario, ...input}, onprem, TODAY);
    expect(months.length).toBe((input.horizon ?? 0) + 1);
    for (const {fleet, plan: planned} of months) {
      const {clusters, machines} = fleet;
      expect(planned).toEqual(plan({...scenario, ...input, clusters, machines}, onprem));
    }
  }
});

/** A fifth is kept free. */
const TIGHT = 0.8;

test("growthOf() finds the first month of every limit by the plans of the months, one by one", () => {
  for (const [scenario, input] of cases) {
    const {months, limits, growth} = forecastGrowth(
      {...scenario, ...input, leadMonths: 5, leadDays: 10},
      catalog,
      TODAY
    );
    for (const {fleet, plan: planned} of months)
      for (const limit of planned.limits) {
        const ahead = limits.find(({id}) => id === limit.id);
        if (limit.utilisation > 1) expect(ahead?.over?.month).toBeLessThanOrEqual(fleet.month);
        if (limit.utilisation >= TIGHT) expect(ahead?.tight?.month).toBeLessThanOrEqual(fleet.month);
        if (ahead?.over?.month === fleet.month) expect(limit.utilisation).toBeGreaterThan(1);
        if (ahead?.tight?.month === fleet.month) expect(limit.utilisation).toBeGreaterThanOrEqual(TIGHT);
      }
    for (const {over} of limits) {
      if (!over) continue;
      expect(over.orderBy).toBe(subtractLeadTime(over.date, {months: 5, days: 10}));
      expect(over.late).toBe(over.orderBy < TODAY);
      expect(over.date).toBe(months[over.month]?.fleet.date);
    }
    expect(growth.settings.leadMonths).toBe(5);
  }
});

test("growthOf() dates limit, tier and order by hand: 12,500 machines of a Prism Central are 625 clusters of 20", () => {
  // 300 clusters and 10 more a month: 500 after 20 months are 80 %, 510 after 21 are XL, 630 after 33 are over
  const input = {
    mode: "linear",
    per: "month",
    clustersNumber: 10,
    leadMonths: 2,
    leadDays: 14,
    purchaseMonths: 1
  } as const;
  const {limits, tiers} = forecastGrowth(
    {clusters: 300, basis: "guide", managementClusters: 1, ...input},
    catalog,
    TODAY
  );
  const machines = limits.find(({id}) => id === "prism-vms");
  expect(machines?.tight).toMatchObject({month: 20, date: "2028-08-01", orderBy: "2028-05-18"});
  // December 2026 and 33 months; July 1 less 14 days
  expect(machines?.over).toMatchObject({month: 33, date: "2029-09-01", orderBy: "2029-06-17", late: false});
  expect(tiers).toMatchObject([{month: 21, date: "2028-09-01", orderBy: "2028-06-17", from: "large", to: "xl"}]);
  expect(limits[0]?.id).toBe("clusters-per-management-cluster"); // over two months before, with 610 of 600
});

test("growthOf() orders what a step needs with the purchase that brings it, also where that is made for months ahead", () => {
  const input = {
    mode: "linear",
    per: "month",
    clustersNumber: 10,
    leadMonths: 2,
    leadDays: 14,
    purchaseMonths: 3
  } as const;
  const {tiers, purchases} = forecastGrowth({clusters: 300, basis: "guide", ...input}, catalog, TODAY);
  const bringing = purchases.find(({month, lastsTo}) => month <= 21 && lastsTo >= 21);
  expect(bringing?.added.nodes).toBeGreaterThan(0);
  expect(tiers).toMatchObject([{date: "2028-09-01", orderBy: bringing?.orderBy, purchase: bringing?.number}]);
  const clouds = forecastGrowth({clusters: 500, priceBook: "aws", provider: "aws"}, aws, TODAY);
  expect(clouds.rises.length).toBeGreaterThan(0);
  for (const {date, orderBy, purchase} of clouds.rises) {
    expect(orderBy).toBe(date);
    expect(clouds.purchases.find(({number}) => number === purchase)?.date).toBe(date);
  }
});

test("growthOf() says when and where the next management cluster must stand, by hand", () => {
  // two regions of 600 clusters each: XL has a management cluster for each 600 clusters, apportioned by Sainte-Lague
  const regions = [
    {name: "a", share: 0.5},
    {name: "b", share: 0.5}
  ];
  const input = {mode: "linear", per: "month", clustersNumber: 100, horizon: 8} as const;
  const {rises} = forecastGrowth(
    {clusters: 1_000, machines: 20_000, regions, basis: "guide", ...input},
    catalog,
    TODAY
  );
  // 1,200 after 2 months are two full ones, 1,300 after 3 need a third, 1,800 after 8 are three full ones
  expect(rises).toMatchObject([{month: 3, date: "2027-03-01", region: "a", from: 1, to: 2, clusters: 3}]);
});

test("growthOf() adds up the months before each date, to the cent, low and high as well", () => {
  const {months} = forecastGrowth({clusters: 300, priceBook: "aws", horizon: 30}, aws, TODAY);
  const cents = {low: 0n, plan: 0n, high: 0n};
  for (const {spent, plan: planned} of months) {
    for (const bound of ["low", "plan", "high"] as const) {
      expect(spent?.[bound].toFixed(2)).toBe(`${cents[bound] / 100n}.${String(cents[bound] % 100n).padStart(2, "0")}`);
      cents[bound] += BigInt((planned.cost?.month[bound] ?? 0).toFixed(2).replace(".", ""));
    }
  }
  expect(forecastGrowth({clusters: 300}, catalog, TODAY).months[5]?.spent).toBeUndefined();
});
