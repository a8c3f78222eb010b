// Generates the Prometheus alerting rules, with thresholds derived from the plan.

import {group} from "d3-array";
import {alertBoundOf, BOUND, configRule} from "../../../catalog/flags.js";
import type {AlertRow} from "../../../catalog/operations-schemas.js";
import type {Metric} from "../../../catalog/vocabulary.js";
import {isMetricAvailable} from "../../../plan/plan.js";
import {rollout} from "../../../rollout/rollout.js";
import {withWindows} from "../../../sizing/demand/targets.js";
import {formatCount, formatShort, lowerFirst} from "../../../text/format.js";
import {excludeForwardedSeries} from "../../../text/promql.js";
import {batchTimes} from "../clusters/creation.js";
import {type ConfigFile, type ConfigValue, plannedValue} from "../config-file.js";
import {type FleetContext, largestDemand, sixDigits} from "../context.js";
import {manifestFile} from "../yaml.js";
import {stateMetricsOf} from "./kube-state-metrics.js";

/** Generates the PrometheusRule manifest. `isServed` filters out alerts whose metrics the target Prometheus lacks. */
export function prometheusRule(context: FleetContext, isServed = (_expr: string) => true): ConfigFile {
  const rules = alertRules(context).filter(({expr}) => isServed(expr));
  const needs = [...new Set(rules.map(({row}) => row.needs).filter(Boolean))].sort();
  const params = {
    managementCluster: context.plan.ladder.largestManagementCluster,
    needs: needs.map((text) => lowerFirst(text).replace(/^A /, "a ")).join("; "),
    groups: [...group(rules, ({row}) => row.group)].map(([name, groupRules]) => ({
      name: `headroom-${name}`,
      rules: groupRules.map(toPrometheusRule)
    }))
  };
  return manifestFile("monitoring/prometheus-rule.yaml", context, {
    places: params,
    values: rules.map(({value}) => value)
  });
}

function toPrometheusRule({row, expr}: AlertRule) {
  const {alert, severity, summary, action} = row;
  return {alert, expr, for: row.for, labels: {severity}, annotations: {summary, action}};
}

/** An alert with its final PromQL expression, and its threshold as a setting. */
interface AlertRule {
  row: AlertRow;
  expr: string;
  value: ConfigValue;
}

/** Returns the alerts whose metrics exist for the plan's versions and control plane, with the planned thresholds. */
export function alertRules(context: FleetContext): AlertRule[] {
  const defined = new Set(stateMetricsOf(context).map(({metric}) => metric));
  const hasStateMetrics = ({expr}: AlertRow) => (expr.match(STATE_METRIC) ?? []).every((metric) => defined.has(metric));
  return context.operations.alerts
    .filter((row) => hasStateMetrics(row) && isMetricAvailable(row.expr, context))
    .map((row) => buildAlertRule(row, context));
}

/** Matches kube-state-metrics series for Cluster API objects. Some depend on conditions that older versions lack. */
const STATE_METRIC = /\bcapi_(?:cluster|machine)(?!_cache)[a-z]*_[a-z_]*[a-z]/g;

function buildAlertRule(row: AlertRow, context: FleetContext): AlertRule {
  const {scenario} = context.plan;
  const expr = excludeForwardedSeries(withWindows(row.expr, scenario, context.catalog), scenario);
  const defaultThreshold = alertBoundOf(row.expr);
  const planned = defaultThreshold === undefined ? undefined : thresholds[row.id]?.(context, defaultThreshold);
  const fallback = {
    value: defaultThreshold ?? "any match",
    why: "The alert uses this threshold for every fleet size",
    source: row.source
  };

  return {
    row,
    expr: planned ? withBound(expr, planned.value) : expr,
    value: plannedValue({name: row.alert, component: "prometheus", ...(planned ?? fallback)})
  };
}

const withBound = (expr: string, bound: number) => expr.replace(BOUND, `$1 ${Number(bound.toPrecision(10))}`);

interface Threshold extends Pick<ConfigValue, "why" | "source" | "explain"> {
  readonly value: number;
}

type ThresholdFunction = (context: FleetContext, defaultThreshold: number) => Threshold | undefined;

/**
 * Maps alert ids to functions that derive a threshold from the plan. Other alerts keep their threshold from
 * data/operations.
 */
const thresholds: Readonly<Record<string, ThresholdFunction>> = {
  "etcd-size-high": quotaShare,
  "etcd-fsync": inSeconds("fsync-p99"),
  "etcd-commit": inSeconds("backend-commit-p99"),
  "etcd-peer-latency": peerLatency,
  "queue-backlog": queueDepth,
  "machines-stuck": machineAge,
  "cluster-unavailable": clusterAge,
  "creation-rate": largestBatch,
  "objects-per-type": objectsPerType,
  "series-high": seriesThreshold
};

function findNumericTarget({plan}: FleetContext, metric: Metric) {
  const target = plan.targets.find((candidate) => candidate.metric === metric);
  return target && typeof target.value === "number" ? {...target, value: target.value} : undefined;
}

