// Answers the slow questions about node pools: the fleet size at which each is full or grows, and what the high estimate costs.

import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import type {PoolCapacity} from "../../model/plan/capacity.js";
import {plan} from "../../model/plan/plan.js";
import type {Plan} from "../../model/plan/values.js";
import type {GrowthForecast} from "../growth/forecast.js";
import type {GrowthForecastMonth} from "../growth/forecast-month.js";
import {getRunway} from "../growth/runway.js";
import {sizeForHighEstimate} from "../hardware/edits.js";
import {planOnExistingNodes} from "../hardware/existing-cluster.js";
import {getPoolKey, listPoolRows} from "../hardware/pool-rows.js";

export interface PoolOutlook {
  /** The capacity of each pool, by `getPoolKey()`. */
  readonly capacities: Readonly<Record<string, PoolCapacity>>;
  /** The changes that size the pools for the high estimate, with their amortized cost in USD per month. */
  readonly highEstimate: {readonly changes: ScenarioInput; readonly usdPerMonth: number} | undefined;
}

export function computePoolOutlook(forecast: GrowthForecast): PoolOutlook {
  const {catalog} = forecast;
  const recommended = (forecast.months[0] as GrowthForecastMonth).plan;
  const planned = planOnExistingNodes(recommended, catalog) ?? recommended;
  const changes = planned === recommended ? sizeForHighEstimate(planned, catalog) : undefined;
  const getCost = ({cost}: Plan) => cost?.month.plan ?? 0;
  return {
    capacities: Object.fromEntries(
      listPoolRows(planned, catalog).map((row) => [getPoolKey(row), getRunway(forecast).initial.ofPool(row.lineIds)])
    ),
    highEstimate: changes && {
      changes,
      usdPerMonth: getCost(plan({...planned.scenario, ...changes}, catalog)) - getCost(planned)
    }
  };
}
