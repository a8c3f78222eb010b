// Selects the performance targets for etcd and the API server from the values that the guides and upstream publish.

import {least} from "d3-array";
import type {Setting} from "../../catalog/schemas.js";
import type {Catalog} from "../../catalog/tables.js";
import {type Kind, kinds, type Metric, metricLabels, type Role, type TierId} from "../../catalog/vocabulary.js";
import {largest, percentOf, smallest} from "../../engine/common-formulas.js";
import {type Formula, formula} from "../../engine/formula.js";
import {memoize} from "../../engine/memoize.js";
import {
  branchOn,
  currentEvaluator,
  type Evaluated,
  figure,
  fromTable,
  type NumberColumn,
  numberOf,
  type SourcedRow,
  type Value
} from "../../engine/value.js";
import {ruleRow} from "../../model/catalog-lookup.js";
import type {Scenario} from "../../scenario/fields.js";
import {traitsOf} from "../base/basis-traits.js";
import type {SizingContext} from "../base/context.js";
import type {GuidePosition} from "../base/guide.js";

/** A performance target or setting for one role, such as etcd's fsync latency, with its source. */
export interface TargetValues {
  readonly role: Role;
  readonly metric: Metric;
  readonly value: Value | string;
  readonly unit: string;
  readonly source: string;
  /** The reason for choosing this value, or "" if it is simply the strictest one. */
  readonly reason: string;
  /** The values from all sources, including the chosen one. */
  readonly alternatives: readonly Alternative[];
}

export type Target = Evaluated<TargetValues>;

interface Alternative {
  readonly source: string;
  readonly section: string;
  readonly value: Value;
  readonly printed: string;
  readonly kind: Kind;
  readonly correction: string;
}

/** The disk class names, indexed by their number in the settings tables. */
const diskClasses = ["", "SSD", "NVMe"] as const;

export const heartbeat = formula("max({minimum}, {RTT})");

export const election = formula("min(max({minimum}, {multiplier} × {RTT}), {maximum})");

type MetricSpec = readonly [metric: Metric, unit: string, strictest: Formula];

const etcdMetrics: readonly MetricSpec[] = [
  ["disk-class", "", largest],
  ["iops", "IOPS", largest],
  ["sequential-iops", "IOPS", largest],
  ["fsync-p99", "ms", smallest],
  ["backend-commit-p99", "ms", smallest],
  ["quota", "GiB", smallest],
  ["compaction", "min", smallest],
  ["snapshot-count", "transactions", smallest],
  ["heartbeat", "ms", largest],
  ["election", "ms", largest],
  ["network", "Gbit/s", largest]
];

const apiMetrics = (["mutating", "read", "list"] as const).map(
  (call): MetricSpec => [`api-${call}-p99`, "ms", smallest]
);

/** One source's value for a target. */
interface TargetCandidate {
  readonly alternative: Alternative;
  /** Whether this value overrides the others, even if it is not the strictest. */
  readonly decides: boolean;
  readonly reason: string;
}

/**
 * Selects the strictest value of each target among S000, S001 and upstream, unless upstream shows that the guides'
 * value is invalid. Under calculated sizing, upstream values take precedence over the guides. The XL tier uses the
 * Large tier's etcd settings, because the guide gives none for it.
 */
function buildTargets(tier: TierId, row: StorageRow | undefined, context: SizingContext): TargetValues[] {
  const prefersUpstream = !traitsOf(context.scenario).byTier;
  const host: Role = prefersUpstream || tier === "small" || tier === "medium" ? "control-plane" : "etcd";
  const choose = (role: Role) => (metric: MetricSpec) =>
    chooseTarget(role, metric, listCandidates(metric[0], tier, row, context), context);
  const etcd = etcdMetrics.map(choose(host)).map((target) => adjustForRtt(target, context));
  return [...etcd.flatMap((target) => addQuotaAlarm(target, context)), ...apiMetrics.map(choose("control-plane"))];
}

function chooseTarget(
  role: Role,
  [metric, unit, strictest]: MetricSpec,
  candidates: readonly TargetCandidate[],
  {scenario}: SizingContext
): TargetValues {
  const decisive = candidates.find(({decides}) => decides);
  const alternatives = candidates.map(({alternative}) => alternative);
  const published = alternatives.filter(({kind}) => kind !== "guide");
  const eligible = traitsOf(scenario).byTier || !published.length ? alternatives : published;

  const values = eligible.map(({value}) => value);
  const value = decisive?.alternative.value ?? figure(metricLabels[metric], unit, strictest, ...values);
  const equal = eligible.filter((other) => numberOf(other.value) === numberOf(value));
  // Among equal values, credit the most reliable kind of source.
  const used = decisive?.alternative ?? least(equal, ({kind}) => kinds.indexOf(kind));

  return {
    role,
    metric,
    value: metric === "disk-class" ? (diskClasses[numberOf(value)] ?? "") : value,
    unit,
    source: used?.source ?? "",
    reason: decisive?.reason ?? "",
    alternatives
  };
}

