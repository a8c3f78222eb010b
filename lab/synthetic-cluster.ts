// Fills an API server with the nodes, Deployments and running pods of a synthetic workload cluster.

import {createHash} from "node:crypto";
import {range} from "d3-array";
import type {KubernetesApiClient, KubernetesManifest} from "./kubernetes.js";
import {forEachConcurrently} from "./processes.js";

export interface SyntheticCluster {
  /** This count includes the control plane nodes. */
  readonly nodes: number;
  readonly controlPlaneNodes: number;
  readonly vcpuPerNode: number;
  readonly podsPerNode: number;
  readonly containersPerPod: number;
  /** Every container has CPU and memory requests. With "limits", it also has both limits. */
  readonly resources: "requests" | "limits";
}

const PODS_PER_DEPLOYMENT = 3;
/** A Deployment keeps the ReplicaSets of its earlier revisions. */
const REVISIONS = 3;
const CONCURRENT_REQUESTS = 4;

/** Names have random parts of the usual lengths, because those decide how well metrics compress. */
const hash = (text: string, length: number): string => createHash("sha256").update(text).digest("hex").slice(0, length);

export const formatNodeName = (node: number): string => `fleet-0000-md-0-x7k2p-9qzvw-${hash(`node ${node}`, 5)}`;
export const formatNodeAddress = (node: number): string => `10.20.0.${node + 10}`;

/** Creates the cluster's objects. No controller may be running, because it would add and evict pods. */
export async function createSyntheticCluster(api: KubernetesApiClient, cluster: SyntheticCluster): Promise<void> {
  async function createWithStatus(collection: string, manifest: KubernetesManifest, status: object): Promise<void> {
    await api.apply(manifest);
    const path = `/${manifest.apiVersion === "v1" ? "api" : "apis"}/${manifest.apiVersion}/${collection}/${manifest.metadata.name}/status`;
    const response = await api.call(path, {
      method: "PATCH",
      body: {status},
      contentType: "application/merge-patch+json"
    });
    if (response.status !== 200) throw new Error(`${path}: ${response.body}`);
  }

  for (const node of range(cluster.nodes)) {
    const name = formatNodeName(node);
    const annotations = {"cluster.x-k8s.io/machine": name, "cluster.x-k8s.io/cluster-namespace": "default"};
    const metadata = {name, annotations};
    const manifest = {apiVersion: "v1", kind: "Node", metadata, spec: {providerID: `lab://${name}`}};
    await createWithStatus("nodes", manifest, buildNodeStatus(cluster));
  }

  const amounts = {cpu: "100m", memory: "128Mi"};
  const resources = {requests: amounts, ...(cluster.resources === "limits" && {limits: amounts})};
  await forEachConcurrently(range(cluster.nodes * cluster.podsPerNode), CONCURRENT_REQUESTS, async (pod) => {
    const app = `app-${hash(`app ${Math.floor(pod / PODS_PER_DEPLOYMENT)}`, 8)}`;
    const labels = {app};
    const containers = range(cluster.containersPerPod).map((index) => ({
      name: index ? `sidecar-${index}` : app,
      image: `registry.example.com/platform/${index ? `sidecar-${index}` : app}:1.4.2`,
      resources
    }));
    if (pod % PODS_PER_DEPLOYMENT === 0) {
      const template = {metadata: {labels}, spec: {containers}};
      const spec = {replicas: PODS_PER_DEPLOYMENT, selector: {matchLabels: labels}, template};
      const deployment = {apiVersion: "apps/v1", kind: "Deployment", metadata: {name: app, labels}, spec};
      const conditions = ["Available", "Progressing"].map((type) => ({type, status: "True"}));
      await createWithStatus("namespaces/default/deployments", deployment, {conditions});

      const ownerReferences = [
        {apiVersion: "apps/v1", kind: "Deployment", name: app, uid: hash(app, 32), controller: true}
      ];
      for (const revision of range(REVISIONS)) {
        const metadata = {name: `${app}-${hash(revision ? `${app} ${revision}` : app, 10)}`, labels, ownerReferences};
        await api.apply({...deployment, kind: "ReplicaSet", metadata});
      }
    }

    const node = pod % cluster.nodes;
    const replicaSet = `${app}-${hash(app, 10)}`;
    const owner = {apiVersion: "apps/v1", kind: "ReplicaSet", name: replicaSet, uid: hash(app, 32), controller: true};
    const metadata = {name: `${replicaSet}-${hash(`pod ${pod}`, 5)}`, labels, ownerReferences: [owner]};
    const manifest = {apiVersion: "v1", kind: "Pod", metadata, spec: {nodeName: formatNodeName(node), containers}};
    await createWithStatus("namespaces/default/pods", manifest, {
      phase: "Running",
      conditions: [{type: "Ready", status: "True"}],
      hostIP: formatNodeAddress(node),
      podIP: `192.168.${node}.${Math.floor(pod / cluster.nodes) + 2}`,
      containerStatuses: containers.map(({name, image}) => ({name, image, ready: true, state: {running: {}}}))
    });
  });
}

/** Returns the resources and conditions that a kubelet on x86 and its network plugin report. */
function buildNodeStatus({vcpuPerNode}: SyntheticCluster): object {
  const capacity = {
    cpu: String(vcpuPerNode),
    memory: "32Gi",
    pods: "110",
    "ephemeral-storage": "100Gi",
    "hugepages-1Gi": "0",
    "hugepages-2Mi": "0"
  };
  const problems = ["NetworkUnavailable", "MemoryPressure", "DiskPressure", "PIDPressure"];
  const conditions = [{type: "Ready", status: "True"}, ...problems.map((type) => ({type, status: "False"}))];
  return {capacity, allocatable: capacity, conditions};
}
