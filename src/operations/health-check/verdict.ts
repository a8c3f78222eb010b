// Summarizes the results of a health check, and converts measured values to scenario inputs.

import {formatMessage} from "../../lib/inputs/catalog/messages.js";
import {genericProviderId, providersByAlias} from "../../lib/inputs/catalog/vocabulary.js";
import {type FieldKey, type ScenarioInput, scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {validateFieldValue} from "../../lib/inputs/scenario/parse.js";
import {findConflictBetweenScenarioFields} from "../../lib/inputs/scenario/scenario.js";
import {type EvaluatedCapacityLimit, formatLimitUsage} from "../../lib/model/base/limits.js";
import {findNumericPerformanceTarget} from "../../lib/model/demand/targets.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import type {MeasuredVsPlannedComparison} from "./compare.js";
import type {FioCheckResult} from "./fio.js";
import {
  describeMiss,
  findReadingValueByQueryId,
  type HealthCheckQueryReading,
  listFailedThresholdChecks,
  type ThresholdCheckResult
} from "./limits.js";
import type {HealthCheckMessages} from "./tables.js";

/** The results of a health check. A field is `undefined` if no file of that kind was supplied. */
export interface HealthCheckResults {
  readonly fio?: FioCheckResult | undefined;
  readonly measured?: MeasuredVsPlannedComparison | undefined;
  readonly read?: InputCounts | undefined;
}

/** The number of inputs of each kind that a health check read. */
interface InputCounts {
  /** Whether a snapshot from headroom-cluster.sh was read. */
  readonly cluster: boolean;
  readonly fio: number;
  readonly prometheus: number;
  readonly objects: number;
  /** The number of duplicate objects, which were counted only once. */
  readonly repeatedObjects: number;
}

/** Describes which kinds of input files the health check read. Returns "" if it read none. */
export function describeHealthCheckInputFiles(read: InputCounts, texts: HealthCheckMessages): string {
  const {cluster, fio, prometheus, objects} = read;
  if (!cluster && !fio && !prometheus && !objects) return "";
  return formatMessage(texts, "read", {...read, isSeveral: fio > 1 || prometheus > 1});
}

/** Returns a description of each missed target and each exceeded hard limit. The list is empty if the check passes. */
export function listHealthCheckFailures({fio, measured}: HealthCheckResults, texts: HealthCheckMessages): string[] {
  const targets = listFailedThresholdChecks([
    ...(fio?.rows ?? []),
    ...omitDuplicateEtcdChecks(measured?.targets, measured)
  ]);
  const over = hardLimits({measured}).filter(({status}) => status === "over");
  return [...targets.map((target) => describeMiss(target, texts)), ...over.map(formatLimitUsage)];
}

/** Lists the targets that etcd's disk misses, in fio's results or in etcd's own metrics. */
export function listDiskFailures({fio, measured}: HealthCheckResults, texts: HealthCheckMessages): string[] {
  const latencies = measured?.targets.filter(({id}) => id === "fsync-p99" || id === "backend-commit-p99") ?? [];
  return listFailedThresholdChecks([...(fio?.rows ?? []), ...latencies]).map((target) => describeMiss(target, texts));
}

/**
 * Removes the etcd size checks from a list if etcd already exceeds its size limit, so that the problem is reported
 * once.
 */
function omitDuplicateEtcdChecks(rows: readonly ThresholdCheckResult[] = [], measured: HealthCheckResults["measured"]) {
  const isOver = measured?.limits.some(({id, status}) => id === "etcd-db" && status === "over");
  return rows.filter(({id}) => !isOver || (id !== "quota-alarm" && id !== "etcd-database"));
}

/**
 * Formats the overall result of a health check. If nothing was measured, it states the plan's etcd disk targets
 * instead.
 */
export function formatHealthCheckVerdict(plan: Plan, results: HealthCheckResults, texts: HealthCheckMessages): string {
  if (!results.fio && !results.measured) return describeTargets(plan, texts);
  const missed = listHealthCheckFailures(results, texts).join("; ");
  const beyond = describeWarnings(results, texts);
  const [targets, unmeasured] = countDecidingTargets(results);
  const hard = hardLimits(results).length;

  const hasVerdict = missed || targets || hard;
  if (!hasVerdict) return beyond || describeComparison(results, texts);
  const summary = missed
    ? formatMessage(texts, "missed", {missed})
    : formatMessage(texts, "met", {targets, hard, open: unmeasured});
  return [summary, beyond].filter(Boolean).join(" ");
}

/**
 * Returns whether nothing could be compared with the plan, for example because every query failed or returned no data.
 */
export function hasNoComparableMeasurements(results: HealthCheckResults): boolean {
  const {limits = [], kinds = [], checks = []} = results.measured ?? {};
  return !countDecidingTargets(results)[0] && !limits.length && !kinds.length && !checks.some(isMeasured);
}

/** Describes the exceeded soft limits, user-defined caps and rollout thresholds, which do not fail the health check. */
function describeWarnings({measured}: HealthCheckResults, texts: HealthCheckMessages): string {
  const over = (measured?.limits ?? []).filter((limit) => limit.class !== "hard" && limit.status === "over");
  const missed = new Set(listFailedThresholdChecks(measured?.targets ?? []).map(({id}) => id));
  const alreadyReported = (measured?.values ?? []).filter(
    ({query}) => missed.has(query.target) || missed.has(query.id)
  );
  const stops = omitDuplicateEtcdChecks(measured?.checks, measured).filter(
    ({id, status, isTolerated}) =>
      status === "fail" && !isTolerated && !alreadyReported.some(({query}) => query.check === id)
  );
  const beyond = [...over.map(formatLimitUsage), ...stops.map((stop) => describeMiss(stop, texts))].join("; ");
  return beyond && formatMessage(texts, "beyond", {beyond});
}

function hardLimits({measured}: HealthCheckResults): readonly EvaluatedCapacityLimit[] {
  return (measured?.limits ?? []).filter((limit) => limit.class === "hard");
}

/** Counts the targets that can fail the health check, and returns [measured, not measured]. */
function countDecidingTargets({fio, measured}: HealthCheckResults): readonly [number, number] {
  const rows = [...(fio?.rows ?? []), ...(measured?.targets ?? [])].filter(({decides}) => decides);
  const unmeasured = rows.filter(({status}) => status === "not measured").length;
  return [rows.length - unmeasured, unmeasured];
}

const isMeasured = ({status}: ThresholdCheckResult) => status !== "not measured";

/**
 * Returns the health check's verdict for when no pass-or-fail target was measured. It says how many measurements are
 * within the model's estimated range or, failing that, how many rollout thresholds were checked.
 */
function describeComparison({measured}: HealthCheckResults, texts: HealthCheckMessages): string {
  const figures = (measured?.demand ?? []).filter(({place}) => place !== null);
  const bounds = (measured?.checks ?? []).filter(isMeasured).length;
  const inside = figures.filter(({place}) => place === "inside").length;
  const id = figures.length ? "expected" : bounds ? "bounds" : "nothing";
  return formatMessage(texts, id, {bounds, inside, figures: figures.length});
}

function describeTargets({targets}: Plan, texts: HealthCheckMessages): string {
  const [fsync, sequential, iops] = (["fsync-p99", "sequential-iops", "iops"] as const).map((metric) =>
    findNumericPerformanceTarget(targets, metric)
  );
  return formatMessage(texts, "goals", {fsync, sequential, iops});
}

/**
 * Returns `input` with measured values, such as the cluster count, in place of the user's settings. A measured cluster
 * count also reduces the scenario to one management cluster. Returns `input` unchanged if the new settings conflict.
 */
export function applyMeasurementsToScenario(
  values: readonly HealthCheckQueryReading[],
  {scenario, management}: Plan,
  input: ScenarioInput
): ScenarioInput {
  const clusters = findReadingValueByQueryId(values, "clusters");
  const machines = findReadingValueByQueryId(values, "machines");
  const found = collectMeasuredFields(values);
  if (clusters === null || (machines !== null && machines < clusters)) found.delete("machines");
  const single = found.has("clusters") && (management.clusters > 1 || scenario.classes.length > 0);

  const read = [...found].flatMap(([key, value]) => {
    const checked = validateFieldValue(scenarioFields[key], value);
    return "value" in checked ? [[key, checked.value]] : [];
  });
  const singleClusterInputs: ScenarioInput = single ? {managementClusters: 1, layout: "single", classes: []} : {};
  const {providerVersion, ...otherInputs} = input;
  const isSameProvider = !found.has("provider") || found.get("provider") === scenario.provider;
  // A provider version is valid only for its own provider.
  const versionInput = isSameProvider && providerVersion !== undefined ? {providerVersion} : {};
  const next: ScenarioInput = {...otherInputs, ...versionInput, ...singleClusterInputs, ...Object.fromEntries(read)};
  return findConflictBetweenScenarioFields(next) ? input : next;
}

/**
 * Returns the measured value of each scenario setting, rounded to the setting's precision. For a per-cluster setting,
 * the measured total is divided by the cluster count.
 */
function collectMeasuredFields(values: readonly HealthCheckQueryReading[]): Map<FieldKey, unknown> {
  const clusters = findReadingValueByQueryId(values, "clusters") || Number.NaN;
  const found = new Map<FieldKey, unknown>();
  for (const {query, value, of: seriesName} of values) {
    const key = query.input as FieldKey;
    if (!query.input || value === null) continue;
    const fieldValue = key === "machineDeployments" || key === "controlPlaneMachines" ? value / clusters : value;
    found.set(key, key === "provider" ? detectProvider(seriesName) : roundForField(key, fieldValue));
    if (key === "seriesPerCluster") found.set("centraliseMetrics", true);
  }
  return found;
}

/**
 * Rounds a value to a field's nearest allowed choice, to an integer if the field requires one, or else to two decimals.
 */
function roundForField(key: FieldKey, value: number): unknown {
  const field = scenarioFields[key];
  if (field.type !== "number" || !Number.isFinite(value)) return undefined;
  const allowedValues = "allowedValues" in field ? field.allowedValues : undefined;
  if (allowedValues) return [...allowedValues].sort((a, b) => Math.abs(a - value) - Math.abs(b - value))[0];
  return field.integer ? Math.round(value) : Number(value.toFixed(2));
}

/**
 * Returns the provider of a resource type, such as nutanix for nutanixmachines, or the generic provider if it is
 * unknown.
 */
function detectProvider(type: string): unknown {
  const [, word] = /^(\w+?)(?:aso|virtual)?(?:managed)?(?:machinepool|baremetal)?machine(?:pool)?s\b/.exec(type) ?? [];
  return word && (providersByAlias.get(word) ?? genericProviderId);
}
