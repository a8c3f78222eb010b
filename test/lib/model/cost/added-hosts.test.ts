import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {buildOrderBom} from "../../../../src/lib/analyses/growth/order-bom.js";
import {simulatePlanRisk, toSizedFleet} from "../../../../src/lib/analyses/risk/risk.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {onprem} from "../../../support/priced.js";

const host = {cores: 32, memoryGiB: 512, diskTB: 15};

/** The price book's parts: a $4,000 chassis, 32 cores at $85, 512 GiB at $35 and 15 TB at $750. */
const HOST_USD = 4_000 + 32 * 85 + 512 * 35 + 15 * 750;

const forecastOn = (usedPercent: number, more: ScenarioInput = {}) =>
  forecastGrowth(
    {clusters: 300, growthPercent: 0, sizedFor: "first-order", ownHosts: {hosts: 8, ...host, usedPercent}, ...more},
    onprem,
    "2027-01-01"
  );

describe("hosts that are added to the listed ones", () => {
  test("are priced from the parts of a listed host", () => {
    const {money} = forecastOn(85);
    expect(money?.servers).toBeGreaterThan(0);
    expect(money?.atStart).toBe((money?.servers ?? 0) * HOST_USD);
  });

  test("cost more with more memory, also beyond the largest server in the price book", () => {
    const [listed] = plan({ownHosts: {hosts: 8, ...host, memoryGiB: 1_024}}, onprem).design.hosts;
    expect(listed?.kind === "listed" && listed.sizes[0].usd).toBe(HOST_USD + 512 * 35);
  });

  test.each([75, 85, 100])("are amortized over 60 months if the listed hosts are %i percent full", (usedPercent) => {
    const {money} = forecastOn(usedPercent);
    if (!money?.atStart) throw new Error("the plan adds no host");
    const spread = money.atStart / 60 + money.depreciation / 36;
    expect(money.amortizedMonthly).toBeCloseTo(money.eachMonth + spread, 0);
  });

  test("do not raise the monthly payment", () => {
    expect(forecastOn(85).money?.eachMonth).toBe(forecastOn(10).money?.eachMonth);
    expect(forecastOn(85).money?.allMonths).toBe(forecastOn(10).money?.allMonths);
  });

  test("are in the amortized column of the BOM", () => {
    const forecast = forecastOn(85, {regions: [{name: "north", share: 1}]});
    const amortized = sum(buildOrderBom(forecast).lines, (line) => line.amortized);
    expect(amortized).toBeCloseTo(forecast.money?.amortizedMonthly ?? 0, 1);
  });

  test("are in the simulated cost", () => {
    const {bomPlan, money} = forecastOn(85);
    const {p10 = 0, p90 = 0} = simulatePlanRisk(toSizedFleet(bomPlan.inputs, onprem), onprem).risk.results.month ?? {};
    expect(p10).toBeLessThan(1.1 * (money?.amortizedMonthly ?? 0));
    expect(p90).toBeGreaterThan(money?.amortizedMonthly ?? Number.NaN);
  });
});
