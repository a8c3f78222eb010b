import {sum} from "d3";
import {describe, expect, test} from "vitest";
import {
  buildHardwareAndTcoComparisonRows,
  comparePlansOnAllMetrics,
  type NamedPlanToCompare
} from "../../../../src/lib/analyses/compare/compare.js";
import {forecastGrowth, type GrowthForecast} from "../../../../src/lib/analyses/growth/forecast.js";
import {
  buildCashFlow,
  buildCostSummaryRows,
  type ForecastCostTotals,
  formatTcoLabel
} from "../../../../src/lib/analyses/growth/money.js";
import {describeHardwareToReserveNow} from "../../../../src/lib/analyses/growth/reserve.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {resolvePriceBookId} from "../../../../src/lib/inputs/scenario/scenario.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {judgeSelection} from "../../../../src/lib/outputs/sheet/verdict.js";
import {pricedCatalogs} from "../../../support/library.js";
import {toOption} from "../../../support/priced.js";
import {buildSheet} from "../../../support/sheet.js";

const TODAY = "2026-12-26";
const catalogs = await pricedCatalogs();

const largeFleet: ScenarioInput = {
  clusters: 1_800,
  machines: 45_000,
  regions: ["us-west", "us-east", "eu"].map((name) => ({name, share: 1 / 3})),
  etcdNodes: "own",
  observabilityNodes: "own",
  fleetController: true,
  centraliseMetrics: true
};
const steadyFleet: ScenarioInput = {clusters: 60, growthPercent: 0};

function forecast(input: ScenarioInput): GrowthForecast & {readonly money: ForecastCostTotals} {
  const ahead = forecastGrowth(input, catalogs[resolvePriceBookId(input)], TODAY);
  return Object.assign(ahead, {money: ahead.money ?? expect.fail("The plan has no prices.")});
}

function toCompared(input: ScenarioInput): NamedPlanToCompare {
  const {catalog, money} = forecast(input);
  return {name: "", ...toOption(plan(input, catalog)), catalog, money};
}

/** Adds up the 36 monthly plans of the large fleet, which grows by 20% per year on existing hosts. */
function sumMonthlyPlans(): {readonly payments: number; readonly depreciation: number; readonly tco: number} {
  const costs = forecast(largeFleet)
    .months.slice(0, 36)
    .map(
      ({fleet: {clusters, machines}, plan: {constraints}}) =>
        plan({...largeFleet, clusters, machines}, catalogs.onprem, constraints).cost
    );
  const payments = Math.round(sum(costs, (cost) => cost?.eachMonth.plan));
  const tco = Math.round(sum(costs, (cost) => cost?.month.plan));
  return {payments, depreciation: tco - payments, tco};
}

const large = sumMonthlyPlans();

describe("TCO", () => {
  test("adds depreciation of existing hosts to the payments", () => {
    const {money} = forecast(largeFleet);
    expect(Math.round(money.total)).toBe(large.payments);
    expect(Math.round(money.tco)).toBe(large.tco);
    expect(large.tco).toBeGreaterThan(2 * large.payments);
  });

  test("is 36 × the amortized monthly cost for a fleet on existing hosts that does not grow", () => {
    const {money} = forecast(steadyFleet);
    expect(money.amortizedMonthly).toBe(plan(steadyFleet, catalogs.onprem).cost?.month.plan);
    expect(money.depreciation).toBeGreaterThan(0);
    expect(money.tco).toBeCloseTo(36 * money.amortizedMonthly, 2);
  });

  test.each<[string, ScenarioInput]>([
    ["on-demand instances", {provider: "aws"}],
    ["prepaid commitments", {provider: "aws", commitment: "3yr"}],
    ["new servers", {provider: "metal3", hosts: "new"}]
  ])("has no depreciation for %s", (_, input) => {
    const {money} = forecast({clusters: 300, ...input});
    expect(money.depreciation).toBe(0);
    expect(money.tco).toBe(money.total);
  });

  test("counts one-time costs once", () => {
    const without = forecast(steadyFleet).money;
    const {money} = forecast({...steadyFleet, oneTimeCosts: {installation: 5_000}});
    expect(money.depreciation).toBe(without.depreciation);
    expect(money.tco).toBeCloseTo(without.tco + 5_000, 2);
  });

  test("counts added hosts as purchases and does not also depreciate them", () => {
    const without = forecast(steadyFleet).money;
    const requiredGiB = plan(steadyFleet, catalogs.onprem).provisioned?.totals.memoryGiB.plan ?? 0;
    const {money} = forecast({...steadyFleet, free: {vcpu: 1_000, memoryGiB: requiredGiB / 2}});

    // Half of the load fits on the existing hosts, so half of the depreciation remains.
    expect(money.atStart).toBeGreaterThan(0);
    expect(money.depreciation).toBeCloseTo(without.depreciation / 2, 1);
    expect(money.tco).toBeCloseTo(without.total + money.atStart + without.depreciation / 2, 1);
  });
});

