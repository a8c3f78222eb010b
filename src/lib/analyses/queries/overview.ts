// Summarizes a growth forecast for the Overview, the BOM page and the decision memo.

import {getPlanHardwareTotals} from "../../model/plan/plan.js";
import type {Plan} from "../../model/plan/values.js";
import type {HardwarePrepurchasedForGrowth} from "../bom/bom.js";
import type {FirstOrder} from "../bom/purchases.js";
import {findForecastMisses, type RequirementMiss} from "../designs/assessment/requirements.js";
import {type ActionPlanStep, buildActionPlan} from "../growth/actions.js";
import {forecastRemainingCapacity, type RemainingCapacityForecast} from "../growth/capacity-table.js";
import {describeEtcdQuotaAlarm} from "../growth/etcd-quota.js";
import type {GrowthForecast} from "../growth/forecast.js";
import {buildForecastHeadline} from "../growth/headline.js";
import {describeOutgrownServers, type ForecastCostTotals, findExtraHostPurchase} from "../growth/money.js";
import {describeOrders} from "../growth/next-order.js";
import type {OrderItem} from "../growth/orders/item.js";
import {getFirstOrder} from "../growth/orders/pending.js";
import {coversGrowth} from "../growth/orders/schedule.js";
import {
  describeHardwareToReserveNow,
  findLargestPlanOnInitialHardware,
  findRestOfFirstOrder,
  type HardwareToReserveNow
} from "../growth/reserve.js";
import {describeChangeSinceApproval} from "../growth/since-approval.js";

/** The capacity, cost and action plan that the Overview page shows. */
export interface OverviewPageGrowthForecast extends Pick<RemainingCapacityForecast, "enough" | "months" | "shortages"> {
  /** The upfront cost, monthly cost and TCO, or `undefined` without prices. */
  readonly money: ForecastCostTotals | undefined;
  readonly addedPurchase: HardwarePrepurchasedForGrowth | undefined;
  readonly firstOrder: FirstOrder<OrderItem>;
  /** The size of the first period's design, or `undefined` if it has the nodes that are required today. */
  readonly firstOrderTotals: {readonly managementClusters: number; readonly vcpu: number} | undefined;
  readonly reserve: HardwareToReserveNow | undefined;
  /**
   * The largest future fleet that the hardware reserved today must support, the hardware that it inherits, and the
   * rest of the first order. It is `undefined` if no hardware is reserved for growth.
   */
  readonly reservedFor:
    | (Pick<Plan, "scenario" | "constraints"> & {readonly rest: HardwarePrepurchasedForGrowth | undefined})
    | undefined;

  /** The next order and the paragraph below it. It is `undefined` unless the user has approved or existing hardware. */
  readonly nextOrder: {readonly heading: string; readonly lead: string} | undefined;
  readonly actions: readonly ActionPlanStep[];
  /** A sentence or two on whether the planned hardware is sufficient for the growing fleet, and until when. */
  readonly verdict: string;
  readonly misses: readonly RequirementMiss[];
}

/** Extracts the capacity, cost and action plan for the Overview page from a forecast. */
export function buildOverviewPageGrowthForecast(forecast: GrowthForecast): OverviewPageGrowthForecast {
  const {money, catalog} = forecast;
  const plan = forecast.current;
  const {enough, months, shortages} = forecastRemainingCapacity(forecast);
  const reserved = findLargestPlanOnInitialHardware(forecast);
  return {
    enough,
    months,
    shortages,
    money,
    addedPurchase: findExtraHostPurchase(plan, money),
    firstOrderTotals: coversGrowth(forecast) ? sumFirstOrder(forecast.periods[0].plan) : undefined,
    firstOrder: getFirstOrder(forecast),
    reserve: describeHardwareToReserveNow(forecast),
    reservedFor: reserved && {
      scenario: reserved.scenario,
      constraints: reserved.constraints,
      rest: findRestOfFirstOrder(forecast, reserved)
    },

    nextOrder:
      forecast.installed.length || plan.scenario.approved
        ? {
            heading: describeOrders(forecast),
            lead: describeChangeSinceApproval(forecast) || buildForecastHeadline(forecast).lead
          }
        : undefined,
    actions: buildActionPlan(forecast, catalog),
    misses: findForecastMisses(forecast),
    verdict: [
      describeEtcdQuotaAlarm(plan, catalog),
      money && describeOutgrownServers(money, catalog),
      buildForecastHeadline(forecast).heading
    ]
      .filter(Boolean)
      .join(" ")
  };
}

const sumFirstOrder = (planned: Plan) => ({
  managementClusters: planned.management.clusters,
  vcpu: getPlanHardwareTotals(planned).vcpu.plan
});
