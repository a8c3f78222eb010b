// Measures Prometheus as it scrapes the series of increasingly large fleets: `npm run measure -- prometheus`.

import {once} from "node:events";
import {mkdirSync, readdirSync, readFileSync, writeFileSync} from "node:fs";
import {createServer} from "node:http";
import type {AddressInfo} from "node:net";
import {join} from "node:path";
import {setTimeout as sleep} from "node:timers/promises";
import {max, mean, median, pairs, sum} from "d3";
import {z} from "zod";
import {readDataFile} from "../src/data/read-data.js";
import type {prometheusLoadRowSchema} from "../src/evidence/lab-schemas.js";
import {prometheusSeriesPerObjectRowSchema} from "../src/lib/inputs/catalog/demand-schemas.js";
import {parseDataTable} from "../src/lib/inputs/catalog/read-table.js";
import {type LabWorkspace, reserveFreePort, startServer} from "./processes.js";
import {fetchMetrics, measureDirectoryBytes, readProcessMemory, sumMetric} from "./readings.js";
import {
  countClustersForTarget,
  expandRowsForCluster,
  flipConditionValues,
  generateMetricsPage,
  type SyntheticMetricsPage
} from "./synthetic-fleet.js";

/** 240 samples fill two chunks per series, like two hours at a 30 s interval. Larger fleets get fewer scrapes. */
const STEPS = [
  {target: 100_000, intervalSeconds: 1, scrapes: 240},
  {target: 300_000, intervalSeconds: 2, scrapes: 120},
  {target: 1_000_000, intervalSeconds: 6, scrapes: 60}
];
type Step = (typeof STEPS)[number];

/** This fraction of the series changes its value between scrapes. */
const CHANGING_SERIES_SHARE = 0.01;
const IDLE_MS = 10_000;
/** Memory is read at this interval, and the result is the median of the last `LAST_SAMPLES` readings. */
const SAMPLE_MS = 1_000;
const LAST_SAMPLES = 60;

/** One load step produces these series counts, memory readings and storage sizes. */
export type PrometheusLoadResult = Omit<
  z.infer<typeof prometheusLoadRowSchema>,
  "date" | "version" | "machine" | "source" | "section" | "kind"
>;

/**
 * Starts a new Prometheus for each fleet size, and measures it as it scrapes synthetic series without queries or rules.
 */
export async function measurePrometheus(
  workspace: LabWorkspace,
  report: (line: string) => void
): Promise<PrometheusLoadResult[]> {
  const table = parseDataTable(
    "demand/series-per-object.csv",
    readDataFile("demand/series-per-object.csv"),
    prometheusSeriesPerObjectRowSchema
  );
  const seriesPerCluster = sum(expandRowsForCluster(table, 0), ({row}) => row.series);
  const rows: PrometheusLoadResult[] = [];
  for (const step of STEPS) {
    const clusters = countClustersForTarget(step.target, seriesPerCluster);
    report(`prometheus: ${step.target} series of ${clusters} clusters, ${step.scrapes} scrapes`);
    rows.push(await measureStep(workspace, step, clusters, generateMetricsPage(table, clusters)));
  }
  return rows;
}

async function measureStep(
  workspace: LabWorkspace,
  step: Step,
  clusters: number,
  page: SyntheticMetricsPage
): Promise<PrometheusLoadResult> {
  const {target, intervalSeconds} = step;
  const id = `prometheus-${target}`;
  const server = await servePage(workspace);
  const {pid, address, data, stop} = await startPrometheus(workspace, id, intervalSeconds, server.port);
  await sleep(IDLE_MS, undefined, {signal: workspace.signal});
  const idleMiB = Math.round(readProcessMemory(pid).rssMiB);

  server.show(page);
  const readings = await waitForScrapes(workspace, step, server, pid);
  const selfMetrics = await readSelfMetrics(address, intervalSeconds * 1_000);
  const memory = {idleMiB, rssMiB: Math.round(median(readings.slice(-LAST_SAMPLES)) ?? Number.NaN)};
  const peakMiB = Math.round(readProcessMemory(pid).peakMiB);
  const walMB = toFourDigits(measureDirectoryBytes(join(data, "wal")) / 1e6);
  const block = await writeHeadBlock(address, data);

  await stop();
  await server.stop();
  return {
    id,
    clusters,
    intervalSeconds,
    pageMB: toFourDigits(page.body.length / 1e6),
    ...selfMetrics,
    ...memory,
    peakMiB,
    walMB,
    ...block
  };
}

/** This local server provides the metrics page that Prometheus scrapes. The page is empty until `show()` is called. */
interface PageServer {
  readonly port: number;
  /** Returns how many times the full page has been scraped. */
  readonly scrapes: () => number;
  /** Starts serving a page, and changes some of its values after every scrape. */
  readonly show: (page: SyntheticMetricsPage) => void;
  readonly stop: () => Promise<void>;
}

