// Defines the inputs of the workload cluster model and their link parameters.

import {
  type BooleanField,
  booleanFieldConstraints,
  defineDecimalConstraints,
  defineField,
  defineIntegerConstraints,
  type NumberField
} from "../../inputs/scenario/field-kinds.js";
import {listQueryParameters, parseQueryParameters, type QueryParameterParseResult} from "../../inputs/scenario/link.js";
import {parseFieldText} from "../../inputs/scenario/parse.js";

const nodesChanged = defineIntegerConstraints(0, 100_000, "nodes");
const replicas = defineIntegerConstraints(1, 100_000, "replicas");
const percent = defineDecimalConstraints(0, 100, "%");

/**
 * The label, range, default and help text of each input for sizing one workload cluster, such as its pod count. These
 * inputs are separate from the fleet's scenario, and their URL parameters start with "w.".
 */
export const workloadClusterFieldDefinitions = {
  nodes: defineField("cluster", "Nodes", defineIntegerConstraints(1, 100_000, "nodes"), "auto")`
    Nodes in this cluster. Auto uses the plan's average machines per cluster.`,
  pods: defineField("cluster", "Pods", defineIntegerConstraints(0, 10_000_000, "pods"), "auto")`
    Pods in this cluster. Auto assumes 30 per node, the ratio in the Kubernetes scalability thresholds.`,
  cores: defineField("cluster", "Cores per node", defineIntegerConstraints(1, 1_024, "cores"), 8)`
    CPU cores per node.`,
  memory: defineField("cluster", "Memory per node", defineIntegerConstraints(1, 32_768, "GiB"), 32)`
    Memory per node.`,
  namespaces: defineField("cluster", "Namespaces", defineIntegerConstraints(1, 1_000_000, "namespaces"), "auto")`
    Pods are spread evenly across this many namespaces. Auto assumes one per 150 pods.`,
  services: defineField("cluster", "Services", defineIntegerConstraints(0, 1_000_000, "services"), "auto")`
    Services in this cluster. Auto assumes one per 15 pods.`,
  requests: defineField(
    "control-plane",
    "API request rate",
    defineDecimalConstraints(0, 10_000_000, "requests/s"),
    "auto"
  )`
    Requests per second across all API servers. Auto assumes 2 per node.`,
  cacheHit: defineField("control-plane", "API server cache hit rate", percent, 80)`
    Percentage of reads that the API servers serve from cache.`,
  churn: defineField("control-plane", "Pod churn", defineDecimalConstraints(0, 100_000, "pods/s"), "auto")`
    Pods created or deleted per second. Auto scales the Kubernetes threshold of 20 per second at 150,000 pods.`,
  ownEventsEtcd: defineField(
    "control-plane",
    "Separate etcd for events",
    {...booleanFieldConstraints, unit: ""},
    false
  )`
    Store events in a dedicated etcd cluster.`,
  schedulerCalls: defineField("scheduler", "Scheduler QPS limit", defineDecimalConstraints(1, 100_000, "calls/s"), 50)`
    The clientConnection.qps value in KubeSchedulerConfiguration.`,
  nodesToAdd: defineField("nodes", "Nodes added per scale-up", nodesChanged, 100)`
    Additional nodes required for a burst of pods.`,
  nodesToRemove: defineField("nodes", "Nodes removed per scale-down", nodesChanged, 10)`
    Nodes that are no longer needed after the burst.`,
  nodeMask: defineField("addresses", "Node CIDR mask size", defineIntegerConstraints(16, 30, ""), 24)`
    Prefix length of each node's pod CIDR. A /24 provides 254 addresses.`,
  podRange: defineField("addresses", "Cluster CIDR mask size", defineIntegerConstraints(4, 30, ""), "auto")`
    Prefix length of the cluster's pod CIDR. Auto uses the smallest range that fits all nodes.`,
  maxPods: defineField("addresses", "Max. pods per node", defineIntegerConstraints(1, 2_000, "pods"), 110)`
    The kubelet's maxPods setting.`,
  dnsQueries: defineField("dns", "DNS queries", defineDecimalConstraints(0, 100_000_000, "queries/s"), "auto")`
    Queries per second to the cluster DNS. Auto assumes 0.2 per pod.`,
  policies: defineField("policies", "Network policies", defineIntegerConstraints(0, 1_000_000, "policies"), "auto")`
    Network policies in this cluster. Auto assumes one per 150 pods.`,
  volumes: defineField("volumes", "Volumes", defineIntegerConstraints(0, 10_000_000, "volumes"), "auto")`
    Persistent volumes in this cluster. Auto assumes one per 3 pods.`,
  hpaReplicas: defineField("hpa", "HPA current replicas", replicas, 3)`
    Number of replicas currently running.`,
  hpaMetric: defineField("hpa", "HPA current metric value", defineDecimalConstraints(0, 1_000_000_000, ""), 80)`
    Current average across replicas, such as 80% of requested CPU.`,
  hpaTarget: defineField("hpa", "HPA target metric value", defineDecimalConstraints(0.001, 1_000_000_000, ""), 50)`
    Target value, in the same unit as the current value.`,
  hpaMin: defineField("hpa", "HPA min. replicas", replicas, 2)`
    The minReplicas setting. If it exceeds maxReplicas, maxReplicas applies.`,
  hpaMax: defineField("hpa", "HPA max. replicas", replicas, 10)`
    The maxReplicas setting.`,
  hpaTolerance: defineField("hpa", "HPA tolerance", percent, 10)`
    The HPA does not scale while the metric is within this percentage of its target.`,
  scrapeInterval: defineField("metrics", "In-cluster scrape interval", defineDecimalConstraints(1, 3_600, "s"), 15)`
    How often this cluster's Prometheus scrapes its targets.`,
  retention: defineField("metrics", "In-cluster metrics retention", defineDecimalConstraints(0.1, 3_650, "days"), 15)`
    How long this cluster's Prometheus retains samples.`,
  traced: defineField("tracing", "Trace sampling rate", percent, 1)`
    Percentage of fast, successful requests that are traced.`,
  errors: defineField("tracing", "Failed requests", percent, 0.5)`
    Percentage of requests that fail. All failed requests are traced.`,
  slow: defineField("tracing", "Requests slower than 1 second", percent, 0.5)`
    Percentage of requests that take longer than one second. All slow requests are traced.`,
  packedNow: defineField("cost", "Current node utilization", percent, 40)`
    Pod requests as a percentage of node capacity.`,
  packedTarget: defineField("cost", "Target node utilization", {...percent, min: 1}, 70)`
    Utilization after bin packing. An unofficial scaling guide recommends at least 70%.`,
  spotShare: defineField("cost", "Spot-eligible nodes", percent, 30)`
    Percentage of nodes whose workloads tolerate interruption.`,
  spotSaving: defineField("cost", "Spot discount", percent, 70)`
    Savings on a spot instance compared with a regular instance. An unofficial scaling guide cites 70%.`,
  members: defineField(
    "federation",
    "Clusters under multicluster management",
    defineIntegerConstraints(1, 50_000, "clusters"),
    100
  )`
    Number of clusters of this size that a multicluster tool, such as Karmada, manages together.`
} satisfies Record<string, NumberField | BooleanField>;

