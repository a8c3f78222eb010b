// Sizes a single workload cluster and compares it with the Kubernetes scalability limits.

import {sort} from "d3-array";
import type {LowLikelyHigh} from "../../common/engine/estimates.js";
import {
  evaluateAsNumbers,
  figure,
  type ModelValue,
  type ModelValuesAsNumbers,
  toLowLikelyHigh,
  toNumberBranchingOnSamples
} from "../../common/engine/value.js";
import {formatPercent} from "../../common/text/format.js";
import {formatMessage, type MessageKey} from "../../inputs/catalog/messages.js";
import type {Catalog, ReferenceTables} from "../../inputs/catalog/tables.js";
import {capacityLimitSeverities, capacityLimitSeverityLabels} from "../../inputs/catalog/vocabulary.js";
import {type Explanation, evaluateWithExplanations} from "../../model/base/explanation.js";
import {
  classifyUtilization,
  getNearLimitUtilizationThreshold,
  type UtilizationStatus
} from "../../model/base/limits.js";
import type {Plan} from "../../model/plan/plan.js";
import {isExplanation} from "../explain/explain.js";
import {applyWorkloadClusterDefaults, type PartialWorkloadClusterSettings} from "./fields.js";
import {
  createWorkloadClusterFormulaEvaluator,
  type LabeledWorkloadClusterEstimate,
  type WorkloadClusterDataTables
} from "./figures.js";

/** One capacity limit from data/workload/limits.csv, and how much of it a workload cluster uses. */
interface WorkloadLimit extends Omit<ReferenceTables["workloadLimits"][number], "demand" | "capacity"> {
  readonly demand: LabeledWorkloadClusterEstimate;
  readonly capacity: ModelValue;
  /** The demand as a fraction of the capacity. */
  readonly used: LowLikelyHigh<ModelValue>;
  readonly status: UtilizationStatus;
}

/**
 * The resource estimates and capacity limits of one workload cluster. Each number can carry its formula and sources.
 */
export interface TraceableWorkloadClusterSizing {
  readonly figures: Readonly<Record<string, LabeledWorkloadClusterEstimate>>;
  /** The capacity limits, highest utilization first. In a tie, hard limits come before soft limits. */
  readonly limits: readonly WorkloadLimit[];
}

/** The calculated quantities and capacity limits of one workload cluster, as plain numbers. */
export type WorkloadClusterSizing = ModelValuesAsNumbers<TraceableWorkloadClusterSizing>;

/** Sizes one workload cluster. Its node count defaults to the fleet's average number of machines per cluster. */
export function sizeWorkloadCluster(
  plan: Plan,
  input: PartialWorkloadClusterSettings,
  tables: WorkloadClusterDataTables
): WorkloadClusterSizing {
  return evaluateAsNumbers(() => computeTraceableWorkloadClusterSizing(plan, input, tables));
}

/**
 * Computes one workload cluster's resource estimates and its utilization of each capacity limit. Each number in the
 * result can carry its formula and sources.
 */
export function computeTraceableWorkloadClusterSizing(
  plan: Plan,
  input: PartialWorkloadClusterSettings,
  tables: WorkloadClusterDataTables
): TraceableWorkloadClusterSizing {
  const {workloadFigures, workloadLimits} = tables.reference;
  const {evaluateFigure, resolveOperand} = createWorkloadClusterFormulaEvaluator(
    plan.scenario,
    applyWorkloadClusterDefaults(input),
    tables
  );

  const limits = workloadLimits.map((row): WorkloadLimit => {
    const demand = evaluateFigure(row.demand);
    const capacity = toLowLikelyHigh(resolveOperand(row.capacity)).likely;
    const used = figure(`Utilization: ${row.label}`, "ratio")`{usage}${demand} / {limit}${capacity}`;
    const status = classifyUtilization(
      toNumberBranchingOnSamples(used.likely),
      getNearLimitUtilizationThreshold({headroomPercent: 0}, tables.catalog)
    );
    return {...row, demand, capacity, used, status};
  });

  return {
    figures: Object.fromEntries(workloadFigures.map(({id}) => [id, evaluateFigure(id)])),
    limits: sort(
      limits,
      ({used}) => -toNumberBranchingOnSamples(used.likely),
      (limit) => capacityLimitSeverities.indexOf(limit.class)
    )
  };
}

const getLikelyValue = ({figures}: WorkloadClusterSizing, id: string) => figures[id]?.likely ?? Number.NaN;

