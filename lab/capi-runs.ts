// Implements each kind of Cluster API measurement: creation, takeover, machine replacement, rest and manager restart.

import {setTimeout as sleep} from "node:timers/promises";
import type {LabComponentFlags} from "./capi-forecast.js";
import {
  areManagersConnected,
  areManagersIdle,
  createMeasurement,
  type LabMeasurement,
  measureComponentMemory,
  measuredManagerNames,
  measureEtcdStorage,
  measureLiveHeaps,
  readCounters,
  resetPeakMemory,
  type StoredKindStats,
  subtractCounters,
  summarizeStoredKinds
} from "./capi-metrics.js";
import type {LabManagementCluster} from "./cluster-api.js";
import type {LabManagerName} from "./kubernetes.js";
import {isApiServerOverloadError} from "./kubernetes.js";
import {waitUntil} from "./processes.js";
import {readProcessCpuSeconds} from "./readings.js";
import {describeUnsettledObjects, type Step, waitForStep} from "./stalls.js";
import {
  createWorkloadClusters,
  deleteWorkers,
  type LabClusterSize,
  readFleetAvailability
} from "./workload-clusters.js";

const POLL_MS = 5_000;
/** Each poll lists all clusters, so larger fleets are polled less often to keep that load small. */
const POLL_MS_PER_CLUSTER = 20;
/** A step fails after this long without progress, plus a second per cluster, because a larger fleet has longer queues. */
const PATIENCE_MS = 2 * 60_000;

/** Receives the number of available machines and the elapsed seconds after each poll. */
export type CreationProgressCallback = (machines: number, seconds: number) => void;

/** A run returns its duration and measurements. A run at rest also returns statistics on the stored objects. */
export interface LabRunResult {
  readonly seconds: number;
  readonly figures: readonly LabMeasurement[];
  readonly objects?: readonly StoredKindStats[];
}

function waitForFleet(
  {kubernetes, workspace}: LabManagementCluster,
  clusters: number,
  step: Pick<Step, "goal" | "poll" | "intervalMs">
): Promise<void> {
  const diagnose = () => describeUnsettledObjects(kubernetes.apiServer.api);
  return waitForStep({...step, patienceMs: PATIENCE_MS + 1_000 * clusters, diagnose}, workspace.signal);
}

/** Waits until the given number of clusters is available, and throws if progress stalls. */
function waitUntilAvailable(laboratory: LabManagementCluster, clusters: number, onPoll = (_machines: number) => {}) {
  let available = {clusters: 0, machines: 0};
  const poll = async () => {
    available = await readFleetAvailability(laboratory.kubernetes.apiServer.api).catch((error) => {
      if (!isApiServerOverloadError(error)) throw error;
      return available;
    });
    onPoll(available.machines);
    return {isDone: available.clusters === clusters, completed: available.machines};
  };
  const intervalMs = Math.max(POLL_MS, POLL_MS_PER_CLUSTER * clusters);
  return waitForFleet(laboratory, clusters, {goal: `${clusters} clusters to become available`, poll, intervalMs});
}

const isManagerMetric = ({of: component}: LabMeasurement) => measuredManagerNames.some((name) => name === component);
const isRolloutMetric = ({of: component, quantity}: LabMeasurement) =>
  quantity !== "requests" || component === "api-server";

/** Adds clusters to a fleet, and measures the time and resources used until all of them are available. */
export async function measureClusterCreation(
  laboratory: LabManagementCluster,
  {from, to}: {readonly from: number; readonly to: number},
  shape: LabClusterSize,
  progress: CreationProgressCallback
): Promise<LabRunResult> {
  resetPeakMemory(laboratory);
  const before = await readCounters(laboratory);
  const start = performance.now();

  await createWorkloadClusters(laboratory.kubernetes.apiServer.api, {from, to}, shape);
  await waitUntilAvailable(laboratory, to, (machines) => progress(machines, secondsSince(start)));
  const seconds = secondsSince(start);

  const deltas = subtractCounters(before, await readCounters(laboratory));
  // Peak memory cannot be attributed to the new clusters if others already exist.
  const peaks = from ? [] : measureComponentMemory(laboratory, "peak-memory");
  return {
    seconds,
    figures: [createMeasurement("fleet", "duration", seconds, "s"), ...deltas.filter(isRolloutMetric), ...peaks]
  };
}

