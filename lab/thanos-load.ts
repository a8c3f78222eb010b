// Runs each Thanos experiment at several sizes and records the results: `npm run measure -- thanos`.

import {readFileSync, writeFileSync} from "node:fs";
import {tmpdir} from "node:os";
import {csvFormat, csvParse, sort} from "d3";
import {buildGoProgram, prepareGoModule} from "./go-programs.js";
import {enforceMemoryLimit, runInWorkspace} from "./processes.js";
import {describeMachine, readProgramVersion} from "./readings.js";
import {LARGEST_BLOCK_HOURS, type ThanosLoad, type ThanosRelease} from "./thanos.js";
import {thanosExperiments} from "./thanos-experiments.js";

const RESULTS_FILE = "data/measurements/thanos-load.csv";
const MINUTES_PER_RUN = 70;
const MEMORY_LIMIT_GIB = 6;

type Experiment = keyof typeof thanosExperiments;
/** No parameter may be fitted to a held-out run, so that it can check the model. */
type Run = readonly [Experiment, "fit" | "held-out", Partial<ThanosLoad>];

const defaultLoad: ThanosLoad = {series: 40, blocks: 1, hours: 2, intervalSeconds: 30, churnPerDay: 0, streams: 1};
/** An index header does not depend on the number of samples, so these blocks have only one per day. */
const sparse = {hours: LARGEST_BLOCK_HOURS, intervalSeconds: 86_400};
/** A receiver compacts its head after 3 and 5 hours. */
const twoCompactions = {hours: 5.25, churnPerDay: 0.15};
const realisticHeaders = {...sparse, churnPerDay: 0.15};
const replicatedBlocks = {streams: 2, intervalSeconds: 60};
/** Thanos Receive compacts its head once the head spans 3 hours. Each of its three ingesters writes one stream. */
const fullHead = {hours: 3, churnPerDay: 0.15, streams: 3};
const quarterHour = {hours: 0.25, streams: 3};

const runs: readonly Run[] = [
  ["store", "fit", {...sparse, series: 100_000, blocks: 10}],
  ["store", "fit", {...sparse, series: 100_000, blocks: 1_000}],
  ["store", "fit", {...sparse, series: 1_000_000, blocks: 300}],
  ["store", "fit", {...sparse, series: 100_000, blocks: 300, churnPerDay: 0.5}],
  ["store", "held-out", {...sparse, series: 300_000, blocks: 1_200, churnPerDay: 0.1}],
  ["full-label-store", "fit", {...sparse, series: 100_000, blocks: 100, churnPerDay: 0.15}],
  ["full-label-store", "held-out", {...sparse, series: 250_000, blocks: 60, churnPerDay: 0.05}],
  ["lazy-gateway", "fit", {...realisticHeaders, series: 50_000, blocks: 200}],
  ["lazy-gateway", "fit", {...realisticHeaders, series: 200_000, blocks: 80}],
  ["lazy-gateway", "held-out", {...realisticHeaders, series: 100_000, blocks: 120}],
  ["eager-gateway", "fit", {...realisticHeaders, series: 50_000, blocks: 200}],
  ["query", "fit", {series: 10_000, blocks: 2}],
  ["query", "fit", {series: 10_000, blocks: 20}],
  ["query", "fit", {series: 2_000, blocks: 10, hours: 48}],
  ["query", "fit", {series: 5_000, blocks: 10, hours: 8}],
  ["query", "fit", {series: 4_000, blocks: 15, hours: 24}],
  ["query", "held-out", {series: 10_000, blocks: 10, hours: 12}],
  ["query", "held-out", {series: 10_000, blocks: 25, hours: 6}],
  ["query", "held-out", {series: 3_000, blocks: 10, hours: 18}],
  ["backlog", "fit", {series: 1_000, blocks: 200}],
  ["backlog", "held-out", {series: 2_000, blocks: 200, streams: 2}],
  ["steady", "fit", {series: 1_000, blocks: 9, hours: 48}],
  ["steady", "held-out", {series: 3_000, blocks: 9, hours: 48, intervalSeconds: 60}],
  ["wide", "fit", {series: 50_000, blocks: 5, intervalSeconds: 300}],
  ["wide", "fit", {series: 400_000, blocks: 5, intervalSeconds: 300}],
  ["wide", "held-out", {series: 150_000, blocks: 5, intervalSeconds: 300, streams: 2}],
  ["dedup", "fit", {...replicatedBlocks, series: 50_000}],
  ["dedup", "fit", {...replicatedBlocks, series: 200_000}],
  ["dedup", "held-out", {...replicatedBlocks, series: 120_000}],
  ["receive-memory", "fit", {...fullHead, series: 60_000}],
  ["receive-memory", "held-out", {...fullHead, series: 150_000}],
  ["receive-backlog", "fit", {...fullHead, series: 60_000}],
  ["receive-rate", "fit", {...quarterHour, series: 50_000}],
  ["receive-rate", "held-out", {...quarterHour, series: 120_000}],
  ["receive-rate-v0.43", "held-out", {...quarterHour, series: 50_000}],
  ["receive-rate-v0.43", "held-out", {...quarterHour, series: 120_000}],
  ["requests", "fit", {blocks: 50}],
  ["requests", "held-out", {blocks: 200}],
  ["receiver", "fit", {...twoCompactions, series: 25_000}],
  ["receiver", "fit", {...twoCompactions, series: 150_000}],
  ["receiver", "held-out", {...twoCompactions, series: 100_000}],
  ["receiver", "held-out", {...twoCompactions, series: 300_000}],
  ["unbatched-receiver", "held-out", {...twoCompactions, series: 40_000}],
  // Only this run writes a block that is larger than one preallocated chunk file.
  ["steady", "held-out", {series: 10_000, blocks: 9, hours: 48}]
];