/**
 * Returns the formula and sources of the value at a dotted path such as `workload.dns.replicas.likely`.
 *
 * @throws Error if the path does not lead to a number
 */
export function explainWorkloadClusterValue(
  plan: Plan,
  input: PartialWorkloadClusterSettings,
  tables: WorkloadClusterDataTables,
  path: string
): Explanation {
  const {figures, limits} = evaluateWithExplanations(() => computeTraceableWorkloadClusterSizing(plan, input, tables));
  const [, section, id, ...rest] = path.split(".");
  const root = section === "limits" ? limits.find((limit) => limit.id === id) : figures[`${section}.${id}`];
  const found = rest.reduce<unknown>(getChild, root);
  if (!isExplanation(found))
    throw new Error(`${path}: not a workload cluster value. Use a path such as workload.dns.replicas.likely`);
  return found;
}

function getChild(parent: unknown, key: string): unknown {
  if (typeof parent !== "object" || parent === null || isExplanation(parent)) return undefined;
  return Object.hasOwn(parent, key) ? (parent as Record<string, unknown>)[key] : undefined;
}

/** The utilization below which a cluster is described as far from its limits, because it could double in size. */
const LOW_UTILIZATION = 0.5;

/** Summarizes a workload cluster in a few sentences: its status, main requirements and most utilized capacity limit. */
export function summarizeWorkloadCluster(
  workload: WorkloadClusterSizing,
  warnings: readonly UntestedScaleWarning[],
  catalog: Catalog
): string {
  const {limits} = workload;
  const likely = (id: string) => getLikelyValue(workload, id);
  const [closestLimit] = limits;
  const over = limits.filter(({status}) => status === "over").length;
  const untestedSize = warnings.find(({id}) => id === "nodes" || id === "pods");
  const messageKey = !closestLimit || closestLimit.used.likely < LOW_UTILIZATION ? "far" : closestLimit.status;

  const messages = [
    formatMessage(catalog, `workload/${messageKey}`, {nodes: likely("cluster.nodes"), over}),
    formatMessage(catalog, "workload/needs", {
      pods: likely("cluster.pods"),
      apiServers: likely("controlPlane.apiServers"),
      // The published rule gives fewer DNS replicas than were measured, so the larger count is used.
      dns: Math.max(likely("dns.replicas"), likely("dns.external")),
      range: likely("addresses.range")
    }),
    closestLimit &&
      formatMessage(catalog, "workload/limit", {
        limit: closestLimit.label,
        class: capacityLimitSeverityLabels[closestLimit.class],
        used: formatPercent(closestLimit.used.likely)
      }),
    untestedSize && `${untestedSize.message}.`
  ];
  return messages.filter(Boolean).join(" ");
}

/** A warning that a workload cluster is larger than a published test covered, so its results are extrapolated. */
export interface UntestedScaleWarning {
  readonly id: string;
  readonly message: string;
  readonly source: string;
}

/**
 * Returns a warning for each published benchmark or guideline (Kubernetes, CoreDNS, etcd, Cluster Autoscaler) that
 * covers fewer nodes or pods than the workload cluster has.
 */
export function listUntestedScaleWarnings(
  workload: WorkloadClusterSizing,
  {catalog}: WorkloadClusterDataTables
): UntestedScaleWarning[] {
  const nodes = getLikelyValue(workload, "cluster.nodes");
  const pods = getLikelyValue(workload, "cluster.pods");
  const getThreshold = (id: string) => catalog.kubernetesThresholds.find((row) => row.id === id)?.value ?? 0;
  const getConstant = (id: string) => catalog.workloadConstants.find((row) => row.id === id)?.likely ?? 0;
  const etcdNodes = Math.max(...catalog.etcdClasses.map(({exampleNodes}) => exampleNodes));

  const ranges: readonly [id: MessageKey<"workload">, asked: number, measured: number, source: string][] = [
    ["nodes", nodes, getThreshold("cluster-nodes"), "k8s-slos"],
    ["pods", pods, getThreshold("cluster-pods"), "k8s-slos"],
    ["dns-memory", pods, getConstant("pods-at-churn"), "coredns-scaling"],
    ["etcd-class", nodes, etcdNodes, "etcd-hardware"],
    ["autoscaler", nodes, getConstant("autoscaler-nodes"), "cluster-autoscaler"]
  ];

  return ranges
    .filter(([, actual, measured]) => actual > measured)
    .map(([id, actual, measured, source]) => ({
      id,
      message: formatMessage(catalog, `workload/${id}`, {asked: actual, measured}),
      source
    }));
}
