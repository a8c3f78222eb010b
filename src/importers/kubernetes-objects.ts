// Counts the machines of each cluster in a list of Kubernetes objects from Cluster API, NKP, HyperShift or ACM.

import {group, rollups, sum} from "d3-array";
import {formatList} from "../lib/common/text/format.js";
import {isObject, quoteForMessage} from "../lib/common/text/parse.js";
import type {ParsedJsonOrYamlObject} from "./records.js";
import {ACM_LIST_CLUSTERS_COMMAND, CAPI_LIST_CLUSTERS_COMMAND} from "./tool-formats.js";

/**
 * The properties of a Cluster API or similar Kubernetes object that determine a cluster's size. A count is `undefined`
 * if the object does not state it.
 */
export interface KubernetesObjectMachineCounts {
  /** The object's kind, in lowercase. */
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** The name of the cluster that the object belongs to, or "" if it is unknown. */
  readonly cluster: string;
  readonly replicas?: number | undefined;
  readonly isControlPlaneMachine?: boolean;
  readonly controlPlaneKind?: string;
  readonly controlPlaneName?: string;
  readonly controlPlaneReplicas?: number | undefined;
  readonly workers?: number | undefined;
  readonly pools?: number | undefined;
  /** Whether the machine count is the autoscaler's minimum size, because the object sets no replica count. */
  readonly usesMinimumSize?: boolean;
}

const CLUSTER_KIND = /^(?:cluster|nkpcluster|hostedcluster|managedclusterinfo)$/;
const POOL_KIND = /^(?:machinedeployment|machinepool|nodepool)$/;
/** Matches the control plane kinds that have no machines, because they run as a cloud service or as pods. */
const MACHINELESS_CONTROL_PLANE = /managed|hosted|kamaji|k0smotron|vcluster|nested|^rosa|^aro/i;
const MINIMUM_SIZE_ANNOTATION = "cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size";

const getPath = (value: unknown, ...path: string[]): unknown =>
  path.reduce((parent, key) => (isObject(parent) ? parent[key] : undefined), value);
const toText = (value: unknown) => (typeof value === "string" || typeof value === "number" ? String(value) : "");
const toArray = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

/** Parses an object's replica count. Returns `undefined` if it is unset, and throws if it is not a whole number. */
export function parseReplicas(value: unknown, objectName: string): number | undefined {
  if (value === undefined || value === null || value === "" || value === "<none>") return undefined;
  if (/^\d+$/.test(toText(value))) return Number(value);
  throw new Error(
    `the replicas of ${quoteForMessage(objectName)} must be a whole number, got ${quoteForMessage(value)}`
  );
}

export const isKubernetesObject = (record: ParsedJsonOrYamlObject): boolean =>
  typeof record.kind === "string" && isObject(record.metadata);

/**
 * Reads the replica counts, name and owning cluster from a Kubernetes object such as a Cluster, KubeadmControlPlane or
 * MachineDeployment.
 */
