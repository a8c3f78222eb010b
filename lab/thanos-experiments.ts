// Defines the experiments of `npm run measure -- thanos`. Most read bytes, CPU seconds and counters instead of wall
// time, so that other work on the machine has little effect on the results.

import {join} from "node:path";
import {setTimeout as sleep} from "node:timers/promises";
import {median, range, sum} from "d3-array";
import {measureBusyGateway} from "./gateway-experiment.js";
import type {LabWorkspace} from "./processes.js";
import {
  fetchMetrics,
  MB_PER_MIB,
  measureDirectoryBytes,
  readPeakMemoryMB,
  readProcessCpuSeconds,
  readProcessIo,
  readProcessMemory
} from "./readings.js";
import {measureIngesterMemory, measureReceiveRate} from "./receive-experiments.js";
import {measureReceiver} from "./receiver-experiment.js";
import {
  createClonedBucket,
  createFolder,
  generateMetrics,
  HOUR_MS,
  LARGEST_BLOCK_HOURS,
  listBlocks,
  listStorageFlags,
  queryRange,
  START_MS,
  startThanos,
  type ThanosLoad,
  type ThanosServer,
  waitForCompaction,
  waitForStores
} from "./thanos.js";

type Figures = Record<string, number>;

export const thanosExperiments = {
  store: (workspace, load) => measureStore(workspace, load, false),
  "full-label-store": (workspace, load) => measureStore(workspace, load, true),
  "lazy-gateway": (workspace, load) => measureBusyGateway(workspace, load, "lazy"),
  "eager-gateway": (workspace, load) => measureBusyGateway(workspace, load, "eager"),
  query: measureQuery,
  backlog: (workspace, load) => measureCompactor(workspace, load, 0),
  steady: (workspace, load) => measureCompactor(workspace, load, load.blocks - 2),
  wide: (workspace, load) => measureCompactor(workspace, load, 0),
  dedup: measureDeduplication,
  requests: measureRequests,
  "receive-memory": (workspace, load) => measureIngesterMemory(workspace, load, false),
  "receive-backlog": (workspace, load) => measureIngesterMemory(workspace, load, true),
  "receive-rate": measureReceiveRate,
  "receive-rate-v0.43": (workspace, load) => measureReceiveRate(workspace, load, "thanos-v0.43"),
  receiver: (workspace, load) => measureReceiver(workspace, load, 10),
  "unbatched-receiver": (workspace, load) => measureReceiver(workspace, load, 1)
} satisfies Record<string, (workspace: LabWorkspace, load: ThanosLoad) => Promise<Figures>>;

/** Measures an idle store gateway after it starts with an empty disk. */
async function measureStore(workspace: LabWorkspace, load: ThanosLoad, hasFullLabels: boolean): Promise<Figures> {
  const bucket = await createClonedBucket(workspace, load, hasFullLabels);
  const data = createFolder(workspace);
  const {pid} = await startThanos(workspace, "store", listStorageFlags(bucket, data));
  return {
    memoryMB: readProcessMemory(pid).rssMiB * MB_PER_MIB,
    heapMB: readProcessMemory(pid).anonymousMiB * MB_PER_MIB,
    diskMB: measureDirectoryBytes(data) / 1e6,
    startupCpuSeconds: readProcessCpuSeconds(pid).own
  };
}

const QUERY_REPETITIONS = 5;

/** Measures a range query that reads every sample in the bucket: its first peak in memory, and its median CPU time. */
async function measureQuery(workspace: LabWorkspace, load: ThanosLoad): Promise<Figures> {
  const bucket = await createClonedBucket(workspace, load);
  const store = await startThanos(workspace, "store", listStorageFlags(bucket, createFolder(workspace)));
  const querier = await startThanos(workspace, "query", [`--endpoint=${store.grpcAddress}`]);
  await waitForStores(workspace, querier, 1);

  const readings = [];
  for (const _ of range(QUERY_REPETITIONS)) {
    const querierBefore = readProcessCpuSeconds(querier.pid).own;
    const storeBefore = readProcessCpuSeconds(store.pid).own;
    const [count] = await queryRange(querier, 'count({job="kubelet"})', load.hours);
    if (count !== load.series * load.blocks) throw new Error(`the query read only ${count} series`);
    readings.push({
      querierMemoryMB: readPeakMemoryMB(querier.pid),
      storeMemoryMB: readPeakMemoryMB(store.pid),
      querierCpuSeconds: readProcessCpuSeconds(querier.pid).own - querierBefore,
      storeCpuSeconds: readProcessCpuSeconds(store.pid).own - storeBefore
    });
  }
  return {
    ...readings[0],
    querierCpuSeconds: median(readings, ({querierCpuSeconds}) => querierCpuSeconds) ?? Number.NaN,
    storeCpuSeconds: median(readings, ({storeCpuSeconds}) => storeCpuSeconds) ?? Number.NaN
  };
}

