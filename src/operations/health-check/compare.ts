// Compares measurements of a management cluster with the plan's estimates, limits and targets.

import {createExactLowLikelyHigh, type LowLikelyHigh} from "../../lib/common/engine/estimates.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {EvaluatedCapacityLimit} from "../../lib/model/base/limits.js";
import type {ManagementClusterDemand} from "../../lib/model/demand/demand.js";
import {findLargestManagementClusterDemand} from "../../lib/model/plan/hardware.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {
  checkMeasuredThresholds,
  computeHealthCheckQueryReadings,
  evaluateLimitsWithMeasuredUsage,
  type HealthCheckQueryReading,
  type ThresholdCheckResult
} from "./limits.js";
import {
  convertObjectTotalsToPrometheusResults,
  estimateEtcdStorageByKind,
  type KubernetesObjectTotalsByKind
} from "./objects.js";
import type {PrometheusResultsByQuery} from "./prometheus.js";
import type {ObservedControllerDeployment} from "./snapshot.js";
import type {HealthCheckDefinitions} from "./tables.js";

/** The data tables, and the choice of management cluster, for comparing measurements with a plan. */
export interface MeasuredVsPlannedOptions extends Pick<HealthCheckDefinitions, "queries" | "sentences"> {
  readonly catalog: Catalog;
  /**
   * The id of the management cluster that was measured, such as "mc1". It defaults to the largest one, for which the
   * plan's targets are computed.
   */
  readonly managementCluster?: string | undefined;
}

/** The result of comparing a management cluster's measurements with its plan. */
export interface MeasuredVsPlannedComparison {
  managementCluster: string;
  values: HealthCheckQueryReading[];
  demand: MeasuredVsPlannedMetric[];
  reconcilers: MeasuredVsPlannedMetric[];
  /** The plan's capacity limits, evaluated with measured instead of estimated usage. */
  limits: EvaluatedCapacityLimit[];
  /** The measurements checked against the plan's performance targets and the alert thresholds. */
  targets: ThresholdCheckResult[];
  /** The measurements checked against the thresholds at which the user should pause adding clusters. */
  checks: ThresholdCheckResult[];
  /** The count and size of each Kubernetes kind in the supplied object lists, with the largest total size first. */
  kinds: MeasuredVsPlannedObjectKind[];
}

/** A measured metric next to the model's estimated range for it. */
export interface MeasuredVsPlannedMetric {
  id: string;
  label: string;
  unit: string;
  /** The measured value, or `null` if there is none, in which case `problem` gives the reason. */
  measured: number | null;
  modelled: LowLikelyHigh;
  /** The dotted paths in the plan to the low, likely and high estimates. */
  paths: LowLikelyHigh<string>;
  /** Whether the measured value is below, inside or above the estimated range, or `null` if it was not measured. */
  place: "below" | "inside" | "above" | null;
  problem: string;
  why: string;
}

/** The measured count and mean size of one Kubernetes kind, next to the plan's estimate. */
export interface MeasuredVsPlannedObjectKind {
  kind: string;
  count: number;
  meanKB: number;
  /** The planned count and mean size, or `null` if the plan does not model this kind. */
  planned: {count: number; meanKB: number} | null;
}

/**
 * Compares a management cluster's measurements with the plan. If a Prometheus query has several results, the worst is
 * used. If both a Kubernetes object list and a query give an object count, the object list is used.
 *
 * @throws Error if the plan has no management cluster with the requested id
 */
export function compareMeasurementsWithPlan(
  plan: Plan,
  answers: readonly PrometheusResultsByQuery[],
  context: MeasuredVsPlannedOptions,
  list?: KubernetesObjectTotalsByKind,
  controllers?: readonly ObservedControllerDeployment[]
): MeasuredVsPlannedComparison {
  const {catalog, queries, managementCluster: requestedId} = context;
  const ids = plan.demand.managementClusters.map(({id}) => id);
  const demand =
    requestedId === undefined
      ? findLargestManagementClusterDemand(plan)
      : plan.demand.managementClusters[ids.indexOf(requestedId)];
  const known = `${ids.slice(0, 5).join(", ")}${ids.length > 5 ? " and others" : ""}`;
  if (!demand)
    throw new Error(`management cluster ${JSON.stringify(requestedId)} is not in the plan. The plan has ${known}`);

  const counted = list && convertObjectTotalsToPrometheusResults(list);
  const uncounted = answers.map((results) => new Map([...results].filter(([id]) => !counted?.has(id))));
  const values = computeHealthCheckQueryReadings(queries, counted ? [...uncounted, counted] : answers);
  const stored = list ? estimateEtcdStorageByKind(demand, plan.scenario.provider, catalog) : [];

  return {
    managementCluster: demand.id,
    values,
    demand: compareDemand(values, demand),
    reconcilers: compareReconcilers(values, demand),
    limits: evaluateLimitsWithMeasuredUsage(plan, demand, values, catalog, context, controllers),
    ...checkMeasuredThresholds(values, plan, catalog, context),
    kinds: (list?.kinds ?? []).map(({kind, count, bytes}) => {
      const estimate = stored.find(({type}) => type === kind);
      const planned = estimate ? {count: estimate.count, meanKB: (1e3 * estimate.megabytes) / estimate.count} : null;
      return {kind, count, meanKB: bytes / count / 1e3, planned};
    })
  };
}

function compareMetric(
  {id, label, unit, why}: Readonly<Record<"id" | "label" | "unit" | "why", string>>,
  {value: measured, problem}: Pick<HealthCheckQueryReading, "value" | "problem">,
  figure: number | LowLikelyHigh,
  path: string
): MeasuredVsPlannedMetric {
  const isCertain = typeof figure === "number";
  const modeled = isCertain ? createExactLowLikelyHigh(figure) : figure;
  const paths = isCertain
    ? createExactLowLikelyHigh(path)
    : {low: `${path}.low`, likely: `${path}.likely`, high: `${path}.high`};
  const locate = (value: number) => (value < modeled.low ? "below" : value > modeled.high ? "above" : "inside");
  const position = measured === null ? null : locate(measured);
  return {id, label, unit, measured, modelled: modeled, paths, place: position, problem, why};
}

function compareDemand(
  values: readonly HealthCheckQueryReading[],
  demand: ManagementClusterDemand
): MeasuredVsPlannedMetric[] {
  // The query counts Machine objects, which the workers of a pool need not have.
  const comparable = values.filter(({query}) => !(query.id === "machines" && demand.pools));
  return comparable.flatMap(({query, ...found}) =>
    query.figure
      ? compareMetric(query, found, demand[query.figure], `demand.managementClusters.${demand.id}.${query.figure}`)
      : []
  );
}

/**
 * Compares each Cluster API reconciler's measured reconciles per second with the model's estimate, omitting reconcilers
 * that were not measured. The model's clustertopology reconciler is named topology/cluster in metrics.
 */
function compareReconcilers(
  values: readonly HealthCheckQueryReading[],
  demand: ManagementClusterDemand
): MeasuredVsPlannedMetric[] {
  const rates = values.find(({query}) => query.id === "reconciles")?.series ?? [];
  return demand.reconcilers.flatMap(({id, flag, perSecond}) => {
    const found = rates.find(({name}) => name === (id === "clustertopology" ? "topology/cluster" : id));
    const row = {id, label: `Reconcile rate (${found?.name})`, unit: "reconciles/s", why: flag};
    const path = `demand.managementClusters.${demand.id}.reconcilers.${id}.perSecond`;
    return found ? compareMetric(row, {...found, problem: ""}, perSecond, path) : [];
  });
}
