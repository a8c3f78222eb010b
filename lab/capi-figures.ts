// Reads what Cluster API and its control plane take: for capi-runs.ts.

import {existsSync, writeFileSync} from "node:fs";
import {cpus} from "node:os";
import {sum} from "d3";
import type {Laboratory} from "./cluster-api.js";
import type {EtcdPair} from "./etcd.js";
import type {ServerProcess} from "./processes.js";
import {metricsAt, parseMetrics, processMemory, processTime, type Sample, sumOf} from "./readings.js";
import type {CapiFigure} from "./schemas.js";

export type Figure = Pick<CapiFigure, "of" | "quantity" | "value" | "unit">;

export const managers = ["core", "kcp", "cabpk"] as const;
type Part = "etcd" | "api-server" | "controller-manager" | (typeof managers)[number];

/** The programs whose figures are written down; the provider is none of them, as it holds the workload clusters. */
function partsOf({kubernetes: {etcd, apiServer, controllerManager}, clusterApi}: Laboratory) {
  const {core, kcp, cabpk} = clusterApi;
  const parts = {etcd, "api-server": apiServer, "controller-manager": controllerManager, core, kcp, cabpk};
  return Object.entries(parts) as [Part, ServerProcess][];
}

/** A figure with no more digits than its measurement carries. */
export function figure(of: Figure["of"], quantity: Figure["quantity"], value: number, unit: Figure["unit"]): Figure {
  return {of, quantity, value: Number(value.toFixed(unit === "s" ? 2 : 3)), unit};
}

/** What only ever grows, read at one moment: CPU time, keys written to etcd, and requests to the API server by who sends them. */
export async function readCounters(laboratory: Laboratory): Promise<Figure[]> {
  const {etcd, apiServer} = laboratory.kubernetes;
  const answered = sumOf(parseMetrics((await apiServer.api.call("/metrics")).body), "apiserver_request_total");
  const counters = [
    ...partsOf(laboratory).map(([part, {pid}]) => figure(part, "cpu", processTime(pid).own, "s")),
    figure("etcd", "writes", sumOf(await metricsAt(etcd.address), "etcd_mvcc_put_total"), "writes"),
    figure("api-server", "requests", answered, "requests")
  ];
  for (const manager of managers) {
    const sent = requestsTo(await managerMetrics(laboratory, manager), apiServer.port);
    counters.push(figure(manager, "requests", sent, "requests"));
  }
  return counters;
}

/** What happened between two readings; a program that the first does not have has started meanwhile, and counted from 0. */
export function spentBetween(before: readonly Figure[], after: readonly Figure[]): Figure[] {
  return after.map(({of, quantity, value, unit}) => {
    const earlier = before.find((counter) => counter.of === of && counter.quantity === quantity);
    return figure(of, quantity, value - (earlier?.value ?? 0), unit);
  });
}

function managerMetrics({clusterApi}: Laboratory, manager: keyof Laboratory["clusterApi"]): Promise<Sample[]> {
  return metricsAt(`http://127.0.0.1:${clusterApi[manager].ports.metrics}`);
}

/** Requests of a manager to the API server on a port; those to workload clusters are left out. */
export function requestsTo(samples: readonly Sample[], port: number): number {
  const sent = samples.filter(
    ({name, labels}) => name === "rest_client_requests_total" && labels.host?.endsWith(`:${port}`)
  );
  return sum(sent, ({value}) => value);
}

/** Whether all of these managers have nothing to do. */
export async function areQuiet(
  laboratory: Laboratory,
  names: readonly (keyof Laboratory["clusterApi"])[]
): Promise<boolean> {
  return (await Promise.all(names.map((name) => managerMetrics(laboratory, name)))).every(isQuiet);
}

/** Whether each of the three managers has a connection to so many workload clusters. */
export async function areConnected(laboratory: Laboratory, clusters: number): Promise<boolean> {
  const all = await Promise.all(managers.map((name) => managerMetrics(laboratory, name)));
  return all.every((samples) => sumOf(samples, "capi_cluster_cache_connection_up") === clusters);
}

/** Two workers keep watch over other things while nothing is left to do. */
const IDLE_WORKERS = 2;

/** Whether a manager has reconciled all it knows of. Probes of workload clusters go on for ever and do not count. */
export function isQuiet(samples: readonly Sample[]): boolean {
  const own = samples.filter(({labels}) => !/cluster_?cache/i.test(labels.controller ?? labels.name ?? ""));
  const total = (metric: string) => sum(own, ({name, value}) => (name === metric ? value : 0));
  return (
    total("controller_runtime_reconcile_total") > 0 &&
    total("workqueue_depth") === 0 &&
    total("controller_runtime_active_workers") <= IDLE_WORKERS
  );
}

