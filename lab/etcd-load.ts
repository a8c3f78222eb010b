// Loads etcd with the custom resources of increasingly large fleets, and measures it: `npm run measure -- etcd`.

import {setTimeout as sleep} from "node:timers/promises";
import {quantile, sum} from "d3";
import type {z} from "zod";
import {loadBuiltInTables} from "../src/data/tables.js";
import type {etcdLoadRowSchema} from "../src/evidence/lab-schemas.js";
import {listProviderObjectKinds} from "../src/lib/model/base/context.js";
import {type EtcdClient, startEtcd} from "./etcd.js";
import {forEachConcurrently, type LabWorkspace} from "./processes.js";
import {fetchMetrics, histogramQuantile, readProcessMemory} from "./readings.js";
import {
  countClustersForTarget,
  createRandomTextGenerator,
  generateCustomResources,
  generateResourceJson,
  type SyntheticCustomResource
} from "./synthetic-fleet.js";

const RESOURCE_COUNTS = [10_000, 20_000, 40_000, 80_000];
/** Every Machine is rewritten this many times before compaction. */
const UPDATE_ROUNDS = 2;
const CONNECTIONS = 32;
/** This delay exceeds etcd's batch commit interval, which is 100 ms by default. */
const COMMIT_MS = 200;
const SETTLING_COMMITS = 10;

type EtcdLoadColumns = Omit<
  z.infer<typeof etcdLoadRowSchema>,
  "date" | "version" | "machine" | "source" | "section" | "kind"
>;

/** One load step produces these database sizes, memory readings and latencies. */
export type EtcdLoadResult = {[Column in keyof EtcdLoadColumns]: NonNullable<EtcdLoadColumns[Column]>};

/** Loads a new etcd for each fleet size, and measures it after the load, after updates, and after defragmentation. */
export async function measureEtcd(workspace: LabWorkspace, report: (line: string) => void): Promise<EtcdLoadResult[]> {
  const kinds = listProviderObjectKinds((await loadBuiltInTables()).catalog, "nutanix");
  const resourcesPerCluster = generateCustomResources(kinds, 1).length;
  const rows: EtcdLoadResult[] = [];
  for (const target of RESOURCE_COUNTS) {
    const clusters = countClustersForTarget(target, resourcesPerCluster);
    report(`etcd: ${target} custom resources of ${clusters} clusters`);
    rows.push(await measureStep(workspace, `etcd-${target}`, generateCustomResources(kinds, clusters)));
  }
  return rows;
}

async function measureStep(
  workspace: LabWorkspace,
  id: string,
  resources: readonly SyntheticCustomResource[]
): Promise<EtcdLoadResult> {
  const {client, pid, address, stop} = await startEtcd(workspace, id, CONNECTIONS);
  const writer = createWriter(client);
  const sizes = await writeAndCompact(client, writer, resources);
  const {rssMiB, anonymousMiB, peakMiB} = readProcessMemory(pid);
  const latencies = {...writer.figures(), ...(await readDiskLatencies(address))};

  await client.defragment();
  const defragmented = await readSettledSize(client);
  await stop();

  return {
    id,
    resources: resources.length,
    clusters: resources.filter(({type}) => type === "Cluster").length,
    valueMB: megabytes(sum(resources, ({bytes}) => bytes)),
    keyMB: megabytes(sum(resources, ({key}) => key.length)),
    ...sizes,
    defragmentedMB: megabytes(defragmented.total),
    rssMiB: Math.round(rssMiB),
    anonymousMiB: Math.round(anonymousMiB),
    peakMiB: Math.round(peakMiB),
    ...latencies
  };
}

async function writeAndCompact(client: EtcdClient, writer: EtcdWriter, resources: readonly SyntheticCustomResource[]) {
  await writer.write(resources, 0);
  const loaded = await readSettledSize(client);
  const machines = resources.filter(({type}) => type === "Machine");
  for (let wave = 1; wave <= UPDATE_ROUNDS; wave++) await writer.write(machines, wave / 10);
  const updated = await readSettledSize(client);
  await client.compact(writer.revision());
  const compacted = await readSettledSize(client);
  return {
    loadedMB: megabytes(loaded.total),
    loadedInUseMB: megabytes(loaded.inUse),
    wavesMB: megabytes(updated.total),
    compactedMB: megabytes(compacted.total),
    compactedInUseMB: megabytes(compacted.inUse)
  };
}

/** A writer stores objects over many concurrent connections, and records the latency of each write. */
interface EtcdWriter {
  /** Writes every object once. A different seed produces different values. */
  readonly write: (resources: readonly SyntheticCustomResource[], seed: number) => Promise<void>;
  /** Returns the latest revision that was written. */
  readonly revision: () => string;
  readonly figures: () => {puts: number; putsPerSecond: number; putP50Ms: number; putP99Ms: number};
}

function createWriter(client: EtcdClient): EtcdWriter {
  const latenciesMs: number[] = [];
  let seconds = 0;
  let latest = "0";
  const percentile = (share: number) => Number((quantile(latenciesMs, share) ?? Number.NaN).toFixed(2));
  return {
    write: async (resources, seed) => {
      const text = createRandomTextGenerator(seed);
      const began = performance.now();
      await forEachConcurrently(resources, CONNECTIONS, async (resource) => {
        const value = generateResourceJson(resource, text);
        const start = performance.now();
        const revision = await client.put(resource.key, value);
        latenciesMs.push(performance.now() - start);
        if (Number(revision) > Number(latest)) latest = revision;
      });
      seconds += (performance.now() - began) / 1_000;
    },
    revision: () => latest,
    figures: () => ({
      puts: latenciesMs.length,
      putsPerSecond: Math.round(latenciesMs.length / seconds),
      putP50Ms: percentile(0.5),
      putP99Ms: percentile(0.99)
    })
  };
}

/**
 * Returns the database size after pending commits. A freed page counts as in use until later commits, so this first
 * makes a few small writes, as lease renewals constantly do in a real cluster.
 */
async function readSettledSize(client: EtcdClient): Promise<{total: number; inUse: number}> {
  for (let commit = 0; commit < SETTLING_COMMITS; commit++) {
    await client.put("/registry/leases/settle", String(commit));
    await sleep(COMMIT_MS);
  }
  return client.size();
}

/** Reads etcd's own p99 disk latencies since it started. */
async function readDiskLatencies(address: string) {
  const samples = await fetchMetrics(address);
  const p99Ms = (name: string) => Number((1_000 * histogramQuantile(samples, name, 0.99)).toFixed(2));
  return {
    walFsyncP99Ms: p99Ms("etcd_disk_wal_fsync_duration_seconds"),
    backendCommitP99Ms: p99Ms("etcd_disk_backend_commit_duration_seconds")
  };
}

function megabytes(bytes: number): number {
  return Number((bytes / 1e6).toFixed(2));
}
