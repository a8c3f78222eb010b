// Estimates the growth rate of a running management cluster from its snapshots.

import {median, pairs, sum} from "d3-array";
import type {LowLikelyHigh} from "../lib/common/engine/estimates.js";
import {formatLongDate} from "../lib/common/text/dates.js";
import {roundToThreeDigits} from "../lib/common/text/format.js";
import {getRowById} from "../lib/inputs/catalog/lookup.js";
import {formatMessage, formatVariant} from "../lib/inputs/catalog/messages.js";
import {addMonths} from "../lib/model/base/forecast-dates.js";
import {computeHealthCheckQueryReadings, findReadingValueByQueryId} from "./health-check/limits.js";
import type {ManagementClusterSnapshot} from "./health-check/snapshot.js";
import type {HealthCheckDefinitions} from "./health-check/tables.js";

const MS_PER_DAY = 86_400_000;
const DAYS_PER_MONTH = 365.25 / 12;

/**
 * Returns a number from data/verify/rules.csv, which configures the growth analysis of cluster snapshots. For example,
 * "least-span" is the minimum number of days that the snapshots must cover.
 */
export const getClusterReviewParameter = ({reviewRules}: HealthCheckDefinitions, id: string): number =>
  getRowById(reviewRules, id, "verify/rules.csv").value;
export const countDaysBetween = (from: string, to: string): number => (Date.parse(to) - Date.parse(from)) / MS_PER_DAY;

/** Returns the first day of the month that a number of months, which need not be whole, after a time falls in. */
export const findMonthAfter = (from: string, months: number): string =>
  `${new Date(Date.parse(from) + months * DAYS_PER_MONTH * MS_PER_DAY).toISOString().slice(0, 7)}-01`;

export const formatSnapshotDate = ({collectedAt}: ManagementClusterSnapshot): string =>
  formatLongDate(collectedAt.slice(0, 10));

/** Returns a snapshot's value for a health check query, in the query's unit, or NaN if the snapshot lacks it. */
export const getMetricValueFromSnapshot = (
  {answers}: ManagementClusterSnapshot,
  id: string,
  {queries}: HealthCheckDefinitions
): number =>
  findReadingValueByQueryId(
    computeHealthCheckQueryReadings([getRowById(queries, id, "verify/queries.csv")], [answers]),
    id
  ) ?? Number.NaN;

function listIntervals(
  snapshots: readonly ManagementClusterSnapshot[],
  id: string,
  tables: HealthCheckDefinitions
): Interval[] {
  const known = snapshots
    .map((snapshot) => ({look: snapshot, value: getMetricValueFromSnapshot(snapshot, id, tables)}))
    .filter(({value}) => value >= 0);
  return pairs(known, ({look: from, value: before}, {look: to, value: after}) => {
    return {
      from,
      to,
      before,
      after,
      change: after - before,
      months: countDaysBetween(from.collectedAt, to.collectedAt) / DAYS_PER_MONTH
    };
  });
}

/** The change in one metric between two consecutive snapshots. */
interface Interval {
  readonly from: ManagementClusterSnapshot;
  readonly to: ManagementClusterSnapshot;
  readonly before: number;
  readonly after: number;
  readonly change: number;
  readonly months: number;
}

/**
 * Returns the intervals between snapshots in which many clusters were added or removed at once, as in a migration. At
 * least three intervals are needed to tell such a jump from typical growth.
 */
function findJumps(intervals: readonly Interval[], tables: HealthCheckDefinitions): Interval[] {
  const typicalRate = intervals.length > 2 ? (median(intervals, ({change, months}) => change / months) ?? 0) : 0;
  const outliers = intervals.filter(({change, months, before}) => {
    const minJump = Math.max(
      getClusterReviewParameter(tables, "jump-clusters"),
      (before * getClusterReviewParameter(tables, "jump-share")) / 100
    );
    return (
      Math.abs(change - typicalRate * months) >=
      Math.max(minJump, getClusterReviewParameter(tables, "jump-times") * Math.abs(typicalRate * months))
    );
  });
  const rises = outliers.filter(({change}) => change > 0);
  const areRare =
    intervals.length > 2 &&
    rises.length <= Math.min(getClusterReviewParameter(tables, "most-jumps"), intervals.length / 3);
  return outliers.filter(({change}) => change < 0 || (change > 0 && areRare));
}

