// Answers the slow questions about node pools: the fleet size at which each is full or grows.

import type {PoolCapacity} from "../../model/plan/capacity.js";
import type {GrowthForecast} from "../growth/forecast.js";
import type {GrowthForecastMonth} from "../growth/forecast-month.js";
import {getRunway} from "../growth/runway.js";
import {getPoolKey, listPoolRows} from "../hardware/pool-rows.js";

export interface PoolOutlook {
  /** The capacity of each pool, by `getPoolKey()`. */
  readonly capacities: Readonly<Record<string, PoolCapacity>>;
}

export function computePoolOutlook(forecast: GrowthForecast): PoolOutlook {
  const {catalog} = forecast;
  const planned = (forecast.months[0] as GrowthForecastMonth).plan;
  return {
    capacities: Object.fromEntries(
      listPoolRows(planned, catalog).map((row) => [getPoolKey(row), getRunway(forecast).initial.ofPool(row.lineIds)])
    )
  };
}
