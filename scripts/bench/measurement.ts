// Defines one line of the benchmark's report, and how repeated runs are combined into it.

import {median} from "d3";
import {formatNumber} from "../../src/lib/common/text/format.js";

/** The commit that time budgets are ratios to. */
export const BUDGET_COMMIT = "46fd997f4";

export interface BenchmarkRun {
  /** The directory of the current checkout, followed by that of the commit given with `--against`. */
  readonly roots: readonly string[];
  /** Whether to use the fewest repetitions, which only shows that the benchmark works. */
  readonly isQuick: boolean;
}

/** One line of the benchmark report: a measured time or size, with its budget if it has one. */
export interface BenchmarkResult {
  readonly name: string;
  /** The result in each checkout, in the order of `roots`. */
  readonly values: readonly number[];
  readonly unit: "ms" | "kB" | "MB" | "s" | "%" | "designs" | "updates" | "";
  /** The budget as a ratio to `BUDGET_COMMIT`. */
  readonly maxRatio?: number | undefined;
  /** The budget in `unit`. */
  readonly maxValue?: number;
  readonly minValue?: number;
}

/** Formats a result as one line. A ratio gets a verdict only if the other checkout is `BUDGET_COMMIT`. */
export function formatBenchmarkResult(
  {name, values, unit, maxRatio, maxValue, minValue}: BenchmarkResult,
  isAgainstBudgetCommit: boolean
): string {
  const [value = Number.NaN, other] = values;
  const amount = (number: number) =>
    unit ? `${formatNumber(Math.round(number))}${unit === "%" ? "" : " "}${unit}` : number.toFixed(3);
  const judge = (actual: number, budget: number) => (actual <= budget ? "within" : "OVER");

  let verdict = "";
  if (maxValue !== undefined) verdict = `${judge(value, maxValue)} ${amount(maxValue)}`;
  else if (minValue !== undefined) verdict = `${value >= minValue ? "reaches" : "UNDER"} ${amount(minValue)}`;
  else if (maxRatio !== undefined && other !== undefined && isAgainstBudgetCommit)
    verdict = `${judge(value / other, maxRatio)} ${maxRatio}×`;

  const ratio =
    other === undefined ? "" : `${other ? `${(value / other).toFixed(2)}× of` : "against"} ${amount(other)}`;
  return `${amount(value).padStart(11)}  ${ratio.padEnd(20)}  ${verdict.padEnd(18)}  ${name}`;
}

/**
 * Measures each subject once per round, and returns each subject's samples. The order reverses in every other round,
 * so that machine noise affects all subjects equally.
 */
export async function measureAlternately<Subject, Sample>(
  subjects: readonly Subject[],
  rounds: number,
  measure: (subject: Subject, round: number) => Sample | Promise<Sample>
): Promise<Sample[][]> {
  const runs = subjects.map((subject) => ({subject, samples: [] as Sample[]}));
  for (let round = 0; round < rounds; round++)
    for (const {subject, samples} of round % 2 ? runs.toReversed() : runs) samples.push(await measure(subject, round));
  return runs.map(({samples}) => samples);
}

export const getMedian = (samples: readonly (number | undefined)[]): number => median(samples) ?? Number.NaN;
