// Measures the bytes that a Prometheus agent sends per sample, and whether it keeps up over a WAN. It has
// the generated settings and real exporters.

import {once} from "node:events";
import {readFileSync, writeFileSync} from "node:fs";
import {createServer} from "node:https";
import {join} from "node:path";
import {setTimeout as sleep} from "node:timers/promises";
import {isDeepStrictEqual} from "node:util";
import {listRelabelRules, type RelabelRule} from "../src/operations/config/monitoring/relabeling.js";
import {SAMPLES_PER_REQUEST} from "../src/operations/config/monitoring/remote-write.js";
import type {Experiment} from "./experiment.js";
import {readExporters, serveExporters} from "./exporters.js";
import {describeVersions} from "./go-programs.js";
import {API_SERVER_CERT_FILE, API_SERVER_KEY_FILE, readApiServerVersion} from "./kubernetes.js";
import {type MetricsFilterName, metricsFilters} from "./metrics-filters.js";
import {type LabWorkspace, reserveFreePort, startServer} from "./processes.js";
import {fetchMetrics, readProgramVersion, type ScrapedMetricSample, sumMetric} from "./readings.js";
import {startWanLink, type WanLink} from "./wan-link.js";
import {ROUND_TRIPS_MS, type WanExperiment, type WanFleet} from "./wan-load.js";

interface RemoteWriteLoad {
  readonly nodes: number;
  readonly podsPerNode: number;
  readonly containersPerPod: number;
  readonly metricsFilter: MetricsFilterName | "all";
}

interface AgentLoad extends RemoteWriteLoad {
  readonly scrapeSeconds: number;
  readonly maxShards: number;
}

type Totals = Readonly<Record<"samples" | "bodyBytes" | "wireBytes", number>>;

const QUIET_MS = 300;
const SCRAPE_SECONDS = 30;
/** The agent sends its metadata once a minute, so the measured time is a whole minute. */
const MEASURED_SECONDS = 60;
/** The agent reconsiders its number of shards this often. */
const RESHARD_SECONDS = 10;
const WAN_SECONDS = 30;

const typical: RemoteWriteLoad = {nodes: 25, podsPerNode: 30, containersPerPod: 1, metricsFilter: "filtered"};

export const remoteWriteExperiment: Experiment<RemoteWriteLoad> = {
  name: "remote-write",
  programs: ["etcd", "kube-apiserver", "kube-controller-manager", "kube-state-metrics", "container-metrics"],
  readVersions: async () =>
    `prometheus ${readProgramVersion("prometheus")}, ${describeVersions(["kube-state-metrics", "container-metrics"])}, ${await readApiServerVersion()}`,
  runs: {
    small: ["fit", {...typical, nodes: 3}],
    typical: ["fit", typical],
    unfiltered: ["held-out", {...typical, nodes: 10, metricsFilter: "all"}],
    large: ["held-out", {...typical, nodes: 60, containersPerPod: 2}],
    "trimmed-typical": ["fit", {...typical, metricsFilter: "trimmed"}],
    "trimmed-large": ["held-out", {...typical, nodes: 60, containersPerPod: 2, metricsFilter: "trimmed"}],
    "alerts-typical": ["held-out", {...typical, metricsFilter: "alerts"}]
  },
  measure: measureRemoteWrite
};

export const remoteWriteWanExperiment: WanExperiment<AgentLoad> = {
  name: "remote-write",
  programs: remoteWriteExperiment.programs,
  readVersions: async () => remoteWriteExperiment.readVersions(),
  // This is the sample rate of 150 nodes at the default interval, for which a plan generates 4 shards on a local network.
  runs: {busy: [{...typical, metricsFilter: "trimmed", scrapeSeconds: 5, maxShards: 4}, ROUND_TRIPS_MS]},
  start: startBehindWan
};

interface Agent {
  readonly link: WanLink;
  readonly readMetrics: () => Promise<ScrapedMetricSample[]>;
}

