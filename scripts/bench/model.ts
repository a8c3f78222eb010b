// Measures the CPU time and heap of the model. Each checkout is bundled and runs in its own process.

import {type ChildProcess, fork} from "node:child_process";
import {resolve} from "node:path";
import {build} from "esbuild";
import {formatNumber} from "../../src/lib/common/text/format.js";
import {locateModule} from "./checkout.js";
import {benchmarkDesigns} from "./designs.js";
import {type BenchmarkResult, type BenchmarkRun, getMedian, measureAlternately} from "./measurement.js";
import {listFleetNames, type ModelRequest} from "./model-workloads.js";

const HEAP_PLANS = 10_000;
const QUICK_HEAP_PLANS = 100;

interface Workload {
  readonly work: Exclude<ModelRequest["work"], "heap">;
  readonly label: string;
  readonly rounds: number;
  readonly maxRatio?: number;
}

const workloads: readonly Workload[] = [
  {work: "totals", label: "Public plan(), totals and cost", rounds: 15, maxRatio: 1},
  {work: "plan", label: "Public plan(), serialized", rounds: 15},
  {work: "forecast", label: "36-month forecast", rounds: 25, maxRatio: 1},
  {work: "approved", label: "Forecast of an approved plan", rounds: 15, maxRatio: 1},
  {work: "search", label: "Design search", rounds: 7, maxRatio: 0.65},
  {work: "survive", label: "Design search with --survive management-cluster", rounds: 5},
  {work: "risk", label: "risk() with 500 draws", rounds: 5}
];

/** Yields the CPU time of each workload for each kind of fleet, and the heap that many plans leave behind. */
export async function* benchmarkModel({roots, isQuick}: BenchmarkRun): AsyncIterable<BenchmarkResult> {
  yield* benchmarkDesigns(isQuick);

  const bundles = await Promise.all(roots.map(bundleModel));
  const start = () => bundles.map((bundle) => fork(bundle, {execArgv: ["--expose-gc"]}));

  // Every workload gets new processes, so that it cannot reuse the results of another.
  for (const {work, label, rounds, maxRatio} of workloads) {
    const models = start();
    const times = await measureAlternately(models, isQuick ? 1 : rounds, (model, round) => ask(model, {work, round}));
    for (const model of models) model.disconnect();
    for (const [index, name] of listFleetNames(work).entries()) {
      const values = times.map((samples) => getMedian(samples.map((byFleet) => byFleet[index])));
      yield {name: `${label}, ${name}, CPU`, unit: "ms", values, maxRatio};
    }
  }

  const models = start();
  const plans = isQuick ? QUICK_HEAP_PLANS : HEAP_PLANS;
  const heaps = await Promise.all(models.map((model) => ask(model, {work: "heap", plans})));
  for (const model of models) model.disconnect();
  yield {name: `Heap after ${formatNumber(plans)} different plans`, unit: "MB", values: heaps.flat()};
}

function ask(model: ChildProcess, request: ModelRequest): Promise<number[]> {
  return new Promise((resolve, reject) => {
    const fail = () => reject(new Error(`the ${request.work} benchmark exited without a result`));
    model.once("exit", fail).once("message", (results: number[]) => {
      model.off("exit", fail);
      resolve(results);
    });
    model.send(request);
  });
}

/** Bundles a checkout's model with the current workloads, and returns the path of the program. */
async function bundleModel(root: string): Promise<string> {
  const locate = (stage: string, file: string) => JSON.stringify(locateModule(root, stage, file));
  const contents = `
    import * as library from "./src/library.js";
    import {catalog, books} from "./src/data/embedded-tables.js";
    import {plan} from ${locate("model", "plan/plan.ts")};
    import {forecastGrowth} from ${locate("analyses", "growth/forecast.ts")};
    import {createFleet} from ${locate("analyses", "designs/candidates/settings.ts")};
    import {listOptions} from ${locate("analyses", "designs/options/list.ts")};
    import {runSteps} from ${locate("analyses", "designs/steps.ts")};
    import {serveWorkloads} from ${JSON.stringify(resolve("scripts/bench/model-workloads.ts"))};
    const searchDesigns = (...args) => runSteps(listOptions(createFleet(...args)));
    serveWorkloads({library, catalog, books, plan, forecastGrowth, searchDesigns});`;

  // The bundle finds data/ by a relative path, so it must be as deep below the root as the module that reads it.
  const outfile = resolve(root, "build/bench/model.mjs");
  const stdin = {contents, resolveDir: resolve(root)};
  await build({stdin, outfile, bundle: true, format: "esm", platform: "node", packages: "external"});
  return outfile;
}