describe("TCO label", () => {
  test.each([
    [12, "1-year TCO"],
    [18, "18-month TCO"],
    [36, "3-year TCO"],
    [60, "5-year TCO"]
  ])("states the length of a %i-month forecast", (months, label) => {
    expect(formatTcoLabel(months)).toBe(label);
  });
});

describe("cost reports", () => {
  test("list upfront, monthly, amortized monthly and TCO in that order", () => {
    const {money, catalog} = forecast(largeFleet);
    const expected = [money.atStart, money.eachMonth, money.amortizedMonthly, money.tco].map(Math.round);
    expect(buildCostSummaryRows(money, catalog).map(({usd}) => usd)).toEqual(expected);
  });

  test("end the cash flow table with total payments, depreciation and TCO", () => {
    const {money, payments} = forecast(largeFleet);
    const {years, totals} = buildCashFlow(payments, money);
    expect(sum(years, (year) => year.Total)).toBe(large.payments);
    expect(totals.map((row) => row.Total)).toEqual([large.payments, large.depreciation, large.tco]);
  });

  test("show both the TCO and the total payments in plan comparisons", () => {
    const compared = [toCompared(largeFleet), toCompared(steadyFleet)];
    const exact = new Map(comparePlansOnAllMetrics(compared).map(({figure, values}) => [figure, values[0]?.plan]));
    expect(exact.get("usdInAll")).toBe(compared[0]?.money?.total);
    expect(exact.get("usdTco")).toBe(compared[0]?.money?.tco);

    const shown = buildHardwareAndTcoComparisonRows(compared).slice(-3);
    expect(shown.map(({values}) => values[0]?.plan)).toEqual([large.tco, large.depreciation, large.payments]);
  });

  test("rank the plans in a decision memo by TCO, not by total payments", () => {
    const existing = toCompared(steadyFleet);
    const free: ScenarioInput = {...steadyFleet, prices: {"onprem/server-usd": 0}, ownCosts: {staff: 200}};
    const withFreeServers = toCompared(free);
    const saving = Math.round(existing.money?.tco ?? 0) - Math.round(withFreeServers.money?.tco ?? 0);
    expect(withFreeServers.money?.total).toBeGreaterThan(existing.money?.total ?? 0);
    expect(saving).toBeGreaterThan(0);

    expect(judgeSelection(buildSheet({Existing: steadyFleet, Free: free}, TODAY))?.headline).toBe(
      `Existing costs $${saving.toLocaleString("en-US")} more than Free`
    );
  });

  test("mention reserving host capacity for growth only if it exceeds today's requirement", () => {
    expect(describeHardwareToReserveNow(forecast({...largeFleet, sizedFor: "today"}))).toBeDefined();
    expect(describeHardwareToReserveNow(forecast({...steadyFleet, sizedFor: "today"}))).toBeUndefined();
  });
});