/** Starts an agent that scrapes a synthetic cluster's exporters, and sends over a WAN link. */
async function startAgent(workspace: LabWorkspace, load: AgentLoad): Promise<Agent> {
  const jobs = await readExporters(workspace, {...load, controlPlaneNodes: 3, vcpuPerNode: 8, resources: "limits"});
  const link = await startWanLink(workspace, [await startReceiver(workspace)]);

  // These are the settings of data/manifests/clusters/metrics-agent-values.yaml, with the operator's two labels.
  const external_labels = {
    cluster: "production-frankfurt-17",
    namespace_of_cluster: "production-frankfurt-17",
    prometheus: "monitoring/kube-prometheus-stack-prometheus",
    prometheus_replica: "prom-agent-kube-prometheus-stack-prometheus-0"
  };
  const rules = load.metricsFilter === "all" ? [] : listRelabelRules(metricsFilters[load.metricsFilter]);
  const remoteWrite = {
    url: `https://127.0.0.1:${link.ports[0]}/${external_labels.cluster}/0/api/v1/write`,
    tls_config: {ca_file: API_SERVER_CERT_FILE},
    queue_config: {max_shards: load.maxShards, max_samples_per_send: SAMPLES_PER_REQUEST},
    write_relabel_configs: rules.map(toPrometheusRule)
  };
  const scrape_configs = await serveExporters(workspace, jobs, `${load.scrapeSeconds}s`);
  const config = {global: {external_labels}, scrape_configs, remote_write: [remoteWrite]};
  writeFileSync(join(workspace.folder, "prometheus.yml"), JSON.stringify(config));
  const address = `127.0.0.1:${await reserveFreePort()}`;
  const args = [
    "--enable-feature=agent",
    "--config.file=prometheus.yml",
    "--storage.agent.path=agent",
    `--web.listen-address=${address}`
  ];
  await startServer(workspace, "prometheus", args, `http://${address}/-/ready`);
  return {link, readMetrics: () => fetchMetrics(`http://${address}`)};
}

/** Converts a rule as the Prometheus Operator does. */
export function toPrometheusRule({sourceLabels, targetLabel, ...rest}: RelabelRule): object {
  return {...rest, source_labels: sourceLabels, target_label: targetLabel};
}

async function startBehindWan(workspace: LabWorkspace, load: AgentLoad): Promise<WanFleet> {
  const {link, readMetrics} = await startAgent(workspace, load);
  const wait = (seconds: number) => sleep(seconds * 1_000, undefined, {signal: workspace.signal});
  const read = (samples: readonly ScrapedMetricSample[], name: string) =>
    sumMetric(samples, `prometheus_remote_storage_${name}`);

  await wait(WAN_SECONDS); // A new agent first sends a backlog.

  async function measure(): Promise<Record<string, number>> {
    await wait(RESHARD_SECONDS);
    const readings = [await readMetrics()];
    while (readings.length <= WAN_SECONDS) readings.push(await wait(1).then(readMetrics));

    const [first = []] = readings;
    const increase = (name: string) => read(readings.at(-1) ?? [], name) - read(first, name);
    const readLag = (samples: readonly ScrapedMetricSample[]) =>
      read(samples, "highest_timestamp_in_seconds") - read(samples, "queue_highest_sent_timestamp_seconds");
    return {
      samplesPerSecond: increase("samples_total") / WAN_SECONDS,
      requestMs: (1_000 * increase("sent_batch_duration_seconds_sum")) / increase("sent_batch_duration_seconds_count"),
      shards: Math.max(...readings.map((samples) => read(samples, "shards"))),
      lagSeconds: Math.max(...readings.map(readLag)),
      failedSamples: increase("samples_failed_total") + increase("samples_retried_total")
    };
  }
  return {link, measure};
}

async function measureRemoteWrite(workspace: LabWorkspace, load: RemoteWriteLoad): Promise<Record<string, number>> {
  const {signal} = workspace;
  const {link, readMetrics} = await startAgent(workspace, {...load, scrapeSeconds: SCRAPE_SECONDS, maxShards: 2});

  async function readTotals(): Promise<Totals> {
    const metrics = await readMetrics();
    return {
      samples: sumMetric(metrics, "prometheus_remote_storage_samples_total"),
      bodyBytes: sumMetric(metrics, "prometheus_remote_storage_bytes_total"),
      wireBytes: await link.countBytes()
    };
  }

  // The agent and the link count a request at different moments, so the totals must first hold still.
  async function readTotalsAfter(seconds: number): Promise<Totals> {
    await sleep(seconds * 1_000, undefined, {signal});
    const first = await readTotals();
    await sleep(QUIET_MS, undefined, {signal});
    return isDeepStrictEqual(first, await readTotals()) ? first : readTotalsAfter(0);
  }
  const before = await readTotalsAfter(1.5 * SCRAPE_SECONDS);
  const after = await readTotalsAfter(MEASURED_SECONDS);

  const samples = after.samples - before.samples;
  return {
    samples,
    bodyBytesPerSample: (after.bodyBytes - before.bodyBytes) / samples,
    wireBytesPerSample: (after.wireBytes - before.wireBytes) / samples
  };
}

/** Starts an HTTPS server that accepts every request, and returns its port. */
async function startReceiver({folder, onClose}: LabWorkspace): Promise<number> {
  const cert = readFileSync(join(folder, API_SERVER_CERT_FILE));
  const key = readFileSync(join(folder, API_SERVER_KEY_FILE));
  const server = createServer({cert, key, keepAliveTimeout: 75_000}, (request, response) =>
    request.resume().on("end", () => response.writeHead(204).end())
  );

  const port = await reserveFreePort();
  await once(server.listen(port, "127.0.0.1"), "listening");
  onClose(async () => void server.close());
  return port;
}