async function servePage({onClose: atEnd}: LabWorkspace): Promise<PageServer> {
  let currentPage: SyntheticMetricsPage | undefined;
  let scrapes = 0;
  const server = createServer((_, response) => {
    response.setHeader("content-type", "text/plain; version=0.0.4");
    const page = currentPage;
    response.end(page?.body ?? "");
    if (!page) return;
    // Wait until the response is sent, because the page's buffer is not copied.
    response.on("finish", () => flipConditionValues(page, CHANGING_SERIES_SHARE));
    scrapes++;
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const stop = async () => {
    server.closeAllConnections();
    server.close();
  };
  atEnd(stop);
  const show = (page: SyntheticMetricsPage) => {
    currentPage = page;
  };
  return {port: (server.address() as AddressInfo).port, scrapes: () => scrapes, show, stop};
}

/**
 * Prometheus treats a scrape as on time if it is at most this late. A busy machine misses the default of 2 ms, which
 * makes every sample two bytes larger than on a Prometheus with a dedicated CPU.
 */
const TOLERANCE = "9ms";

/** Starts an empty Prometheus that scrapes only the given port. `data` in the result is its storage directory. */
async function startPrometheus(workspace: LabWorkspace, name: string, intervalSeconds: number, page: number) {
  const folder = join(workspace.folder, name);
  const config = join(folder, "prometheus.yml");
  const data = join(folder, "data");
  const interval = `${intervalSeconds}s`;
  const job = {job_name: "kube-state-metrics", static_configs: [{targets: [`127.0.0.1:${page}`]}]};
  const settings = {global: {scrape_interval: interval, scrape_timeout: interval}, scrape_configs: [job]};
  mkdirSync(folder);
  writeFileSync(config, JSON.stringify(settings)); // JSON is YAML

  const listen = `127.0.0.1:${await reserveFreePort()}`;
  const args = [
    `--config.file=${config}`,
    `--storage.tsdb.path=${data}`,
    `--web.listen-address=${listen}`,
    "--web.enable-admin-api",
    `--scrape.timestamp-tolerance=${TOLERANCE}`,
    "--log.level=warn"
  ];
  const server = await startServer(workspace, "prometheus", args, `http://${listen}/-/ready`);
  return {...server, address: `http://${listen}`, data};
}

/** Waits for the step's scrapes, allowing 25% extra time, and returns the memory readings in MiB taken meanwhile. */
async function waitForScrapes({signal}: LabWorkspace, step: Step, server: PageServer, pid: number): Promise<number[]> {
  const readings: number[] = [];
  const end = Date.now() + 1.25 * step.scrapes * step.intervalSeconds * 1_000;
  while (server.scrapes() < step.scrapes && Date.now() < end) {
    await sleep(SAMPLE_MS, undefined, {signal});
    readings.push(readProcessMemory(pid).rssMiB);
  }
  await sleep(step.intervalSeconds * 500, undefined, {signal}); // Let Prometheus store the last scrape.
  return readings;
}

/** Reads the metrics that Prometheus reports about itself. */
async function readSelfMetrics(address: string, intervalMs: number) {
  const metrics = await fetchMetrics(address);
  const mebibytes = (name: string) => Math.round(sumMetric(metrics, name) / 2 ** 20);
  const scrapes = await queryScrapes(address);
  const seconds = scrapes.map((scrape) => scrape.seconds);
  return {
    series: sumMetric(metrics, "prometheus_tsdb_head_series"),
    samples: sumMetric(metrics, "prometheus_tsdb_head_samples_appended_total"),
    scrapes: scrapes.length,
    evenShare: toFourDigits(
      mean(pairs(scrapes), ([before, after]) => Number(after.at - before.at === intervalMs)) ?? 0
    ),
    scrapeP50Seconds: toFourDigits(median(seconds) ?? Number.NaN),
    scrapeMaxSeconds: toFourDigits(max(seconds) ?? Number.NaN),
    heapInUseMiB: mebibytes("go_memstats_heap_inuse_bytes"),
    nextGcMiB: mebibytes("go_memstats_next_gc_bytes"),
    cpuSeconds: Math.round(sumMetric(metrics, "process_cpu_seconds_total"))
  };
}

const matrixResponseSchema = z.object({
  data: z.object({result: z.tuple([z.object({values: z.array(z.tuple([z.number(), z.coerce.number()]))})])})
});

/** Returns the timestamp in ms and the duration of each scrape, ignoring the very short scrapes of the empty page. */
async function queryScrapes(address: string): Promise<{at: number; seconds: number}[]> {
  const query = encodeURIComponent('scrape_duration_seconds{job="kube-state-metrics"}[1h]');
  const response = await fetch(`${address}/api/v1/query?query=${query}`);
  const [{values}] = matrixResponseSchema.parse(await response.json()).data.result;
  const scrapes = values.map(([at, seconds]) => ({at: Math.round(at * 1_000), seconds}));
  return scrapes.filter(({seconds}) => seconds > 0.01);
}

const snapshotResponseSchema = z.object({data: z.object({name: z.string()})});
const blockMetaSchema = z.object({stats: z.object({numSamples: z.number(), numChunks: z.number()})});

/**
 * Takes a snapshot, which writes the in-memory samples to disk like the two-hourly compaction, and measures the result.
 * All samples are in one block if the measurement lasts less than two hours.
 */
async function writeHeadBlock(address: string, data: string) {
  const response = await fetch(`${address}/api/v1/admin/tsdb/snapshot`, {method: "POST"});
  const folder = join(data, "snapshots", snapshotResponseSchema.parse(await response.json()).data.name);
  const blocks = readdirSync(folder).map((block) => join(folder, block));
  const stats = blocks.map(
    (block) => blockMetaSchema.parse(JSON.parse(readFileSync(join(block, "meta.json"), "utf8"))).stats
  );
  const megabytes = (subdirectory: string) =>
    toFourDigits(sum(blocks, (block) => measureDirectoryBytes(join(block, subdirectory))) / 1e6);
  return {
    blockSamples: sum(stats, ({numSamples}) => numSamples),
    blockChunks: sum(stats, ({numChunks}) => numChunks),
    blockChunksMB: megabytes("chunks"),
    blockIndexMB: megabytes("index")
  };
}

function toFourDigits(value: number): number {
  return Number(value.toPrecision(4));
}
