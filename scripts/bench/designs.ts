// Counts the designs that the working tree resolves for each reference plan, and times that work against the example's.

import {min} from "d3";
import {timedCases} from "../../test/answers/cases.js";
import {countDesigns} from "../../test/support/count-designs.js";
import {type BenchmarkResult, measureAlternately} from "./measurement.js";
import {type DatedPlan, getDesignBudget, type WorkloadName, workloads} from "./workloads.js";

const ROUNDS = 3;

/** Yields each count with its budget. */
export async function* benchmarkDesigns(isQuick: boolean): AsyncIterable<BenchmarkResult> {
  const plans = Object.entries(timedCases).map(([name, draw]) => ({...draw(), name}));
  const names = Object.keys(workloads) as WorkloadName[];

  for (const work of names) {
    // Other load only adds time, so the fastest round counts.
    const samples = await measureAlternately(plans, isQuick ? 1 : ROUNDS, (plan) => measureCpuMs(work, plan));
    const times = samples.map((ofPlan) => min(ofPlan) ?? Number.NaN);
    for (const [index, {name}] of plans.entries())
      yield {name: `CPU against the example: ${work}, ${name}`, unit: "ms", values: [times[index] ?? 0, times[0] ?? 0]};
  }

  // Counting slows the code down, so it comes last.
  for (const work of names)
    for (const plan of plans) {
      const run = workloads[work](plan);
      let steps = 1;
      const designs = await countDesigns(async () => {
        steps = await run();
      });
      const maxValue = getDesignBudget(work, plan);
      yield {name: `Designs resolved: ${work}, ${plan.name}`, unit: "designs", maxValue, values: [designs / steps]};
    }
}

async function measureCpuMs(work: WorkloadName, plan: DatedPlan): Promise<number> {
  const run = workloads[work](plan);
  const start = process.cpuUsage();
  const steps = await run();
  const {user, system} = process.cpuUsage(start);
  return (user + system) / 1_000 / steps;
}
