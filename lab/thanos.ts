// Runs Thanos components on 127.0.0.1 against a bucket in a local directory, and fills that bucket with blocks.

import {execFile} from "node:child_process";
import {linkSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {promisify} from "node:util";
import {buildGoProgram} from "./go-programs.js";
import {type LabWorkspace, reserveFreePort, type ServerProcess, startServer, waitUntil} from "./processes.js";
import {fetchMetrics, sumMetric} from "./readings.js";

export const HOUR_MS = 3_600_000;
/** The compactor's largest blocks span 14 days. */
export const LARGEST_BLOCK_HOURS = 336;

/** Synthetic data starts 28 to 42 days ago, on the boundary of a 14-day block. */
export const START_MS = (Math.floor(Date.now() / HOUR_MS / LARGEST_BLOCK_HOURS) - 2) * LARGEST_BLOCK_HOURS * HOUR_MS;

/** The synthetic data of one run. `series` and `blocks` are per stream, and `hours` is the span of a block. */
export interface ThanosLoad {
  readonly series: number;
  readonly blocks: number;
  readonly hours: number;
  readonly intervalSeconds: number;
  readonly churnPerDay: number;
  /** The compactor's concurrency equals the number of streams. */
  readonly streams: number;
}

/** Runs synthetic-metrics.go with the options that the synthetic-*.go files define, and returns its output. */
export async function generateMetrics(
  {signal}: LabWorkspace,
  options: Readonly<Record<string, string | number>>
): Promise<string> {
  const flags = Object.entries({startMs: START_MS, ...options}).map(([name, value]) => `-${name}=${value}`);
  return (await promisify(execFile)(await buildGoProgram("synthetic-metrics"), flags, {signal})).stdout;
}

export function createFolder({folder}: LabWorkspace): string {
  return mkdtempSync(join(folder, "thanos-"));
}

export function formatBucketConfig(directory: string): string {
  return JSON.stringify({type: "FILESYSTEM", config: {directory}});
}

export function listStorageFlags(bucket: string, data: string): string[] {
  return [`--objstore.config=${formatBucketConfig(bucket)}`, `--data-dir=${data}`];
}

interface BlockMeta {
  readonly ulid: string;
  readonly minTime: number;
  readonly maxTime: number;
  readonly stats: {readonly numSamples: number};
  readonly compaction: {readonly level: number};
  readonly thanos: {readonly labels: Record<string, string>; readonly downsample: {readonly resolution: number}};
}

export function listBlocks(bucket: string): BlockMeta[] {
  const ids = readdirSync(bucket).filter((name) => /^\w{26}$/.test(name));
  return ids.map((id) => JSON.parse(readFileSync(join(bucket, id, "meta.json"), "utf8")));
}

/** Hard-links a bucket's only block until there are `count` blocks, each in its own stream. */
function cloneBlock(bucket: string, count: number): void {
  const [meta] = listBlocks(bucket);
  if (!meta) throw new Error(`${bucket} has no block to clone`);
  for (let copy = 1; copy < count; copy++) {
    const ulid = meta.ulid.slice(0, 16) + String(copy).padStart(10, "0");
    mkdirSync(join(bucket, ulid, "chunks"), {recursive: true});
    for (const file of ["index", "chunks/000001"]) linkSync(join(bucket, meta.ulid, file), join(bucket, ulid, file));
    const thanos = {...meta.thanos, labels: {stream: String(copy)}};
    const cloned = {...meta, ulid, compaction: {level: 1, sources: [ulid]}, thanos};
    writeFileSync(join(bucket, ulid, "meta.json"), JSON.stringify(cloned));
  }
}

/** Creates a bucket in which every block is a copy of the same block, and returns its directory. */
export async function createClonedBucket(
  workspace: LabWorkspace,
  {blocks, streams, ...block}: ThanosLoad,
  hasFullLabels = false
): Promise<string> {
  const bucket = createFolder(workspace);
  await generateMetrics(workspace, {...block, bucket, fullLabels: String(hasFullLabels)});
  cloneBlock(bucket, blocks * streams);
  return bucket;
}

export type ThanosRelease = "thanos" | "thanos-v0.43";

export interface ThanosServer extends ServerProcess {
  readonly url: string;
  readonly grpcAddress: string;
  /** The base URL for remote write, which only Thanos Receive serves. */
  readonly writeUrl: string;
}

/** Starts a Thanos component on free ports, and waits until it is ready. */
export async function startThanos(
  workspace: LabWorkspace,
  component: "receive" | "store" | "query" | "query-frontend" | "compact",
  flags: readonly string[],
  release: ThanosRelease = "thanos"
): Promise<ThanosServer> {
  const port = await reserveFreePort();
  const url = `http://127.0.0.1:${port}`;
  const grpcAddress = `127.0.0.1:${await reserveFreePort()}`;
  const args = [component, ...flags, `--http-address=127.0.0.1:${port}`];
  const writeAddress = `127.0.0.1:${await reserveFreePort()}`;
  if (component !== "compact" && component !== "query-frontend") args.push(`--grpc-address=${grpcAddress}`);
  if (component === "receive")
    args.push(
      `--remote-write.address=${writeAddress}`,
      `--receive.capnproto-address=127.0.0.1:${await reserveFreePort()}`
    );

  const program = await buildGoProgram(release);
  const server = await startServer(workspace, program, args, `${url}/-/ready`, {name: `${component}-${port}`});
  return Object.assign(server, {url, grpcAddress, writeUrl: `http://${writeAddress}`});
}

/** Waits until a compactor has finished its first pass over the bucket. Rejects if it halts. */
export async function waitForCompaction({signal}: LabWorkspace, {url}: ThanosServer): Promise<void> {
  await waitUntil(async () => {
    const metrics = await fetchMetrics(url);
    if (sumMetric(metrics, "thanos_compact_halted")) throw new Error("the compactor halted");
    return sumMetric(metrics, "thanos_compact_iterations_total") >= 1;
  }, signal);
}

/** Waits until a querier is connected to a number of stores. */
export async function waitForStores({signal}: LabWorkspace, {url}: ThanosServer, count: number): Promise<void> {
  const countStores = async () => sumMetric(await fetchMetrics(url), "thanos_store_nodes_grpc_connections");
  await waitUntil(async () => (await countStores()) >= count, signal);
}

/** Evaluates a query at 250 steps from the start of the synthetic data, and returns each series' last value. */
export async function queryRange({url}: ThanosServer, query: string, hours: number): Promise<number[]> {
  const start = START_MS / 1_000;
  const range = `start=${start}&end=${start + hours * 3_600}&step=${(hours * 3_600) / 250}`;
  const response = await fetch(`${url}/api/v1/query_range?query=${encodeURIComponent(query)}&${range}`);
  if (!response.ok) throw new Error(`${query} failed: ${await response.text()}`);
  const {data} = (await response.json()) as {data: {result: {values: [number, string][]}[]}};
  return data.result.map(({values}) => Number(values.at(-1)?.[1]));
}
