// Implements `npm run measure`, which load-tests real programs and writes data/measurements.

import {spawnSync} from "node:child_process";
import {writeFileSync} from "node:fs";
import {tmpdir} from "node:os";
import {csvFormat} from "d3";
import {formatAlignedTable} from "../src/lib/common/text/format.js";
import {argoCdExperiment, argoCdWanExperiment} from "./argo-cd-load.js";
import {autoscalerExperiment} from "./autoscaler-load.js";
import {measureCapi} from "./capi-load.js";
import {parseCapiMeasurementOptions} from "./capi-options.js";
import {capiWanExperiment} from "./capi-wan.js";
import {measureEtcdDiskLatency} from "./etcd-disk-latency.js";
import {type EtcdLoadResult, measureEtcd} from "./etcd-load.js";
import {etcdWritesExperiment} from "./etcd-writes-load.js";
import {runExperiment} from "./experiment.js";
import {fluxExperiment, fluxWanExperiment} from "./flux-load.js";
import {buildGoProgram, findGoProgramSource} from "./go-programs.js";
import {hasOnlyLoopback, rerunWithOnlyLoopback} from "./private-network.js";
import {type LabWorkspace, runInWorkspace} from "./processes.js";
import {measurePrometheus, type PrometheusLoadResult} from "./prometheus-load.js";
import {describeMachine, readProgramVersion} from "./readings.js";
import {remoteWriteExperiment, remoteWriteWanExperiment} from "./remote-write-load.js";
import {smallObjectsExperiment} from "./small-objects-load.js";
import {measureThanos} from "./thanos-load.js";
import {runWanExperiment} from "./wan-load.js";
import {measureWorkloadSeries} from "./workload-series.js";

const usage = `npm run measure -- etcd | prometheus
npm run measure -- etcd-disk [delay in ms …]
npm run measure -- etcd-writes | small-objects [run …]
npm run measure -- thanos [experiment or run …]
npm run measure -- argo-cd | flux | autoscaler | remote-write | series [run …]
npm run measure -- wan capi | argo-cd | flux | remote-write [run …]
npm run measure -- capi [--clusters 10,25,50] [--workers 2,10] [--minutes 3] [--capi-version v1.14] [--served-versions 2] [--memory GiB] [--out folder]
npm run measure -- capi --copies 250,500,1000 [--workers 5] [--replace percent] [--flags default | planned] [as above]`;
const TIMEOUT_MINUTES = 20;

const [subject, ...flags] = process.argv.slice(2);
try {
  if (subject === "capi") await measureCapi(parseCapiMeasurementOptions(flags), reportWithTime);
  else if (subject === "etcd") await measure("etcd", "etcd-server", measureEtcd, etcdRatios);
  else if (subject === "etcd-disk") await measureEtcdDiskLatency(flags, reportWithTime);
  else if (subject === "etcd-writes") await runExperiment(etcdWritesExperiment, flags, reportWithTime);
  else if (subject === "small-objects") await runExperiment(smallObjectsExperiment, flags, reportWithTime);
  else if (subject === "prometheus") await measure("prometheus", "prometheus", measurePrometheus, prometheusRatios);
  else if (subject === "thanos") await measureThanos(flags, reportWithTime);
  else if (subject === "argo-cd") await measureArgoCd(() => runExperiment(argoCdExperiment, flags, reportWithTime));
  else if (subject === "wan") await measureWan(flags);
  else if (subject === "flux") await runExperiment(fluxExperiment, flags, reportWithTime);
  else if (subject === "autoscaler") await runExperiment(autoscalerExperiment, flags, reportWithTime);
  else if (subject === "remote-write") {
    requireExporters();
    await runExperiment(remoteWriteExperiment, flags, reportWithTime);
  } else if (subject === "series") {
    requireExporters();
    await measureWorkloadSeries(flags, reportWithTime);
  } else throw new Error(usage);
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}

/** Prints a line with a timestamp, which helps with runs that take an hour. */
function reportWithTime(line: string): void {
  console.log(`${new Date().toTimeString().slice(0, 8)} ${line}`);
}