/** Returns the name of a run, such as "query-10000x20", which starts the IDs of its rows. */
function formatRunName([experiment, , size]: Run): string {
  const {series, blocks} = {...defaultLoad, ...size};
  return `${experiment}-${series}x${blocks}`;
}

/** Returns the runs that match the given experiment or run names, or every run if there are no names. */
function selectRuns(names: readonly string[]): readonly Run[] {
  if (!names.length) return runs;
  return names.flatMap((name) => {
    const matches = runs.filter((run) => run[0] === name || formatRunName(run) === name);
    if (!matches.length)
      throw new Error(`"${name}" is not an experiment or run. Use a name such as query or query-10000x20.`);
    return matches;
  });
}

/** Runs the named experiments, or all of them, and replaces each run's rows in the results as soon as it finishes. */
export async function measureThanos(names: readonly string[], report: (line: string) => void): Promise<void> {
  const selected = selectRuns(names);
  await buildGoProgram("synthetic-metrics", {report});
  const describeRun = (release: ThanosRelease) => ({
    date: new Date().toISOString().slice(0, 10),
    version: `Thanos ${prepareGoModule(release).version}, Prometheus ${readProgramVersion("prometheus")}`,
    machine: describeMachine(tmpdir()),
    source: "thanos-measured",
    section: "npm run measure -- thanos",
    kind: "measured"
  });

  for (const run of selected) {
    const [experiment, use, size] = run;
    const load = {...defaultLoad, ...size};
    const name = formatRunName(run);
    const release = experiment.endsWith("v0.43") ? "thanos-v0.43" : "thanos";
    await buildGoProgram(release, {report});
    const provenance = describeRun(release);
    const rows = [];
    for (const [figure, exact] of Object.entries(await runExperiment(experiment, load))) {
      const value = Number(exact.toPrecision(4));
      report(`${name} (${use}): ${figure} ${value}`);
      rows.push({id: `${name}-${figure}`, experiment, use, ...load, figure, value, ...provenance});
    }
    replaceRows(name, rows);
  }
}

/** Replaces the rows of one run in the results, which stay in the order of `runs`. */
function replaceRows(name: string, rows: readonly {readonly id: string}[]): void {
  const saved = csvParse<"id">(readFileSync(RESULTS_FILE, "utf8"));
  const others = saved.filter(({id}) => !id.startsWith(`${name}-`));
  const ordered = sort([...others, ...rows], ({id}) =>
    runs.findIndex((run) => id.startsWith(`${formatRunName(run)}-`))
  );
  writeFileSync(RESULTS_FILE, `${csvFormat(ordered)}\n`);
}

/** Runs one experiment in its own workspace, within the time and memory limits. */
function runExperiment(experiment: Experiment, load: ThanosLoad): Promise<Record<string, number>> {
  return runInWorkspace(MINUTES_PER_RUN, (workspace) => {
    enforceMemoryLimit(workspace, workspace.guard.list, MEMORY_LIMIT_GIB);
    return thanosExperiments[experiment](workspace, load);
  });
}
