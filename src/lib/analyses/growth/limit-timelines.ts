// Follows each scaling limit through a forecast, and defines the percentile bands of simulated forecasts.

import {sum} from "d3-array";
import type {ManagementClusterLimitRow} from "../../inputs/catalog/demand-schemas.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {capacityLimitSeverities} from "../../inputs/catalog/vocabulary.js";
import {getCapacityLimitRow} from "../../model/base/context.js";
import type {EvaluatedCapacityLimit} from "../../model/base/limits.js";
import {
  computeOrderDeadline,
  type GrowthForecastInputs,
  type OrderDeadline,
  withFleetSize
} from "../../model/fleet/projection.js";
import {getCapacity} from "../../model/plan/capacity.js";
import {plan} from "../../model/plan/plan.js";
import type {GrowthForecastMonth} from "./forecast-month.js";

/** The month in which a limit is first approached or exceeded, with the limit's state in that month. */
interface LimitCrossing extends OrderDeadline {
  readonly limit: EvaluatedCapacityLimit;
}

/** The utilization of one scaling limit over a forecast. Utilizations are ratios. */
export interface LimitUtilizationTimeline {
  readonly id: string;
  readonly label: string;
  readonly class: EvaluatedCapacityLimit["class"];
  /** The utilization in the first month in which the limit applies. */
  readonly first: number;
  /** The utilization in the last month in which the limit applies. */
  readonly last: number;
  /** The highest utilization in any month. */
  readonly most: number;
  /** The first month in which usage is close to or over the limit, or `undefined` if there is none. */
  readonly tight: LimitCrossing | undefined;
  /** The first month in which the limit is exceeded, or `undefined` if there is none. */
  readonly over: LimitCrossing | undefined;
  /**
   * The first month in which the limit would be exceeded if the component flags that the plan recommends were not set.
   */
  readonly unset: LimitCrossing | undefined;
  /** Whether the limit is still exceeded in the last month, despite any added management clusters or larger nodes. */
  readonly staysOver: boolean;
  /** The remedy for exceeding the limit, such as setting component flags or adding management clusters. */
  readonly remedy: ManagementClusterLimitRow["remedy"];
}

/**
 * Returns the utilization of every scaling limit over a forecast. Exceeded limits come first, then nearly exceeded
 * ones, then the rest by peak utilization.
 */
export function buildLimitTimelines(
  months: readonly GrowthForecastMonth[],
  growth: GrowthForecastInputs,
  catalog: Catalog
): LimitUtilizationTimeline[] {
  const ids = new Set(months.flatMap(({plan}) => plan.limits.map(({id}) => id)));
  return Array.from(ids, (id) => trackLimit(id, months, growth, catalog)).sort(byUrgency);
}

function trackLimit(
  id: string,
  months: readonly GrowthForecastMonth[],
  growth: GrowthForecastInputs,
  catalog: Catalog
): LimitUtilizationTimeline {
  const samples = months.flatMap(({fleet, plan}) => {
    const limit = plan.limits.find((candidate) => candidate.id === id);
    return limit ? [{fleet, limit}] : [];
  });
  const first = samples[0]?.limit;
  const last = samples.at(-1)?.limit;
  if (!first || !last) throw new Error(`the limit ${id} does not apply in any forecast month`);

  const crossing = (statuses: readonly EvaluatedCapacityLimit["status"][]) => {
    const sample = samples.find(({limit}) => statuses.includes(limit.status));
    return sample && {...computeOrderDeadline(sample.fleet, growth), limit: sample.limit};
  };
  const unset = samples.find(({limit}) => limit.withoutFlags?.status === "over");

  return {
    id,
    label: first.label,
    class: first.class,
    first: first.utilisation,
    last: last.utilisation,
    most: Math.max(...samples.map(({limit}) => limit.utilisation)),
    tight: crossing(["tight", "over"]),
    over: crossing(["over"]),
    unset: unset && {...computeOrderDeadline(unset.fleet, growth), limit: unset.limit},
    staysOver: last.status === "over",
    remedy: getCapacityLimitRow(id, catalog).remedy
  };
}

function byUrgency(a: LimitUtilizationTimeline, b: LimitUtilizationTimeline): number {
  return (
    monthForSorting(a.over) - monthForSorting(b.over) ||
    monthForSorting(a.tight) - monthForSorting(b.tight) ||
    b.most - a.most ||
    capacityLimitSeverities.indexOf(a.class) - capacityLimitSeverities.indexOf(b.class)
  );
}

const monthForSorting = (deadline: OrderDeadline | undefined) => deadline?.month ?? Number.MAX_SAFE_INTEGER;

/** When a growing fleet exceeds a scaling limit, or would exceed it without more management clusters. */
interface LimitBreach {
  /**
   * The month in which the limit is reached and the last day to order hardware for it, or `undefined` if it never is.
   */
  readonly over: OrderDeadline | undefined;
  /** Whether added management clusters keep the limit from being exceeded. */
  readonly avoided: boolean;
}

/** Returns when a limit is exceeded, or when it would be if the forecast did not add management clusters. */
export function findLimitBreach(
  {id, over}: LimitUtilizationTimeline,
  {
    firstScaleOut: scaleOut,
    months
  }: {
    readonly firstScaleOut: (OrderDeadline & {readonly limits: readonly string[]}) | undefined;
    readonly months: readonly GrowthForecastMonth[];
  }
): LimitBreach {
  if (over || !scaleOut?.limits.includes(id)) return {over, avoided: false};

  const before = (months[scaleOut.month - 1] as GrowthForecastMonth).period.plan;
  const {clusters} = getCapacity(before).ofResource({id, kind: "management"});
  const {month, date} = months.find(({fleet}) => fleet.clusters > clusters)?.fleet ?? scaleOut;
  return {over: {...scaleOut, month, date}, avoided: true};
}

/** The 10th, 50th and 90th percentiles of a simulated value in one month. */
export interface MonthlyForecastPercentiles {
  readonly month: number;
  readonly p10: number;
  readonly p50: number;
  readonly p90: number;
}

/** The simulated percentiles of a forecast's cost and limit utilization over time. */
export interface ForecastPercentileBands {
  /** The amortized cost of each month in USD. */
  readonly cost?: readonly MonthlyForecastPercentiles[];
  /** The cumulative amortized cost in USD of all earlier months. */
  readonly spent?: readonly MonthlyForecastPercentiles[];
  /** The utilization of each limit, by its ID. */
  readonly limits?: Readonly<Record<string, readonly MonthlyForecastPercentiles[]>>;
}

/** Shifts simulated cost percentiles, which are for each month's own fleet, to the hardware that the month holds. */
export function addIdleCostToPercentiles(
  bands: ForecastPercentileBands,
  months: readonly GrowthForecastMonth[],
  catalog: Catalog
): ForecastPercentileBands {
  const idle = months.map(
    ({fleet, period, cost}) =>
      (cost?.plan ?? 0) - (plan(withFleetSize(period.plan.scenario, fleet), catalog).cost?.month.plan ?? 0)
  );
  const cumulativeIdle = idle.map((_, month) => sum(idle.slice(0, month)));
  const shift = (series: readonly MonthlyForecastPercentiles[] | undefined, offsets: readonly number[]) =>
    series?.map(({month, p10, p50, p90}) => {
      const offset = offsets[month] ?? 0;
      return {month, p10: p10 + offset, p50: p50 + offset, p90: p90 + offset};
    }) ?? [];
  return {...bands, cost: shift(bands.cost, idle), spent: shift(bands.spent, cumulativeIdle)};
}
