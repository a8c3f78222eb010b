// Defines the inputs of the workload cluster model and their link parameters.

import {decimalFrom, field, type NumberField, type SwitchField, toggle, wholeFrom} from "../scenario/field-kinds.js";
import {type ParsedLinkParameters, parametersOf, readParameters} from "../scenario/link.js";
import {parseField} from "../scenario/parse.js";

const nodesChanged = wholeFrom(0, 100_000, "nodes");
const replicas = wholeFrom(1, 100_000, "replicas");
const percent = decimalFrom(0, 100, "%");

/**
 * This table defines every input of the workload cluster model. The inputs are not part of the scenario, and links give
 * them the prefix "w.". An "auto" value is derived from the plan or from the other inputs.
 */
export const workloadFields = {
  nodes: field("cluster", "Nodes", wholeFrom(1, 100_000, "nodes"), "auto")`
    Nodes in this cluster. Auto uses the plan's average machines per cluster.`,
  pods: field("cluster", "Pods", wholeFrom(0, 10_000_000, "pods"), "auto")`
    Pods in this cluster. Auto assumes 30 per node, the ratio in the Kubernetes scalability thresholds.`,
  cores: field("cluster", "Cores per node", wholeFrom(1, 1_024, "cores"), 8)`
    CPU cores per node.`,
  memory: field("cluster", "Memory per node", wholeFrom(1, 32_768, "GiB"), 32)`
    Memory per node.`,
  namespaces: field("cluster", "Namespaces", wholeFrom(1, 1_000_000, "namespaces"), "auto")`
    Pods are spread evenly across this many namespaces. Auto assumes one per 150 pods.`,
  services: field("cluster", "Services", wholeFrom(0, 1_000_000, "services"), "auto")`
    Services in this cluster. Auto assumes one per 15 pods.`,
  requests: field("control-plane", "API request rate", decimalFrom(0, 10_000_000, "requests/s"), "auto")`
    Requests per second across all API servers. Auto assumes 2 per node.`,
  cacheHit: field("control-plane", "API server cache hit rate", percent, 80)`
    Percentage of reads that the API servers serve from cache.`,
  churn: field("control-plane", "Pod churn", decimalFrom(0, 100_000, "pods/s"), "auto")`
    Pods created or deleted per second. Auto scales the Kubernetes threshold of 20 per second at 150,000 pods.`,
  ownEventsEtcd: field("control-plane", "Separate etcd for events", {...toggle, unit: ""}, false)`
    Store events in a dedicated etcd cluster.`,
  schedulerCalls: field("scheduler", "Scheduler QPS limit", decimalFrom(1, 100_000, "calls/s"), 50)`
    The clientConnection.qps value in KubeSchedulerConfiguration.`,
  nodesToAdd: field("nodes", "Nodes added per scale-up", nodesChanged, 100)`
    Additional nodes required for a burst of pods.`,
  nodesToRemove: field("nodes", "Nodes removed per scale-down", nodesChanged, 10)`
    Nodes that are no longer needed after the burst.`,
  nodeMask: field("addresses", "Node CIDR mask size", wholeFrom(16, 30, ""), 24)`
    Prefix length of each node's pod CIDR. A /24 provides 254 addresses.`,
  podRange: field("addresses", "Cluster CIDR mask size", wholeFrom(4, 30, ""), "auto")`
    Prefix length of the cluster's pod CIDR. Auto uses the smallest range that fits all nodes.`,
  maxPods: field("addresses", "Max. pods per node", wholeFrom(1, 2_000, "pods"), 110)`
    The kubelet's maxPods setting.`,
  dnsQueries: field("dns", "DNS queries", decimalFrom(0, 100_000_000, "queries/s"), "auto")`
    Queries per second to the cluster DNS. Auto assumes 0.2 per pod.`,
  policies: field("policies", "Network policies", wholeFrom(0, 1_000_000, "policies"), "auto")`
    Network policies in this cluster. Auto assumes one per 150 pods.`,
  volumes: field("volumes", "Volumes", wholeFrom(0, 10_000_000, "volumes"), "auto")`
    Persistent volumes in this cluster. Auto assumes one per 3 pods.`,
  hpaReplicas: field("hpa", "HPA current replicas", replicas, 3)`
    Number of replicas currently running.`,
  hpaMetric: field("hpa", "HPA current metric value", decimalFrom(0, 1_000_000_000, ""), 80)`
    Current average across replicas, such as 80% of requested CPU.`,
  hpaTarget: field("hpa", "HPA target metric value", decimalFrom(0.001, 1_000_000_000, ""), 50)`
    Target value, in the same unit as the current value.`,
  hpaMin: field("hpa", "HPA min. replicas", replicas, 2)`
    The minReplicas setting. If it exceeds maxReplicas, maxReplicas applies.`,
  hpaMax: field("hpa", "HPA max. replicas", replicas, 10)`
    The maxReplicas setting.`,
  hpaTolerance: field("hpa", "HPA tolerance", percent, 10)`
    The HPA does not scale while the metric is within this percentage of its target.`,
  scrapeInterval: field("metrics", "In-cluster scrape interval", decimalFrom(1, 3_600, "s"), 15)`
    How often this cluster's Prometheus scrapes its targets.`,
  retention: field("metrics", "In-cluster metrics retention", decimalFrom(0.1, 3_650, "days"), 15)`
    How long this cluster's Prometheus retains samples.`,
  traced: field("tracing", "Trace sampling rate", percent, 1)`
    Percentage of fast, successful requests that are traced.`,
  errors: field("tracing", "Error rate", percent, 0.5)`
    Percentage of requests that fail. All failed requests are traced.`,
  slow: field("tracing", "Requests slower than 1 second", percent, 0.5)`
    Percentage of requests that take longer than one second. All slow requests are traced.`,
  packedNow: field("cost", "Current node utilization", percent, 40)`
    Pod requests as a percentage of node capacity.`,
  packedTarget: field("cost", "Target node utilization", {...percent, min: 1}, 70)`
    Utilization after bin packing. An unofficial scaling guide recommends at least 70%.`,
  spotShare: field("cost", "Spot-eligible nodes", percent, 30)`
    Percentage of nodes whose workloads tolerate interruption.`,
  spotSaving: field("cost", "Spot discount", percent, 70)`
    Savings on a spot instance compared with a regular instance. An unofficial scaling guide cites 70%.`,
  members: field("federation", "Federated clusters", wholeFrom(1, 50_000, "clusters"), 100)`
    Number of clusters of this size that a multicluster tool, such as Karmada, manages together.`
} satisfies Record<string, NumberField | SwitchField>;

