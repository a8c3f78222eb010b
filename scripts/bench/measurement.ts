// Defines one line of the benchmark's report, and how repeated runs are combined into it.

import {median} from "d3";
import {formatNumber} from "../../src/lib/common/text/format.js";

/** One line of the benchmark report: a measured time or size, with its budget if it has one. */
export interface BenchmarkResult {
  readonly name: string;
  readonly value: number;
  readonly unit: "ms" | "kB";
  readonly budget?: number;
  /** This is the value measured at the commit given with `--against`. */
  readonly other?: number;
}

/** Formats a benchmark result as one line, with its budget and its ratio to the other commit. */
export function formatBenchmarkResult(
  {name, value, unit, budget, other}: BenchmarkResult,
  otherCommit?: string
): string {
  const amount = (number: number) => `${formatNumber(Math.round(number))} ${unit}`;
  const verdict = budget === undefined ? "" : `${value <= budget ? "within" : "OVER"} ${amount(budget)}`;
  const ratio = other === undefined ? "" : ` (${(value / other).toFixed(2)}× ${otherCommit})`;
  return `${amount(value).padStart(10)}  ${verdict.padEnd(16)}  ${name}${ratio}`;
}

/**
 * Returns the median time of the current checkout's run and, if there is one, of the other commit's run. The runs
 * alternate, so that machine noise affects both equally.
 */
export function measureMedianTimes(
  runs: readonly (() => number)[],
  rounds: number
): Pick<BenchmarkResult, "value" | "other"> {
  const times = Array.from({length: rounds}, () => runs.map((run) => run()));
  const [value = Number.NaN, other] = runs.map((_, index) => median(times, (round) => round[index]));
  return {value, ...(other !== undefined && {other})};
}
