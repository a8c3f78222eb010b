// Measures Thanos Receive as one router in front of several ingesters, which store every series twice.

import {setTimeout as sleep} from "node:timers/promises";
import {range, sum} from "d3-array";
import type {LabWorkspace} from "./processes.js";
import {
  fetchMetrics,
  measureDirectoryBytes,
  readPeakMemoryMB,
  readProcessCpuSeconds,
  readProcessIo,
  sumMetric
} from "./readings.js";
import {
  createFolder,
  generateMetrics,
  HOUR_MS,
  startThanos,
  type ThanosLoad,
  type ThanosRelease,
  type ThanosServer
} from "./thanos.js";

const REPLICATION_FACTOR = 2;
/** Memory does not depend on the batch size, so those runs send many scrapes at a time to finish sooner. */
const SCRAPES_PER_FAST_BATCH = 20;

interface Receive {
  readonly router: ThanosServer;
  readonly ingesters: readonly ThanosServer[];
  /** The directory that contains the data of every ingester. */
  readonly data: string;
  /** Sends synthetic series to the router, and returns the bytes that it sent. */
  readonly send: (options: Readonly<Record<string, string | number>>) => Promise<number>;
}

async function startReceive(
  workspace: LabWorkspace,
  {streams, ...load}: ThanosLoad,
  release?: ThanosRelease
): Promise<Receive> {
  const data = createFolder(workspace);
  const ingesters = [];
  for (const ordinal of range(streams)) {
    const flags = [
      `--tsdb.path=${data}/${ordinal}`,
      `--label=replica="${ordinal}"`,
      "--tsdb.out-of-order.time-window=4h"
    ];
    ingesters.push(await startThanos(workspace, "receive", flags, release));
  }

  const routerFlags = [
    '--label=router="0"',
    `--tsdb.path=${createFolder(workspace)}`,
    `--receive.hashrings=${JSON.stringify([{endpoints: ingesters.map(({grpcAddress}) => grpcAddress)}])}`,
    "--receive.hashrings-algorithm=ketama",
    `--receive.replication-factor=${REPLICATION_FACTOR}`,
    "--receive-forward-timeout=2m"
  ];
  const router = await startThanos(workspace, "receive", routerFlags, release);
  const startMs = Date.now() - load.hours * HOUR_MS;
  const target = {receiver: router.writeUrl, writePath: "/api/v1/receive", fullLabels: "true", startMs};
  const send: Receive["send"] = async (options) =>
    Number(await generateMetrics(workspace, {...load, ...target, ...options}));

  // An ingester creates its database when it receives its first request, which it may reject.
  await send({series: 100, hours: 0.01, clusterPrefix: "warm-up"}).catch(() => {});
  await sleep(5_000, undefined, {signal: workspace.signal});
  return {router, ingesters, data, send};
}

/**
 * Measures the combined peak memory of the ingesters, up to and including the compaction of a full head. With
 * `hasBacklog`, half of the series arrive only after the other half, so that their samples are out of order.
 */
export async function measureIngesterMemory(
  workspace: LabWorkspace,
  load: ThanosLoad,
  hasBacklog: boolean
): Promise<Record<string, number>> {
  const {ingesters, data, send} = await startReceive(workspace, load);
  const sites = hasBacklog ? ["online", "offline"] : ["online"];
  for (const clusterPrefix of sites)
    await send({clusterPrefix, series: load.series / sites.length, scrapesPerBatch: SCRAPES_PER_FAST_BATCH});
  await checkReplication(ingesters, load.series * countScrapes(load));

  const headDiskMB = measureDirectoryBytes(data) / 1e6;
  let memoryMB = 0;
  for (const ingester of ingesters) memoryMB += await stopAndReadPeakMemoryMB(ingester);
  return {memoryMB, headDiskMB};
}

/** Stops an ingester, which compacts its head before it exits. */
async function stopAndReadPeakMemoryMB({pid, stop}: ThanosServer): Promise<number> {
  let peakMB = readPeakMemoryMB(pid);
  const timer = setInterval(() => {
    try {
      peakMB = readPeakMemoryMB(pid) || peakMB;
    } catch {
      // The process has exited.
    }
  }, 50);
  await stop().finally(() => clearInterval(timer));
  return peakMB;
}

/** Measures CPU time, traffic and disk writes for requests like an agent's: 2,000 series with one sample each. */
export async function measureReceiveRate(
  workspace: LabWorkspace,
  load: ThanosLoad,
  release?: ThanosRelease
): Promise<Record<string, number>> {
  const {router, ingesters, send} = await startReceive(workspace, load, release);
  const readCounters = () => ({
    routerCpuSeconds: readProcessCpuSeconds(router.pid).own,
    ingesterCpuSeconds: sum(ingesters, ({pid}) => readProcessCpuSeconds(pid).own),
    forwardedMB: readProcessIo(router.pid).outputMB,
    diskWrittenMB: sum(ingesters, ({pid}) => readProcessIo(pid).diskWrittenMB)
  });

  // One earlier scrape creates the series, which is a one-time cost.
  const startMs = Date.now() - load.hours * HOUR_MS;
  await send({startMs: startMs - load.intervalSeconds * 1_000, hours: load.intervalSeconds / 3_600});
  const before = readCounters();
  const sentBytes = await send({startMs});
  await checkReplication(ingesters, load.series * countScrapes(load));

  const increases = Object.entries(readCounters()).map(([key, value]) => [
    key,
    value - before[key as keyof typeof before]
  ]);
  return {...Object.fromEntries(increases), receivedMB: sentBytes / 1e6, routerMemoryMB: readPeakMemoryMB(router.pid)};
}

function countScrapes({hours, intervalSeconds}: ThanosLoad): number {
  return (hours * 3_600) / intervalSeconds;
}

/** Fails unless every replica was written. The router replies after the first, so the others get time to finish. */
async function checkReplication(ingesters: readonly ThanosServer[], samples: number): Promise<void> {
  await sleep(5_000);
  const pages = await Promise.all(ingesters.map(({url}) => fetchMetrics(url)));
  const appended = sumMetric(pages.flat(), "prometheus_tsdb_head_samples_appended_total");
  const late = sumMetric(pages.flat(), "prometheus_tsdb_head_out_of_order_samples_appended_total") || 0;
  if (appended + late < 0.99 * REPLICATION_FACTOR * samples)
    throw new Error(`the ingesters stored ${appended + late} of ${REPLICATION_FACTOR * samples} samples`);
}
