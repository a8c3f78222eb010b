// Measures the CPU time of the model, bundled as the site bundles it.

import {resolve} from "node:path";
import {build} from "esbuild";
import type * as tables from "../../src/data/embedded-tables.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import type {plan} from "../../src/lib/model/plan/plan.js";
import type {risk} from "../../src/library.js";
import {type BenchmarkResult, measureMedianTimes} from "./measurement.js";

/** A slider drag computes this many batches of plans within seconds, so the median reflects JIT-optimized code. */
const PLAN_ROUNDS = 90;
const SIMULATION_ROUNDS = 9;

interface Model extends Pick<typeof tables, "books" | "catalog"> {
  readonly plan: typeof plan;
  readonly risk: typeof risk;
}

/** Bundles the model in each checkout, and yields the CPU time of planning and of a simulation. */
export async function* benchmarkModel(roots: readonly string[]): AsyncIterable<BenchmarkResult> {
  const models = await Promise.all(roots.map(bundleModel));
  const regions = Array.from({length: 10}, (_, index) => ({name: `region-${index + 1}`, share: 0.1}));
  const fleets = {
    "one management cluster": {clusters: 300, platform: "cluster-api"},
    "ten regions": {clusters: 15_000, machines: 100_000, regions}
  } as const;

  for (const [name, fleet] of Object.entries(fleets)) {
    const runs = models.map((model) => timeTenPlans(model, fleet));
    yield {name: `Ten plans, ${name}, CPU`, unit: "ms", ...measureMedianTimes(runs, PLAN_ROUNDS)};
  }

  let seed = 0;
  const simulations = models.map(
    (model) => () => measureCpuMs(() => model.risk({clusters: 60}, {draws: 5_000, seed: ++seed}))
  );
  yield {name: "risk() with 5,000 draws, CPU", unit: "ms", ...measureMedianTimes(simulations, SIMULATION_ROUNDS)};
}

function timeTenPlans({plan, books, catalog}: Model, fleet: ScenarioInput & {readonly clusters: number}): () => number {
  const priced = {...catalog, prices: books.onprem};
  return () =>
    measureCpuMs(() => {
      for (let step = 0; step < 10; step++) plan({...fleet, clusters: fleet.clusters + step}, priced);
    });
}

function measureCpuMs(work: () => unknown): number {
  const start = process.cpuUsage();
  work();
  const {user, system} = process.cpuUsage(start);
  return (user + system) / 1_000;
}

async function bundleModel(root: string): Promise<Model> {
  // The bundle finds data/ by a relative path, so it must be as deep below the root as the module that reads it.
  const outfile = resolve(root, "build/bench/plan.mjs");
  const contents = `
    export {plan} from "./src/lib/plan/plan.js";
    export {risk} from "./src/library.js";
    export {catalog, books} from "./src/data/embedded-tables.js";`;
  const stdin = {contents, resolveDir: resolve(root)};
  await build({stdin, outfile, bundle: true, format: "esm", platform: "node", packages: "external"});
  return (await import(outfile)) as Model;
}
