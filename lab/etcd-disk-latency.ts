// Measures how a slower disk affects a three-member etcd cluster: `npm run measure -- etcd-disk`.

import {spawnSync} from "node:child_process";
import {existsSync, readFileSync, writeFileSync} from "node:fs";
import {tmpdir} from "node:os";
import {setTimeout as sleep} from "node:timers/promises";
import {csvFormat, csvParse, quantile, randomExponential, randomLcg, range, sort} from "d3";
import {loadBuiltInTables} from "../src/data/tables.js";
import {listProviderObjectKinds} from "../src/lib/model/base/context.js";
import {type EtcdCluster, startSlowDiskEtcd} from "./etcd-cluster.js";
import {buildGoProgram} from "./go-programs.js";
import {type LabWorkspace, runInWorkspace} from "./processes.js";
import {describeMachine, readProgramVersion} from "./readings.js";
import {
  createRandomTextGenerator,
  generateCustomResources,
  generateResourceJson,
  type SyntheticCustomResource
} from "./synthetic-fleet.js";

const TABLE = "data/measurements/etcd-disk-latency.csv";
const DELAYS_MS = [1, 2, 5, 10, 15, 25, 50, 100, 250, 500, 1_000];
const CLUSTERS = 100;
const TIMEOUT_MINUTES = 10;

/** A load either offers a fixed average write rate, or keeps a number of writers busy to find their highest rate. */
export type EtcdWriteLoad = {readonly seconds: number} & ({readonly rate: number} | {readonly writers: number});

/**
 * The rates span a large management cluster's upgrade and more. The writer counts are a single client, the default
 * concurrency of one Cluster API controller, and kube-apiserver's default limit on concurrent mutating requests.
 */
const LOADS: readonly EtcdWriteLoad[] = [
  {rate: 25, seconds: 20},
  {rate: 100, seconds: 10},
  {rate: 500, seconds: 10},
  {writers: 1, seconds: 6},
  {writers: 10, seconds: 6},
  {writers: 200, seconds: 10}
];

/** The result of one load at one disk latency. */
export interface EtcdDiskLatencyResult {
  readonly id: string;
  readonly delayMs: number;
  readonly offeredPerSecond: number | null;
  readonly writers: number | null;
  /** The mean duration of a write-ahead log flush as etcd measured it, which confirms the delay. */
  readonly walFsyncMeanMs: number;
  readonly writes: number;
  readonly failedWrites: number;
  readonly meanBytes: number;
  readonly writesPerSecond: number;
  readonly writeP50Ms: number;
  readonly writeP99Ms: number;
  readonly leaderChanges: number;
}

/** Measures the given delays in ms, or all of them, and replaces their rows in the table. */
export async function measureEtcdDiskLatency(args: readonly string[], report: (line: string) => void): Promise<void> {
  const invalid = args.find((arg) => !(Number(arg) >= 1 && Number(arg) <= 2_000));
  if (invalid !== undefined) throw new Error(`a delay must be 1 to 2000 ms, such as 15, got "${invalid}"`);
  if (spawnSync("strace", ["-V"]).error)
    throw new Error("strace is missing: apt-get install strace (as root, on Debian)");

  const program = await buildGoProgram("etcd", {report});
  // With the data in memory, the injected delay is the disk's whole latency.
  process.env.TMPDIR = "/dev/shm";
  const provenance = {
    date: new Date().toISOString().slice(0, 10),
    version: readProgramVersion(program),
    machine: describeMachine(tmpdir()),
    source: "headroom-measured",
    section: "npm run measure -- etcd-disk",
    kind: "measured"
  };

  for (const delayMs of args.length ? args.map(Number) : DELAYS_MS) {
    const results = await runInWorkspace(TIMEOUT_MINUTES, (workspace) =>
      measureDelay(workspace, program, delayMs, LOADS)
    );
    for (const {id, writesPerSecond, writeP99Ms, leaderChanges} of results)
      report(`${id}: ${writesPerSecond} writes/s, p99 ${writeP99Ms} ms, ${leaderChanges} leader changes`);

    const existing = existsSync(TABLE) ? csvParse(readFileSync(TABLE, "utf8")) : [];
    const kept = existing.filter((row) => Number(row.delayMs) !== delayMs);
    const rows: Record<string, unknown>[] = [...kept, ...results.map((result) => ({...result, ...provenance}))];
    writeFileSync(TABLE, `${csvFormat(sort(rows, (row) => Number(row.delayMs)))}\n`);
  }
}

