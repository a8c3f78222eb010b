import {describeCostOfEnablingBomTier} from "../../notices/tier-quote.js";
import {
  type CanaryClusterCostEstimate,
  describeDefaultPlatformCostShare,
  estimateCanaryClusterCost,
  summarizeBomTiers
} from "../../notices/tiers.js";
import {analyzeZoneClusterAndRegionOutages} from "../failure/failure.js";
import {describeFailureTolerance} from "../failure/messages.js";
import {forecastRemainingCapacity, type ResourceHeadroomRow} from "../growth/capacity-table.js";
import type {GrowthForecast} from "../growth/forecast.js";
import type {GrowthForecastMonth} from "../growth/forecast-month.js";

/** The Overview page's utilization, optional BOM tier costs and failure tolerance, which load after the forecast. */
export interface OverviewPageDetails {
  readonly utilization: readonly ResourceHeadroomRow[];
  /** The added cost of enabling each disabled BOM tier, as display text, by BOM tier ID. */
  readonly tierPrices: Readonly<Record<string, string>>;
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
    canary: estimateCanaryClusterCost(plan, catalog),
    platform: describeDefaultPlatformCostShare(plan, catalog),
    resilience: describeFailureTolerance(analyzeZoneClusterAndRegionOutages(plan, catalog), catalog)
  };
}
