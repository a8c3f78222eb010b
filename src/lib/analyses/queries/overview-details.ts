// Computes the Overview page's utilization, priced alternatives and failure tolerance, in a Web Worker.

import {listManagementDesignAlternatives, type ManagementDesignAlternative} from "../../model/plan/design-options.js";
import {listServerPurchaseAlternatives, type ServerPurchaseAlternative} from "../../model/plan/server-options.js";
import {describeCostOfEnablingBomTier} from "../../model/plan/tier-quote.js";
import {
  type CanaryClusterCostEstimate,
  describeDefaultPlatformCostShare,
  estimateCanaryClusterCost,
  estimateManagedControlPlaneCost,
  type ManagedControlPlaneCostEstimate,
  type PricedScenarioChange,
  priceRemovingAssumedPlatform,
  summarizeBomTiers
} from "../../model/plan/tiers.js";
import {analyzeZoneClusterAndRegionOutages} from "../failure/failure.js";
import {describeFailureTolerance} from "../failure/messages.js";
import type {GrowthForecast} from "../growth/forecast.js";
import {forecastRemainingCapacity, type ResourceHeadroomRow} from "../growth/headroom/table.js";
import type {GrowthForecastMonth} from "../growth/inventory.js";
import {type CheckedOffer, dropFalseSavings} from "../growth/offers.js";

/** The Overview page's utilization, optional BOM tier costs and failure tolerance, which load after the forecast. */
export interface OverviewPageDetails {
  readonly utilization: readonly ResourceHeadroomRow[];
  /** The added cost of enabling each disabled BOM tier, as display text, by BOM tier ID. */
  readonly tierPrices: Readonly<Record<string, string>>;
  readonly managed: ManagedControlPlaneCostEstimate | undefined;
  readonly designOptions: readonly CheckedOffer<ManagementDesignAlternative>[];
  readonly serverOptions: readonly CheckedOffer<ServerPurchaseAlternative>[];
  readonly withoutPlatform: CheckedOffer<PricedScenarioChange> | undefined;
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
    managed: dropFalseSavings([estimateManagedControlPlaneCost(plan, catalog)], forecast)[0],
    designOptions: dropFalseSavings(listManagementDesignAlternatives(plan, catalog), forecast),
    serverOptions: dropFalseSavings(listServerPurchaseAlternatives(plan, catalog), forecast),
    withoutPlatform: dropFalseSavings([priceRemovingAssumedPlatform(plan, catalog)], forecast)[0],
    canary: estimateCanaryClusterCost(plan, catalog),
    platform: describeDefaultPlatformCostShare(plan, catalog),
    resilience: describeFailureTolerance(analyzeZoneClusterAndRegionOutages(plan, catalog), catalog)
  };
}
