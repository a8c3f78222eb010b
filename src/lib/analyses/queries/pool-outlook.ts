// Answers the slow questions about node pools: the fleet size at which each is full or grows, and what the high estimate costs.

import type {PoolCapacity} from "../../model/plan/capacity.js";
import {hasOwnedPools} from "../../model/plan/existing-design.js";
import type {GrowthForecast} from "../growth/forecast.js";
import type {GrowthForecastMonth} from "../growth/forecast-month.js";
import {getRunway} from "../growth/runway.js";
import {sizeForHighEstimate} from "../hardware/edits.js";
import {getPoolKey, listPoolRows} from "../hardware/pool-rows.js";
import {describeNkpClusterGuidance} from "../offers/nkp-guidance.js";
import {type Offer, priceOffer} from "../offers/offer.js";

export interface PoolOutlook {
  /** The capacity of each pool, by `getPoolKey()`. */
  readonly capacities: Readonly<Record<string, PoolCapacity>>;
  /** The changes that size the pools for the high estimate, with their price. */
  readonly highEstimate: Offer | undefined;
  /** The NKP scaling guide's clusters per management cluster, with the cost of following it. It can be "". */
  readonly nkpGuidance: string;
}

export function computePoolOutlook(forecast: GrowthForecast): PoolOutlook {
  const {catalog, growth} = forecast;
  const planned = (forecast.months[0] as GrowthForecastMonth).plan;
  const changes = hasOwnedPools(planned) ? undefined : sizeForHighEstimate(planned, catalog);
  return {
    capacities: Object.fromEntries(
      listPoolRows(planned, catalog).map((row) => [getPoolKey(row), getRunway(forecast).initial.ofPool(row.lineIds)])
    ),
    highEstimate: changes && planned.cost && priceOffer(growth.scenario, changes, catalog, growth.today),
    nkpGuidance: describeNkpClusterGuidance(planned, catalog, growth.today)
  };
}
