// Counts the workload clusters that a scale-out moves to the new management clusters, and describes the downsizing that
// follows.

import {sum} from "d3-array";
import {formatMessage} from "../../inputs/catalog/messages.js";
import {mapCpuAndMemory} from "../../model/base/resources.js";
import {matchClusters} from "../../model/design/design.js";
import {getPlanHardwareTotals, type Plan, plan} from "../../model/plan/plan.js";
import type {GrowthForecast} from "./forecast.js";
import type {GrowthForecastMonth} from "./forecast-month.js";
import {MIN_STEP_MONTHS} from "./steps.js";

/** Counts the workload clusters that leave their management cluster when a forecast month adds others. */
export function countMovedClusters(month: number, {months}: Pick<GrowthForecast, "months">): number {
  const before = months[month - 1]?.plan;
  const after = months[month]?.plan;
  if (!before || !after || after.management.clusters <= before.management.clusters) return 0;

  const getLoad = ({demand}: Plan, id: string | undefined) =>
    demand.managementClusters.find((cluster) => cluster.id === id)?.clusters ?? 0;
  return sum(before.design.subfleets, ({name, clusters}) => {
    const successors = matchClusters(
      clusters,
      after.design.subfleets.find((subfleet) => subfleet.name === name)
    );
    return sum(clusters, ({id}, index) => Math.max(0, getLoad(before, id) - getLoad(after, successors[index]?.id)));
  });
}

/** The scale-outs within the first purchase period. */
export interface EarlyScaleOut {
  /** The ISO date of the first scale-out. */
  readonly date: string;
  /** The number of management clusters after the last scale-out. */
  readonly managementClusters: number;
  /** The number of workload clusters that they move. */
  readonly movedClusters: number;
}

/** Summarizes the scale-outs that move workload clusters within the first purchase period, or returns `null`. */
export function findEarlyScaleOut(forecast: GrowthForecast): EarlyScaleOut | null {
  const period = forecast.months.slice(0, forecast.growth.scenario.purchaseMonths + 1);
  const moves = period.filter(({fleet}) => countMovedClusters(fleet.month, forecast) > 0);
  const first = moves[0];
  const last = moves.at(-1);
  if (!first || !last) return null;

  return {
    date: first.fleet.date,
    managementClusters: last.plan.management.clusters,
    movedClusters: sum(moves, ({fleet}) => countMovedClusters(fleet.month, forecast))
  };
}

/** Describes how the original management clusters shrink after a scale-out in a forecast month, or returns "". */
export function describeRebalancing(month: number, {months, catalog}: GrowthForecast): string {
  const during = months[month]?.plan;
  if (!during) return "";

  // The later month's fleet keeps the new management clusters from being downsized too.
  const {keeps: _, ...constraints} = during.constraints;
  const {scenario} = (months[Math.min(month + MIN_STEP_MONTHS, months.length) - 1] as GrowthForecastMonth).plan;
  const peak = getPlanHardwareTotals(during);
  const balanced = getPlanHardwareTotals(plan(scenario, catalog, {...constraints, downsizes: true}));
  const released = mapCpuAndMemory((key) => Math.max(0, peak[key].plan - balanced[key].plan));
  if (!released.vcpu && !released.memoryGiB) return "";
  return formatMessage(catalog, "reason/rebalancing", {
    ...released,
    peakVcpu: peak.vcpu.plan,
    peakGiB: peak.memoryGiB.plan
  });
}