/** Starts a new cluster with one disk latency, and applies each load in turn. */
async function measureDelay(
  workspace: LabWorkspace,
  program: string,
  delayMs: number,
  loads: readonly EtcdWriteLoad[]
): Promise<EtcdDiskLatencyResult[]> {
  const kinds = listProviderObjectKinds((await loadBuiltInTables()).catalog, "nutanix");
  const resources = generateCustomResources(kinds, CLUSTERS);
  const cluster = await startSlowDiskEtcd(workspace, program, delayMs);
  await applyLoad(cluster, resources, {writers: 10, seconds: 2}); // Warm up the connections and the client.

  const results: EtcdDiskLatencyResult[] = [];
  for (const load of loads) {
    const leaderChangesBefore = await cluster.countLeaderChanges();
    const flushesBefore = await cluster.readWalFlushes();
    const writes = await applyLoad(cluster, resources, load);
    const flushes = await cluster.readWalFlushes();

    results.push({
      id: "rate" in load ? `${delayMs}ms-rate-${load.rate}` : `${delayMs}ms-writers-${load.writers}`,
      delayMs,
      offeredPerSecond: "rate" in load ? load.rate : null,
      writers: "writers" in load ? load.writers : null,
      walFsyncMeanMs: round(
        (1_000 * (flushes.seconds - flushesBefore.seconds)) / (flushes.count - flushesBefore.count)
      ),
      ...writes,
      leaderChanges: (await cluster.countLeaderChanges()) - leaderChangesBefore
    });
  }
  return results;
}

/** Writes randomly chosen Cluster API objects. A rejected write counts toward the latency but not toward the rate. */
async function applyLoad(cluster: EtcdCluster, resources: readonly SyntheticCustomResource[], load: EtcdWriteLoad) {
  const random = randomLcg(1);
  const text = createRandomTextGenerator(1);
  const latenciesMs: number[] = [];
  let failedWrites = 0;
  let bytes = 0;

  const write = async (dueAt: number) => {
    const resource = resources[Math.floor(random() * resources.length)] as SyntheticCustomResource;
    if (!(await cluster.put(resource.key, generateResourceJson(resource, text)))) failedWrites++;
    latenciesMs.push(performance.now() - dueAt);
    bytes += resource.bytes;
  };

  const start = performance.now();
  const end = start + load.seconds * 1_000;
  if ("writers" in load) {
    const keepWriting = async () => {
      while (performance.now() < end) await write(performance.now());
    };
    await Promise.all(range(load.writers).map(keepWriting));
  } else {
    // Writes arrive independently of each other, and latency counts from when a write was due, so a stall is not hidden.
    const nextGapMs = randomExponential.source(random)(load.rate / 1_000);
    const pending: Promise<void>[] = [];
    for (let dueAt = start; dueAt < end; dueAt += nextGapMs()) {
      if (dueAt > performance.now()) await sleep(dueAt - performance.now());
      pending.push(write(Math.min(dueAt, performance.now())));
    }
    await Promise.all(pending);
  }

  const writes = latenciesMs.length;
  return {
    writes,
    failedWrites,
    meanBytes: Math.round(bytes / writes),
    writesPerSecond: round((1_000 * (writes - failedWrites)) / (performance.now() - start)),
    writeP50Ms: round(quantile(latenciesMs, 0.5) ?? Number.NaN),
    writeP99Ms: round(quantile(latenciesMs, 0.99) ?? Number.NaN)
  };
}

function round(value: number): number {
  return Number(value.toFixed(1));
}