/** Returns the 90th percentile of Student's t-distribution for the given degrees of freedom, accurate to within 1%. */
const t90 = (degrees: number) => 1.2816 + 0.8466 / degrees + 0.5709 / degrees ** 2 + 0.3787 / degrees ** 3;

/**
 * Estimates a metric's growth rate and future values, with ranges from P10 to P90. The metric is modeled as a random
 * walk with drift, plus measurement noise in each snapshot.
 */
function fitTrend(
  {id, label, unit, noisePercent}: HealthCheckDefinitions["trends"][number],
  intervals: readonly Interval[],
  now: number
): MetricTrend {
  // A single interval gives no variance, so the uncertainty is then assumed to equal the growth rate.
  const months = sum(intervals, (interval) => interval.months);
  const rate = sum(intervals, ({change}) => change) / months;
  const degrees = intervals.length - 1;
  const squares = sum(intervals, (interval) => (interval.change - rate * interval.months) ** 2 / interval.months);
  const scatter = degrees ? t90(degrees) * Math.sqrt(squares / degrees) : Math.abs(rate) * Math.sqrt(months);
  const noise = (now * noisePercent) / 100;
  const rateError = Math.hypot(scatter / Math.sqrt(months), noise / months);

  const project = (monthsAhead: number): LowLikelyHigh => {
    const likely = now + rate * monthsAhead;
    const error = Math.hypot(rateError * monthsAhead, scatter * Math.sqrt(monthsAhead), noise);
    return {low: Math.max(0, likely - error), likely: Math.max(0, likely), high: Math.max(0, likely + error)};
  };

  const perMonth = {low: rate - rateError, likely: rate, high: rate + rateError};
  return {id, label, unit, now, perMonth, inMonth: project(1), inYear: project(12)};
}

/** The observed growth of one metric, such as the cluster count or etcd size. Ranges are P10 to P90. */
export interface MetricTrend {
  id: string;
  label: string;
  /** The metric's unit, or "" for a count. */
  unit: string;
  /** The value in the newest snapshot. */
  now: number;
  /** The absolute growth per month. */
  perMonth: LowLikelyHigh;
  /** The projected value in one month. */
  inMonth: LowLikelyHigh;
  /** The projected value in 12 months. */
  inYear: LowLikelyHigh;
}

/** The growth of a management cluster, as observed across its snapshots. */
export interface MetricTrendsAcrossSnapshots {
  /** The period that the snapshots cover, formatted in weeks or months. */
  span: string;
  trends: MetricTrend[];
  /** Sentences that tell the user about sudden rises or drops in the measurements, and about gaps between snapshots. */
  notes: string[];
}

/**
 * Estimates each metric's growth from the last year of snapshots, which must be sorted oldest first. A metric is
 * omitted if its snapshots cover too short a period.
 */
export function fitMetricTrendsToSnapshots(
  history: readonly ManagementClusterSnapshot[],
  tables: HealthCheckDefinitions
): MetricTrendsAcrossSnapshots {
  const last = history.at(-1) as ManagementClusterSnapshot;
  const since =
    last.collectedAt && addMonths(last.collectedAt.slice(0, 10), -getClusterReviewParameter(tables, "window"));
  const snapshots: ManagementClusterSnapshot[] = [];
  for (const snapshot of history
    .filter(({collectedAt}, index) => collectedAt >= since || index === history.length - 2)
    .reverse())
    if (
      !snapshots[0] ||
      countDaysBetween(snapshot.collectedAt, snapshots[0].collectedAt) >=
        getClusterReviewParameter(tables, "least-step")
    )
      snapshots.unshift(snapshot);

  const clusterIntervals = listIntervals(snapshots, "clusters", tables);
  const jumps = findJumps(clusterIntervals, tables);
  const trends = tables.trends.flatMap((row) => {
    const isTypical = (interval: Interval) =>
      !jumps.some(
        ({from, to}) => interval.from.collectedAt <= from.collectedAt && to.collectedAt <= interval.to.collectedAt
      ) && !(row.id === "etcd-size" && interval.change < (-interval.before * row.noisePercent) / 100); // etcd was defragmented
    const intervals = listIntervals(snapshots, row.id, tables).filter(isTypical);
    const now = getMetricValueFromSnapshot(last, row.id, tables);
    const isKnown =
      now >= 0 &&
      sum(intervals, ({months}) => months * DAYS_PER_MONTH) >= getClusterReviewParameter(tables, "least-span");
    return isKnown ? fitTrend(row, intervals, now) : [];
  });

  const notes = clusterIntervals.flatMap((interval) => {
    const isGap = interval.months * DAYS_PER_MONTH > getClusterReviewParameter(tables, "gap");
    const kind = jumps.includes(interval) ? (interval.change > 0 ? "jump" : "drop") : isGap && "gap";
    const {before, after, change} = interval;
    const params = {
      from: formatSnapshotDate(interval.from),
      to: formatSnapshotDate(interval.to),
      before,
      after,
      change: Math.abs(change)
    };
    return kind ? formatMessage(tables, `pace/${kind}`, params) : [];
  });

  const days = countDaysBetween(snapshots[0]?.collectedAt ?? "", last.collectedAt);
  const span = formatMessage(tables, "pace/span", {
    months: days > 45 && Math.round(days / DAYS_PER_MONTH),
    weeks: Math.round(days / 7)
  });
  const none =
    history.length > 1 && !trends.length
      ? [formatMessage(tables, "pace/none", {days: getClusterReviewParameter(tables, "least-span") + 1})]
      : [];
  return {span, trends, notes: [...notes, ...none]};
}