function requireProgram(program: string, debianPackage: string): void {
  const isMissing = spawnSync(program, ["--version"]).error !== undefined;
  if (isMissing) throw new Error(`${program} is missing: apt-get install ${debianPackage} (as root, on Debian)`);
}

function requireExporters(): void {
  for (const program of ["prometheus", "prometheus-node-exporter"]) requireProgram(program, program);
}

async function measureWan([program, ...runs]: readonly string[]): Promise<void> {
  if (program === "capi") return runWanExperiment(capiWanExperiment, runs, reportWithTime);
  if (program === "flux") return runWanExperiment(fluxWanExperiment, runs, reportWithTime);
  if (program === "argo-cd") return measureArgoCd(() => runWanExperiment(argoCdWanExperiment, runs, reportWithTime));
  if (program !== "remote-write") throw new Error(usage);
  requireExporters();
  return runWanExperiment(remoteWriteWanExperiment, runs, reportWithTime);
}

/** Argo CD's controller serves its metrics on every interface, so the experiment gets a network of its own. */
async function measureArgoCd(run: () => Promise<void>): Promise<void> {
  requireProgram("redis-server", "redis-server");
  if (spawnSync("helm", ["version"]).error) throw new Error("helm is missing: install Helm 3 from https://helm.sh");
  if (hasOnlyLoopback()) return run();

  requireProgram("unshare", "util-linux iproute2");
  // Nothing can be downloaded in that network.
  for (const program of [...argoCdExperiment.programs, "wan-proxy" as const])
    await buildGoProgram(program, {report: reportWithTime});
  await findGoProgramSource("core");
  process.exitCode = await rerunWithOnlyLoopback();
}

type Row = Readonly<Record<string, string | number>> & {readonly id: string};

/**
 * Load-tests an installed program, overwrites its table in data/measurements, and prints the results and their ratios.
 */
async function measure<T extends Row>(
  program: string,
  debianPackage: string,
  load: (workspace: LabWorkspace, report: (line: string) => void) => Promise<T[]>,
  ratios: (row: T) => Record<string, number>
): Promise<void> {
  requireProgram(program, debianPackage);

  const rows = await runInWorkspace(TIMEOUT_MINUTES, (workspace) => load(workspace, console.log));
  const provenance = {
    date: new Date().toISOString().slice(0, 10),
    version: readProgramVersion(program),
    machine: describeMachine(tmpdir()),
    source: "headroom-measured",
    section: `npm run measure -- ${program}`,
    kind: "measured"
  };
  writeFileSync(
    `data/measurements/${program}-load.csv`,
    `${csvFormat(rows.map((row) => ({...row, ...provenance})))}\n`
  );

  const lines = rows.flatMap(({id, ...row}) => [
    ...Object.entries(row).map(([column, value]) => [id, column, String(value)]),
    ...Object.entries(ratios({id, ...row} as T)).map(([ratio, value]) => [id, ratio, value.toFixed(3)])
  ]);
  console.log(formatAlignedTable([["step", "figure", "value"], ...lines]));
}

/** Calculates the ratios that the model's parameters are compared with. They are derived, so the table omits them. */
function etcdRatios(row: EtcdLoadResult): Record<string, number> {
  return {
    "in use / values": row.loadedInUseMB / row.valueMB,
    "database / in use, after waves": row.compactedMB / row.compactedInUseMB,
    "database / values, after waves": row.compactedMB / row.valueMB,
    "database / values, after defrag": row.defragmentedMB / row.valueMB
  };
}

function prometheusRatios(row: PrometheusLoadResult): Record<string, number> {
  return {
    "bytes RAM / series": ((row.rssMiB - row.idleMiB) * 2 ** 20) / row.series,
    "bytes chunks / sample": (row.blockChunksMB * 1e6) / row.blockSamples,
    "bytes index / series": (row.blockIndexMB * 1e6) / row.series,
    "bytes block / sample": ((row.blockChunksMB + row.blockIndexMB) * 1e6) / row.blockSamples,
    "bytes WAL / sample": (row.walMB * 1e6) / row.samples
  };
}
