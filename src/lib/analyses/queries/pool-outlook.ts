// Answers the slow questions about node pools: the fleet size at which each is full or grows.

import {isSizedForGrowth} from "../../model/plan/bom-plan.js";
import {getInstalledCapacity} from "../../model/plan/existing-design.js";
import type {GrowthForecast} from "../growth/forecast.js";
import {getPoolCapacity} from "../growth/runway.js";
import {findPoolCapacity, getPoolKey, listPoolRows, type ShownCapacity} from "../hardware/pool-rows.js";

export interface PoolOutlook {
  /** The capacity of each pool, by `getPoolKey()`. */
  readonly capacities: Readonly<Record<string, ShownCapacity>>;
}

export function computePoolOutlook(forecast: GrowthForecast): PoolOutlook {
  const {catalog, plan: planned, bomPlan} = forecast;
  // Running nodes are measured as they are, unless the BOM already adds to them for growth.
  const capacity = (!isSizedForGrowth(bomPlan) && getInstalledCapacity(forecast.current)) || getPoolCapacity(bomPlan);
  return {
    capacities: Object.fromEntries(
      listPoolRows(planned, catalog).map((row) => [getPoolKey(row), findPoolCapacity(row, capacity, planned, catalog)])
    )
  };
}
