// Measures the CPU time of `headroom plan` and `headroom designs` as they are packaged, on all threads and including startup.

import {execFileSync, spawnSync} from "node:child_process";
import {type BenchmarkResult, type BenchmarkRun, getMedian, measureAlternately} from "./measurement.js";

const TYPICAL = {rounds: 7};
const DEMANDING = {rounds: 3};

/** The reference commit has another default. */
const SAME_BOM = "--sized-for first-order";

const centralMetrics = "--regions 10 --hosts new --centralize-metrics true --metrics-filter all";
const hyperShift = "--control-plane-machines 0 --hosted-control-planes hypershift --hosts new --regions 3";

const cases = [
  {name: "300 clusters, JSON", flags: "--clusters 300", ...TYPICAL},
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
    ...DEMANDING
  }
];

const SLOWEST_SEARCH =
  "designs --clusters 3000 --regions 6 --hosts new --centralize-metrics true --environments production:70%,test:30% --growth-percent 30 --horizon 60";

/** Builds the CLI in each checkout, and yields the CPU time of `headroom plan` for each benchmark case. */
export async function* benchmarkCli({roots, isQuick}: BenchmarkRun): AsyncIterable<BenchmarkResult> {
  for (const cwd of roots) {
    execFileSync(process.execPath, ["--import", "tsx", "scripts/build-package.ts"], {cwd});
    measureCommand(cwd, "plan --format table"); // The first run writes V8's code cache.
  }
  for (const {name, flags, rounds} of cases) {
    const times = await measureAlternately(
      roots,
      isQuick ? 1 : rounds,
      (root) => measureCommand(root, `plan ${flags} ${SAME_BOM}`).cpuMs
    );
    yield {name: `headroom plan, ${name}, CPU`, unit: "ms", maxRatio: 1, values: times.map(getMedian)};
  }

  const searches = await measureAlternately(roots, isQuick ? 1 : DEMANDING.rounds, (root) =>
    measureCommand(root, `${SLOWEST_SEARCH} ${SAME_BOM}`)
  );
  const getMedians = (key: "cpuMs" | "peakMB") => searches.map((runs) => getMedian(runs.map((run) => run[key])));
  const name = "headroom designs, 3,000 clusters in 6 regions and 2 environments for 5 years";
  yield {name: `${name}, CPU`, unit: "ms", maxRatio: 0.65, values: getMedians("cpuMs")};
  yield {name: `${name}, peak memory`, unit: "MB", maxValue: 400, values: getMedians("peakMB")};
}

/** A module that prints the resources that its process used as the last line of standard error. */
const usageReporter = `data:text/javascript,process.on("exit", () => console.error(JSON.stringify(process.resourceUsage())))`;

export function measureCommand(cwd: string, command: string): {cpuMs: number; peakMB: number} {
  const args = ["--import", usageReporter, "build/command/start.js", ...command.split(" ")];
  const {status, stderr} = spawnSync(process.execPath, args, {
    cwd,
    encoding: "utf8",
    stdio: ["ignore", "ignore", "pipe"]
  });
  if (status !== 0) throw new Error(`headroom ${command} failed: ${stderr}`);

  const usage: NodeJS.ResourceUsage = JSON.parse(stderr.trim().split("\n").at(-1) ?? "");
  return {cpuMs: (usage.userCPUTime + usage.systemCPUTime) / 1_000, peakMB: (1_024 * usage.maxRSS) / 1e6};
}
