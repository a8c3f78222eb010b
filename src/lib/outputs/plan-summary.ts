// Collects the Overview's key figures for plan JSON, under the names of a sweep's columns.

import {sumBomLines} from "../analyses/bom/groups.js";
import {assessDesign} from "../analyses/designs/assessment/assess.js";
import {findForecastMisses} from "../analyses/designs/assessment/requirements.js";
import {forecastRemainingCapacity} from "../analyses/growth/capacity-table.js";
import type {GrowthForecast} from "../analyses/growth/forecast.js";
import {buildOrderBom} from "../analyses/growth/order-bom.js";
import {getBomRunway} from "../analyses/growth/runway.js";
import {findRunwayMonths} from "../analyses/queries/overview.js";
import {getDisplayCurrency} from "../common/text/currency.js";
import {getPurchasedServerCount} from "../model/plan/hardware.js";
import {type SweepRow, type TcoColumns, toSweepRow, toTcoColumns} from "./notebook-rows.js";

/** The key figures of the Overview page. `upfrontUsd` pays for the whole first order, as it does there. */
export interface PlanSummary extends SweepRow, TcoColumns {
  /** The number of new servers in the BOM. It is 0 in a cloud and on existing hosts. */
  readonly servers: number;
  /** The largest fleet that the BOM supports, or `null` if nothing limits it. */
  readonly capacityClusters: number | null;
  /** The months until the fleet outgrows the BOM, or `null` if that is past the planning horizon. */
  readonly runwayMonths: number | null;
  /** The workload clusters that the BOM is sized for. `clusters` is today's number. */
  readonly sizedForClusters: number;
  /** The machines that the BOM is sized for. `machines` is today's number. */
  readonly sizedForMachines: number;
}

export function summarizePlan(forecast: GrowthForecast): PlanSummary {
  const {bomPlan, catalog, growth} = forecast;
  const capacity = forecastRemainingCapacity(forecast, getBomRunway(forecast));
  const row = toSweepRow(bomPlan);
  const verdict = toTcoColumns(assessDesign(bomPlan.inputs, catalog, growth.today), bomPlan.ordered);
  // An assessment checks only the peak of each purchase period, but the forecast knows the month.
  const misses = row.feasible && row.withinLimits && !verdict.meetsRequirements ? findForecastMisses(forecast) : [];
  return {
    ...row,
    upfrontUsd: sumBomLines(buildOrderBom(forecast, getDisplayCurrency({})).lines).upfront,
    ...verdict,
    problems: misses.map(({message}) => message).join(" ") || verdict.problems,
    servers: getPurchasedServerCount(bomPlan.ordered.provisioned)?.plan ?? 0,
    capacityClusters: capacity.enough,
    runwayMonths: findRunwayMonths(forecast) ?? null,
    sizedForClusters: bomPlan.ordered.scenario.clusters,
    sizedForMachines: bomPlan.ordered.scenario.machines
  };
}
