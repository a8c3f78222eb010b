// Reduces query results to measured values, and checks them against the plan's limits, targets and alert thresholds.

import {greatest, least, min, sum} from "d3-array";
import {createExactLowLikelyHigh} from "../../lib/common/engine/estimates.js";
import {evaluateAsNumbers, figure} from "../../lib/common/engine/value.js";
import {formatPercent, formatQuantity, formatToAboutThreeDigits} from "../../lib/common/text/format.js";
import {formatMessage} from "../../lib/inputs/catalog/messages.js";
import type {HealthCheckQuery} from "../../lib/inputs/catalog/operations-schemas.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {CapiControllerManagerId} from "../../lib/inputs/catalog/vocabulary.js";
import {createSizingContext, type SizingContext} from "../../lib/model/base/context.js";
import {
  type CapacityLimitUsage,
  createCapacityLimitUsage,
  type EvaluatedCapacityLimit,
  listPeakUsagePerCapacityLimit,
  pinCapacityLimitsToPlannedNodeSize
} from "../../lib/model/base/limits.js";
import {findMachines} from "../../lib/model/cost/bom-costs.js";
import {etcdQuotaAlertMBFormula, type ManagementClusterDemand} from "../../lib/model/demand/demand.js";
import {findNumericPerformanceTarget, getPlanPathOfPerformanceTarget} from "../../lib/model/demand/targets.js";
import type {NodeGroupCountAndSize} from "../../lib/model/evaluation/limit-check.js";
import {checkAllCapacityLimits} from "../../lib/model/evaluation/limit-usage.js";
import {checkObjectCount} from "../../lib/model/evaluation/object-limits.js";
import {convertExistingNodeGroupToBomLine, listExistingNodeGroups} from "../../lib/model/nodes/existing-nodes.js";
import type {Plan, TraceablePlan} from "../../lib/model/plan/plan.js";
import type {PrometheusResult, PrometheusResultsByQuery, PrometheusSample} from "./prometheus.js";
import type {ObservedControllerDeployment} from "./snapshot.js";
import type {HealthCheckMessages} from "./tables.js";

/**
 * The IDs of the capacity limits on object counts, such as the number of namespaces. Their usage is read directly from
 * a health check query.
 */
const DIRECT_COUNT_LIMITS: readonly string[] = ["objects-per-type", "custom-resources", "namespaces"];

/**
 * Returns how much of each capacity limit a running management cluster uses, based on measurements and its current node
 * sizes. Limits with no measurement are omitted. If a limit is only partly measured, such as API server memory without
 * etcd memory on the same node, the plan's estimate fills the gap. The API rate is compared with the flags of the
 * `running` controllers, even if it is only estimated.
 */
export function evaluateLimitsWithMeasuredUsage(
  plan: Plan,
  demand: ManagementClusterDemand,
  values: readonly HealthCheckQueryReading[],
  catalog: Catalog,
  texts: HealthCheckMessages,
  running: readonly ObservedControllerDeployment[] = []
): EvaluatedCapacityLimit[] {
  const {layout, shards} = plan.management;
  const existingNodes = listExistingNodeGroups(plan.scenario).map(convertExistingNodeGroupToBomLine);
  const rows = existingNodes.length ? existingNodes : listPlannedNodeGroups(plan, demand.id);
  // NKP runs a controller for every provider, and all but the plan's are idle.
  const relevant = running.filter(
    ({provider}) => !provider.startsWith("infrastructure-") || provider === `infrastructure-${plan.scenario.provider}`
  );
  const measuredDemand = withMeasured(demand, values, relevant);
  const known = new Set(values.flatMap(({query, value}) => (value !== null && query.limit ? [query.limit] : [])));
  if (running.length) known.add("client-qps");

  return evaluateAsNumbers(() => {
    const context = createSizingContext(pinCapacityLimitsToPlannedNodeSize(plan.scenario), catalog);
    const planned = checkAllCapacityLimits({
      demand: measuredDemand,
      rows,
      isSharded: layout === "sharded",
      shards,
      fleetTier: plan.tier.id,
      context
    });
    const uses = planned
      .filter(({row}) => known.has(row.id))
      .flatMap((use) =>
        use.row.id === "etcd-db"
          ? evaluateQuotaUsage(use, resolveEtcdQuota(values, plan, texts), context)
          : measuredUse(use, values, context)
      );
    return listPeakUsagePerCapacityLimit([{id: demand.id, region: demand.region, uses}], context);
  });
}

