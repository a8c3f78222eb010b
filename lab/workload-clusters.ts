// Creates in-memory workload clusters, deletes their workers, and reports how many are available.

import {join} from "node:path";
import {z} from "zod";
import {prepareUpstreamManifests, readManifests} from "./cluster-api.js";
import {prepareGoModule} from "./go-programs.js";
import type {KubernetesApiClient} from "./kubernetes.js";
import {forEachConcurrently} from "./processes.js";

/** A lab cluster is created from a ClusterClass with these machine counts. Its workers form one MachineDeployment. */
export interface LabClusterSize {
  readonly controlPlaneMachines: number;
  readonly workers: number;
}

const CLASS_NAMESPACE = "classes";
const CONCURRENCY = 4;

/** Returns the name of a workload cluster and its namespace. All names have the same length. */
export const formatLabClusterName = (number: number): string => `fleet-${String(number).padStart(4, "0")}`;

/** Installs the upstream ClusterClass for the in-memory provider in a dedicated namespace. */
export async function installClusterClass(api: KubernetesApiClient, signal?: AbortSignal): Promise<void> {
  const file = join(await prepareUpstreamManifests(signal), "templates", "clusterclass-in-memory.yaml");
  await api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name: CLASS_NAMESPACE}});
  for (const manifest of readManifests(file)) {
    await api.apply({...manifest, metadata: {...manifest.metadata, namespace: CLASS_NAMESPACE}});
  }
}

/** Creates the clusters numbered from `from` up to but excluding `to`, each in its own namespace. */
export async function createWorkloadClusters(
  api: KubernetesApiClient,
  {from, to}: {readonly from: number; readonly to: number},
  shape: LabClusterSize
): Promise<void> {
  const numbers = Array.from({length: to - from}, (_, index) => from + index);
  await forEachConcurrently(numbers, CONCURRENCY, async (number) => {
    const name = formatLabClusterName(number);
    await api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name}});
    await api.apply({
      apiVersion: "cluster.x-k8s.io/v1beta2",
      kind: "Cluster",
      metadata: {name, namespace: name},
      spec: {clusterNetwork, topology: topology(shape)}
    });
  });
}

const nameListSchema = z.object({items: z.array(z.object({metadata: z.object({name: z.string()})}))});

/** Deletes the given number of workers, spread evenly over the clusters, and returns their API paths. */
export async function deleteWorkers(api: KubernetesApiClient, clusters: number, workers: number): Promise<string[]> {
  const paths: string[] = [];
  for (let number = 0; number < Math.min(clusters, workers); number++) {
    const machines = `/apis/cluster.x-k8s.io/v1beta2/namespaces/${formatLabClusterName(number)}/machines`;
    const {items} = nameListSchema.parse(await api.get(`${machines}?labelSelector=cluster.x-k8s.io/deployment-name`));
    const selected = items.slice(0, Math.ceil((workers - number) / clusters));
    paths.push(...selected.map(({metadata}) => `${machines}/${metadata.name}`));
  }

  await forEachConcurrently(paths, CONCURRENCY, async (path) => {
    const {status, body} = await api.call(path, {method: "DELETE"});
    if (status >= 300) throw new Error(`${path} is not deleted: ${body}`);
  });
  return paths;
}

const clusterNetwork = {
  services: {cidrBlocks: ["10.128.0.0/12"]},
  pods: {cidrBlocks: ["192.168.0.0/16"]},
  serviceDomain: "cluster.local"
};

/** Builds a cluster's topology, with the same Kubernetes version as the management cluster. */
function topology({controlPlaneMachines, workers}: LabClusterSize) {
  return {
    classRef: {name: "in-memory", namespace: CLASS_NAMESPACE},
    version: prepareGoModule("kubernetes").version,
    controlPlane: {replicas: controlPlaneMachines},
    workers: {machineDeployments: [{class: "default-worker", name: "md-0", replicas: workers}]}
  };
}

const replicasSchema = z.object({desiredReplicas: z.number().optional(), availableReplicas: z.number().optional()});
const clusterListSchema = z.object({
  items: z.array(
    z.object({
      status: z
        .object({
          conditions: z.array(z.object({type: z.string(), status: z.string()})).default([]),
          controlPlane: replicasSchema.default({}),
          workers: replicasSchema.default({})
        })
        .optional()
    })
  )
});

/** A fleet's availability counts the clusters and machines that are ready. */
interface Availability {
  /** This counts the clusters that are Available and have all their desired machines. */
  readonly clusters: number;
  readonly machines: number;
}

/** Counts the available workload clusters and machines. */
export async function readFleetAvailability(api: KubernetesApiClient): Promise<Availability> {
  const {items} = clusterListSchema.parse(await api.get("/apis/cluster.x-k8s.io/v1beta2/clusters"));
  const available = items.filter(
    ({status}) =>
      status?.conditions.some(({type, status: value}) => type === "Available" && value === "True") &&
      isComplete(status.controlPlane) &&
      isComplete(status.workers)
  );
  const machines = items.reduce((sum, {status}) => {
    return sum + (status?.controlPlane.availableReplicas ?? 0) + (status?.workers.availableReplicas ?? 0);
  }, 0);
  return {clusters: available.length, machines};
}

function isComplete({desiredReplicas, availableReplicas = -1}: z.infer<typeof replicasSchema>): boolean {
  return desiredReplicas === availableReplicas;
}
