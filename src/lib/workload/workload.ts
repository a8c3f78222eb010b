import type {Catalog} from "../catalog/tables.js";
import {limitClassWords} from "../catalog/vocabulary.js";
import type {Explanation} from "../model/explanation.js";
import {explaining} from "../model/explanation.js";
import {say} from "../model/say.js";
import {inNumbers, type Numbers} from "../model/value.js";
import {isExplanation} from "../plan/explain.js";
import type {Plan} from "../plan/plan.js";
import {formatPercent} from "../text/format.js";
import {dnsOf, federationOf, hpaOf, policiesOf, savingsOf, tracingOf} from "./addons.js";
import {clusterOf, type WorkloadCluster} from "./cluster.js";
import {contextOf, type WorkloadTables} from "./context.js";
import {controlPlaneOf, metricsOf, nodesOf, schedulerOf, volumesOf} from "./control-plane.js";
import {completeWorkload, type WorkloadInput} from "./fields.js";
import {addressesOf, overLimits, workloadLimits} from "./limits.js";

/** One workload cluster, from the plan's density or as set. Pure, like the plan itself. */
export function workload(plan: Plan, input: WorkloadInput, tables: WorkloadTables): Workload {
  return inNumbers(() => workloadWith(plan, input, tables));
}

/** The workload cluster in values; explanations of paths that begin with "workload" are this. */
export function workloadWith(plan: Plan, input: WorkloadInput, tables: WorkloadTables) {
  const context = contextOf(completeWorkload(input), tables);
  const cluster = clusterOf(plan, context);
  const controlPlane = controlPlaneOf(cluster, context);
  const parts = {
    cluster,
    controlPlane,
    scheduler: schedulerOf(cluster, context),
    nodes: nodesOf(context),
    addresses: addressesOf(cluster, context),
    dns: dnsOf(cluster, context),
    policies: policiesOf(cluster, context),
    volumes: volumesOf(cluster, context),
    hpa: hpaOf(context),
    metrics: metricsOf(cluster, context),
    tracing: tracingOf(controlPlane, context),
    savings: savingsOf(cluster, context),
    federation: federationOf(cluster, context)
  };
  return {...parts, limits: workloadLimits(parts, context)};
}

type WorkloadValues = ReturnType<typeof workloadWith>;
export type Workload = Numbers<WorkloadValues>;

/**
 * Explains a number of the workload cluster: `workload.dns.replicas.likely`, `workload.limits.cluster-pods.used.high`.
 *
 * @throws Error that names the path where it leads to no number.
 */
export function explainWorkload(plan: Plan, input: WorkloadInput, tables: WorkloadTables, path: string): Explanation {
  const explained: unknown = explaining(() => workloadWith(plan, input, tables));
  const found = path.split(".").slice(1).reduce<unknown>(step, explained);
  if (!isExplanation(found)) throw new Error(`${path}: is not a number of the workload cluster`);
  return found;
}

function step(from: unknown, key: string): unknown {
  if (Array.isArray(from)) return from.find(({id}) => id === key);
  if (typeof from !== "object" || from === null || isExplanation(from)) return undefined;
  return Object.hasOwn(from, key) ? (from as Record<string, unknown>)[key] : undefined;
}

/** A cluster that could be twice as large is far from its limits. */
const FAR = 0.5;

export function workloadHeadline(workload: Workload, beyond: readonly Beyond[], catalog: Catalog): string {
  const {cluster, controlPlane, dns, addresses, limits} = workload;
  const [first] = limits;
  const over = overLimits(limits).length;
  const tests = beyond.find(({id}) => id === "nodes" || id === "pods");
  const standing = (first?.used.likely ?? 0) < FAR ? "far" : first?.status;
  const said = [
    say(catalog, `workload/${standing}`, {nodes: cluster.nodes.likely, over}),
    say(catalog, "workload/needs", {
      pods: cluster.pods.likely,
      apiServers: controlPlane.apiServers.likely,
      dns: Math.max(dns.replicas.likely, dns.external.likely), // the guide's rule is below what was measured
      range: addresses.range.likely
    }),
    first &&
      say(catalog, "workload/limit", {
        limit: first.label,
        class: limitClassWords[first.class],
        used: formatPercent(first.used.likely)
      }),
    tests && `${tests.message}.`
  ];
  return said.filter(Boolean).join(" ");
}

export interface Beyond {
  readonly id: string;
  readonly message: string;
  readonly source: string;
}

/** What this cluster asks of figures beyond the range they were measured over. */
export function beyondMeasured(
  {nodes, pods}: Numbers<WorkloadCluster>,
  {catalog, reference}: WorkloadTables
): Beyond[] {
  const tested = (id: string) => reference.kubernetesThresholds.find((row) => row.id === id)?.value ?? 0;
  const constant = (id: string) => reference.workloadConstants.find((row) => row.id === id)?.likely ?? 0;
  const etcdNodes = Math.max(...catalog.etcdClasses.map(({exampleNodes}) => exampleNodes));
  const ranges: readonly [id: string, asked: number, measured: number, source: string][] = [
    ["nodes", nodes.likely, tested("cluster-nodes"), "k8s-slos"],
    ["pods", pods.likely, tested("cluster-pods"), "k8s-slos"],
    ["dns-memory", pods.likely, constant("pods-at-churn"), "coredns-scaling"],
    ["etcd-class", nodes.likely, etcdNodes, "etcd-hardware"],
    ["autoscaler", nodes.likely, constant("autoscaler-nodes"), "cluster-autoscaler"]
  ];
  return ranges
    .filter(([, asked, measured]) => asked > measured)
    .map(([id, asked, measured, source]) => ({
      id,
      message: say(catalog, `workload/${id}`, {asked, measured}),
      source
    }));
}
