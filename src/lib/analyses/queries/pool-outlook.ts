// Answers the slow questions about node pools: the fleet size at which each is full or grows.

import {getCapacity, type PoolCapacity} from "../../model/plan/capacity.js";
import {getInstalledCapacity} from "../../model/plan/existing-design.js";
import type {GrowthForecast} from "../growth/forecast.js";
import {getPoolKey, listPoolRows} from "../hardware/pool-rows.js";

export interface PoolOutlook {
  /** The capacity of each pool, by `getPoolKey()`. */
  readonly capacities: Readonly<Record<string, PoolCapacity>>;
}

export function computePoolOutlook(forecast: GrowthForecast): PoolOutlook {
  const {catalog} = forecast;
  const planned = forecast.current;
  return {
    capacities: Object.fromEntries(
      listPoolRows(planned, catalog).map((row) => [
        getPoolKey(row),
        (getInstalledCapacity(planned) ?? getCapacity(planned)).ofPool(row.lineIds)
      ])
    )
  };
}
