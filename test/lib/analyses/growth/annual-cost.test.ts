import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {
  type CostForecast,
  forecastAnnualCosts,
  roundAnnualCosts,
  subtractYearlyCosts,
  tcoComponentIds
} from "../../../../src/lib/analyses/growth/annual-cost.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {USD} from "../../../../src/lib/common/text/currency.js";
import type {Catalog} from "../../../../src/lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";
import {aws, onprem} from "../../../support/priced.js";

const TODAY = "2026-12-15";
const steady = {clusters: 90, growthPercent: 0, start: "2027-01-01"} as const;
const onAws = {...steady, provider: "aws"} as const;

const forecast = (input: ScenarioInput, prices: Catalog) =>
  forecastAnnualCosts(forecastGrowth(input, prices, TODAY)) as CostForecast;
const costOf = (input: ScenarioInput, prices: Catalog) => plan(input, prices).cost as NonNullable<Plan["cost"]>;

describe("annual cost forecast", () => {
  test("prorates the first and last calendar years by month for a fleet that does not grow", () => {
    const monthly = costOf(onAws, aws).eachMonth.plan;
    const {years} = forecast({...onAws, start: "2027-04-01", horizon: 24}, aws);
    expect(years.map(({name}) => name)).toEqual(["Apr–Dec 2027", "2028", "Jan–Mar 2029"]);
    expect(years.map(({recurring}) => recurring)).toEqual([9, 12, 3].map((months) => expect.closeTo(months * monthly)));
  });

  test("counts a 1-year commitment as paid upfront and renewed each year", () => {
    const input = {...onAws, commitment: "1yr"} as const;
    const term = expect.closeTo(costOf(input, aws).upfront.plan);
    const {years, residualValue} = forecast(input, aws);
    expect(years).toMatchObject([
      {upfront: term, later: 0},
      {upfront: 0, later: term},
      {upfront: 0, later: term}
    ]);
    expect(residualValue).toBe(0);
  });

  test("leaves two thirds of a 3-year commitment as residual value after one year", () => {
    const input = {...onAws, commitment: "3yr", horizon: 12} as const;
    const unused = (2 / 3) * costOf(input, aws).upfront.plan;
    expect(Math.abs(forecast(input, aws).residualValue - unused)).toBeLessThan(1);
  });

  test("calculates yearly depreciation of existing hosts as 12 × (amortized monthly cost - monthly payments)", () => {
    const {month, eachMonth} = costOf(steady, onprem);
    const {years} = forecast(steady, onprem);
    expect(years).toHaveLength(3);
    for (const {depreciation} of years) expect(depreciation).toBeCloseTo(12 * (month.plan - eachMonth.plan));
  });

  test("reports each year's cluster count at its end", () => {
    const {years} = forecast({...steady, clusters: 100, growthPercent: 20}, onprem);
    expect(years.map(({clusters}) => clusters)).toEqual([12, 24, 36].map((at) => Math.round(100 * 1.2 ** (at / 12))));
  });

  test("is undefined without prices", () => {
    expect(forecastAnnualCosts(forecastGrowth(steady, catalog, TODAY))).toBeUndefined();
  });
});

describe("annual cost rounding", () => {
  test.each([
    ["existing hosts", {clusters: 300, start: "2027-05-01"}, onprem],
    ["new servers", {clusters: 300, provider: "metal3", growthPercent: 60}, onprem],
    ["a commitment", {clusters: 90, provider: "aws", commitment: "3yr"}, aws]
  ] as const)("makes rows and columns add up for %s", (_, input, prices) => {
    const exact = forecast(input, prices);
    for (const rate of [1, 0.92, 151.3]) {
      const costs = roundAnnualCosts(exact, {code: "XXX", rate});
      expect(costs.tco.total).toBe(Math.round(exact.money.tco * rate));
      expect(sum(tcoComponentIds, (part) => costs[part].total)).toBe(costs.tco.total);
      for (const {years, total} of Object.values(costs)) expect(sum(years)).toBe(total);
      expect(costs.upfront.years.slice(1).filter(Boolean)).toEqual([]);
      for (const part of tcoComponentIds)
        for (const [index, year] of exact.years.entries())
          expect(Math.abs((costs[part].years[index] ?? 0) - year[part] * rate)).toBeLessThan(rate + 2);
    }
  });
});

describe("the difference between two annual cost forecasts", () => {
  test("shows a 12% discount as a 12% saving in every year", () => {
    const list = roundAnnualCosts(forecast(onAws, aws), USD).tco;
    const net = roundAnnualCosts(forecast({...onAws, discountPercent: 12}, aws), USD).tco;
    const {years, total} = subtractYearlyCosts(net, list);
    expect(total / list.total).toBeCloseTo(-0.12, 3);
    for (const [index, amount] of years.entries()) expect(amount / (list.years[index] ?? 0)).toBeCloseTo(-0.12, 3);
  });
});
