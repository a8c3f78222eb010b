// Summarizes a forecast for the Limits page. The result holds only data, because it comes from a worker.

import {forecastRemainingCapacity, type ResourceHeadroomRow} from "./capacity-table.js";
import type {GrowthForecast} from "./forecast.js";
import type {LimitUtilizationTimeline} from "./limit-timelines.js";

/** One forecast month as the site's Limits page shows it: fleet size and limit utilization. */
export interface MonthlyLimitUtilization {
  /** The number of months since the start. */
  readonly month: number;
  readonly date: string;
  readonly clusters: number;
  readonly managementClusters: number;
  /** Maps each limit's ID to its utilization, where 1 means 100%. */
  readonly utilization: Readonly<Record<string, number>>;
}

/** The months in which one limit is approached and exceeded. */
export interface LimitCrossingDates extends Pick<LimitUtilizationTimeline, "id" | "label" | "last" | "remedy"> {
  /** The first month in which usage is close to the limit, or `undefined` if there is none. */
  readonly nearLimitDate: string | undefined;
  /** The first month in which the limit is exceeded, or `undefined` if there is none. */
  readonly exceededDate: string | undefined;
}

/** The forecast data that the Limits page shows. */
export interface LimitUtilizationForecast {
  readonly months: readonly MonthlyLimitUtilization[];
  /** When each limit is approached and exceeded, assuming that management clusters are added as planned. */
  readonly limits: readonly LimitCrossingDates[];
  /** The capacity of each resource, assuming that nothing is added after the first purchase. */
  readonly resources: readonly ResourceHeadroomRow[];
}

/**
 * Extracts what the Limits page shows: monthly utilization, and when each limit is reached.
 */
export function buildLimitUtilizationForecast(forecast: GrowthForecast): LimitUtilizationForecast {
  const months = forecast.months.map(
    ({fleet, plan}): MonthlyLimitUtilization => ({
      month: fleet.month,
      date: fleet.date,
      clusters: fleet.clusters,
      managementClusters: plan.management.clusters,
      utilization: Object.fromEntries(plan.limits.map(({id, utilisation}) => [id, utilisation]))
    })
  );
  const limits = forecast.limits.map(
    ({id, label, last, remedy, tight, over}): LimitCrossingDates => ({
      id,
      label,
      last,
      remedy,
      nearLimitDate: tight?.date,
      exceededDate: over?.date
    })
  );

  return {months, limits, resources: forecastRemainingCapacity(forecast).rows};
}
