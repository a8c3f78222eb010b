import {median, pairs, sum} from "d3-array";
import type {Estimate} from "../engine/estimates.js";
import {addMonths} from "../growth/dates.js";
import {rowById} from "../model/catalog-lookup.js";
import {formatMessage} from "../model/messages.js";
import {dayText} from "../text/dates.js";
import {toThreeDigits} from "../text/format.js";
import type {OwnCluster} from "./health-check/cluster.js";
import {measured, measuredValues} from "./health-check/limits.js";
import type {VerifyTables} from "./health-check/tables.js";

const DAY_MS = 86_400_000;
const MONTH_DAYS = 365.25 / 12;

export const ruleOf = ({reviewRules}: VerifyTables, id: string) => rowById(reviewRules, id, "verify/rules.csv").value;
export const daysApart = (from: string, to: string) => (Date.parse(to) - Date.parse(from)) / DAY_MS;
export const dayOf = ({taken}: OwnCluster) => dayText(taken.slice(0, 10));

/** What a look says to a query, in the unit of the query; NaN where it says nothing. */
export const figureOf = ({answers}: OwnCluster, id: string, {queries}: VerifyTables) =>
  measured(measuredValues([rowById(queries, id, "verify/queries.csv")], [answers]), id) ?? Number.NaN;

function stepsOf(looks: readonly OwnCluster[], id: string, tables: VerifyTables) {
  const known = looks.map((look) => ({look, value: figureOf(look, id, tables)})).filter(({value}) => value >= 0);
  return pairs(known, ({look: from, value: before}, {look: to, value: after}) => {
    return {from, to, before, after, change: after - before, months: daysApart(from.taken, to.taken) / MONTH_DAYS};
  });
}

type Step = ReturnType<typeof stepsOf>[number];

/** Steps in which many clusters came or went at once, as by a merger or a migration. Of two steps neither is the usual one. */
function jumpsIn(steps: readonly Step[], tables: VerifyTables): Step[] {
  const usual = steps.length > 2 ? (median(steps, ({change, months}) => change / months) ?? 0) : 0;
  const odd = steps.filter(({change, months, before}) => {
    const least = Math.max(ruleOf(tables, "jump-clusters"), (before * ruleOf(tables, "jump-share")) / 100);
    return (
      Math.abs(change - usual * months) >= Math.max(least, ruleOf(tables, "jump-times") * Math.abs(usual * months))
    );
  });
  const rises = odd.filter(({change}) => change > 0);
  const areRare = steps.length > 2 && rises.length <= Math.min(ruleOf(tables, "most-jumps"), steps.length / 3);
  return odd.filter(({change}) => change < 0 || (change > 0 && areRare));
}

/** The 90th percentile of Student's t, within 1 %: the normal one, and a series in the degrees of freedom. */
const t90 = (degrees: number) => 1.2816 + 0.8466 / degrees + 0.5709 / degrees ** 2 + 0.3787 / degrees ** 3;

/**
 * A figure as a walk with a drift: the steps scatter around the pace, and each look is off by the figure's noise. Ranges are
 * P10 to P90. One step tells no scatter: the pace is then taken to be as uncertain as it is large.
 */
function trendOf({id, label, unit, noisePercent}: VerifyTables["trends"][number], steps: readonly Step[], now: number) {
  const months = sum(steps, (step) => step.months);
  const pace = sum(steps, ({change}) => change) / months;
  const degrees = steps.length - 1;
  const squares = sum(steps, (step) => (step.change - pace * step.months) ** 2 / step.months);
  const scatter = degrees ? t90(degrees) * Math.sqrt(squares / degrees) : Math.abs(pace) * Math.sqrt(months);
  const noise = (now * noisePercent) / 100;
  const spread = Math.hypot(scatter / Math.sqrt(months), noise / months);
  const after = (ahead: number): Estimate => {
    const [likely, off] = [now + pace * ahead, Math.hypot(spread * ahead, scatter * Math.sqrt(ahead), noise)];
    return {low: Math.max(0, likely - off), likely: Math.max(0, likely), high: Math.max(0, likely + off)};
  };
  const perMonth = {low: pace - spread, likely: pace, high: pace + spread};
  return {id, label, unit, now, perMonth, inMonth: after(1), inYear: after(12)};
}

