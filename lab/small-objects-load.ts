// Measures an API server that stores many small custom resources of one type, like NKP's AppDeploymentInstances.

import {randomUUID} from "node:crypto";
import {loadavg} from "node:os";
import {max, quantile, range} from "d3-array";
import {type Crd, installCrds} from "./custom-resources.js";
import type {Experiment} from "./experiment.js";
import {describeVersions} from "./go-programs.js";
import {type BareApiServer, type KubernetesApiClient, startBareApiServer} from "./kubernetes.js";
import {forEachConcurrently, type LabWorkspace, waitUntil} from "./processes.js";
import {parseMetrics, sumMetric} from "./readings.js";
import {recordUsage} from "./usage.js";

const GROUP = "lab.headroom.example";
const PLURAL = "instances";
/** All objects share a namespace, as they do with NKP's single default workspace. */
const COLLECTION = `/apis/${GROUP}/v1/namespaces/default/${PLURAL}`;
const OBJECTS_PER_CLUSTER = 16;
const LISTS = 3;
const UPDATES = 500;
const CONNECTIONS = 4;

export const smallObjectsExperiment: Experiment<{readonly objects: number}> = {
  name: "small-objects",
  programs: ["etcd", "kube-apiserver"],
  readVersions: () => describeVersions(["etcd", "kube-apiserver"]),
  runs: {
    "objects-1000": ["held-out", {objects: 1_000}],
    "objects-32000": ["held-out", {objects: 32_000}],
    "objects-64000": ["held-out", {objects: 64_000}]
  },
  measure: (workspace, {objects}) => measureSmallObjects(workspace, objects)
};

async function measureSmallObjects(workspace: LabWorkspace, objects: number): Promise<Record<string, number>> {
  const server = await startBareApiServer(workspace, "management");
  const {apiServer, etcd} = server;
  const {api} = apiServer;
  await installCrds(api, [crd], workspace.signal);
  await send(api, "POST", COLLECTION, instance);
  await send(api, "PATCH", `${COLLECTION}/${formatName(0)}/status?fieldManager=controller`, buildStatus(0));
  await apiServer.stop();
  const objectBytes = await copyFirstObject(server, objects);

  // The API server answers a list at resource version 0 from its watch cache, and rejects it until the cache is full.
  const isCached = async () =>
    (await api.call(`${COLLECTION}?resourceVersion=0&labelSelector=cluster%3Dnone`)).status === 200;
  const started = performance.now();
  await apiServer.start();
  await waitUntil(isCached, workspace.signal);
  const restartSeconds = (performance.now() - started) / 1_000;

  const listSeconds: number[] = [];
  const listing = await recordUsage({apiServer}, async () => {
    for (const _ of range(LISTS)) listSeconds.push(await timeList(api, COLLECTION, objects));
  });
  const oneCluster = `${COLLECTION}?labelSelector=cluster%3D${formatCluster(0)}`;
  const selectorSeconds = await timeList(api, oneCluster, OBJECTS_PER_CLUSTER);

  const updateMs: number[] = [];
  const updating = await recordUsage({apiServer}, () =>
    forEachConcurrently(range(UPDATES), CONNECTIONS, async (index) => {
      const path = `${COLLECTION}/${formatName(Math.floor((index * objects) / UPDATES))}/status`;
      const sent = performance.now();
      await send(api, "PATCH", `${path}?fieldManager=controller`, buildStatus(1));
      updateMs.push(performance.now() - sent);
    })
  );

  await api.call("/debug/pprof/heap?gc=1");
  const samples = parseMetrics((await api.call("/metrics")).body);
  return {
    objectBytes,
    etcdMB: (await etcd.client.size()).total / 1e6,
    liveHeapMB: sumMetric(samples, "go_gc_heap_live_bytes") / 1e6,
    peakMiB: Math.max(listing.apiServer.peakMiB, updating.apiServer.peakMiB),
    restartSeconds,
    slowestListSeconds: max(listSeconds) ?? Number.NaN,
    listCpuSeconds: listing.apiServer.cpuSeconds / LISTS,
    selectorSeconds,
    updateP99Ms: quantile(updateMs, 0.99) ?? Number.NaN,
    updateCpuMs: (1_000 * updating.apiServer.cpuSeconds) / UPDATES,
    loadAverage: loadavg()[0] ?? Number.NaN
  };
}

