// Selects the performance targets for etcd and the API server from the values that the guides and upstream publish.

import {least} from "d3-array";
import {maxFormula, minFormula, percentOfTotalFormula} from "../../common/engine/common-formulas.js";
import {type Formula, formula} from "../../common/engine/formula.js";
import {memoize} from "../../common/engine/memoize.js";
import {
  branchOnModelValues,
  createValueCitingTableCell,
  type DataRowWithCitation,
  figure,
  type ModelValue,
  type ModelValuesAsNumbers,
  type NumericColumnKey,
  toNumberBranchingOnSamples
} from "../../common/engine/value.js";
import {getModelParameterRow, getRowById} from "../../inputs/catalog/lookup.js";
import type {RecommendedControlPlaneSettingRow} from "../../inputs/catalog/schemas.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {
  type BomComponentRole,
  type ParameterProvenanceKind,
  parameterProvenanceKinds,
  type RecommendedControlPlaneSettingId,
  recommendedControlPlaneSettingLabels,
  type ScalingGuideTierId
} from "../../inputs/catalog/vocabulary.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {ETCD_QUOTA_OVERRIDE_ID, findInstalledQuotaRule} from "../../inputs/scenario/platform.js";
import {getSizingMethodTraits} from "../base/basis-traits.js";
import {type ClusterContext, createFormulaContext, type FormulaContext} from "../base/context.js";
import type {ScalingGuideTierAndPosition} from "../base/guide.js";
import {cacheInPlanner} from "../base/planner.js";
import {getEtcdQuotaGiB} from "./etcd-quota.js";

/** A performance target or recommended setting for etcd or the API server, such as fsync latency, with its source. */
export interface TraceablePerformanceTarget {
  readonly role: BomComponentRole;
  readonly metric: RecommendedControlPlaneSettingId;
  readonly value: ModelValue | string;
  readonly unit: string;
  readonly source: string;
  /** Why this target was chosen over the values from other sources, or "" if it is simply the strictest. */
  readonly reason: string;
  /** The values from all sources, including the chosen one. */
  readonly alternatives: readonly Alternative[];
}

export type PerformanceTarget = ModelValuesAsNumbers<TraceablePerformanceTarget>;

interface Alternative {
  readonly source: string;
  readonly section: string;
  readonly value: ModelValue;
  readonly printed: string;
  readonly kind: ParameterProvenanceKind;
  readonly correction: string;
}

/** The disk class names, indexed by their number in the settings tables. */
const diskClasses = ["", "SSD", "NVMe"] as const;

export const etcdHeartbeatFormula = formula("max({minimum}, {RTT})");

export const etcdElectionTimeoutFormula = formula("min(max({minimum}, {multiplier} × {RTT}), {maximum})");

type MetricSpec = readonly [metric: RecommendedControlPlaneSettingId, unit: string, strictest: Formula];

const etcdMetrics: readonly MetricSpec[] = [
  ["disk-class", "", maxFormula],
  ["iops", "IOPS", maxFormula],
  ["sequential-iops", "IOPS", maxFormula],
  ["recovery-throughput", "MB/s", maxFormula],
  ["fsync-p99", "ms", minFormula],
  ["backend-commit-p99", "ms", minFormula],
  ["quota", "GiB", minFormula],
  ["compaction", "min", minFormula],
  ["snapshot-count", "transactions", minFormula],
  ["heartbeat", "ms", maxFormula],
  ["election", "ms", maxFormula],
  ["network", "Gbit/s", maxFormula]
];

const apiMetrics = (["mutating", "read", "list"] as const).map(
  (call): MetricSpec => [`api-${call}-p99`, "ms", minFormula]
);

/** The value that one source, such as etcd's documentation, recommends for a performance target. */
interface TargetCandidate {
  readonly alternative: Alternative;
  /** Whether this recommendation becomes the target even if another source's is stricter. */
  readonly decides: boolean;
  readonly reason: string;
}

/**
 * Builds the etcd and API server performance targets, such as fsync latency, for a scale tier.
 * - The sources are upstream documentation, the NKP scaling guide and "Cluster API Scaling: Known Solutions".
 * - The strictest value wins, unless upstream shows it to be invalid. Calculated sizing prefers upstream values.
 * - XL uses Large's etcd settings, because none are published for XL.
 */
function buildTargets(
  tier: ScalingGuideTierId,
  row: StorageRow | undefined,
  context: FormulaContext<TargetSettingKey>
): TraceablePerformanceTarget[] {
  const prefersUpstream = !getSizingMethodTraits(context.scenario).usesScaleTiers;
  const host: BomComponentRole = prefersUpstream || tier === "small" || tier === "medium" ? "control-plane" : "etcd";
  const choose = (role: BomComponentRole) => (metric: MetricSpec) =>
    chooseTarget(role, metric, listCandidates(metric[0], tier, row, context), context);
  const published = etcdMetrics.map(choose(host));
  const etcd = published.map((target) => adjustForRtt(matchFsyncLatency(target, published), context));
  return [...etcd, ...apiMetrics.map(choose("control-plane"))];
}