/** Measures one compactor pass, after an earlier pass has processed the first `processedBlocks` of each stream. */
async function measureCompactor(
  workspace: LabWorkspace,
  {streams, ...load}: ThanosLoad,
  processedBlocks: number
): Promise<Figures> {
  const bucket = createFolder(workspace);
  const data = createFolder(workspace);
  const concurrency = [`--compact.concurrency=${streams}`, `--downsample.concurrency=${streams}`];
  const uploadAndStart = async (first: number, blocks: number) => {
    const startMs = START_MS + first * load.hours * HOUR_MS;
    for (const stream of range(streams))
      await generateMetrics(workspace, {...load, bucket, blocks, startMs, labels: `{"stream": "${stream}"}`});
    return startThanos(workspace, "compact", [...listStorageFlags(bucket, data), ...concurrency, "--wait"]);
  };
  if (processedBlocks) {
    const earlier = await uploadAndStart(0, processedBlocks);
    await waitForCompaction(workspace, earlier);
    await earlier.stop();
  }

  const compactor = await uploadAndStart(processedBlocks, load.blocks - processedBlocks);
  const peaks = {scratchMB: 0, heapMB: 0};
  const timer = setInterval(() => {
    try {
      peaks.heapMB = Math.max(peaks.heapMB, readProcessMemory(compactor.pid).anonymousMiB * MB_PER_MIB);
      peaks.scratchMB = Math.max(peaks.scratchMB, measureDirectoryBytes(data) / 1e6);
    } catch (error) {
      // The compactor deletes files while they are being counted.
      if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
    }
  }, 100);
  await waitForCompaction(workspace, compactor).finally(() => clearInterval(timer));

  const uploads = listBlocks(bucket).filter(
    ({compaction, thanos}) => compaction.level > 1 || thanos.downsample.resolution
  );
  const uploadedMB = sum(uploads, ({ulid}) => measureDirectoryBytes(join(bucket, ulid))) / 1e6;
  const scratchWrittenMB = readProcessIo(compactor.pid).outputMB - uploadedMB;
  return {
    ...peaks,
    cpuSeconds: readProcessCpuSeconds(compactor.pid).own,
    ...(!processedBlocks && {uploadedMB, scratchWrittenMB}),
    ...measureLargestBlocks(bucket)
  };
}

/** Measures a compactor that merges the blocks of identical replicas, each of which is one stream. */
async function measureDeduplication(workspace: LabWorkspace, {streams, ...load}: ThanosLoad): Promise<Figures> {
  const bucket = createFolder(workspace);
  for (const replica of range(streams))
    await generateMetrics(workspace, {
      ...load,
      bucket,
      fullLabels: "true",
      labels: `{"site": "a", "replica": "${replica}"}`
    });

  const flags = ["--deduplication.replica-label=replica", "--deduplication.func=penalty", "--wait"];
  const compactor = await startThanos(workspace, "compact", [
    ...listStorageFlags(bucket, createFolder(workspace)),
    ...flags
  ]);
  await waitForCompaction(workspace, compactor);
  if (!listBlocks(bucket).some(({thanos}) => !thanos.labels.replica)) throw new Error("no blocks were merged");
  return {memoryMB: readPeakMemoryMB(compactor.pid)};
}

const blockFigureByResolutionMs: Record<number, string> = {
  0: "rawBlockMB",
  300000: "fiveMinuteBlockMB",
  3600000: "hourlyBlockMB"
};

/** Returns the size of a 14-day block at each resolution. */
function measureLargestBlocks(bucket: string): Figures {
  const largest = listBlocks(bucket).filter(
    ({minTime, maxTime}) => maxTime - minTime === LARGEST_BLOCK_HOURS * HOUR_MS
  );
  return Object.fromEntries(
    largest.map(({ulid, thanos}) => [
      blockFigureByResolutionMs[thanos.downsample.resolution],
      measureDirectoryBytes(join(bucket, ulid)) / 1e6
    ])
  );
}

/** Every default polling interval is shortened by this factor, so that an hour passes in a minute. */
const SPEEDUP = 60;

/** Counts the bucket requests of an idle compactor and store gateway in one simulated hour. */
async function measureRequests(workspace: LabWorkspace, load: ThanosLoad): Promise<Figures> {
  const bucket = await createClonedBucket(workspace, load);
  const countHourlyRequests = async (component: "store" | "compact", minutes: Figures, ...flags: string[]) => {
    const intervals = Object.entries(minutes).map(([flag, value]) => `--${flag}=${(value * 60) / SPEEDUP}s`);
    const storage = listStorageFlags(bucket, createFolder(workspace));
    const server = await startThanos(workspace, component, [...storage, ...intervals, ...flags]);
    await sleep(2_500, undefined, {signal: workspace.signal}); // Skip the requests at startup.
    const before = await countRequests(server);
    await sleep(HOUR_MS / SPEEDUP, undefined, {signal: workspace.signal});
    const after = await countRequests(server);
    return {[`${component}Reads`]: after.reads - before.reads, [`${component}Lists`]: after.lists - before.lists};
  };
  const compactorMinutes = {
    "wait-interval": 5,
    "compact.cleanup-interval": 5,
    "compact.progress-interval": 5,
    "block-viewer.global.sync-block-interval": 1
  };
  const [compactor, store] = await Promise.all([
    countHourlyRequests("compact", compactorMinutes, "--wait"),
    countHourlyRequests("store", {"sync-block-duration": 15})
  ]);
  return {...compactor, ...store};
}

async function countRequests({url}: ThanosServer): Promise<{reads: number; lists: number}> {
  const counters = (await fetchMetrics(url)).filter(({name}) => name === "thanos_objstore_bucket_operations_total");
  const count = (operation: RegExp) =>
    sum(counters, ({labels, value}) => (operation.test(labels.operation ?? "") ? value : 0));
  return {reads: count(/get|exists|attributes/), lists: count(/iter/)};
}