export function extractKubernetesObjectMachineCounts({
  kind,
  metadata,
  spec,
  status
}: ParsedJsonOrYamlObject): KubernetesObjectMachineCounts {
  const name = toText(getPath(metadata, "name"));
  const count = (value: unknown, ...path: string[]) => parseReplicas(getPath(value, ...path), name);
  const identity = {
    kind: toText(kind).toLowerCase(),
    namespace: toText(getPath(metadata, "namespace")),
    name,
    cluster: toText(getPath(spec, "clusterName") ?? getPath(metadata, "labels", "cluster.x-k8s.io/cluster-name"))
  };

  if (kind === "Machine") {
    const label = getPath(metadata, "labels", "cluster.x-k8s.io/control-plane");
    return {...identity, isControlPlaneMachine: label !== undefined};
  }
  if (kind === "HostedCluster") return {...identity, controlPlaneKind: kind};
  if (kind === "ManagedClusterInfo") return {...identity, ...countNodeRoles(toArray(getPath(status, "nodeList")))};
  if (POOL_KIND.test(identity.kind) || identity.kind.endsWith("controlplane")) {
    const replicas = count(spec, "replicas") ?? count(status, "replicas");
    const minimum = count(metadata, "annotations", MINIMUM_SIZE_ANNOTATION);
    const usesMinimumSize = replicas === undefined && minimum !== undefined;
    return {...identity, replicas: replicas ?? minimum ?? 1, usesMinimumSize};
  }

  const topology = getPath(spec, "topology") ?? getPath(spec, "capiCluster", "topology");
  const pools = ["machineDeployments", "machinePools"].flatMap((key) => toArray(getPath(topology, "workers", key)));
  const countDesired = (role: string) => count(getPath(status, "v1beta2") ?? status, role, "desiredReplicas");
  const countPool = (pool: unknown) =>
    count(pool, "replicas") ?? count(pool, "metadata", "annotations", MINIMUM_SIZE_ANNOTATION) ?? 1;
  return {
    ...identity,
    controlPlaneKind: toText(getPath(spec, "controlPlaneRef", "kind")),
    controlPlaneName: toText(getPath(spec, "controlPlaneRef", "name")),
    controlPlaneReplicas: countDesired("controlPlane") ?? count(topology, "controlPlane", "replicas"),
    workers: countDesired("workers") ?? (topology ? sum(pools, countPool) : undefined),
    pools: pools.length || undefined,
    usesMinimumSize:
      countDesired("workers") === undefined && pools.some((pool) => count(pool, "replicas") === undefined)
  };
}

function countNodeRoles(nodes: readonly unknown[]): Partial<KubernetesObjectMachineCounts> {
  if (!nodes.length) return {};
  const controlPlaneReplicas = nodes.filter((node) =>
    ["master", "control-plane"].some((role) => getPath(node, "labels", `node-role.kubernetes.io/${role}`) !== undefined)
  ).length;
  return {controlPlaneKind: "Node", controlPlaneReplicas, workers: nodes.length - controlPlaneReplicas};
}

/**
 * Groups Kubernetes objects, such as Clusters and MachineDeployments, by cluster. Returns one table row of machine
 * counts per cluster, and notes for the user on what was skipped or assumed.
 *
 * @throws Error if no cluster has machine counts. The message suggests a command that lists them.
 */