function measuredUse(use: CapacityLimitUsage, values: readonly HealthCheckQueryReading[], context: SizingContext) {
  const {id} = use.row;
  if (!DIRECT_COUNT_LIMITS.includes(id)) return [use];
  const found = values.find(({query}) => query.limit === id);
  if (!found || found.value === null) return [];
  const {value, of: seriesName = ""} = found;
  if (id === "objects-per-type") return [checkObjectCount(seriesName, value, seriesName, context)];
  return [
    createCapacityLimitUsage(id, createExactLowLikelyHigh(value), context.limit(id), "objects", context, {
      of: seriesName
    })
  ];
}

/** The etcd quota of a running cluster and its alert threshold, in GiB. */
interface EtcdQuota {
  readonly quota: number;
  readonly alarm: number;
  /** A phrase that explains the alert threshold to the user, such as "80% of your 8 GiB quota". */
  readonly by: string;
}

/** Returns the etcd quota that was measured or entered, or else the planned quota. */
function resolveEtcdQuota(
  values: readonly HealthCheckQueryReading[],
  {scenario, targets}: Plan,
  texts: HealthCheckMessages
): EtcdQuota {
  const actualQuota = findReadingValueByQueryId(values, "etcd-quota") || scenario.ownNodes.etcdQuotaGiB;
  const planned = findNumericPerformanceTarget(targets, "quota") ?? 0;
  const quota = actualQuota || planned;
  const share = (findNumericPerformanceTarget(targets, "quota-alarm") ?? 0) / planned;
  const by = formatMessage(texts, actualQuota ? "quota/yours" : "quota/unread", {quota, share: formatPercent(share)});
  return {quota, alarm: share * quota, by};
}

function evaluateQuotaUsage(
  {demand, row}: CapacityLimitUsage,
  {quota, by}: EtcdQuota,
  context: SizingContext
): CapacityLimitUsage {
  const alarm = figure("Quota alert threshold", "MB", etcdQuotaAlertMBFormula, context.rule("quota-alarm"), quota);
  return createCapacityLimitUsage(row.id, demand, alarm, "MB", context, {
    attribution: {by, sentence: `${row.sentence} (${by})`}
  });
}

function withMeasured(
  demand: ManagementClusterDemand,
  values: readonly HealthCheckQueryReading[],
  running: readonly ObservedControllerDeployment[]
): ManagementClusterDemand {
  const figures = values.flatMap(({query: {figure}, value}) =>
    value === null || !figure || typeof demand[figure] === "number" ? [] : [[figure, createExactLowLikelyHigh(value)]]
  );
  const [clusters, machines, writes] = ["clusters", "machines", "etcd-writes"].map((id) =>
    findReadingValueByQueryId(values, id)
  );
  return {
    ...demand,
    ...Object.fromEntries(figures),
    clusters: clusters ?? demand.clusters,
    machines: machines ?? demand.machines,
    prismVms: createExactLowLikelyHigh(machines ?? demand.machines),
    ...(writes != null && {peakWritesPerSecond: createExactLowLikelyHigh(writes)}),
    controllers: withMeasuredRates(
      demand,
      values.find(({query}) => query.id === "controller-calls")?.series ?? [],
      running
    )
  };
}

/** Bursts can lift a controller's measured rate to this multiple of its QPS limit. */
const MAX_BURST_RATIO = 1.25;

/**
 * Returns the controllers' load estimates with measured API requests per second in place of the estimated rate.
 * `series` has the measured rates by namespace. A controller that is neither measured nor `running` is omitted.
 */
function withMeasuredRates(
  {controllers}: ManagementClusterDemand,
  series: readonly NamedValue[],
  running: readonly ObservedControllerDeployment[]
): ManagementClusterDemand["controllers"] {
  return controllers.flatMap((controller) => {
    const {id, defaultQps} = controller;
    const rates = series.filter(({name}) => managerForNamespace(name) === id);
    const calls = sum(rates, ({value}) => value);
    const measured = rates.length ? {...controller, callsPerSecond: createExactLowLikelyHigh(calls)} : controller;

    const deployments = running.filter(({provider}) => managerForProvider(provider) === id);
    if (deployments.length) {
      const limits = deployments.map(({flags}) => Number(flags.get("--kube-api-qps")) || defaultQps);
      return {...measured, tunedQps: min(limits, (limit) => limit) ?? null};
    }

    // Without its flags, the default QPS limit applies unless the rate shows that it was raised.
    const isRaised = defaultQps !== null && calls > MAX_BURST_RATIO * defaultQps;
    return rates.length ? {...measured, tunedQps: isRaised ? controller.tunedQps : defaultQps} : [];
  });
}

/** Returns the controller that has a Cluster API provider label, or `undefined` for an add-on or IPAM provider. */
function managerForProvider(label: string): CapiControllerManagerId | undefined {
  const known: Readonly<Record<string, CapiControllerManagerId>> = {
    "cluster-api": "core",
    "control-plane-kubeadm": "kcp",
    "bootstrap-kubeadm": "cabpk"
  };
  return known[label] ?? (label.startsWith("infrastructure-") ? "infrastructure" : undefined);
}