export type WorkloadKey = keyof typeof workloadFields;

type FieldValue<F> = F extends {type: "switch"} ? boolean : F extends {default: "auto"} ? number | "auto" : number;

export type WorkloadSettings = {readonly [K in WorkloadKey]: FieldValue<(typeof workloadFields)[K]>};

export type WorkloadInput = Partial<WorkloadSettings>;

export const workloadKeys = Object.keys(workloadFields) as WorkloadKey[];

const defaults = Object.fromEntries(workloadKeys.map((key) => [key, workloadFields[key].default]));

export function completeWorkload(input: WorkloadInput): WorkloadSettings {
  return {...defaults, ...input} as WorkloadSettings;
}

/** Parses the "w." parameters of a query string. It reports invalid parameters instead of throwing. */
export function parseWorkload(query: string): ParsedLinkParameters<WorkloadInput> {
  const parse = (key: WorkloadKey, text: string) => parseField(workloadFields[key], text);
  const findKey = (name: string) => workloadKeys.find((key) => `w.${key}` === name);
  const parameters = parametersOf(query).filter(([name]) => name.startsWith("w."));
  const {input, problems} = readParameters(parameters, "the workload cluster", findKey, parse, "w.");
  return {input: input as WorkloadInput, problems};
}

/** Formats the nondefault inputs as link parameters, such as "w.nodes=500&w.pods=15000", or "" if there are none. */
export function formatWorkload(input: WorkloadInput): string {
  return workloadKeys
    .filter((key) => input[key] !== undefined && input[key] !== workloadFields[key].default)
    .map((key) => `w.${key}=${String(input[key])}`)
    .join("&");
}
