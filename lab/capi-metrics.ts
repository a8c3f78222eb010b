// Reads the CPU, memory, request and storage metrics of Cluster API and its control plane.

import {existsSync, writeFileSync} from "node:fs";
import {cpus} from "node:os";
import {sum} from "d3";
import type {CapiMeasurementRow} from "../src/evidence/lab-schemas.js";
import type {LabManagementCluster} from "./cluster-api.js";
import type {EtcdKeyValue} from "./etcd.js";
import type {ServerProcess} from "./processes.js";
import {
  fetchMetrics,
  parseMetrics,
  readProcessCpuSeconds,
  readProcessMemory,
  type ScrapedMetricSample,
  sumMetric
} from "./readings.js";

/** A measurement is one quantity of one component, such as the CPU time of etcd. */
export type LabMeasurement = Pick<CapiMeasurementRow, "of" | "quantity" | "value" | "unit">;

/** These Cluster API managers are measured. The infrastructure provider is not, because it only simulates clusters. */
export const measuredManagerNames = ["core", "kcp", "cabpk"] as const;
type Component = "etcd" | "api-server" | "controller-manager" | (typeof measuredManagerNames)[number];

/** Lists the measured processes. The infrastructure provider is excluded, because it hosts the workload clusters. */
function listComponents({kubernetes: {etcd, apiServer, controllerManager}, clusterApi}: LabManagementCluster) {
  const {core, kcp, cabpk} = clusterApi;
  const components = {etcd, "api-server": apiServer, "controller-manager": controllerManager, core, kcp, cabpk};
  return Object.entries(components) as [Component, ServerProcess][];
}

/** Creates a measurement, rounded to two decimals for seconds and three for other units. */
export function createMeasurement(
  component: LabMeasurement["of"],
  quantity: LabMeasurement["quantity"],
  value: number,
  unit: LabMeasurement["unit"]
): LabMeasurement {
  return {of: component, quantity, value: Number(value.toFixed(unit === "s" ? 2 : 3)), unit};
}

/** Reads the cumulative counters: CPU time, etcd writes, and API server requests in total and by manager. */
export async function readCounters(laboratory: LabManagementCluster): Promise<LabMeasurement[]> {
  const {etcd, apiServer} = laboratory.kubernetes;
  const requestsServed = sumMetric(
    parseMetrics((await apiServer.api.call("/metrics")).body),
    "apiserver_request_total"
  );
  const counters = [
    ...listComponents(laboratory).map(([component, {pid}]) =>
      createMeasurement(component, "cpu", readProcessCpuSeconds(pid).own, "s")
    ),
    createMeasurement("etcd", "writes", sumMetric(await fetchMetrics(etcd.address), "etcd_mvcc_put_total"), "writes"),
    createMeasurement("api-server", "requests", requestsServed, "requests")
  ];
  for (const manager of measuredManagerNames) {
    const requests = countApiServerRequests(await managerMetrics(laboratory, manager), apiServer.port);
    counters.push(createMeasurement(manager, "requests", requests, "requests"));
  }
  return counters;
}

/** Returns how much each counter increased. A counter that is missing from `before` is assumed to have started at 0. */
export function subtractCounters(
  before: readonly LabMeasurement[],
  after: readonly LabMeasurement[]
): LabMeasurement[] {
  return after.map(({of, quantity, value, unit}) => {
    const earlier = before.find((counter) => counter.of === of && counter.quantity === quantity);
    return createMeasurement(of, quantity, value - (earlier?.value ?? 0), unit);
  });
}

function managerMetrics(
  {clusterApi}: LabManagementCluster,
  manager: keyof LabManagementCluster["clusterApi"]
): Promise<ScrapedMetricSample[]> {
  return fetchMetrics(`http://127.0.0.1:${clusterApi[manager].ports.metrics}`);
}

/** Counts a manager's requests to the API server on the given port, which excludes requests to workload clusters. */
export function countApiServerRequests(samples: readonly ScrapedMetricSample[], port: number): number {
  const requests = samples.filter(
    ({name, labels}) => name === "rest_client_requests_total" && labels.host?.endsWith(`:${port}`)
  );
  return sum(requests, ({value}) => value);
}

/** Returns whether all the named managers are idle. */
export async function areManagersIdle(
  laboratory: LabManagementCluster,
  names: readonly (keyof LabManagementCluster["clusterApi"])[]
): Promise<boolean> {
  return (await Promise.all(names.map((name) => managerMetrics(laboratory, name)))).every(isManagerIdle);
}

/** Returns whether each of the three measured managers is connected to exactly this many workload clusters. */
export async function areManagersConnected(laboratory: LabManagementCluster, clusters: number): Promise<boolean> {
  const samplesByManager = await Promise.all(measuredManagerNames.map((name) => managerMetrics(laboratory, name)));
  return samplesByManager.every((samples) => sumMetric(samples, "capi_cluster_cache_connection_up") === clusters);
}

/** Up to this many workers stay active in a manager that has nothing to reconcile. */
const IDLE_WORKERS = 2;

/** Returns whether a manager has finished reconciling. Workload cluster probes never stop, so they are ignored. */
export function isManagerIdle(samples: readonly ScrapedMetricSample[]): boolean {
  const controllerSamples = samples.filter(
    ({labels}) => !/cluster_?cache/i.test(labels.controller ?? labels.name ?? "")
  );
  const total = (metric: string) => sum(controllerSamples, ({name, value}) => (name === metric ? value : 0));
  return (
    total("controller_runtime_reconcile_total") > 0 &&
    total("workqueue_depth") === 0 &&
    total("controller_runtime_active_workers") <= IDLE_WORKERS
  );
}

const MB_PER_MIB = 2 ** 20 / 1e6;