function inSeconds(metric: Metric): ThresholdFunction {
  return (context) => {
    const target = findNumericTarget(context, metric);
    if (!target) return undefined;
    const {role, value, source} = target;
    const why = `The plan's target of ${value} ms, in seconds`;
    return {value: value / 1_000, why, source, explain: `targets.${role}.${metric}`};
  };
}

function quotaShare(context: FleetContext): Threshold | undefined {
  const quota = findNumericTarget(context, "quota");
  const alarm = findNumericTarget(context, "quota-alarm");
  if (!quota || !alarm) return undefined;
  const why = `The plan's alert threshold as a fraction of the etcd quota: ${alarm.value} GiB / ${quota.value} GiB`;
  return {value: alarm.value / quota.value, why, source: alarm.source, explain: `targets.${alarm.role}.quota-alarm`};
}

/** Returns the etcd peer latency threshold in seconds, which allows for the planned round-trip time between members. */
function peerLatency(context: FleetContext, defaultThreshold: number): Threshold {
  const {rttMs} = context.plan.scenario;
  const times = configRule(context, "peer-rtt-times");
  const why = `In seconds: ${times} times the ${rttMs} ms RTT between etcd members, and at least ${defaultThreshold}`;
  return {value: Math.max(defaultThreshold, (times * rttMs) / 1_000), why, source: "S000", explain: "scenario.rttMs"};
}

/** Returns the work queue depth threshold. A queue no deeper than the reconcile concurrency is not a backlog. */
function queueDepth(context: FleetContext, defaultThreshold: number): Threshold {
  const concurrencies = largestDemand(context).reconcilers.map(({concurrency}) => Math.ceil(concurrency.likely));
  const maxConcurrency = Math.max(...concurrencies);
  const why = `The highest reconcile concurrency in the plan (${maxConcurrency}), and at least ${defaultThreshold}`;
  return {value: Math.max(defaultThreshold, maxConcurrency), why, source: "S001"};
}

/**
 * Returns the age at which a machine counts as stuck. It allows two startups, because workers wait for the control
 * plane.
 */
function machineAge(context: FleetContext): Threshold {
  return ageAfter(2, "the first control plane machine, then the workers", context);
}

/**
 * Returns the age at which a cluster counts as stuck. Control plane machines join one at a time, and workers join with
 * the second.
 */
function clusterAge(context: FleetContext): Threshold {
  const {classes, controlPlaneMachines} = context.plan.scenario;
  const counts = classes.length ? classes.map((profile) => profile.controlPlaneMachines) : [controlPlaneMachines];
  const startupOrder = "control plane machines one at a time, with the workers in parallel after the first";
  return ageAfter(Math.max(2, ...counts), startupOrder, context);
}

/** Returns the seconds needed to create one batch of machines and then start `starts` machines in sequence. */
function ageAfter(starts: number, startupOrder: string, context: FleetContext): Threshold {
  const {start, batch, source} = batchTimes(context);
  const minutes = Math.ceil(batch + starts * start);
  const why = `Equals ${formatCount(minutes, "minutes")}. Allows ${formatShort(batch)} min to create a batch of machines, plus ${starts} consecutive startups of ${start} min each (${startupOrder})`;
  return {value: minutes * 60, why, source};
}

/** Returns a cluster creation threshold that the largest planned rollout batch does not exceed. */
function largestBatch({plan, catalog}: FleetContext, defaultThreshold: number): Threshold {
  const sizes = rollout(plan, catalog).batches.phases.filter(({batches}) => batches > 0);
  const maxBatchSize = Math.max(...sizes.map(({size}) => size));
  const why = `High enough that the largest rollout batch (${maxBatchSize}) does not trigger the alert, and at least ${defaultThreshold}`;
  return {value: Math.max(defaultThreshold, maxBatchSize), why, source: "S001"};
}

function objectsPerType(context: FleetContext): Threshold | undefined {
  const limit = context.plan.limits.find(({id}) => id === "objects-per-type");
  const isTenantResource = context.catalog.tenants.some(({label}) => label === limit?.of);
  // The alert counts only Cluster API objects.
  if (limit?.unit !== "objects" || isTenantResource) return undefined;
  const {capacity, demand, source} = limit;

  const growth = configRule(context, "alert-growth");
  const isOver = demand >= capacity;
  const value = isOver ? scaleUp(demand, growth) : capacity;
  const why = isOver
    ? `The plan is already at or above the limit of ${sixDigits(capacity)}, so the threshold is ${growth} × the planned ${sixDigits(demand)} objects`
    : "The recommended maximum per resource type, or the largest count in a published benchmark";
  return {value, why, source, explain: `limits.objects-per-type.${isOver ? "demand" : "capacity"}`};
}

/** Multiplies and rounds up, with a tolerance for floating-point error so that 1.1 × 756,000 is 831,600. */
const scaleUp = (count: number, growth: number) => Math.ceil(count * growth - 1e-9);

function seriesThreshold(context: FleetContext): Threshold {
  const {id, series: demand} = largestDemand(context);
  const growth = configRule(context, "alert-growth");
  const why = `Slightly above the plan's high estimate of the series count. Formula: ceil(${growth} × ${sixDigits(demand.high)})`;
  return {
    value: scaleUp(demand.high, growth),
    why,
    source: "headroom",
    explain: `demand.managementClusters.${id}.series.high`
  };
}