/** Returns the controller that runs in a namespace, assuming the default namespaces of Cluster API. */
function managerForNamespace(namespace: string): CapiControllerManagerId {
  const known: Readonly<Record<string, CapiControllerManagerId>> = {
    "capi-system": "core",
    "capi-kubeadm-control-plane-system": "kcp",
    "capi-kubeadm-bootstrap-system": "cabpk"
  };
  return known[namespace] ?? "infrastructure";
}

const MB_PER_GIB = 2 ** 30 / 1e6;

interface ThresholdChecks {
  targets: ThresholdCheckResult[];
  checks: ThresholdCheckResult[];
}

/**
 * Checks a management cluster's measurements against two sets of thresholds:
 *
 * - `targets`: the plan's performance targets and the alert thresholds. The etcd size alert uses the actual quota.
 * - `checks`: the thresholds for pausing a rollout. These are informational and never fail the health check.
 */
export function checkMeasuredThresholds(
  values: readonly HealthCheckQueryReading[],
  plan: Plan,
  catalog: Catalog,
  texts: HealthCheckMessages
): ThresholdChecks {
  const targets: ThresholdCheckResult[] = [];
  const alerts: ThresholdCheckResult[] = [];
  const checks: ThresholdCheckResult[] = [];

  for (const {query, value, of: seriesName, problem} of values) {
    const checkAgainst = (row: Pick<TargetCheckInput, "target"> & Partial<TargetCheckInput>, why: string) =>
      checkMeasurementAgainstThreshold({
        id: query.id,
        label: query.label,
        unit: query.unit,
        measured: value,
        ...row,
        why: problem || why
      });

    const found = plan.targets.find(({metric}) => metric === query.target);
    const target = query.target ? findNumericPerformanceTarget(plan.targets, query.target) : undefined;
    if (found && target !== undefined) {
      const measured = value !== null && found.unit === "GiB" && query.unit === "MB" ? value / MB_PER_GIB : value;
      const row = {id: query.target, measured, unit: found.unit};
      const quota = query.target === "quota-alarm" && resolveEtcdQuota(values, plan, texts);
      targets.push(
        quota
          ? checkAgainst({...row, target: quota.alarm}, quota.by)
          : checkAgainst({...row, target, explain: getPlanPathOfPerformanceTarget(found)}, seriesName)
      );
    }

    const {alert, max: threshold} = query.alertBound ?? {};
    if (threshold !== undefined)
      alerts.push(checkAgainst({target: threshold}, formatMessage(texts, "alert", {of: seriesName, alert})));

    const check = catalog.rolloutChecks.find(({id}) => id === query.check);
    if (!check) continue;
    const {id, label, unit, tight, loose} = check;
    const isTolerated = value !== null && value > tight && value <= loose;
    const why = isTolerated ? formatMessage(texts, "looser", {of: seriesName, loose}) : seriesName;
    checks.push(checkAgainst({id, label, unit, target: tight, decides: false, isTolerated}, why));
  }

  return {targets: [...targets, ...alerts], checks};
}

/** The result of one health check query, reduced to a single number in the query's unit. */
export interface HealthCheckQueryReading {
  readonly query: HealthCheckQuery;
  /** The measured number, or `null` if there is none, in which case `problem` gives the reason. */
  readonly value: number | null;
  /** The name of the Prometheus series that `value` came from, such as the resource type with the most objects. */
  readonly of: string;
  /** The name and value of every Prometheus series that the query returned. */
  readonly series: readonly NamedValue[];
  readonly problem: string;
}

type NamedValue = {readonly name: string; readonly value: number};

/**
 * Returns each query's measured value, or the reason that it has none. If a query has several results, the worst is
 * used.
 */
export function computeHealthCheckQueryReadings(
  queries: readonly HealthCheckQuery[],
  answers: readonly PrometheusResultsByQuery[]
): HealthCheckQueryReading[] {
  return queries.map((query) => {
    const found = answers
      .flatMap((byQuery) => byQuery.get(query.id) ?? [])
      .map((answer) => reduceAnswer(answer, query));
    return findWorst(query, found) ?? found[0] ?? missingValue(query, "not queried");
  });
}

/** Returns the item with the worst value: the largest, or the smallest for a metric where higher is better. */
const findWorst = <T extends {readonly value: number | null}>({take}: HealthCheckQuery, all: readonly T[]) =>
  (take === "min" ? least : greatest)(all, ({value}: T) => value ?? Number.NaN);