function chooseTarget(
  role: BomComponentRole,
  [metric, unit, strictest]: MetricSpec,
  candidates: readonly TargetCandidate[],
  {scenario}: FormulaContext<TargetSettingKey>
): TraceablePerformanceTarget {
  const decisive = candidates.find(({decides}) => decides);
  const alternatives = candidates.map(({alternative}) => alternative);
  const published = alternatives.filter(({kind}) => kind !== "guide");
  const eligible = getSizingMethodTraits(scenario).usesScaleTiers || !published.length ? alternatives : published;

  const values = eligible.map(({value}) => value);
  const value =
    decisive?.alternative.value ?? figure(recommendedControlPlaneSettingLabels[metric], unit, strictest, ...values);
  const equal = eligible.filter(
    (other) => toNumberBranchingOnSamples(other.value) === toNumberBranchingOnSamples(value)
  );
  // Among equal values, credit the most reliable kind of source.
  const used = decisive?.alternative ?? least(equal, ({kind}) => parameterProvenanceKinds.indexOf(kind));

  return {
    role,
    metric,
    value: metric === "disk-class" ? (diskClasses[toNumberBranchingOnSamples(value)] ?? "") : value,
    unit,
    source: used?.source ?? "",
    reason: decisive?.reason ?? "",
    alternatives
  };
}

function listCandidates(
  metric: RecommendedControlPlaneSettingId,
  tier: ScalingGuideTierId,
  row: StorageRow | undefined,
  {catalog}: FormulaContext<TargetSettingKey>
): TargetCandidate[] {
  const settings = (file: string, rows: readonly RecommendedControlPlaneSettingRow[], scope: ScalingGuideTierId) =>
    rows
      .filter((row) => row.metric === metric && (row.scope.includes("all") || row.scope.includes(scope)))
      .map((row) => readCandidate(file, row, "value"));
  const guideTier = tier === "xl" || tier === "extreme" ? "large" : tier;
  return [
    ...readStorageCandidates(metric, row),
    ...settings("guide/settings.csv", catalog.settings, guideTier),
    ...settings("upstream/targets.csv", catalog.targets, tier === "extreme" ? "xl" : tier),
    ...readUserDiskCandidates(metric, catalog)
  ];
}

/**
 * Returns the user's own requirement for etcd's disk. Both cells are 0 unless they are overridden. The IOPS is a
 * minimum, and the latency replaces the published targets.
 */
function readUserDiskCandidates(metric: RecommendedControlPlaneSettingId, {diskWrites}: Catalog): TargetCandidate[] {
  if (metric !== "iops" && metric !== "fsync-p99") return [];

  const file = "demand/disk-writes.csv";
  const row = getRowById(diskWrites, "etcd", file);
  const column = metric === "iops" ? "iopsAtLeast" : "writeMs";
  if (!row[column]) return [];

  const alternative: Alternative = {
    source: "headroom",
    section: "Disk writes",
    value: createValueCitingTableCell(file, row, column),
    printed: `${row[column]} ${metric === "iops" ? "IOPS" : "ms"} (your value)`,
    kind: "estimate",
    correction: ""
  };
  return [{alternative, decides: column === "writeMs", reason: "Your value"}];
}

function readCandidate<
  R extends DataRowWithCitation & {
    kind: ParameterProvenanceKind;
    printed?: string;
    correction: string;
    decides?: boolean;
    reason?: string;
  }
>(file: string, row: R, column: NumericColumnKey<R>, printed = row.printed ?? ""): TargetCandidate {
  const {source, section, kind, correction} = row;
  return {
    alternative: {source, section, value: createValueCitingTableCell(file, row, column), printed, kind, correction},
    decides: row.decides ?? false,
    reason: row.reason ?? ""
  };
}

type StorageRow = Catalog["storagePerformance"][number];

function readStorageCandidates(
  metric: RecommendedControlPlaneSettingId,
  row: StorageRow | undefined
): TargetCandidate[] {
  const read = (column: "iops" | "latencyMs" | "diskClass", printed: string) =>
    row ? [readCandidate("ladder/storage-performance.csv", row, column, printed)] : [];
  if (metric === "iops") return read("iops", `${row?.iops}+ IOPS`);
  if (metric === "fsync-p99") return read("latencyMs", `latency below ${row?.latencyMs} ms`);
  if (metric === "disk-class") return read("diskClass", row?.disk ?? "");
  return [];
}

/** Raises the sequential IOPS target to the rate that the fsync latency target implies, so that the two agree. */
function matchFsyncLatency(
  target: TraceablePerformanceTarget,
  targets: readonly TraceablePerformanceTarget[]
): TraceablePerformanceTarget {
  const latencyMs = findNumericPerformanceTarget(targets, "fsync-p99");
  if (target.metric !== "sequential-iops" || typeof target.value === "string" || latencyMs === undefined) return target;

  const value = figure(recommendedControlPlaneSettingLabels["sequential-iops"], "IOPS")`
    max({published minimum}${target.value}, ceil(1000 / {p99 fsync latency in ms}${latencyMs}))`;
  const isRaised = toNumberBranchingOnSamples(value) > toNumberBranchingOnSamples(target.value);
  return isRaised
    ? {...target, value, reason: "A disk that meets the fsync latency target completes this many writes per second"}
    : target;
}

