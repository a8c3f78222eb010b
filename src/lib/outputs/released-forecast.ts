// Gives the results of a forecast the names that they have in released JSON.

import type {RemainingCapacityForecast} from "../analyses/growth/capacity-table.js";
import type {MonthlyPayments} from "../analyses/growth/forecast-month.js";

export interface ReleasedCapacityForecast extends Omit<RemainingCapacityForecast, "months"> {
  /** The fleet size and capacity in each month, assuming that every action is completed on time. */
  readonly months: readonly {readonly date: string; readonly clusters: number; readonly room: number | null}[];
}

export function toReleasedCapacityForecast(forecast: RemainingCapacityForecast): ReleasedCapacityForecast {
  return {
    ...forecast,
    months: forecast.months.map((month) => ({date: month.date, clusters: month.clusters, room: month.capacity}))
  };
}

/** Renames the payment for new servers and commitments, and keeps the order of the properties. */
export function toReleasedPayments(payments: MonthlyPayments): object {
  return Object.fromEntries(
    Object.entries(payments).map(([key, value]) => [key === "purchased" ? "bought" : key, value])
  );
}