/** Returns the seconds that an unpaginated list takes, and throws unless it has the expected number of objects. */
async function timeList(api: KubernetesApiClient, path: string, expected: number): Promise<number> {
  const sent = performance.now();
  const {status, body} = await api.call(path);
  const seconds = (performance.now() - sent) / 1_000;

  const count = body.split('"kind":"Instance"').length - 1;
  if (count !== expected) throw new Error(`${path} answers ${status} with ${count} of ${expected} objects`);
  return seconds;
}

async function send(api: KubernetesApiClient, method: "POST" | "PATCH", path: string, body: unknown): Promise<void> {
  const contentType = method === "PATCH" ? "application/merge-patch+json" : "application/json";
  const response = await api.call(path, {method, body, contentType});
  if (response.status >= 300) throw new Error(`${path} answers ${response.status}: ${response.body}`);
}

/** Copies the first object in etcd, which takes far less CPU than creating each one. Returns its size in bytes. */
async function copyFirstObject({etcd}: BareApiServer, objects: number): Promise<number> {
  const {value: first} = await etcd.client.pairs(`/registry/${GROUP}/`).next();
  const stored = JSON.parse(first.value.toString());

  await forEachConcurrently(range(1, objects), CONNECTIONS, async (index) => {
    const name = formatName(index);
    const labels = {...stored.metadata.labels, cluster: formatCluster(index)};
    const copy = {...stored, metadata: {...stored.metadata, name, labels, uid: randomUUID()}};
    await etcd.client.put(first.key.replace(formatName(0), name), JSON.stringify(copy));
  });
  return first.value.length;
}

const formatCluster = (index: number) => `workload-${String(Math.floor(index / OBJECTS_PER_CLUSTER)).padStart(5, "0")}`;
const formatName = (index: number) => `application-${index % OBJECTS_PER_CLUSTER}-${formatCluster(index)}`;

const anyObject = {type: "object", "x-kubernetes-preserve-unknown-fields": true};
const version = {
  name: "v1",
  served: true,
  storage: true,
  subresources: {status: {}},
  schema: {openAPIV3Schema: {type: "object", properties: {spec: anyObject, status: anyObject}}}
};
const definition = {group: GROUP, scope: "Namespaced", names: {plural: PLURAL, kind: "Instance"}, versions: [version]};
const crd: Crd = {
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: {name: `${PLURAL}.${GROUP}`},
  spec: definition
};

const instance = {
  apiVersion: `${GROUP}/v1`,
  kind: "Instance",
  metadata: {
    name: formatName(0),
    labels: {cluster: formatCluster(0), application: "application-0", "app.kubernetes.io/managed-by": "laboratory"},
    finalizers: [`${GROUP}/uninstall`],
    ownerReferences: [{apiVersion: `${GROUP}/v1`, kind: "Deployment", name: "application-0", uid: randomUUID()}]
  },
  spec: {
    appRef: {kind: "ClusterApp", name: "application-0-1.20.3"},
    clusterRef: {name: formatCluster(0), namespace: "default"},
    configOverrides: ["workspace", "cluster"].map((scope) => ({
      source: {kind: "ConfigMap", name: `application-0-${scope}-overrides`},
      target: {name: `application-0-${scope}-values`}
    }))
  }
};

function buildStatus(generation: number) {
  const contentHash = String(generation).repeat(64);
  const conditions = ["Rendered", "Committed", "Applied", "Healthy", "Ready"].map((type) => ({
    type,
    status: "True",
    reason: "Succeeded",
    message: `The content with the hash ${contentHash} is up to date`,
    observedGeneration: 1,
    lastTransitionTime: "2027-01-01T00:00:00Z"
  }));
  return {status: {conditions, contentHash, observedGeneration: 1}};
}
