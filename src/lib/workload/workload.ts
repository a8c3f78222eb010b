import {sort} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {limitClasses, limitClassWords} from "../catalog/vocabulary.js";
import {type Evaluated, estimateOf, evaluateAsNumbers, figure, numberOf} from "../engine/value.js";
import type {Explanation} from "../model/explanation.js";
import {explaining} from "../model/explanation.js";
import {formatMessage} from "../model/messages.js";
import {isExplanation} from "../plan/explain.js";
import type {Plan} from "../plan/plan.js";
import {statusAt, tightFrom} from "../sizing/base/limits.js";
import {formatPercent} from "../text/format.js";
import {completeWorkload, type WorkloadInput} from "./fields.js";
import {figuresFor, type WorkloadTables} from "./figures.js";

/** One workload cluster, from the plan's density or as set. Pure, like the plan itself. */
export function workload(plan: Plan, input: WorkloadInput, tables: WorkloadTables): Workload {
  return evaluateAsNumbers(() => workloadWith(plan, input, tables));
}

/** The workload cluster in values; explanations of paths that begin with "workload" are this. */
export function workloadWith(plan: Plan, input: WorkloadInput, tables: WorkloadTables) {
  const {workloadFigures, workloadLimits} = tables.reference;
  const {figureOf, termOf} = figuresFor(plan.scenario, completeWorkload(input), tables);
  const limits = workloadLimits.map((row) => {
    const [demand, capacity] = [figureOf(row.demand), estimateOf(termOf(row.capacity)).likely];
    const used = figure(`Utilization: ${row.label}`, "ratio")`{usage}${demand} / {limit}${capacity}`;
    const status = statusAt(numberOf(used.likely), tightFrom({headroomPercent: 0}, tables.catalog));
    return {...row, demand, capacity, used, status};
  });
  return {
    figures: Object.fromEntries(workloadFigures.map(({id}) => [id, figureOf(id)])),
    /** The nearest first; ties go to hard ones, then to advice. */
    limits: sort(
      limits,
      ({used}) => -numberOf(used.likely),
      (limit) => limitClasses.indexOf(limit.class)
    )
  };
}

export type Workload = Evaluated<ReturnType<typeof workloadWith>>;

const likelyIn = ({figures}: Workload, id: string) => figures[id]?.likely ?? Number.NaN;

/**
 * Explains a number of the workload cluster: `workload.dns.replicas.likely`, `workload.limits.cluster-pods.used.high`.
 *
 * @throws Error that names the path where it leads to no number.
 */
export function explainWorkload(plan: Plan, input: WorkloadInput, tables: WorkloadTables, path: string): Explanation {
  const {figures, limits} = explaining(() => workloadWith(plan, input, tables));
  const [, part, id, ...rest] = path.split(".");
  const from = part === "limits" ? limits.find((limit) => limit.id === id) : figures[`${part}.${id}`];
  const found = rest.reduce<unknown>(step, from);
  if (!isExplanation(found))
    throw new Error(`${path}: not a workload cluster value. Use a path such as workload.dns.replicas.likely`);
  return found;
}

function step(from: unknown, key: string): unknown {
  if (typeof from !== "object" || from === null || isExplanation(from)) return undefined;
  return Object.hasOwn(from, key) ? (from as Record<string, unknown>)[key] : undefined;
}

/** A cluster that could be twice as large is far from its limits. */
const FAR = 0.5;

export function workloadHeadline(workload: Workload, beyond: readonly Beyond[], catalog: Catalog): string {
  const {limits} = workload;
  const likely = (id: string) => likelyIn(workload, id);
  const [first] = limits;
  const over = limits.filter(({status}) => status === "over").length;
  const tests = beyond.find(({id}) => id === "nodes" || id === "pods");
  const standing = (first?.used.likely ?? 0) < FAR ? "far" : first?.status;
  const said = [
    formatMessage(catalog, `workload/${standing}`, {nodes: likely("cluster.nodes"), over}),
    formatMessage(catalog, "workload/needs", {
      pods: likely("cluster.pods"),
      apiServers: likely("controlPlane.apiServers"),
      dns: Math.max(likely("dns.replicas"), likely("dns.external")), // the guide's rule is below what was measured
      range: likely("addresses.range")
    }),
    first &&
      formatMessage(catalog, "workload/limit", {
        limit: first.label,
        class: limitClassWords[first.class],
        used: formatPercent(first.used.likely)
      }),
    tests && `${tests.message}.`
  ];
  return said.filter(Boolean).join(" ");
}

type Beyond = ReturnType<typeof beyondMeasured>[number];

export function beyondMeasured(workload: Workload, {catalog, reference}: WorkloadTables) {
  const [nodes, pods] = [likelyIn(workload, "cluster.nodes"), likelyIn(workload, "cluster.pods")];
  const tested = (id: string) => reference.kubernetesThresholds.find((row) => row.id === id)?.value ?? 0;
  const constant = (id: string) => reference.workloadConstants.find((row) => row.id === id)?.likely ?? 0;
  const etcdNodes = Math.max(...catalog.etcdClasses.map(({exampleNodes}) => exampleNodes));
  const ranges: readonly [id: string, asked: number, measured: number, source: string][] = [
    ["nodes", nodes, tested("cluster-nodes"), "k8s-slos"],
    ["pods", pods, tested("cluster-pods"), "k8s-slos"],
    ["dns-memory", pods, constant("pods-at-churn"), "coredns-scaling"],
    ["etcd-class", nodes, etcdNodes, "etcd-hardware"],
    ["autoscaler", nodes, constant("autoscaler-nodes"), "cluster-autoscaler"]
  ];
  return ranges
    .filter(([, asked, measured]) => asked > measured)
    .map(([id, asked, measured, source]) => ({
      id,
      message: formatMessage(catalog, `workload/${id}`, {asked, measured}),
      source
    }));
}