export type Trend = ReturnType<typeof trendOf>;
export type Pace = ReturnType<typeof paceOf>;

/** How fast a cluster grew in its last year, figure by figure, and what was odd in that time. No trends where it cannot be told. */
export function paceOf(all: readonly OwnCluster[], tables: VerifyTables) {
  const last = all.at(-1) as OwnCluster;
  const since = last.taken && addMonths(last.taken.slice(0, 10), -ruleOf(tables, "window"));
  const looks: OwnCluster[] = [];
  for (const look of all.filter(({taken}, index) => taken >= since || index === all.length - 2).reverse())
    if (!looks[0] || daysApart(look.taken, looks[0].taken) >= ruleOf(tables, "least-step")) looks.unshift(look);
  const ofClusters = stepsOf(looks, "clusters", tables);
  const jumps = jumpsIn(ofClusters, tables);
  const trends = tables.trends.flatMap((row) => {
    const isUsual = (step: Step) =>
      !jumps.some(({from, to}) => step.from.taken <= from.taken && to.taken <= step.to.taken) &&
      !(row.id === "etcd-size" && step.change < (-step.before * row.noisePercent) / 100); // defragmented
    const [steps, now] = [stepsOf(looks, row.id, tables).filter(isUsual), figureOf(last, row.id, tables)];
    const isKnown = now >= 0 && sum(steps, ({months}) => months * MONTH_DAYS) >= ruleOf(tables, "least-span");
    return isKnown ? trendOf(row, steps, now) : [];
  });
  const notes = ofClusters.flatMap((step) => {
    const isGap = step.months * MONTH_DAYS > ruleOf(tables, "gap");
    const kind = jumps.includes(step) ? (step.change > 0 ? "jump" : "drop") : isGap && "gap";
    const {before, after, change} = step;
    const words = {from: dayOf(step.from), to: dayOf(step.to), before, after, change: Math.abs(change)};
    return kind ? formatMessage(tables, `pace/${kind}`, words) : [];
  });
  const days = daysApart(looks[0]?.taken ?? "", last.taken);
  const span = formatMessage(tables, "pace/span", {
    months: days > 45 && Math.round(days / MONTH_DAYS),
    weeks: Math.round(days / 7)
  });
  const none =
    all.length > 1 && !trends.length
      ? [formatMessage(tables, "pace/none", {days: ruleOf(tables, "least-span") + 1})]
      : [];
  return {span, trends, notes: [...notes, ...none]};
}

export const shareOf = ({perMonth, now}: Trend, end: keyof Estimate = "likely") => perMonth[end] / now || 0;

/** Whether a figure grows faster than another, whatever their spread. */
export const outgrows = (trend: Trend, other: Trend) => shareOf(trend, "low") > shareOf(other, "high");

export const fleetTrends = ({trends}: Pace) =>
  ["clusters", "machines"].map((name) => trends.find(({id}) => id === name));

/** The clusters, or the machines where they surely grow faster. */
export function leadingTrend(pace: Pace): Trend | undefined {
  const [clusters, machines] = fleetTrends(pace);
  return clusters && machines && outgrows(machines, clusters) ? machines : clusters;
}

/** Of database and memory, which have a unit, what surely grows, and faster than the fleet. */
export function outgrowing(pace: Pace): Trend[] {
  const leading = leadingTrend(pace);
  return pace.trends.filter((trend) => leading && trend.unit && trend.perMonth.low > 0 && outgrows(trend, leading));
}

export const fasterWords = ({id, unit, perMonth}: Trend, tables: VerifyTables) =>
  formatMessage(tables, `faster-what/${id}`, {unit, more: toThreeDigits(perMonth.likely)});

/** The pace as a scenario says growth. Machines follow the clusters unless their own pace is surely another. */
export function pacedGrowth(pace: Pace) {
  const [clusters, machines] = fleetTrends(pace);
  if (!clusters) return undefined;
  const isApart = machines && (outgrows(machines, clusters) || outgrows(clusters, machines));
  const each = ({perMonth}: Trend) => Number(toThreeDigits(perMonth.likely).toFixed(2));
  return {
    mode: "linear",
    per: "month",
    clustersNumber: each(clusters),
    machinesNumber: isApart ? each(machines) : "auto"
  } as const;
}
