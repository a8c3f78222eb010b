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

export function prometheusRule(context: FleetContext, isServed = (_expr: string) => true): ConfigFile {
  const rules = alertRules(context).filter(({expr}) => isServed(expr));
  const needs = [...new Set(rules.map(({row}) => row.needs).filter(Boolean))].sort();
  const places = {
    managementCluster: context.plan.ladder.largestManagementCluster,
    needs: needs.map((text) => lowerFirst(text).replace(/^A /, "a ")).join("; "),
    groups: [...group(rules, ({row}) => row.group)].map(([name, own]) => ({
      name: `headroom-${name}`,
      rules: own.map(groupRule)
    }))
  };
  return manifestFile("monitoring/prometheus-rule.yaml", context, {places, values: rules.map(({value}) => value)});
}

function groupRule({row, expr}: AlertRule) {
  const {alert, severity, summary, action} = row;
  return {alert, expr, for: row.for, labels: {severity}, annotations: {summary, action}};
}

type AlertRule = ReturnType<typeof ruleOf>;

export function alertRules(context: FleetContext): AlertRule[] {
  const defined = new Set(stateMetricsOf(context).map(({metric}) => metric));
  const isThere = ({expr}: AlertRow) => (expr.match(STATE_METRIC) ?? []).every((metric) => defined.has(metric));
  return context.operations.alerts
    .filter((row) => isThere(row) && isMetricAvailable(row.expr, context))
    .map((row) => ruleOf(row, context));
}

/** Metrics of Cluster API's objects; older versions have no conditions to make some of them of. */
const STATE_METRIC = /\bcapi_(?:cluster|machine)(?!_cache)[a-z]*_[a-z_]*[a-z]/g;

function ruleOf(row: AlertRow, context: FleetContext) {
  const {scenario} = context.plan;
  const expr = excludeForwardedSeries(withWindows(row.expr, scenario, context.catalog), scenario);
  const inTable = alertBoundOf(row.expr);
  const found = inTable === undefined ? undefined : thresholds[row.id]?.(context, inTable);
  const written = {
    value: inTable ?? "any match",
    why: "The alert uses this threshold for every fleet size",
    source: row.source
  };
  return {
    row,
    expr: found ? withBound(expr, found.value) : expr,
    value: plannedValue({name: row.alert, component: "prometheus", ...(found ?? written)})
  };
}

const withBound = (expr: string, bound: number) => expr.replace(BOUND, `$1 ${Number(bound.toPrecision(10))}`);

interface Threshold extends Pick<ConfigValue, "why" | "source" | "explain"> {
  readonly value: number;
}

type ThresholdOf = (context: FleetContext, written: number) => Threshold | undefined;

/** Bounds that the plan decides, by the id of the alert; the other alerts keep the bound of data/operations. */
const thresholds: Readonly<Record<string, ThresholdOf>> = {
  "etcd-size-high": quotaShare,
  "etcd-fsync": inSeconds("fsync-p99"),
  "etcd-commit": inSeconds("backend-commit-p99"),
  "etcd-peer-latency": peerLatency,
  "queue-backlog": queueDepth,
  "machines-stuck": machineAge,
  "cluster-unavailable": clusterAge,
  "creation-rate": largestBatch,
  "objects-per-type": objectsPerType,
  "series-high": series
};

function targetOf({plan}: FleetContext, metric: Metric) {
  const target = plan.targets.find((one) => one.metric === metric);
  return target && typeof target.value === "number" ? {...target, value: target.value} : undefined;
}

function inSeconds(metric: Metric): ThresholdOf {
  return (context) => {
    const target = targetOf(context, metric);
    if (!target) return undefined;
    const {role, value, source} = target;
    const why = `The plan's target of ${value} ms, in seconds`;
    return {value: value / 1_000, why, source, explain: `targets.${role}.${metric}`};
  };
}

function quotaShare(context: FleetContext): Threshold | undefined {
  const [quota, alarm] = [targetOf(context, "quota"), targetOf(context, "quota-alarm")];
  if (!quota || !alarm) return undefined;
  const why = `The plan's alert threshold as a fraction of the etcd quota: ${alarm.value} GiB / ${quota.value} GiB`;
  return {value: alarm.value / quota.value, why, source: alarm.source, explain: `targets.${alarm.role}.quota-alarm`};
}