function reduceAnswer(answer: PrometheusResult, query: HealthCheckQuery): HealthCheckQueryReading {
  if ("error" in answer) return missingValue(query, answer.error);
  const usable = answer.samples.filter(({value}) => Number.isFinite(value) && value >= 0);
  const series = usable.map(({labels, value}) => ({
    name: formatSeriesName(query, labels),
    value: value / query.divisor
  }));
  const top = findWorst(query, series);
  if (!top) return missingValue(query, explainUnusableSamples(answer.samples));
  const value = query.take === "sum" ? sum(series, ({value}) => value) : top.value;
  return {query, value, of: top.name, series, problem: ""};
}

function formatSeriesName({by}: HealthCheckQuery, labels: PrometheusSample["labels"]): string {
  const [name, group, verb] = [by, "group", "verb"].map((label) => labels.get(label));
  return `${name ?? ""}${group ? `.${group}` : ""}${verb ? ` ${verb}` : ""}`;
}

function explainUnusableSamples(samples: readonly PrometheusSample[]): string {
  if (!samples.length) return "no data: no scrape target exposes this metric";
  if (samples.some(({value}) => value < 0)) return "negative value: the API server could not count the objects";
  if (samples.some(({value}) => value === Number.POSITIVE_INFINITY)) return "infinite value: the query divided by zero";
  return "NaN: no activity in the query window";
}

function missingValue(query: HealthCheckQuery, problem: string): HealthCheckQueryReading {
  return {query, value: null, of: "", series: [], problem};
}

/** Returns the measured value of the query with this id, or `null` if it was not measured. */
export function findReadingValueByQueryId(values: readonly HealthCheckQueryReading[], id: string): number | null {
  return values.find(({query}) => query.id === id)?.value ?? null;
}

/**
 * Returns the count and size of each group of nodes planned for a management cluster. If the plan is priced, these
 * describe the selected instances rather than the BOM's requirements.
 */
export function listPlannedNodeGroups(plan: TraceablePlan, managementCluster: string): NodeGroupCountAndSize[] {
  const lines = plan.bill.filter(
    (line) => line.managementCluster === managementCluster && line.instances === undefined
  );
  return lines.map((line) => {
    const machines = findMachines(plan, line.id);
    if (!machines) return line;
    const {count, vcpu, memoryGiB} = machines;
    return {...line, nodes: count, vcpu, memoryGiB};
  });
}

/** The result of comparing one measured value with its target. */
export interface ThresholdCheckResult {
  readonly id: string;
  readonly label: string;
  /** The measured value, or `null` if there is none, in which case `why` gives the reason. */
  readonly measured: number | null;
  readonly target: number;
  readonly unit: string;
  /** Whether the target is a minimum rather than a maximum. */
  readonly atLeast: boolean;
  /** The margin to the target as a fraction of the target. It is negative if the target is missed. */
  readonly margin: number | null;
  readonly status: "pass" | "fail" | "not measured";
  /** Whether missing this target fails the health check. If not, the row is informational. */
  readonly decides: boolean;
  readonly why: string;
  /** Whether the value misses the target but meets a second, more lenient threshold. */
  readonly isTolerated?: boolean;
  /** The dotted path to the target in the plan, if the target comes from the plan. */
  readonly explain?: string;
}

type TargetCheckInput = Omit<ThresholdCheckResult, "margin" | "status" | "atLeast" | "decides" | "why"> &
  Partial<ThresholdCheckResult>;

/** Compares a measured value with its target, which is a maximum by default, and adds the margin and status. */
export function checkMeasurementAgainstThreshold(row: TargetCheckInput): ThresholdCheckResult {
  const {atLeast = false, decides = true, why = "", measured, target, ...rest} = row;
  const margin = measured === null ? null : computeMargin(measured, target, atLeast);
  const status = margin === null ? "not measured" : margin >= 0 ? "pass" : "fail";
  return {...rest, measured, target, atLeast, decides, why, margin, status};
}

function computeMargin(measured: number, target: number, atLeast: boolean): number {
  if (measured === target) return 0;
  const over = target ? (measured - target) / target : Math.sign(measured);
  return atLeast ? over : -over;
}

/** Returns the checks that missed their target, excluding informational ones. */
export function listFailedThresholdChecks(rows: readonly ThresholdCheckResult[]): ThresholdCheckResult[] {
  return rows.filter(({decides, status}) => decides && status === "fail");
}

/** States a failed check with its measured value and its target. */
export function describeMiss(
  {label, measured, target, unit, atLeast}: ThresholdCheckResult,
  texts: HealthCheckMessages
): string {
  const withUnit = (value: number): string => formatQuantity(value, unit, formatToAboutThreeDigits);
  return formatMessage(texts, "miss", {
    label,
    atLeast,
    measured: withUnit(measured ?? Number.NaN),
    target: withUnit(target)
  });
}
