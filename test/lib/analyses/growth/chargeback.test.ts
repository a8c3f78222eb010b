// Checks that chargeback prices are monthly payments in every result.

import {sum} from "d3";
import {describe, expect, test} from "vitest";
import {buildBom} from "../../../../src/lib/analyses/bom/bom.js";
import {buildActionPlan} from "../../../../src/lib/analyses/growth/actions.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {buildOrderSchedule} from "../../../../src/lib/analyses/growth/orders/table.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {onprem} from "../../../support/priced.js";

const prices: Readonly<Record<string, number>> = {small: 120, large: 230};
const fleet: ScenarioInput = {
  provider: "vsphere",
  platform: "nkp",
  clusters: 100,
  vmSizes: ["small=4x16@120", "large=8x32@230"]
};
/** This fleet has three small control plane nodes and seven large workers. */
const MONTHLY_USD = 3 * 120 + 7 * 230;
const forecastFor = (input: ScenarioInput) => forecastGrowth({...fleet, ...input}, onprem, "2026-12-28");

describe("chargeback prices", () => {
  test("are paid monthly in the plan and the BOM", () => {
    const planned = plan(fleet, onprem);
    expect(planned.cost?.eachMonth.plan).toBe(MONTHLY_USD);
    expect(sum(buildBom(planned).lines, ({monthly}) => monthly)).toBe(MONTHLY_USD);
  });

  test("add no depreciation to the TCO", () => {
    const total = 12 * MONTHLY_USD;
    const {money} = forecastFor({horizon: 12, clustersPercent: 0});
    expect(money).toMatchObject({atStart: 0, eachMonth: MONTHLY_USD, total, depreciation: 0, tco: total});
  });

  describe("in a growing fleet", () => {
    const forecast = forecastFor({horizon: 24, clustersPercent: 100});
    const schedule = buildOrderSchedule(forecast);

    test("order each month's VMs by name, at their prices", () => {
      for (const [month, {plan: planned, paid}] of forecast.months.entries()) {
        const delivered = schedule.filter((row) => row.month <= month);
        const {lines} = buildBom(planned);
        for (const size of Object.keys(prices))
          expect(sum(delivered, ({name, quantity}) => (name === size ? quantity : 0))).toBe(
            sum(lines, ({item, quantity}) => (item === size ? quantity : 0))
          );

        const usd = sum(lines, ({item, quantity}) => quantity * (prices[item] ?? 0));
        expect([sum(delivered, ({monthly}) => monthly), paid?.byMonth]).toEqual([usd, usd]);
      }
    });

    test("add no action for VMs that fit in the reserved capacity", () => {
      const reservations = buildActionPlan(forecast, onprem).filter(({kind}) => kind === "reserve" || kind === "order");
      expect(reservations).toHaveLength(schedule.filter(({kind}) => kind === "vcpu").length);
    });
  });
});