/** Starts the three managers on a copied fleet, and measures until they are connected to every cluster and idle. */
export async function measureFleetTakeover(
  laboratory: LabManagementCluster,
  clusters: number,
  flags: LabComponentFlags
): Promise<LabRunResult> {
  const {etcd, apiServer} = laboratory.kubernetes;
  const controlPlane = [["etcd", etcd] as const, ["api-server", apiServer] as const];
  const before = controlPlane.map(([component, {pid}]) =>
    createMeasurement(component, "cpu", readProcessCpuSeconds(pid).own, "s")
  );
  const start = performance.now();

  await Promise.all(measuredManagerNames.map((name) => laboratory.clusterApi[name].start(flags[name])));
  await waitForFleet(laboratory, clusters, {
    goal: `the managers to connect to ${clusters} clusters`,
    poll: async () => ({isDone: await areManagersConnected(laboratory, clusters), completed: 0}),
    intervalMs: POLL_MS
  });
  await waitUntilAvailable(laboratory, clusters);
  const seconds = secondsSince(start, await waitUntilManagersIdle(laboratory, measuredManagerNames));

  const deltas = subtractCounters(before, await readCounters(laboratory));
  const cpu = deltas.filter(({of: component, quantity}) => quantity === "cpu" && component !== "controller-manager");
  return {seconds, figures: [createMeasurement("fleet", "duration", seconds, "s"), ...cpu]};
}

/** Deletes worker machines, and measures the time and resources used until their replacements are available. */
export async function measureWorkerReplacement(
  laboratory: LabManagementCluster,
  clusters: number,
  machines: number
): Promise<LabRunResult> {
  const {kubernetes} = laboratory;
  resetPeakMemory(laboratory);
  const before = await readCounters(laboratory);
  const start = performance.now();

  for (const path of await deleteWorkers(kubernetes.apiServer.api, clusters, machines)) {
    const poll = async () => ({isDone: (await kubernetes.apiServer.api.call(path)).status === 404, completed: 0});
    await waitForFleet(laboratory, clusters, {goal: `${path} to be deleted`, poll});
  }
  // Until the managers are idle, a cluster's status can still count a deleted machine.
  await waitUntilManagersIdle(laboratory, measuredManagerNames);
  await waitUntilAvailable(laboratory, clusters);
  const seconds = secondsSince(start);

  const deltas = subtractCounters(before, await readCounters(laboratory)).filter(isRolloutMetric);
  const fleetMetrics = [
    createMeasurement("fleet", "objects", machines, "objects"),
    createMeasurement("fleet", "duration", seconds, "s")
  ];
  return {seconds, figures: [...fleetMetrics, ...deltas, ...measureComponentMemory(laboratory, "peak-memory")]};
}

/** Measures an idle fleet for the given number of seconds, and then counts the objects in etcd. */
export async function measureIdleFleet(laboratory: LabManagementCluster, seconds: number): Promise<LabRunResult> {
  const before = await readCounters(laboratory);
  await sleep(seconds * 1_000, undefined, {signal: laboratory.workspace.signal});

  const deltas = subtractCounters(before, await readCounters(laboratory));
  const memory = measureComponentMemory(laboratory, "memory");
  const peaks = measureComponentMemory(laboratory, "peak-memory").filter(isManagerMetric);
  const objects = await summarizeStoredKinds(laboratory.kubernetes.etcd.client.pairs("/registry/"));
  const figures = [
    ...(await measureEtcdStorage(laboratory, objects)),
    ...deltas.filter(({quantity}) => quantity !== "requests"),
    ...memory,
    ...peaks,
    ...(await measureLiveHeaps(laboratory))
  ];
  return {seconds, figures, objects};
}

/** Restarts a manager, which reconciles everything once, and measures until its queues are empty again. */
export async function measureManagerRestart(
  laboratory: LabManagementCluster,
  manager: "core" | "kcp",
  flags: LabComponentFlags
): Promise<LabRunResult> {
  const isRestartedManager = ({of: component}: LabMeasurement) => component === manager;
  const before = (await readCounters(laboratory)).filter((counter) => !isRestartedManager(counter));

  await laboratory.clusterApi[manager].stop();
  const start = performance.now();
  await laboratory.clusterApi[manager].start(flags[manager]);
  const seconds = secondsSince(start, await waitUntilManagersIdle(laboratory, [manager]));

  const deltas = subtractCounters(before, await readCounters(laboratory));
  const figures = [
    createMeasurement(manager, "duration", seconds, "s"),
    ...deltas.filter(
      ({of: component, quantity}) =>
        component === manager || (quantity === "cpu" && (component === "api-server" || component === "etcd"))
    ),
    ...measureComponentMemory(laboratory, "memory").filter(isRestartedManager),
    ...measureComponentMemory(laboratory, "peak-memory").filter(isRestartedManager)
  ];
  return {seconds, figures};
}

function secondsSince(start: number, end = performance.now()): number {
  return Number(((end - start) / 1_000).toFixed(1));
}

/** Queues must stay empty for this long to count as idle, because work is often requeued after a short delay. */
const MIN_IDLE_MS = 10_000;

/** Waits until the named managers stay idle, and returns the `performance.now()` time at which they became idle. */
export async function waitUntilManagersIdle(
  laboratory: LabManagementCluster,
  names: readonly LabManagerName[]
): Promise<number> {
  let since = Number.POSITIVE_INFINITY;
  await waitUntil(async () => {
    since = (await areManagersIdle(laboratory, names)) ? Math.min(since, performance.now()) : Number.POSITIVE_INFINITY;
    return performance.now() - since >= MIN_IDLE_MS;
  }, laboratory.workspace.signal);
  return since;
}
