// Computes the slow parts of the Overview page. They run in a Web Worker, starting with the forecast.

import type {HardwarePrepurchasedForGrowth} from "../bom/bom.js";
import {analyzeZoneClusterAndRegionOutages} from "../failure/failure.js";
import {describeFailureTolerance} from "../failure/messages.js";
import {type ActionPlanStep, buildActionPlan} from "../growth/actions.js";
import {describeEtcdQuotaAlarm} from "../growth/existing-node-check.js";
import type {GrowthForecast} from "../growth/forecast.js";
import {buildForecastHeadline} from "../growth/headline.js";
import {
  forecastRemainingCapacity,
  type RemainingCapacityForecast,
  type ResourceHeadroomRow
} from "../growth/headroom/table.js";
import type {GrowthForecastMonth} from "../growth/inventory.js";
import {describeOutgrownServers, type ForecastCostTotals, findExtraHostPurchase} from "../growth/money.js";
import {describeCapacityToBorrow} from "../growth/rebalancing.js";
import {
  describeHardwareToReserveNow,
  findLargestPlanOnInitialHardware,
  type HardwareToReserveNow
} from "../growth/reserve.js";
import {listManagementDesignAlternatives, type ManagementDesignAlternative} from "../plan/design-options.js";
import {listServerPurchaseAlternatives, type ServerPurchaseAlternative} from "../plan/server-options.js";
import {describeCostOfEnablingBomTier} from "../plan/tier-quote.js";
import {
  type CanaryClusterCostEstimate,
  describeDefaultPlatformCostShare,
  estimateCanaryClusterCost,
  estimateManagedControlPlaneCost,
  type ManagedControlPlaneCostEstimate,
  type PricedScenarioChange,
  priceRemovingAssumedPlatform,
  summarizeBomTiers
} from "../plan/tiers.js";
import type {Scenario} from "../scenario/fields.js";

/** The capacity, cost and action plan that the Overview page shows. */
export interface OverviewPageGrowthForecast extends Pick<RemainingCapacityForecast, "enough" | "months" | "shortages"> {
  /** The upfront cost, monthly cost and TCO, or `undefined` without prices. */
  readonly money: ForecastCostTotals | undefined;
  readonly addedPurchase: HardwarePrepurchasedForGrowth | undefined;
  readonly reserve: HardwareToReserveNow | undefined;
  /**
   * The largest future fleet that the hardware reserved today must support, and the server model that it runs on. It is
   * `undefined` if no hardware is reserved for growth.
   */
  readonly reservedFor: {readonly scenario: Scenario; readonly server: string | undefined} | undefined;
  /** Sentences on the capacity that a scale-out temporarily requires in addition to `reserve`. */
  readonly temporaryCapacity: readonly string[];
  readonly actions: readonly ActionPlanStep[];
  /** A sentence or two on whether the planned hardware is sufficient for the growing fleet, and until when. */
  readonly verdict: string;
}

/** Extracts the capacity, cost and action plan for the Overview page from a forecast. */
export function buildOverviewPageGrowthForecast(forecast: GrowthForecast): OverviewPageGrowthForecast {
  const {money, catalog} = forecast;
  const {plan} = forecast.months[0] as GrowthForecastMonth;
  const {enough, months, shortages} = forecastRemainingCapacity(forecast);
  const reserved = findLargestPlanOnInitialHardware(forecast);
  return {
    enough,
    months,
    shortages,
    money,
    addedPurchase: findExtraHostPurchase(plan, money),
    reserve: describeHardwareToReserveNow(forecast),
    reservedFor: reserved && {scenario: reserved.scenario, server: reserved.cost?.hosts[0]?.server},
    temporaryCapacity: describeCapacityToBorrow(forecast),
    actions: buildActionPlan(forecast, catalog),
    verdict: [
      describeEtcdQuotaAlarm(plan, catalog),
      money && describeOutgrownServers(money, catalog),
      buildForecastHeadline(forecast).heading
    ]
      .filter(Boolean)
      .join(" ")
  };
}

/** The Overview page's utilization, optional BOM tier costs and failure tolerance, which load after the forecast. */
export interface OverviewPageDetails {
  readonly utilization: readonly ResourceHeadroomRow[];
  /** The added cost of enabling each disabled BOM tier, as display text, by BOM tier ID. */
  readonly tierPrices: Readonly<Record<string, string>>;
  readonly managed: ManagedControlPlaneCostEstimate | undefined;
  readonly designOptions: readonly ManagementDesignAlternative[];
  readonly serverOptions: readonly ServerPurchaseAlternative[];
  readonly withoutPlatform: PricedScenarioChange | undefined;
  readonly canary: CanaryClusterCostEstimate | undefined;
  /** Text that says which platform, such as NKP, the plan assumes, or `undefined` if the user chose a platform. */
  readonly platform: string | undefined;
  /** Text that says which failures the management plane tolerates. */
  readonly resilience: string;
}

/** Computes the utilization, the cost of optional BOM tiers and the failure tolerance for the Overview page. */
export function computeOverviewPageDetails(forecast: GrowthForecast): OverviewPageDetails {
  const {catalog} = forecast;
  const {plan} = forecast.months[0] as GrowthForecastMonth;
  const prices = summarizeBomTiers(plan, catalog).flatMap(({id, added}) =>
    added ? [[id, describeCostOfEnablingBomTier(added, plan, catalog)]] : []
  );
  return {
    utilization: forecastRemainingCapacity(forecast).rows,
    tierPrices: Object.fromEntries(prices),
    managed: estimateManagedControlPlaneCost(plan, catalog),
    designOptions: listManagementDesignAlternatives(plan, catalog),
    serverOptions: listServerPurchaseAlternatives(plan, catalog),
    withoutPlatform: priceRemovingAssumedPlatform(plan, catalog),
    canary: estimateCanaryClusterCost(plan, catalog),
    platform: describeDefaultPlatformCostShare(plan, catalog),
    resilience: describeFailureTolerance(analyzeZoneClusterAndRegionOutages(plan, catalog), catalog)
  };
}