/** Returns a metric's monthly growth as a fraction of its current value. */
export const computeMonthlyGrowthFraction = (
  {perMonth, now}: MetricTrend,
  end: keyof LowLikelyHigh = "likely"
): number => perMonth[end] / now || 0;

/**
 * Returns whether `trend` clearly grows faster than `other` in percentage terms: its low estimate must exceed the
 * other's high estimate.
 */
const isClearlyGrowingFaster = (trend: MetricTrend, other: MetricTrend): boolean =>
  computeMonthlyGrowthFraction(trend, "low") > computeMonthlyGrowthFraction(other, "high");

const getClusterAndMachineTrends = ({trends}: MetricTrendsAcrossSnapshots): (MetricTrend | undefined)[] =>
  ["clusters", "machines"].map((name) => trends.find(({id}) => id === name));

/**
 * Returns the trend that represents fleet growth. This is the cluster count, unless the machine count clearly grows
 * faster.
 */
export function findFleetGrowthTrend(growth: MetricTrendsAcrossSnapshots): MetricTrend | undefined {
  const [clusters, machines] = getClusterAndMachineTrends(growth);
  return clusters && machines && isClearlyGrowingFaster(machines, clusters) ? machines : clusters;
}

/** Returns the etcd size and memory trends that are clearly growing faster than the fleet. */
export function findTrendsOutgrowingFleet(growth: MetricTrendsAcrossSnapshots): MetricTrend[] {
  const leading = findFleetGrowthTrend(growth);
  return growth.trends.filter(
    (trend) => leading && trend.unit && trend.perMonth.low > 0 && isClearlyGrowingFaster(trend, leading)
  );
}

/** Describes the monthly growth of a metric, such as etcd size, that is growing faster than the fleet. */
export const describeGrowthOutpacingFleet = (
  {id, unit, perMonth}: MetricTrend,
  tables: HealthCheckDefinitions
): string => formatVariant(tables, "faster-what", id, {unit, more: roundToThreeDigits(perMonth.likely)});

/** The scenario's growth settings for a fixed number of new clusters and machines per month. */
interface LinearGrowthSettings {
  readonly mode: "linear";
  readonly per: "month";
  readonly clustersNumber: number;
  readonly machinesNumber: number | "auto";
}

/**
 * Converts observed growth to a scenario's growth settings, or returns `undefined` if the cluster count has no trend.
 * Machines grow in proportion to clusters unless their rate is clearly different.
 */
export function toLinearGrowthSettings(growth: MetricTrendsAcrossSnapshots): LinearGrowthSettings | undefined {
  const [clusters, machines] = getClusterAndMachineTrends(growth);
  if (!clusters) return undefined;
  const hasDifferentRate =
    machines && (isClearlyGrowingFaster(machines, clusters) || isClearlyGrowingFaster(clusters, machines));
  const monthlyRate = ({perMonth}: MetricTrend) => Number(roundToThreeDigits(perMonth.likely).toFixed(2));
  return {
    mode: "linear",
    per: "month",
    clustersNumber: monthlyRate(clusters),
    machinesNumber: hasDifferentRate ? monthlyRate(machines) : "auto"
  } as const;
}
