// Measures the CPU time of `headroom plan` as it is packaged, on all threads and including startup.

import {execFileSync, spawnSync} from "node:child_process";
import {sum} from "d3";
import {type BenchmarkResult, type BenchmarkRun, getMedian, measureAlternately} from "./measurement.js";

const TYPICAL = {rounds: 7, maxRatio: 0.9};
const DEMANDING = {rounds: 3, maxRatio: undefined};
const SLOWEST = {rounds: 3, maxRatio: 0.5};

const centralMetrics = "--regions 10 --hosts new --centralise-metrics true --metrics-filter all";
const hyperShift = "--control-plane-machines 0 --hosted-control-planes hypershift --hosts new --regions 3";

const cases = [
  {name: "300 clusters, JSON", flags: "--clusters 300", ...TYPICAL, maxRatio: undefined},
  {name: "300 clusters, table", flags: "--clusters 300 --format table", ...TYPICAL},
  {name: "300 HyperShift clusters, table", flags: `--clusters 300 ${hyperShift} --format table`, ...DEMANDING},
  {
    name: "12,000 clusters in 10 regions, table",
    flags: `--clusters 12000 --machines 480000 ${centralMetrics} --format table`,
    ...DEMANDING
  },
  {
    name: "50,000 clusters in 10 regions, table",
    flags: `--clusters 50000 --machines 2000000 ${centralMetrics} --format table`,
    ...DEMANDING
  },
  {
    name: "3,000 HyperShift clusters growing 30% for 10 years, table",
    flags: `--clusters 3000 ${hyperShift} --growth-percent 30 --horizon 120 --format table`,
    ...SLOWEST
  }
];

/** Builds the CLI in each checkout, and yields the CPU time of `headroom plan` for each benchmark case. */
export async function* benchmarkCli({roots, isQuick}: BenchmarkRun): AsyncIterable<BenchmarkResult> {
  for (const cwd of roots) {
    execFileSync(process.execPath, ["--import", "tsx", "scripts/build-package.ts"], {cwd});
    measurePlanCpuMs(cwd, "--format table"); // The first run writes V8's code cache.
  }
  for (const {name, flags, rounds, maxRatio} of cases) {
    const times = await measureAlternately(roots, isQuick ? 1 : rounds, (root) => measurePlanCpuMs(root, flags));
    yield {name: `headroom plan, ${name}, CPU`, unit: "ms", maxRatio, values: times.map(getMedian)};
  }
}

function measurePlanCpuMs(cwd: string, flags: string): number {
  const timed = 'TIMEFORMAT="%U %S"; time "$@" > /dev/null';
  const command = [process.execPath, "build/command/start.js", "plan", ...flags.split(" ")];
  const {status, stderr} = spawnSync("bash", ["-c", timed, "bash", ...command], {cwd, encoding: "utf8"});
  if (status !== 0) throw new Error(`headroom plan ${flags} failed: ${stderr}`);
  return 1_000 * sum(stderr.trim().split(/\s+/).slice(-2), Number);
}
