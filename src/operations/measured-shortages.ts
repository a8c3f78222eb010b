// Forecasts each measured resource, such as the etcd database, from its own measured value and slope.

import {sort} from "d3-array";
import type {ResourceHeadroomRow} from "../lib/analyses/growth/capacity-table.js";
import type {LowLikelyHigh} from "../lib/common/engine/estimates.js";
import {formatMessage, formatVariant} from "../lib/inputs/catalog/messages.js";
import {countMonthsUntil, formatForecastDate, getFirstDayOfNextMonth} from "../lib/model/base/forecast-dates.js";
import type {EvaluatedCapacityLimit} from "../lib/model/base/limits.js";
import type {HealthCheckDefinitions} from "./health-check/tables.js";
import {
  computeMonthlyGrowthFraction,
  describeGrowthOutpacingFleet,
  findMonthAfter,
  findTrendsOutgrowingFleet,
  type MetricTrendsAcrossSnapshots
} from "./observed-growth.js";

/** A resource that reaches its limit within the forecast, at its measured rate. */
export interface MeasuredShortage {
  readonly id: string;
  /** The ISO date on which the resource is likely to reach its limit. */
  readonly date: string;
  /** Whether it clearly outgrows the fleet, which is a fault to investigate and no reason to buy hardware. */
  readonly isOutlier: boolean;
  /** A description of how fast the resource grows. */
  readonly description: string;
  /** What happens when the resource reaches its limit, such as "control plane memory runs out". */
  readonly shortage: string;
  /** A sentence that gives the earliest and latest dates on which the resource could reach its limit. */
  readonly range: string;
  readonly note: string;
  /** The usage at the end of the forecast, as a multiple of the current usage. */
  readonly times: number;
  readonly unit: string;
  readonly used: number;
  readonly capacity: number;
}

/** Returns the measured resources that reach their limit by the date `until`, earliest first. */
export function findMeasuredShortages(
  observed: MetricTrendsAcrossSnapshots,
  taken: string,
  until: string,
  limits: readonly EvaluatedCapacityLimit[],
  tables: HealthCheckDefinitions
): MeasuredShortage[] {
  const outliers = findTrendsOutgrowingFleet(observed);
  const found = observed.trends
    .filter(({unit}) => unit)
    .flatMap((trend) => {
      const {id} = trend;
      const limit = limits.find((candidate) => candidate.id === tables.queries.find((query) => query.id === id)?.limit);
      if (!limit || limit.utilisation >= 1) return [];

      const months = countMonthsUntil(until, getFirstDayOfNextMonth(taken)) + 1;
      const share = computeMonthlyGrowthFraction(trend);
      const findFullDate = (end: keyof LowLikelyHigh) => {
        const monthsLeft = (1 / limit.utilisation - 1) / computeMonthlyGrowthFraction(trend, end);
        return monthsLeft > 0 && monthsLeft <= months ? findMonthAfter(taken, monthsLeft) : undefined;
      };
      const date = findFullDate("likely");
      if (!date || date > until) return [];

      const [early, late] = (["high", "low"] as const)
        .map(findFullDate)
        .map((each) => each && formatForecastDate(each));
      return {
        id,
        date,
        isOutlier: outliers.includes(trend),
        description: describeGrowthOutpacingFleet(trend, tables),
        shortage: formatVariant(tables, "faster-lack", id),
        range: formatMessage(tables, "outlook-range", early === late ? {} : {early, late}),
        note: formatMessage(tables, "faster/note"),
        times: 1 + share * months,
        unit: limit.unit,
        used: limit.demand,
        capacity: limit.capacity
      };
    });
  return sort(found, ({date}) => date);
}

/**
 * Moves up the date on which etcd storage or control plane memory runs out, if its measured growth is faster than
 * forecast. A plan that was made from the snapshots already has etcd's growth. The rows are then sorted by that date.
 */
export function applyObservedGrowth(
  rows: readonly ResourceHeadroomRow[],
  shortages: readonly MeasuredShortage[]
): ResourceHeadroomRow[] {
  const updated = rows.map((row) => {
    const resource = shortages.find(({id}) => row.id === (id === "etcd-size" ? "etcd-db" : "machines/control-plane"));
    if (!resource || row.isMeasured || (row.runsOut && row.runsOut < resource.date)) return row;

    // A larger fleet could exhaust the control plane's CPU first, but this growth is in its memory.
    const {unit, used, capacity} = resource;
    const shown =
      row.unit === "vCPU"
        ? {...row, name: "Control plane memory", note: "Per node", unit, used, capacity, maximum: capacity}
        : row;
    return {
      ...shown,
      later: shown.used * resource.times,
      runsOut: resource.date,
      note: `${shown.note}; ${resource.note}`
    };
  });
  return shortages.length ? sort(updated, ({runsOut}) => runsOut ?? undefined) : updated;
}