export type WorkloadClusterFieldKey = keyof typeof workloadClusterFieldDefinitions;

type FieldValue<F> = F extends {type: "switch"} ? boolean : F extends {default: "auto"} ? number | "auto" : number;

export type WorkloadClusterSettings = {
  readonly [K in WorkloadClusterFieldKey]: FieldValue<(typeof workloadClusterFieldDefinitions)[K]>;
};

export type PartialWorkloadClusterSettings = Partial<WorkloadClusterSettings>;

export const workloadClusterFieldKeys = Object.keys(workloadClusterFieldDefinitions) as WorkloadClusterFieldKey[];

const defaults = Object.fromEntries(
  workloadClusterFieldKeys.map((key) => [key, workloadClusterFieldDefinitions[key].default])
);

export function applyWorkloadClusterDefaults(input: PartialWorkloadClusterSettings): WorkloadClusterSettings {
  return {...defaults, ...input} as WorkloadClusterSettings;
}

/**
 * Parses the workload cluster settings in a URL query string, such as "w.nodes=500&w.pods=15000". Invalid parameters
 * are reported in the result, not thrown.
 */
export function parseWorkloadClusterQuery(query: string): QueryParameterParseResult<PartialWorkloadClusterSettings> {
  const parse = (key: WorkloadClusterFieldKey, text: string) =>
    parseFieldText(workloadClusterFieldDefinitions[key], text);
  const findKey = (name: string) => workloadClusterFieldKeys.find((key) => `w.${key}` === name);
  const parameters = listQueryParameters(query).filter(([name]) => name.startsWith("w."));
  const {input, problems} = parseQueryParameters(parameters, "the workload cluster", findKey, parse, "w.");
  return {input: input as PartialWorkloadClusterSettings, problems};
}

/** Formats the nondefault inputs as URL parameters, such as "w.nodes=500&w.pods=15000", or "" if there are none. */
export function formatWorkloadClusterQuery(input: PartialWorkloadClusterSettings): string {
  return workloadClusterFieldKeys
    .filter((key) => input[key] !== undefined && input[key] !== workloadClusterFieldDefinitions[key].default)
    .map((key) => `w.${key}=${String(input[key])}`)
    .join("&");
}
