// Measures the bytes and operations that reach etcd's disk at the write rates of a management cluster.

import {execFileSync} from "node:child_process";
import {mkdirSync, readFileSync} from "node:fs";
import {basename, join} from "node:path";
import {setTimeout as sleep} from "node:timers/promises";
import {randomExponential, randomInt, randomLcg, range} from "d3";
import {type EtcdClient, startEtcd} from "./etcd.js";
import type {Experiment} from "./experiment.js";
import {buildGoProgram, describeVersions} from "./go-programs.js";
import {forEachConcurrently, type LabWorkspace} from "./processes.js";
import {fetchMetrics, sumMetric} from "./readings.js";
import {createRandomTextGenerator} from "./synthetic-fleet.js";

interface EtcdWritesLoad {
  readonly offeredPerSecond: number;
  readonly valueBytes: number;
}

const KEYS = 3_000;
const CONNECTIONS = 32;
const SECONDS = 30;
const SECTOR_BYTES = 512;

export const etcdWritesExperiment: Experiment<EtcdWritesLoad> = {
  name: "etcd-writes",
  programs: ["etcd"],
  readVersions: () => describeVersions(["etcd"]),
  runs: {
    "rate-5": ["fit", {offeredPerSecond: 5, valueBytes: 3_000}],
    "rate-10": ["held-out", {offeredPerSecond: 10, valueBytes: 3_000}],
    "rate-25": ["fit", {offeredPerSecond: 25, valueBytes: 3_000}],
    "rate-50": ["held-out", {offeredPerSecond: 50, valueBytes: 3_000}],
    "rate-100": ["fit", {offeredPerSecond: 100, valueBytes: 3_000}],
    "rate-300": ["held-out", {offeredPerSecond: 300, valueBytes: 3_000}],
    leases: ["held-out", {offeredPerSecond: 25, valueBytes: 700}]
  },
  measure: measureDiskWrites
};

async function measureDiskWrites(workspace: LabWorkspace, load: EtcdWritesLoad): Promise<Record<string, number>> {
  const {folder, readCounters} = mountDisk(workspace);
  const {client, address} = await startEtcd({...workspace, folder}, "etcd", CONNECTIONS, await buildGoProgram("etcd"));
  const text = createRandomTextGenerator(1);
  const write = (key: number) => client.put(`/registry/objects/${key}`, text(load.valueBytes));
  await fillAndCompact(client, write);

  const read = async () => {
    execFileSync("sync", ["--file-system", folder]);
    const samples = await fetchMetrics(address);
    return {
      ...readCounters(),
      writes: sumMetric(samples, "etcd_mvcc_put_total"),
      walSyncs: sumMetric(samples, "etcd_disk_wal_fsync_duration_seconds_count"),
      commits: sumMetric(samples, "etcd_disk_backend_commit_duration_seconds_count"),
      seconds: performance.now() / 1_000
    };
  };
  const before = await read();
  await writeAtRandomTimes(load.offeredPerSecond, write);
  const after = await read();

  const rate = (key: keyof typeof after) => (after[key] - before[key]) / (after.seconds - before.seconds);
  return {
    writesPerSecond: rate("writes"),
    walSyncsPerSecond: rate("walSyncs"),
    commitsPerSecond: rate("commits"),
    diskIops: rate("operations"),
    flushesPerSecond: rate("flushes"),
    diskKBps: rate("bytes") / 1_000
  };
}

/** Leaves the database with free pages to reuse, as the API server's regular compactions do. */
async function fillAndCompact(client: EtcdClient, write: (key: number) => Promise<string>): Promise<void> {
  await forEachConcurrently(range(3 * KEYS), CONNECTIONS, async (index) => void (await write(index % KEYS)));
  await client.compact(await write(0));
}

/** Rewrites random keys. The writes arrive independently of each other, like those of separate controllers. */
async function writeAtRandomTimes(perSecond: number, write: (key: number) => Promise<string>): Promise<void> {
  const random = randomLcg(1);
  const nextKey = randomInt.source(random)(KEYS);
  const nextGapMs = randomExponential.source(random)(perSecond / 1_000);
  const start = performance.now();
  const pending: Promise<string>[] = [];
  for (let dueAt = start; dueAt < start + SECONDS * 1_000; dueAt += nextGapMs()) {
    const waitMs = dueAt - performance.now();
    if (waitMs > 0) await sleep(waitMs);
    pending.push(write(nextKey()));
  }
  await Promise.all(pending);
}

/**
 * Mounts a new ext4 file system on a loop device, whose counters include the journal and nothing that another process
 * writes. This requires root.
 */
function mountDisk(workspace: LabWorkspace) {
  if (process.getuid?.() !== 0) throw new Error("etcd-writes mounts a file system of its own, so run it as root");

  const image = join(workspace.folder, "disk.img");
  const folder = join(workspace.folder, "disk");
  mkdirSync(folder);
  // By default, the kernel would initialize the file system in the background, during the measurement.
  execFileSync("mkfs.ext4", ["-q", "-b", "4096", "-E", "lazy_itable_init=0,lazy_journal_init=0", image, "1G"]);
  execFileSync("mount", ["-o", "loop", image, folder]);
  workspace.onClose(async () => void execFileSync("umount", [folder]));
  const device = execFileSync("findmnt", ["-n", "-o", "SOURCE", folder], {encoding: "utf8"}).trim();

  // See Documentation/block/stat.rst in Linux.
  const readCounters = () => {
    const stat = readFileSync(`/sys/block/${basename(device)}/stat`, "utf8");
    const fields = stat.trim().split(/\s+/);
    return {operations: Number(fields[4]), bytes: Number(fields[6]) * SECTOR_BYTES, flushes: Number(fields[15])};
  };
  return {folder, readCounters};
}
