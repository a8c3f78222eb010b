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

export interface TargetValues {
  readonly role: Role;
  readonly metric: Metric;
  readonly value: Value | string;
  readonly unit: string;
  readonly source: string;
  /** Why this value is used, where it is not simply the strictest. */
  readonly reason: string;
  /** Every value that a source gives, the one used included. */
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

/** Disk classes in the order of the settings tables: 1 is SSD, 2 is NVMe. */
const diskClasses = ["", "SSD", "NVMe"] as const;

export const heartbeat = formula("max({minimum}, {RTT})");

export const election = formula("min(max({minimum}, {multiplier} × {RTT}), {maximum})");

type Metrics = readonly [metric: Metric, unit: string, strictest: Formula];

const etcdMetrics: readonly Metrics[] = [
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

const apiMetrics = (["mutating", "read", "list"] as const).map((call): Metrics => [`api-${call}-p99`, "ms", smallest]);

type Position = ReturnType<typeof positionAt>;

/**
 * The strictest value of S000, S001 and upstream, but upstream's where it shows the guides' to be meaningless; by
 * demand what the makers publish counts before the guides. XL takes large's etcd settings, since the guide gives none.
 */
function targetsOf(tier: TierId, row: StorageRow | undefined, context: SizingContext): TargetValues[] {
  const isPublished = !traitsOf(context.scenario).byTier;
  const host: Role = isPublished || tier === "small" || tier === "medium" ? "control-plane" : "etcd";
  const choose = (role: Role) => (metric: Metrics) =>
    chooseTarget(role, metric, positionsOf(metric[0], tier, row, context), context);
  const etcd = etcdMetrics.map(choose(host)).map((target) => followRtt(target, context));
  return [...etcd.flatMap((target) => withAlarm(target, context)), ...apiMetrics.map(choose("control-plane"))];
}

function chooseTarget(
  role: Role,
  [metric, unit, strictest]: Metrics,
  positions: readonly Position[],
  {scenario}: SizingContext
): TargetValues {
  const decisive = positions.find(({decides}) => decides);
  const alternatives = positions.map(({alternative}) => alternative);
  const published = alternatives.filter(({kind}) => kind !== "guide");
  const counted = traitsOf(scenario).byTier || !published.length ? alternatives : published;
  const values = counted.map(({value}) => value);
  const value = decisive?.alternative.value ?? figure(metricLabels[metric], unit, strictest, ...values);
  const equal = counted.filter((other) => numberOf(other.value) === numberOf(value));
  // of values that are the same, the one from the better kind of source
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

function positionsOf(metric: Metric, tier: TierId, row: StorageRow | undefined, {catalog}: SizingContext): Position[] {
  const settings = (file: string, rows: readonly Setting[], scope: TierId) =>
    rows
      .filter((row) => row.metric === metric && (row.scope.includes("all") || row.scope.includes(scope)))
      .map((row) => positionAt(file, row, "value"));
  const guideTier = tier === "xl" || tier === "extreme" ? "large" : tier;
  return [
    ...storagePosition(metric, row),
    ...settings("guide/settings.csv", catalog.settings, guideTier),
    ...settings("upstream/targets.csv", catalog.targets, tier === "extreme" ? "xl" : tier)
  ];
}

function positionAt<
  R extends SourcedRow & {kind: Kind; printed?: string; correction: string; decides?: boolean; reason?: string}
>(file: string, row: R, column: NumberColumn<R>, printed = row.printed ?? "") {
  const {source, section, kind, correction} = row;
  return {
    alternative: {source, section, value: fromTable(file, row, column), printed, kind, correction},
    decides: row.decides ?? false,
    reason: row.reason ?? ""
  };
}

type StorageRow = Catalog["storagePerformance"][number];

function storagePosition(metric: Metric, row: StorageRow | undefined): Position[] {
  const at = (column: "iops" | "latencyMs" | "diskClass", printed: string) =>
    row ? [positionAt("ladder/storage-performance.csv", row, column, printed)] : [];
  if (metric === "iops") return at("iops", `${row?.iops}+ IOPS`);
  if (metric === "fsync-p99") return at("latencyMs", `latency below ${row?.latencyMs} ms`);
  if (metric === "disk-class") return at("diskClass", row?.disk ?? "");
  return [];
}

/**
 * Heartbeat and election timeout by the RTT; the value stands among the alternatives in place of upstream's floor.
 * Source: etcd, tuning.
 */
function followRtt(target: TargetValues, {rule, input}: SizingContext): TargetValues {
  const {metric, source} = target;
  if (metric !== "heartbeat" && metric !== "election") return target;
  const [floor, rtt] = [rule(`${metric}-floor`), input("rttMs")];
  const value =
    metric === "heartbeat"
      ? figure("Heartbeat interval", "ms", heartbeat, floor, rtt)
      : figure("Election timeout", "ms", election, floor, rule("election-rtts"), rtt, rule("election-ceiling"));
  const alternatives = target.alternatives.map((other) => (other.source === source ? {...other, value} : other));
  return {...target, value, alternatives};
}

function withAlarm(target: TargetValues, {catalog, rule}: SizingContext): TargetValues[] {
  if (target.metric !== "quota" || typeof target.value === "string") return [target];
  const row = ruleRow(catalog, "quota-alarm");
  const value = figure(metricLabels["quota-alarm"], "GiB", percentOf, rule(row.id), target.value);
  const {source, section, kind} = row;
  const alternative = {source, section, value, printed: `${row.value}% of the quota`, kind, correction: ""};
  return [target, {...target, metric: "quota-alarm", value, source, alternatives: [alternative]}];
}

export function targetValue<Target extends Pick<TargetValues, "metric" | "value">>(
  targets: readonly Target[],
  metric: Metric
): Exclude<Target["value"], string> | undefined {
  const value = targets.find((target) => target.metric === metric)?.value;
  return typeof value === "string" ? undefined : (value as Exclude<Target["value"], string> | undefined);
}

export const targetPath = ({role, metric}: Pick<TargetValues, "role" | "metric">) => `targets.${role}.${metric}`;

const SECONDS: Readonly<Record<string, number>> = {s: 1, m: 60, h: 3_600, d: 86_400};

/**
 * A query of Prometheus whose windows hold enough samples at the scrape interval of the scenario: over fewer than two a
 * rate is nothing, and an alert on it never fires.
 */
export function withWindows(expr: string, {scrapeSeconds}: Pick<Scenario, "scrapeSeconds">, catalog: Catalog): string {
  const least = ruleRow(catalog, "window-samples").value * scrapeSeconds;
  return expr.replace(/\[(\d+)([smhd])\]/g, (window, count: string, unit: string) =>
    Number(count) * (SECONDS[unit] ?? 1) < least ? `[${Math.ceil(least / 60)}m]` : window
  );
}

const foundTargets = memoize(
  targetsOf,
  (tier, row, {catalog, scenario}) => [currentEvaluator(), catalog, tier, row, scenario.basis, scenario.rttMs],
  200
);

/** Targets depend on the table, on the row of S000's storage table and on the RTT: most plans find them known. */
export function knownTargets(
  tier: GuidePosition["tier"],
  clusters: Value,
  context: SizingContext
): readonly TargetValues[] {
  const row = branchOn(
    (count) => context.catalog.storagePerformance.findLast((row) => row.clustersFrom <= count),
    clusters
  );
  return foundTargets(tier, row, context);
}