/**
 * Adjusts etcd's heartbeat interval or election timeout target for the network round-trip time. The adjusted value also
 * replaces upstream's minimum in `alternatives`. Source: etcd documentation, tuning.
 */
function adjustForRtt(
  target: TraceablePerformanceTarget,
  {rule, input}: FormulaContext<TargetSettingKey>
): TraceablePerformanceTarget {
  const {metric, source} = target;
  if (metric !== "heartbeat" && metric !== "election") return target;

  const floor = rule(`${metric}-floor`);
  const rtt = input("rttMs");
  const value =
    metric === "heartbeat"
      ? figure("Heartbeat interval", "ms", etcdHeartbeatFormula, floor, rtt)
      : figure(
          "Election timeout",
          "ms",
          etcdElectionTimeoutFormula,
          floor,
          rule("election-rtts"),
          rtt,
          rule("election-ceiling")
        );
  const alternatives = target.alternatives.map((other) => (other.source === source ? {...other, value} : other));
  return {...target, value, alternatives};
}

/** Replaces the recommended quota with the one that the cluster will have, and adds its alert threshold. */
function planQuota(recommended: TraceablePerformanceTarget, context: ClusterContext): TraceablePerformanceTarget[] {
  const {catalog, rule, scenario} = context;
  const isRecommended = !findInstalledQuotaRule(scenario) && !Object.hasOwn(scenario.overrides, ETCD_QUOTA_OVERRIDE_ID);
  const target = {
    ...recommended,
    value: getEtcdQuotaGiB(context),
    ...(!isRecommended && {reason: "Your quota, or else the one that the control plane is installed with"})
  };
  const row = getModelParameterRow(catalog, "quota-alarm");
  const value = figure(
    recommendedControlPlaneSettingLabels["quota-alarm"],
    "GiB",
    percentOfTotalFormula,
    rule(row.id),
    target.value
  );
  const {source, section, kind} = row;
  const alternative = {source, section, value, printed: `${row.value}% of the quota`, kind, correction: ""};
  return [target, {...target, metric: "quota-alarm", value, source, alternatives: [alternative]}];
}

/** Returns the value of the performance target whose ID is `metric`, or `undefined` if it is missing or not numeric. */
export function findNumericPerformanceTarget<Target extends Pick<TraceablePerformanceTarget, "metric" | "value">>(
  targets: readonly Target[],
  metric: RecommendedControlPlaneSettingId
): Exclude<Target["value"], string> | undefined {
  const value = targets.find((target) => target.metric === metric)?.value;
  return typeof value === "string" ? undefined : (value as Exclude<Target["value"], string> | undefined);
}

/** Returns the dotted path to a performance target in the plan, such as `targets.etcd.iops`. */
export const getPlanPathOfPerformanceTarget = ({
  role,
  metric
}: Pick<TraceablePerformanceTarget, "role" | "metric">): string => `targets.${role}.${metric}`;

const SECONDS_PER_UNIT: Readonly<Record<string, number>> = {s: 1, m: 60, h: 3_600, d: 86_400};

/**
 * Widens the range windows of a PromQL expression to hold enough samples at the scenario's scrape interval. A rate
 * over fewer than two samples is empty, so an alert on it would never fire.
 */
export function widenPromqlRangeWindows(
  expr: string,
  {scrapeSeconds}: Pick<Scenario, "scrapeSeconds">,
  catalog: Catalog
): string {
  const minSeconds = getModelParameterRow(catalog, "window-samples").value * scrapeSeconds;
  return expr.replace(/\[(\d+)([smhd])\]/g, (window, count: string, unit: string) =>
    Number(count) * (SECONDS_PER_UNIT[unit] ?? 1) < minSeconds ? `[${Math.ceil(minSeconds / 60)}m]` : window
  );
}

const targetSettingKeys = ["basis", "rttMs", "capiVersion"] as const;
type TargetSettingKey = (typeof targetSettingKeys)[number];

const getCachedTargets = cacheInPlanner(targetSettingKeys, (settings, tier: ScalingGuideTierId, rowIndex: number) =>
  buildTargets(tier, settings.catalog.storagePerformance[rowIndex], createFormulaContext(settings))
);

/** Returns the etcd and API server performance targets for a scale tier and a workload cluster count. */
export function selectPerformanceTargets(
  tier: ScalingGuideTierAndPosition["tier"],
  clusters: ModelValue,
  context: ClusterContext
): readonly TraceablePerformanceTarget[] {
  const rowIndex = branchOnModelValues(
    (count) => context.catalog.storagePerformance.findLastIndex((row) => row.clustersFrom <= count),
    clusters
  );
  return withPlannedQuota(getCachedTargets(context, tier, rowIndex), context);
}

const withPlannedQuota = memoize((targets: readonly TraceablePerformanceTarget[], context: ClusterContext) =>
  targets.flatMap((target) => (target.metric === "quota" ? planQuota(target, context) : target))
);
