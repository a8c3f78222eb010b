import {describe, expect, test} from "vitest";
import {explainForecastValue} from "../../../../src/lib/analyses/growth/explain.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {forecastGrowthWithP90Budget} from "../../../../src/lib/analyses/risk/budget.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {subtractLeadTime} from "../../../../src/lib/model/fleet/projection.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";
import {aws, onprem} from "../../../support/priced.js";
import {listForecastPurchases} from "../../../support/purchases.js";

const TODAY = "2026-11-22";

const {months} = forecastGrowth({clusters: 300, basis: "guide", horizon: 24, clustersPercent: 50}, onprem, TODAY);
const current = plan({clusters: 300, basis: "guide"}, onprem);

describe("growth forecast", () => {
  test("traces a number in any forecast month or in the current plan to its formula", () => {
    for (const month of [0, 7, 24]) {
      const {plan: planned} = months[month] ?? {};
      const value = (path: string) =>
        explainForecastValue(months, withoutOrder(current), onprem, `growth.${month}.${path}`).value;
      expect(value("totals.nodes.plan")).toBe(planned?.totals.nodes.plan);
      expect(value("cost.month.plan")).toBe(planned?.cost?.month.plan);
      expect(value("limits.objects-per-type.utilisation")).toBe(
        planned?.limits.find(({id}) => id === "objects-per-type")?.utilisation
      );
    }
    expect(explainForecastValue(months, withoutOrder(current), onprem, "totals.nodes.plan").value).toBe(22);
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

  test.each(cases)("sizes each period of %j for its largest fleet, and no larger", (scenario, growth) => {
    const input = {...scenario, ...growth};
    const {months, periods} = forecastGrowth(input, onprem, TODAY);
    expect(months).toHaveLength((growth.horizon ?? 0) + 1);

    for (const {start, end, plan: held} of periods) {
      const {clusters, machines} = months[end]?.fleet ?? {};
      expect(held.scenario).toMatchObject({clusters, machines});

      // A new plan on the same management clusters is the least that carries this fleet.
      const fresh = plan(held.scenario, onprem, {placement: held.design.subfleets});
      for (const resource of ["vcpu", "memoryGiB"] as const) {
        const ratio = (held.provisioned?.totals[resource].plan ?? 0) / (fresh.provisioned?.totals[resource].plan ?? 0);
        // Running pools keep their node size, which costs at most a quarter more than replacing them.
        expect(ratio, `${resource} from month ${start}`).toBeLessThanOrEqual(1.25);
      }
      expect(held.evaluation.violations.pools).toEqual([]);
    }
  });

  /** A limit is tight from this utilization, given the default headroom of 20%. */
  const TIGHT = 0.8;

  test("finds the first month in which each capacity limit is nearly reached or is exceeded", () => {
    for (const [scenario, input] of cases) {
      const {months, limits, growth} = forecastGrowth(
        {...scenario, ...input, leadMonths: 5, leadDays: 10},
        catalog,
        TODAY
      );
      for (const {fleet, plan: planned} of months)
        for (const limit of planned.limits) {
          const limitForecast = limits.find(({id}) => id === limit.id);
          if (limit.utilisation > 1) expect(limitForecast?.over?.month).toBeLessThanOrEqual(fleet.month);
          if (limit.utilisation >= TIGHT) expect(limitForecast?.tight?.month).toBeLessThanOrEqual(fleet.month);
          if (limitForecast?.over?.month === fleet.month) expect(limit.utilisation).toBeGreaterThan(1);
          if (limitForecast?.tight?.month === fleet.month) expect(limit.utilisation).toBeGreaterThanOrEqual(TIGHT);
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

  test("dates the Prism Central limit, the next scale tier and its hardware order", () => {
    // A Prism Central's 12,500 VMs are 625 clusters of 20. From 300 clusters at 10 per month, the fleet reaches 80%
    // (500) in month 20, XL (510) in month 21 and the limit (630) in month 33.
    const input = {
      mode: "linear",
      per: "month",
      clustersNumber: 10,
      leadMonths: 2,
      leadDays: 14,
      purchaseMonths: 1
    } as const;
    const {limits, tiers} = forecastGrowth(
      {vmManagerScope: "management-cluster", clusters: 300, basis: "guide", managementClusters: 1, ...input},
      catalog,
      TODAY
    );
    const machines = limits.find(({id}) => id === "prism-vms");
    expect(machines?.tight).toMatchObject({month: 20, date: "2028-08-01", orderBy: "2028-05-18"});
    // Month 33 counts from December 2026. The order date is July 1 less 14 days.
    expect(machines?.over).toMatchObject({month: 33, date: "2029-09-01", orderBy: "2029-06-17", late: false});
    expect(tiers).toMatchObject([{month: 21, date: "2028-09-01", orderBy: "2028-06-17", from: "large", to: "xl"}]);
    // This limit is exceeded two months earlier, with 610 of 600 clusters.
    expect(limits[0]?.id).toBe("clusters-per-management-cluster");
  });

  test("links each new scale tier or management cluster to its hardware purchase", () => {
    const input = {
      mode: "linear",
      per: "month",
      clustersNumber: 10,
      leadMonths: 2,
      leadDays: 14,
      purchaseMonths: 4
    } as const;
    const forecast = forecastGrowth({clusters: 300, basis: "guide", sizedFor: "today", ...input}, catalog, TODAY);
    const {tiers} = forecast;
    const covering = listForecastPurchases(forecast).find(({month, lastsTo}) => month <= 21 && lastsTo >= 21);
    expect(covering?.items.some(({quantity}) => quantity > 0)).toBe(true);
    expect(tiers).toMatchObject([{date: "2028-09-01", orderBy: covering?.orderBy}]);
    const clouds = forecastGrowth({clusters: 900, priceBook: "aws", provider: "aws"}, aws, TODAY);
    expect(clouds.scaleOuts.length).toBeGreaterThan(0);
    for (const {orderBy, date} of clouds.scaleOuts) expect(orderBy).toBe(date);
  });

  test("reports when and in which region the next management cluster is needed", () => {
    // The XL tier has one management cluster per 600 clusters, apportioned to the two regions by Sainte-Laguë.
    const regions = [
      {name: "a", share: 0.5},
      {name: "b", share: 0.5}
    ];
    const input = {mode: "linear", per: "month", clustersNumber: 100, horizon: 8, purchaseMonths: 2} as const;
    const {scaleOuts} = forecastGrowth(
      {clusters: 1_000, machines: 20_000, regions, basis: "guide", sizedFor: "today", ...input},
      catalog,
      TODAY
    );
    // Two are full at 1,200 clusters (month 2). That period reaches 1,400 clusters, which is 700 in each region, so
    // both need a second one. Four are enough for the 1,800 clusters of month 8.
    const added = {month: 2, date: "2027-02-01", from: 1, to: 2, clusters: 4};
    expect(scaleOuts).toMatchObject([
      {...added, region: "a"},
      {...added, region: "b"}
    ]);
  });

  test("accumulates spending to the cent for the low, planned and high estimates", () => {
    const {months} = forecastGrowth({clusters: 300, priceBook: "aws", horizon: 30}, aws, TODAY);
    const cents = {low: 0n, plan: 0n, high: 0n};
    for (const {spent, cost} of months) {
      for (const bound of ["low", "plan", "high"] as const) {
        expect(spent?.[bound].toFixed(2)).toBe(
          `${cents[bound] / 100n}.${String(cents[bound] % 100n).padStart(2, "0")}`
        );
        cents[bound] += BigInt((cost?.[bound] ?? 0).toFixed(2).replace(".", ""));
      }
    }
  });

  test("omits cumulative spending without prices", () => {
    expect(forecastGrowth({clusters: 300}, catalog, TODAY).months[5]?.spent).toBeUndefined();
  });
});

describe("sharing a forecast", () => {
  const input = {clusters: 200, horizon: 6};

  test("a scenario and its plan's complete scenario get the same forecast", () => {
    expect(forecastGrowth(plan(input, onprem).scenario, onprem, TODAY)).toBe(forecastGrowth(input, onprem, TODAY));
  });

  test("another date, fleet or catalog gets its own forecast", () => {
    expect(forecastGrowth(input, onprem, TODAY).money).toBeDefined();
    expect(forecastGrowth(input, catalog, TODAY).money).toBeUndefined();
    expect(forecastGrowth(input, onprem, "2027-03-05").growth.today).toBe("2027-03-05");
    expect(forecastGrowth({...input, clusters: 201}, onprem, TODAY).months[0]?.fleet.clusters).toBe(201);
  });

  test("a P90 budget stays with the caller that asked for it", () => {
    const first = forecastGrowthWithP90Budget(input, onprem, TODAY, "", 1_000);
    const second = forecastGrowthWithP90Budget(input, onprem, TODAY, "", 2_000);
    expect([first.budget, second.budget]).toEqual([1_000, 2_000]);
    expect(forecastGrowth(input, onprem, TODAY)).not.toHaveProperty("budget");
  });
});