const MB_IN_MIB = 2 ** 20 / 1e6;

/** Resident memory of every part, or the most of it since the peaks were reset. */
export function memoryFigures(laboratory: Laboratory, quantity: "memory" | "peak-memory"): Figure[] {
  return partsOf(laboratory).map(([part, {pid}]) => {
    const {rssMiB, peakMiB} = processMemory(pid);
    return figure(part, quantity, Math.round((quantity === "memory" ? rssMiB : peakMiB) * MB_IN_MIB), "MB");
  });
}

/** Has Linux count the peak of every part anew. */
export function resetPeaks(laboratory: Laboratory): void {
  for (const [, {pid}] of partsOf(laboratory)) writeFileSync(`/proc/${pid}/clear_refs`, "5");
}

const ALLOCATED = "go_memstats_heap_alloc_bytes";

/** What is left on the heaps of API server and managers after a collection. */
export async function liveHeaps(laboratory: Laboratory): Promise<Figure[]> {
  const {api} = laboratory.kubernetes.apiServer;
  const live = (of: Part, samples: readonly Sample[]) =>
    figure(of, "live-heap", Math.round(sumOf(samples, ALLOCATED) / 1e6), "MB");
  await api.call("/debug/pprof/heap?gc=1");
  const figures = [live("api-server", parseMetrics((await api.call("/metrics")).body))];
  for (const name of managers) {
    const {profiles} = laboratory.clusterApi[name].ports;
    await (await fetch(`http://127.0.0.1:${profiles}/debug/pprof/heap?gc=1`)).arrayBuffer();
    figures.push(live(name, await managerMetrics(laboratory, name)));
  }
  return figures;
}

/** What the API server stores of one kind. */
export interface StoredKind {
  readonly type: string;
  readonly count: number;
  /** Of the values, without their keys. */
  readonly bytes: number;
  readonly largestBytes: number;
  /** Bytes of metadata.managedFields; 0 for kinds that are not stored as JSON. */
  readonly managedFieldsBytes: number;
  /** How often the objects that exist were written since each was created. */
  readonly writes: number;
}

/** Sums up what a store holds by kind, largest first. */
export async function storedKinds(pairs: AsyncIterable<EtcdPair>): Promise<StoredKind[]> {
  const kinds = new Map<string, StoredKind>();
  for await (const {key, value, version} of pairs) {
    const type = typeOf(key);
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

/** The name of a kind from its key: /registry/GROUP/PLURAL/… for custom resources, /registry/PLURAL/… for others. */
function typeOf(key: string): string {
  const [first = "", second = ""] = key.replace(/^\/registry\//, "").split("/");
  return first.includes(".") ? `${second}.${first}` : first;
}

function managedFieldsBytes(value: Buffer): number {
  if (value[0] !== "{".charCodeAt(0)) return 0;
  const {managedFields} = JSON.parse(value.toString()).metadata;
  return managedFields ? Buffer.byteLength(JSON.stringify(managedFields)) : 0;
}

/** What is stored in all, without the keys, how much of it are objects of Cluster API, and what the database takes for it. */
export async function storeFigures(laboratory: Laboratory, kinds: readonly StoredKind[]): Promise<Figure[]> {
  const {total, inUse} = await laboratory.kubernetes.etcd.client.size();
  const custom = kinds.filter(({type}) => type.endsWith(".cluster.x-k8s.io"));
  const count = (kind: StoredKind) => kind.count;
  return [
    figure("store", "stored", sum(kinds, ({bytes}) => bytes) / 1e6, "MB"),
    figure("store", "objects", sum(kinds, count), "objects"),
    figure("store", "custom-resources", sum(custom, count), "objects"),
    figure("etcd", "database", total / 1e6, "MB"),
    figure("etcd", "database-in-use", inUse / 1e6, "MB")
  ];
}

/** CPU seconds of this machine since it started, without those of the laboratory and of who measures it. */
export function secondsOfOthers(laboratory: Laboratory): number {
  const all = sum(cpus(), ({times}) => times.user + times.nice + times.sys + times.irq) / 1_000;
  const {own, endedChildren} = processTime(process.pid);
  return all - own - endedChildren - sum(runningIn(laboratory), (pid) => processTime(pid).own);
}

/** The ids of the laboratory's processes that run now. */
export function runningIn(laboratory: Laboratory): number[] {
  const servers = [...partsOf(laboratory).map(([, server]) => server), laboratory.clusterApi.infrastructure];
  return servers.map(({pid}) => pid).filter((pid) => existsSync(`/proc/${pid}`));
}