/**
 * Reads the resident memory of each measured process in MB: either the current value or the peak since the last reset.
 */
export function measureComponentMemory(
  laboratory: LabManagementCluster,
  quantity: "memory" | "peak-memory"
): LabMeasurement[] {
  return listComponents(laboratory).map(([component, {pid}]) => {
    const {rssMiB, peakMiB} = readProcessMemory(pid);
    return createMeasurement(
      component,
      quantity,
      Math.round((quantity === "memory" ? rssMiB : peakMiB) * MB_PER_MIB),
      "MB"
    );
  });
}

/** Resets the peak memory that Linux records for each measured process. */
export function resetPeakMemory(laboratory: LabManagementCluster): void {
  for (const [, {pid}] of listComponents(laboratory)) writeFileSync(`/proc/${pid}/clear_refs`, "5");
}

const HEAP_METRIC = "go_memstats_heap_alloc_bytes";

/** Forces a garbage collection in the API server and each manager, and returns their remaining heap sizes in MB. */
export async function measureLiveHeaps(laboratory: LabManagementCluster): Promise<LabMeasurement[]> {
  const {api} = laboratory.kubernetes.apiServer;
  const heapMeasurement = (component: Component, samples: readonly ScrapedMetricSample[]) =>
    createMeasurement(component, "live-heap", Math.round(sumMetric(samples, HEAP_METRIC) / 1e6), "MB");

  await api.call("/debug/pprof/heap?gc=1");
  const figures = [heapMeasurement("api-server", parseMetrics((await api.call("/metrics")).body))];
  for (const name of measuredManagerNames) {
    const {profiles} = laboratory.clusterApi[name].ports;
    await (await fetch(`http://127.0.0.1:${profiles}/debug/pprof/heap?gc=1`)).arrayBuffer();
    figures.push(heapMeasurement(name, await managerMetrics(laboratory, name)));
  }
  return figures;
}

/** These statistics describe the objects of one Kubernetes kind in etcd. */
export interface StoredKindStats {
  readonly type: string;
  readonly count: number;
  /** This is the total size of the values, excluding their keys. */
  readonly bytes: number;
  readonly largestBytes: number;
  /** This is the total size of metadata.managedFields. It is 0 for kinds that are not stored as JSON. */
  readonly managedFieldsBytes: number;
  /** This counts the writes to the existing objects since they were created. */
  readonly writes: number;
}

/** Groups the contents of etcd by Kubernetes kind, and sorts the kinds by descending total size. */
export async function summarizeStoredKinds(pairs: AsyncIterable<EtcdKeyValue>): Promise<StoredKindStats[]> {
  const kinds = new Map<string, StoredKindStats>();
  for await (const {key, value, version} of pairs) {
    const type = parseKind(key);
    const kind = kinds.get(type);
    kinds.set(type, {
      type,
      count: (kind?.count ?? 0) + 1,
      bytes: (kind?.bytes ?? 0) + value.length,
      largestBytes: Math.max(kind?.largestBytes ?? 0, value.length),
      managedFieldsBytes: (kind?.managedFieldsBytes ?? 0) + managedFieldsBytes(value),
      writes: (kind?.writes ?? 0) + version
    });
  }
  return [...kinds.values()].sort((a, b) => b.bytes - a.bytes);
}

/**
 * Extracts the kind from an etcd key: /registry/GROUP/PLURAL/… for custom resources, or /registry/PLURAL/… otherwise.
 */
function parseKind(key: string): string {
  const [first = "", second = ""] = key.replace(/^\/registry\//, "").split("/");
  return first.includes(".") ? `${second}.${first}` : first;
}

function managedFieldsBytes(value: Buffer): number {
  if (value[0] !== "{".charCodeAt(0)) return 0;
  const {managedFields} = JSON.parse(value.toString()).metadata;
  return managedFields ? Buffer.byteLength(JSON.stringify(managedFields)) : 0;
}

/**
 * Measures the total size and number of stored objects, the number of Cluster API objects, and etcd's database size.
 */
export async function measureEtcdStorage(
  laboratory: LabManagementCluster,
  kinds: readonly StoredKindStats[]
): Promise<LabMeasurement[]> {
  const {total, inUse} = await laboratory.kubernetes.etcd.client.size();
  const custom = kinds.filter(({type}) => type.endsWith(".cluster.x-k8s.io"));
  const count = (kind: StoredKindStats) => kind.count;
  return [
    createMeasurement("store", "stored", sum(kinds, ({bytes}) => bytes) / 1e6, "MB"),
    createMeasurement("store", "objects", sum(kinds, count), "objects"),
    createMeasurement("store", "custom-resources", sum(custom, count), "objects"),
    createMeasurement("etcd", "database", total / 1e6, "MB"),
    createMeasurement("etcd", "database-in-use", inUse / 1e6, "MB")
  ];
}

/** Returns the CPU seconds used since boot by all processes other than the lab and this script. */
export function readBackgroundCpuSeconds(laboratory: LabManagementCluster): number {
  const machineSeconds = sum(cpus(), ({times}) => times.user + times.nice + times.sys + times.irq) / 1_000;
  const {own: selfSeconds, endedChildren} = readProcessCpuSeconds(process.pid);
  return (
    machineSeconds -
    selfSeconds -
    endedChildren -
    sum(listRunningPids(laboratory), (pid) => readProcessCpuSeconds(pid).own)
  );
}

/** Returns the IDs of the lab's processes that are currently running. */
export function listRunningPids(laboratory: LabManagementCluster): number[] {
  const servers = [...listComponents(laboratory).map(([, server]) => server), laboratory.clusterApi.infrastructure];
  return servers.map(({pid}) => pid).filter((pid) => existsSync(`/proc/${pid}`));
}
