// The runs of a measurement of Cluster API, each from its start to its figures: for capi-load.ts.

import {setTimeout as sleep} from "node:timers/promises";
import {
  areConnected,
  areQuiet,
  type Figure,
  figure,
  liveHeaps,
  managers,
  memoryFigures,
  readCounters,
  resetPeaks,
  spentBetween,
  storedKinds,
  storeFigures
} from "./capi-figures.js";
import type {Flags} from "./capi-forecast.js";
import type {Laboratory} from "./cluster-api.js";
import {isTooBusy} from "./kubernetes.js";
import {waitUntil} from "./processes.js";
import {processTime} from "./readings.js";
import {availabilityOf, type ClusterShape, createClusters, deleteWorkers} from "./workload-clusters.js";

const LOOK_MS = 5_000;
/** A look lists all clusters, and should be a small part of the load. */
const LOOK_MS_PER_CLUSTER = 20;
/** A fleet in which nothing more becomes available for this long will not get there. */
const STUCK_MS = 15 * 60_000;

/** Told at every look how many machines of the fleet are available, and after how many seconds. */
export type Progress = (machines: number, seconds: number) => void;

async function untilAvailable({kubernetes, workspace}: Laboratory, wanted: number, tell = (_machines: number) => {}) {
  let [most, changed] = [0, performance.now()];
  const areAvailable = async () => {
    const {clusters, machines} = await availabilityOf(kubernetes.apiServer.api).catch((error) => {
      if (!isTooBusy(error)) throw error;
      return {clusters: 0, machines: most};
    });
    if (machines > most) [most, changed] = [machines, performance.now()];
    tell(machines);
    if (performance.now() - changed > STUCK_MS) throw new Error(`${wanted - clusters} clusters do not get available`);
    return clusters === wanted;
  };
  await waitUntil(areAvailable, workspace.signal, Math.max(LOOK_MS, LOOK_MS_PER_CLUSTER * wanted));
}

const isOfManager = ({of}: Figure) => managers.some((name) => name === of);
const isOfWave = ({of, quantity}: Figure) => quantity !== "requests" || of === "api-server";

/** Adds clusters to a fleet, and measures until all of them are available. */
export async function measureCreation(
  laboratory: Laboratory,
  {from, to}: {readonly from: number; readonly to: number},
  shape: ClusterShape,
  progress: Progress
) {
  resetPeaks(laboratory);
  const before = await readCounters(laboratory);
  const start = performance.now();
  await createClusters(laboratory.kubernetes.apiServer.api, {from, to}, shape);
  await untilAvailable(laboratory, to, (machines) => progress(machines, secondsSince(start)));
  const seconds = secondsSince(start);
  const spent = spentBetween(before, await readCounters(laboratory));
  const peaks = from ? [] : memoryFigures(laboratory, "peak-memory"); // beside others they are not of these clusters
  return {seconds, figures: [figure("fleet", "duration", seconds, "s"), ...spent.filter(isOfWave), ...peaks]};
}

/** Starts the three managers at once, and measures until they are connected to every cluster and have nothing left to do. */
export async function measureTakeover(laboratory: Laboratory, clusters: number, flags: Flags) {
  const {etcd, apiServer} = laboratory.kubernetes;
  const others = [["etcd", etcd] as const, ["api-server", apiServer] as const];
  const before = others.map(([of, {pid}]) => figure(of, "cpu", processTime(pid).own, "s"));
  const start = performance.now();
  await Promise.all(managers.map((name) => laboratory.clusterApi[name].start(flags[name])));
  await waitUntil(() => areConnected(laboratory, clusters), laboratory.workspace.signal, LOOK_MS);
  await untilAvailable(laboratory, clusters);
  const seconds = secondsSince(start, await untilQuiet(laboratory, managers));
  const spent = spentBetween(before, await readCounters(laboratory));
  const cpu = spent.filter(({of, quantity}) => quantity === "cpu" && of !== "controller-manager");
  return {seconds, figures: [figure("fleet", "duration", seconds, "s"), ...cpu]};
}

/** Deletes workers, and measures until others stand in their place. */
export async function measureReplacement(laboratory: Laboratory, clusters: number, machines: number) {
  const {kubernetes, workspace} = laboratory;
  resetPeaks(laboratory);
  const before = await readCounters(laboratory);
  const start = performance.now();
  for (const path of await deleteWorkers(kubernetes.apiServer.api, clusters, machines)) {
    await waitUntil(async () => (await kubernetes.apiServer.api.call(path)).status === 404, workspace.signal);
  }
  await untilQuiet(laboratory, managers); // until then a cluster may still count the machine that is gone
  await untilAvailable(laboratory, clusters);
  const seconds = secondsSince(start);
  const spent = spentBetween(before, await readCounters(laboratory)).filter(isOfWave);
  const own = [figure("fleet", "objects", machines, "objects"), figure("fleet", "duration", seconds, "s")];
  return {seconds, figures: [...own, ...spent, ...memoryFigures(laboratory, "peak-memory")]};
}

/** Watches a fleet for so many seconds in which nobody asks anything of it, then counts what is stored. */
export async function measureRest(laboratory: Laboratory, seconds: number) {
  const before = await readCounters(laboratory);
  await sleep(seconds * 1_000, undefined, {signal: laboratory.workspace.signal});
  const spent = spentBetween(before, await readCounters(laboratory));
  const memory = memoryFigures(laboratory, "memory");
  const peaks = memoryFigures(laboratory, "peak-memory").filter(isOfManager);
  const objects = await storedKinds(laboratory.kubernetes.etcd.client.pairs("/registry/"));
  const figures = [
    ...(await storeFigures(laboratory, objects)),
    ...spent.filter(({quantity}) => quantity !== "requests"),
    ...memory,
    ...peaks,
    ...(await liveHeaps(laboratory))
  ];
  return {seconds, figures, objects};
}

/** Restarts a manager, which reconciles everything once, and measures until its queues are empty again. */
export async function measureRestart(laboratory: Laboratory, manager: "core" | "kcp", flags: Flags) {
  const isOwn = ({of}: Figure) => of === manager;
  const before = (await readCounters(laboratory)).filter((counter) => !isOwn(counter));
  await laboratory.clusterApi[manager].stop();
  const start = performance.now();
  await laboratory.clusterApi[manager].start(flags[manager]);
  const seconds = secondsSince(start, await untilQuiet(laboratory, [manager]));
  const spent = spentBetween(before, await readCounters(laboratory));
  const figures = [
    figure(manager, "duration", seconds, "s"),
    ...spent.filter(
      ({of, quantity}) => of === manager || (quantity === "cpu" && (of === "api-server" || of === "etcd"))
    ),
    ...memoryFigures(laboratory, "memory").filter(isOwn),
    ...memoryFigures(laboratory, "peak-memory").filter(isOwn)
  ];
  return {seconds, figures};
}

function secondsSince(start: number, end = performance.now()): number {
  return Number(((end - start) / 1_000).toFixed(1));
}

/** Queues count as empty when they have been so for this long: work comes back after short waits. */
const HOLD_MS = 10_000;

/** Resolves when all of these managers have had nothing to do for a while, with the moment since when. */
export async function untilQuiet(laboratory: Laboratory, names: Parameters<typeof areQuiet>[1]): Promise<number> {
  let since = Number.POSITIVE_INFINITY;
  await waitUntil(async () => {
    since = (await areQuiet(laboratory, names)) ? Math.min(since, performance.now()) : Number.POSITIVE_INFINITY;
    return performance.now() - since >= HOLD_MS;
  }, laboratory.workspace.signal);
  return since;
}
