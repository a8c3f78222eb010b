// Adds up the workload clusters' licenses, which the management plane's TCO excludes.

import {sum} from "d3-array";
import type {GrowthForecast} from "./forecast.js";

/** Returns their cost in USD over the planning horizon, for each month's fleet. It is 0 if the user entered no price. */
export function sumWorkloadLicenses({plan, months}: Pick<GrowthForecast, "plan" | "months">): number {
  if (!plan.cost?.workloadLicenses) return 0;
  return sum(months.slice(0, -1), (month) => month.plan.cost?.workloadLicenses?.month.plan);
}
