// Summarizes simulation results as percentiles and probabilities, and formats them.

import {quantileSorted} from "d3-array";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";

/** The 10th, 50th and 90th percentiles and the mean of a result across all simulations. */
export interface Summary {
  readonly p10: number;
  readonly p50: number;
  readonly p90: number;
  readonly mean: number;
}

/** One possible value, such as a management cluster count, and the fraction of simulations that produce it. */
export interface Chance<T> {
  readonly value: T;
  readonly chance: number;
}

/**
 * Computes the mean and the P10, P50 and P90 of samples, ignoring NaN. Percentiles are interpolated linearly (R's type
 * 7 method). Returns `undefined` if every value is NaN.
 */
export function summarizeSamples(values: Float64Array): Summary | undefined {
  const sorted = values.toSorted(); // A typed array sorts NaN last.
  const present = sorted.subarray(0, sorted.findLastIndex((value) => !Number.isNaN(value)) + 1);
  if (!present.length) return undefined;
  let total = 0;
  for (let index = 0; index < present.length; index++) total += present[index] as number;
  const percentile = (share: number) => quantileSorted(present as unknown as number[], share) ?? Number.NaN;
  return {p10: percentile(0.1), p50: percentile(0.5), p90: percentile(0.9), mean: total / present.length};
}

/** Returns the fraction of simulations whose value passes a test. NaN values count as failing. */
export function computeFractionOfSimulations(values: Float64Array, test: (value: number) => boolean): number {
  let passing = 0;
  for (const value of values) if (!Number.isNaN(value) && test(value)) passing++;
  return passing / values.length;
}

/** Returns each distinct value with its probability, the most likely first. Ties are in ascending order of value. */
export function computeValueProbabilities(values: ArrayLike<number> & Iterable<number>): Chance<number>[] {
  const counts = new Map<number, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return [...counts]
    .map(([value, count]) => ({value, chance: count / values.length}))
    .sort((a, b) => b.chance - a.chance || a.value - b.value);
}

/** The range from the 10th to the 90th percentile of a simulated result. */
export type P10P90Interval = Pick<Summary, "p10" | "p90">;

/** Rounds a simulated value to three significant digits, which is all the precision that the simulation has. */
export const roundSimulatedValue = (value: number): number => Number(value.toPrecision(3));

/** The cumulative probability, for each simulated month, that a growing fleet has exceeded a limit. */
export interface LimitBreachProbability {
  readonly id: string;
  readonly label: string;
  readonly by: readonly {readonly month: number; readonly chance: number}[];
}

/**
 * Returns a sentence that names the limit most likely to be exceeded within the planning horizon, or says that no
 * simulation exceeds a limit.
 */
export function describeLikeliestLimitBreach(
  {over: [first], months, draws}: {over: readonly LimitBreachProbability[]; months: readonly number[]; draws: number},
  catalog: Pick<Catalog, "sentences">
): string {
  const chance = formatChancePercent(first?.by.at(-1)?.chance ?? 0);
  const params = {months: months.at(-1) ?? 0, draws, limit: first?.label, chance};
  return formatMessage(catalog, `chance/${first ? "limit" : "none"}`, params);
}

/**
 * Formats a probability as a whole percentage, or as "under 1%" or "over 99%" if it is close to but not exactly 0 or 1.
 */
function formatChancePercent(chance: number): string {
  if (chance > 0 && chance < 0.01) return "under 1%";
  if (chance > 0.99 && chance < 1) return "over 99%";
  return `${Math.round(100 * chance)}%`;
}