/** Members that stand apart have a round trip that is no fault. */
function peerLatency(context: FleetContext, inTable: number): Threshold {
  const {rttMs} = context.plan.scenario;
  const times = configRule(context, "peer-rtt-times");
  const why = `In seconds: ${times} times the ${rttMs} ms RTT between etcd members, and at least ${inTable}`;
  return {value: Math.max(inTable, (times * rttMs) / 1_000), why, source: "S000", explain: "scenario.rttMs"};
}

/** As many items as are worked on at once are no backlog. */
function queueDepth(context: FleetContext, inTable: number): Threshold {
  const concurrencies = largestDemand(context).reconcilers.map(({concurrency}) => Math.ceil(concurrency.likely));
  const most = Math.max(...concurrencies);
  const why = `The highest reconcile concurrency in the plan (${most}), and at least ${inTable}`;
  return {value: Math.max(inTable, most), why, source: "S001"};
}

/** Workers wait for the first machine of their control plane, so that two have to start one after the other. */
function machineAge(context: FleetContext): Threshold {
  return ageAfter(2, "the first control plane machine, then the workers", context);
}

/** Machines of a control plane join one by one, and workers beside its second. */
function clusterAge(context: FleetContext): Threshold {
  const {classes, controlPlaneMachines} = context.plan.scenario;
  const counts = classes.length ? classes.map((each) => each.controlPlaneMachines) : [controlPlaneMachines];
  const who = "control plane machines one at a time, with the workers in parallel after the first";
  return ageAfter(Math.max(2, ...counts), who, context);
}

/** A batch is created once, however many of a cluster's machines start one after the other. */
function ageAfter(starts: number, who: string, context: FleetContext): Threshold {
  const {start, batch, source} = batchTimes(context);
  const minutes = Math.ceil(batch + starts * start);
  const why = `Equals ${formatCount(minutes, "minutes")}. Allows ${formatShort(batch)} min to create a batch of machines, plus ${starts} consecutive startups of ${start} min each (${who})`;
  return {value: minutes * 60, why, source};
}

/** A batch of the rollout is meant. */
function largestBatch({plan, catalog}: FleetContext, inTable: number): Threshold {
  const sizes = rollout(plan, catalog).batches.phases.filter(({batches}) => batches > 0);
  const most = Math.max(...sizes.map(({size}) => size));
  const why = `High enough that the largest rollout batch (${most}) does not trigger the alert, and at least ${inTable}`;
  return {value: Math.max(inTable, most), why, source: "S001"};
}

function objectsPerType(context: FleetContext): Threshold | undefined {
  const limit = context.plan.limits.find(({id}) => id === "objects-per-type");
  const isOfTenant = context.catalog.tenants.some(({label}) => label === limit?.of);
  if (limit?.unit !== "objects" || isOfTenant) return undefined; // the alert counts Cluster API's objects
  const {capacity, demand, source} = limit;
  const growth = configRule(context, "alert-growth");
  const isOver = demand >= capacity;
  const value = isOver ? grown(demand, growth) : capacity;
  const why = isOver
    ? `The plan is already at or above the limit of ${sixDigits(capacity)}, so the threshold is ${growth} × the planned ${sixDigits(demand)} objects`
    : "The recommended maximum per resource type, or the largest count in a published benchmark";
  return {value, why, source, explain: `limits.objects-per-type.${isOver ? "demand" : "capacity"}`};
}

/** A whole number above what there is; a billionth is forgiven, so that 1.1 × 756,000 is 831,600. */
const grown = (count: number, growth: number) => Math.ceil(count * growth - 1e-9);

function series(context: FleetContext): Threshold {
  const {id, series: demand} = largestDemand(context);
  const growth = configRule(context, "alert-growth");
  const why = `Slightly above the plan's high estimate of the series count. Formula: ceil(${growth} × ${sixDigits(demand.high)})`;
  return {
    value: grown(demand.high, growth),
    why,
    source: "headroom",
    explain: `demand.managementClusters.${id}.series.high`
  };
}
