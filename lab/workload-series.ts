// Counts the series that a workload cluster sends. A real Prometheus scrapes the output of real exporters for a
// synthetic cluster, and evaluates the query that plans print.

import {writeFileSync} from "node:fs";
import {tmpdir} from "node:os";
import {join} from "node:path";
import {sum} from "d3";
import {formatSeriesCountQuery} from "../src/lib/model/demand/metrics-filter.js";
import {replaceRow} from "./experiment.js";
import {type ExporterJobs, NODE_EXPORTER, readExporters, serveExporters} from "./exporters.js";
import {prepareGoModule} from "./go-programs.js";
import {readApiServerVersion} from "./kubernetes.js";
import {type MetricsFilterName, metricsFilters} from "./metrics-filters.js";
import {type LabWorkspace, reserveFreePort, runInWorkspace, startServer, waitUntil} from "./processes.js";
import {describeMachine, readProgramVersion} from "./readings.js";
import type {SyntheticCluster} from "./synthetic-cluster.js";

const RESULTS_FILE = "data/measurements/workload-series.csv";
const TIMEOUT_MINUTES = 60;

interface SeriesLoad extends SyntheticCluster {
  readonly metricsFilter: MetricsFilterName;
}

const typical: SeriesLoad = {
  nodes: 25,
  controlPlaneNodes: 3,
  vcpuPerNode: 8,
  podsPerNode: 30,
  containersPerPod: 1,
  resources: "limits",
  metricsFilter: "filtered"
};

/** The model's parameters are fitted to the clusters with 25 nodes. The others check them. */
const clusters: Readonly<Record<string, SeriesLoad>> = {
  typical,
  "no-pods": {...typical, podsPerNode: 0},
  sidecars: {...typical, containersPerPod: 2},
  "no-limits": {...typical, resources: "requests"},
  "single-node": {...typical, nodes: 1, controlPlaneNodes: 1, vcpuPerNode: 4, podsPerNode: 20},
  dense: {...typical, nodes: 6, vcpuPerNode: 32, podsPerNode: 80, containersPerPod: 3},
  large: {...typical, nodes: 100, controlPlaneNodes: 5, vcpuPerNode: 16, podsPerNode: 15},
  "trimmed-typical": {...typical, metricsFilter: "trimmed"},
  "trimmed-dense": {
    ...typical,
    nodes: 6,
    vcpuPerNode: 32,
    podsPerNode: 80,
    containersPerPod: 3,
    metricsFilter: "trimmed"
  },
  "alerts-typical": {...typical, metricsFilter: "alerts"},
  "alerts-no-pods": {...typical, podsPerNode: 0, metricsFilter: "alerts"},
  "alerts-single-node": {
    ...typical,
    nodes: 1,
    controlPlaneNodes: 1,
    vcpuPerNode: 4,
    podsPerNode: 20,
    metricsFilter: "alerts"
  },
  "alerts-dense": {
    ...typical,
    nodes: 6,
    vcpuPerNode: 32,
    podsPerNode: 80,
    containersPerPod: 3,
    metricsFilter: "alerts"
  },
  "alerts-large": {
    ...typical,
    nodes: 100,
    controlPlaneNodes: 5,
    vcpuPerNode: 16,
    podsPerNode: 15,
    metricsFilter: "alerts"
  }
};

/** Measures the named clusters, or all of them, and replaces each one's row. */
export async function measureWorkloadSeries(
  selected: readonly string[],
  report: (line: string) => void
): Promise<void> {
  const ids = Object.keys(clusters);
  const unknown = selected.find((id) => !ids.includes(id));
  if (unknown) throw new Error(`"${unknown}" is not a run of series. Use one of ${ids.join(", ")}.`);

  const built = (["kube-state-metrics", "cadvisor"] as const).map((name) => `${name} ${prepareGoModule(name).version}`);
  const provenance = {
    date: new Date().toISOString().slice(0, 10),
    version: [await readApiServerVersion(), ...built, `node_exporter ${readProgramVersion(NODE_EXPORTER)}`].join(", "),
    machine: describeMachine(tmpdir()),
    source: "series-measured",
    section: "npm run measure -- series",
    kind: "measured"
  };

  for (const [id, cluster] of Object.entries(clusters)) {
    if (selected.length && !selected.includes(id)) continue;
    const counts = await runInWorkspace(TIMEOUT_MINUTES, async (workspace) =>
      countKeptSeries(workspace, await readExporters(workspace, cluster, report), cluster)
    );
    const series = sum(Object.values(counts));
    report(`${id}: ${series} series`);
    replaceRow(RESULTS_FILE, {id, ...cluster, ...counts, series, ...provenance}, ids);
  }
}

/** Scrapes every target, and returns the number of each job's series that pass the filter. */
async function countKeptSeries(
  workspace: LabWorkspace,
  jobs: ExporterJobs,
  {metricsFilter}: SeriesLoad
): Promise<Record<string, number>> {
  const scrape_configs = await serveExporters(workspace, jobs, "20s");
  writeFileSync(join(workspace.folder, "prometheus.yml"), JSON.stringify({scrape_configs}));
  const address = `127.0.0.1:${await reserveFreePort()}`;
  const args = ["--config.file=prometheus.yml", "--storage.tsdb.path=tsdb", `--web.listen-address=${address}`];
  await startServer(workspace, "prometheus", args, `http://${address}/-/ready`);

  async function queryByJob(aggregation: string): Promise<Record<string, number>> {
    const url = `http://${address}/api/v1/query?query=${encodeURIComponent(`${aggregation} by (job)`)}`;
    const result: {metric: {job: string}; value: [number, string]}[] = JSON.parse(await (await fetch(url)).text()).data
      .result;
    return Object.fromEntries(
      Object.keys(jobs).map((job) => [job, Number(result.find(({metric}) => metric.job === job)?.value[1])])
    );
  }
  await waitUntil(
    async () => Object.entries(await queryByJob("sum(up)")).every(([job, up]) => up === jobs[job]?.length),
    workspace.signal
  );
  return queryByJob(formatSeriesCountQuery(metricsFilters[metricsFilter]));
}