export function countMachinesPerImportedCluster(listed: readonly KubernetesObjectMachineCounts[]): {
  records: ParsedJsonOrYamlObject[];
  notes: string[];
} {
  const resources = [...new Map(listed.map((item) => [`${item.kind}/${item.namespace}/${item.name}`, item])).values()];
  const owners = new Map(resources.map((item) => [`${item.namespace}/${item.controlPlaneName}`, item.name]));
  const findClusterName = ({kind, namespace, name, cluster}: KubernetesObjectMachineCounts) => {
    if (CLUSTER_KIND.test(kind)) return kind === "managedclusterinfo" && name === "local-cluster" ? "" : name;
    if (kind.endsWith("controlplane")) return owners.get(`${namespace}/${name}`) ?? cluster;
    return POOL_KIND.test(kind) || kind === "machine" ? cluster : "";
  };

  const byCluster = group(resources.filter(findClusterName), (item) => `${item.namespace}/${findClusterName(item)}`);
  const clusters = Array.from(byCluster, ([key, members]) => ({
    name: key.replace(/^.*\//, ""),
    ...countMachines(members)
  }));
  const records = clusters.flatMap(({name, counts}) => (counts ? {name, ...counts} : []));
  if (!records.length) {
    const kinds = [...new Set(resources.map(({kind}) => kind))];
    const command = kinds.some((kind) => kind.startsWith("managedcluster"))
      ? ACM_LIST_CLUSTERS_COMMAND
      : CAPI_LIST_CLUSTERS_COMMAND;
    throw new Error(
      `has no machine counts for workload clusters in its ${formatList(kinds)} objects. Import the output of "${command}" instead`
    );
  }

  const quoteNames = (items: readonly {name: string}[]) => items.map(({name}) => quoteForMessage(name));
  const ignored = rollups(
    resources.filter((item) => !findClusterName(item)),
    (items) => (items.length === 1 ? quoteNames(items).join() : `(${items.length})`),
    ({kind}) => kind
  );
  const notes = Object.entries({
    "ignored objects": ignored.map((entry) => entry.join(" ")),
    "skipped clusters that have no machine counts": quoteNames(clusters.filter(({counts}) => !counts)),
    "identified workers by their Machine names in": quoteNames(clusters.filter((item) => item.usesMachineNames)),
    "found no workers or node pools for": quoteNames(clusters.filter((item) => item.lacksWorkers)),
    "used the minimum size of pools that have no replica count in": quoteNames(
      clusters.filter((item) => item.usesMinimumSize)
    )
  }).flatMap(([text, items]) => (items.length ? `${text}: ${formatList(items)}` : []));
  if (resources.length < listed.length) notes.push("counted duplicate objects once");
  return {records, notes};
}

/**
 * One imported cluster's machine and node pool counts, as a table row that omits unknown counts. The Boolean fields
 * record guesses to report to the user, such as identifying workers by their Machine names.
 */
interface MachineCounts {
  readonly counts?: ParsedJsonOrYamlObject;
  readonly usesMinimumSize?: boolean;
  readonly usesMachineNames?: boolean;
  readonly lacksWorkers?: boolean;
}

/**
 * Counts the Machines whose names contain "md" or "worker", as cluster templates name their workers. Returns
 * `undefined` if there are none, or if the remaining Machines are not a plausible control plane (0, 1, 3 or 5).
 */
function countWorkersByName(machines: readonly KubernetesObjectMachineCounts[]): number | undefined {
  const workers = machines.filter(({name, cluster}) =>
    /\b(?:md|workers?)\d*\b/i.test(name.replace(cluster, ""))
  ).length;
  return workers > 0 && [0, 1, 3, 5].includes(machines.length - workers) ? workers : undefined;
}

/**
 * Counts one cluster's machines. It prefers desired replica counts to counting Machine objects, because a rollout
 * temporarily creates extra Machines.
 */
function countMachines(members: readonly KubernetesObjectMachineCounts[]): MachineCounts {
  const cluster = members.find(({kind}) => kind === "cluster") ?? members.find(({kind}) => CLUSTER_KIND.test(kind));
  const controlPlane = members.find(({kind}) => kind.endsWith("controlplane"));
  const pools = members.filter(({kind}) => POOL_KIND.test(kind));
  const machines = members.filter(({kind}) => kind === "machine");
  const hasRoles = machines.some((machine) => machine.isControlPlaneMachine !== undefined);
  const controlPlaneMachines = hasRoles
    ? machines.filter((machine) => machine.isControlPlaneMachine).length
    : undefined;

  const kind = cluster?.controlPlaneKind || controlPlane?.kind || "";
  const replicas = controlPlane?.replicas ?? cluster?.controlPlaneReplicas ?? controlPlaneMachines;
  const usesPools = pools.length > 0 && (cluster?.workers === undefined || cluster.usesMinimumSize);
  const statedWorkers = usesPools ? sum(pools, (pool) => pool.replicas) : cluster?.workers;
  const workers = statedWorkers ?? (replicas === undefined ? countWorkersByName(machines) : undefined);
  if (workers === undefined && replicas === undefined && !machines.length) return {};

  // Without the control plane's kind, the scenario decides whether its replicas are machines.
  const controlPlaneHeading = kind || hasRoles ? "control plane machines" : "control plane replicas";
  const controlPlaneCount = MACHINELESS_CONTROL_PLANE.test(kind) ? 0 : replicas;
  const needsTotal = machines.length > 0 && (workers === undefined || controlPlaneCount === undefined);
  const counts = {
    [controlPlaneHeading]: controlPlaneCount,
    workers: needsTotal ? workers : (workers ?? 0),
    machines: needsTotal ? Math.max(machines.length, workers ?? 0, controlPlaneCount ?? 0) : undefined,
    "node pools": pools.length || cluster?.pools
  };
  return {
    counts: Object.fromEntries(Object.entries(counts).filter(([, count]) => count !== undefined)),
    usesMachineNames: workers !== statedWorkers,
    lacksWorkers: workers === undefined && !machines.length,
    usesMinimumSize: (usesPools ? pools : [cluster]).some((item) => item?.usesMinimumSize)
  };
}