function listCandidates(
  metric: Metric,
  tier: TierId,
  row: StorageRow | undefined,
  {catalog}: SizingContext
): TargetCandidate[] {
  const settings = (file: string, rows: readonly Setting[], scope: TierId) =>
    rows
      .filter((row) => row.metric === metric && (row.scope.includes("all") || row.scope.includes(scope)))
      .map((row) => readCandidate(file, row, "value"));
  const guideTier = tier === "xl" || tier === "extreme" ? "large" : tier;
  return [
    ...readStorageCandidates(metric, row),
    ...settings("guide/settings.csv", catalog.settings, guideTier),
    ...settings("upstream/targets.csv", catalog.targets, tier === "extreme" ? "xl" : tier)
  ];
}

function readCandidate<
  R extends SourcedRow & {kind: Kind; printed?: string; correction: string; decides?: boolean; reason?: string}
>(file: string, row: R, column: NumberColumn<R>, printed = row.printed ?? ""): TargetCandidate {
  const {source, section, kind, correction} = row;
  return {
    alternative: {source, section, value: fromTable(file, row, column), printed, kind, correction},
    decides: row.decides ?? false,
    reason: row.reason ?? ""
  };
}

type StorageRow = Catalog["storagePerformance"][number];

function readStorageCandidates(metric: Metric, row: StorageRow | undefined): TargetCandidate[] {
  const read = (column: "iops" | "latencyMs" | "diskClass", printed: string) =>
    row ? [readCandidate("ladder/storage-performance.csv", row, column, printed)] : [];
  if (metric === "iops") return read("iops", `${row?.iops}+ IOPS`);
  if (metric === "fsync-p99") return read("latencyMs", `latency below ${row?.latencyMs} ms`);
  if (metric === "disk-class") return read("diskClass", row?.disk ?? "");
  return [];
}

/**
 * Derives the heartbeat interval or election timeout from the RTT, replacing upstream's minimum in the alternatives.
 * Source: etcd, tuning.
 */
function adjustForRtt(target: TargetValues, {rule, input}: SizingContext): TargetValues {
  const {metric, source} = target;
  if (metric !== "heartbeat" && metric !== "election") return target;

  const floor = rule(`${metric}-floor`);
  const rtt = input("rttMs");
  const value =
    metric === "heartbeat"
      ? figure("Heartbeat interval", "ms", heartbeat, floor, rtt)
      : figure("Election timeout", "ms", election, floor, rule("election-rtts"), rtt, rule("election-ceiling"));
  const alternatives = target.alternatives.map((other) => (other.source === source ? {...other, value} : other));
  return {...target, value, alternatives};
}

function addQuotaAlarm(target: TargetValues, {catalog, rule}: SizingContext): TargetValues[] {
  if (target.metric !== "quota" || typeof target.value === "string") return [target];
  const row = ruleRow(catalog, "quota-alarm");
  const value = figure(metricLabels["quota-alarm"], "GiB", percentOf, rule(row.id), target.value);
  const {source, section, kind} = row;
  const alternative = {source, section, value, printed: `${row.value}% of the quota`, kind, correction: ""};
  return [target, {...target, metric: "quota-alarm", value, source, alternatives: [alternative]}];
}

/** Returns the value of the target for a metric, or `undefined` if there is no such target or its value is text. */
export function targetValue<Target extends Pick<TargetValues, "metric" | "value">>(
  targets: readonly Target[],
  metric: Metric
): Exclude<Target["value"], string> | undefined {
  const value = targets.find((target) => target.metric === metric)?.value;
  return typeof value === "string" ? undefined : (value as Exclude<Target["value"], string> | undefined);
}

export const targetPath = ({role, metric}: Pick<TargetValues, "role" | "metric">): string =>
  `targets.${role}.${metric}`;

const SECONDS_PER_UNIT: Readonly<Record<string, number>> = {s: 1, m: 60, h: 3_600, d: 86_400};

/**
 * Widens the range windows of a PromQL expression to hold enough samples at the scenario's scrape interval. A rate
 * over fewer than two samples is empty, so an alert on it would never fire.
 */
export function withWindows(expr: string, {scrapeSeconds}: Pick<Scenario, "scrapeSeconds">, catalog: Catalog): string {
  const minSeconds = ruleRow(catalog, "window-samples").value * scrapeSeconds;
  return expr.replace(/\[(\d+)([smhd])\]/g, (window, count: string, unit: string) =>
    Number(count) * (SECONDS_PER_UNIT[unit] ?? 1) < minSeconds ? `[${Math.ceil(minSeconds / 60)}m]` : window
  );
}

const getCachedTargets = memoize(
  buildTargets,
  (tier, row, {catalog, scenario}) => [currentEvaluator(), catalog, tier, row, scenario.basis, scenario.rttMs],
  200
);

/** Returns the etcd and API server targets for a guide table and cluster count. Results are cached across plans. */
export function knownTargets(
  tier: GuidePosition["tier"],
  clusters: Value,
  context: SizingContext
): readonly TargetValues[] {
  const row = branchOn(
    (count) => context.catalog.storagePerformance.findLast((row) => row.clustersFrom <= count),
    clusters
  );
  return getCachedTargets(tier, row, context);
}
