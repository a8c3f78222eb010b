// Creates workload clusters in memory and tells how far they are: for capi-load.ts, and for tests in test/cluster.

import {join} from "node:path";
import {z} from "zod";
import {manifestsFolder, readManifests} from "./cluster-api.js";
import {goModule} from "./go-programs.js";
import type {ApiClient} from "./kubernetes.js";
import {inParallel} from "./processes.js";

/** Clusters of one shape, made from a ClusterClass: so many control plane machines, and workers in one MachineDeployment. */
export interface ClusterShape {
  readonly controlPlaneMachines: number;
  readonly workers: number;
}

const CLASSES = "classes";
const AT_ONCE = 4;

/** Of a cluster and its namespace; all are equally long. */
export const clusterName = (number: number) => `fleet-${String(number).padStart(4, "0")}`;

/** Installs upstream's ClusterClass for the in-memory provider, in a namespace of its own. */
export async function installClusterClass(api: ApiClient, signal?: AbortSignal): Promise<void> {
  const file = join(await manifestsFolder(signal), "templates", "clusterclass-in-memory.yaml");
  await api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name: CLASSES}});
  for (const manifest of readManifests(file)) {
    await api.apply({...manifest, metadata: {...manifest.metadata, namespace: CLASSES}});
  }
}

/** Creates the clusters with these numbers, each in a namespace of its own. */
export async function createClusters(
  api: ApiClient,
  {from, to}: {readonly from: number; readonly to: number},
  shape: ClusterShape
): Promise<void> {
  const numbers = Array.from({length: to - from}, (_, index) => from + index);
  await inParallel(numbers, AT_ONCE, async (number) => {
    const name = clusterName(number);
    await api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name}});
    await api.apply({
      apiVersion: "cluster.x-k8s.io/v1beta2",
      kind: "Cluster",
      metadata: {name, namespace: name},
      spec: {clusterNetwork, topology: topology(shape)}
    });
  });
}

const names = z.object({items: z.array(z.object({metadata: z.object({name: z.string()})}))});

/** Deletes so many workers, spread evenly over the clusters, and gives their paths. */
export async function deleteWorkers(api: ApiClient, clusters: number, workers: number): Promise<string[]> {
  const paths: string[] = [];
  for (let number = 0; number < Math.min(clusters, workers); number++) {
    const machines = `/apis/cluster.x-k8s.io/v1beta2/namespaces/${clusterName(number)}/machines`;
    const {items} = names.parse(await api.get(`${machines}?labelSelector=cluster.x-k8s.io/deployment-name`));
    const own = items.slice(0, Math.ceil((workers - number) / clusters));
    paths.push(...own.map(({metadata}) => `${machines}/${metadata.name}`));
  }
  await inParallel(paths, AT_ONCE, async (path) => {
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

/** The workload clusters say they run the Kubernetes of the management cluster. */
function topology({controlPlaneMachines, workers}: ClusterShape) {
  return {
    classRef: {name: "in-memory", namespace: CLASSES},
    version: goModule("kubernetes").version,
    controlPlane: {replicas: controlPlaneMachines},
    workers: {machineDeployments: [{class: "default-worker", name: "md-0", replicas: workers}]}
  };
}

const replicas = z.object({desiredReplicas: z.number().optional(), availableReplicas: z.number().optional()});
const clusterList = z.object({
  items: z.array(
    z.object({
      status: z
        .object({
          conditions: z.array(z.object({type: z.string(), status: z.string()})).default([]),
          controlPlane: replicas.default({}),
          workers: replicas.default({})
        })
        .optional()
    })
  )
});

/** How far a fleet is. */
interface Availability {
  /** Clusters that are Available with every machine they want. */
  readonly clusters: number;
  readonly machines: number;
}

export async function availabilityOf(api: ApiClient): Promise<Availability> {
  const {items} = clusterList.parse(await api.get("/apis/cluster.x-k8s.io/v1beta2/clusters"));
  const available = items.filter(
    ({status}) =>
      status?.conditions.some(({type, status: is}) => type === "Available" && is === "True") &&
      isComplete(status.controlPlane) &&
      isComplete(status.workers)
  );
  const machines = items.reduce((sum, {status}) => {
    return sum + (status?.controlPlane.availableReplicas ?? 0) + (status?.workers.availableReplicas ?? 0);
  }, 0);
  return {clusters: available.length, machines};
}

function isComplete({desiredReplicas, availableReplicas = -1}: z.infer<typeof replicas>): boolean {
  return desiredReplicas === availableReplicas;
}
