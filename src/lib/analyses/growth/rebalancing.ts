// Describes the downsizing that follows a scale-out, once workload clusters have moved to the new management clusters.

import {formatMessage} from "../../inputs/catalog/messages.js";
import {mapCpuAndMemory} from "../../model/base/resources.js";
import {getPlanHardwareTotals, plan} from "../../model/plan/plan.js";
import type {GrowthForecast} from "./forecast.js";
import type {GrowthForecastMonth} from "./forecast-month.js";
import {MIN_STEP_MONTHS} from "./steps.js";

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
