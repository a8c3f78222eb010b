// Measures how much each uncertain parameter affects a result, as tornado chart bars and as rank correlations.

import {bisectLeft, bisectRight} from "d3-array";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {scalingGuideTierIds} from "../../inputs/catalog/vocabulary.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import type {Plan} from "../../model/plan/plan.js";
import {getModeOrMedian, getThreePointEstimate, isSingleValued} from "./distributions.js";
import type {UncertainModelParameter} from "./parameters.js";
import type {MonteCarloReportWithRawSamples} from "./risk.js";
import {
  type PlanResultsPerSimulation,
  type SeededParameterSamples,
  type SimulatedPlanFieldName,
  simulatedCostFieldNames,
  simulatedHardwareTotalNames,
  simulatePlans
} from "./simulate.js";

/** The result to analyze: a plan result such as "vcpu", or the utilization of a limit such as "limit/etcd-db". */
export type SimulationOutcomeId = SimulatedPlanFieldName | `limit/${string}`;

/** Returns an outcome's value in every simulation. The value is NaN where a simulated plan does not have it. */
export function getOutcomeValues(outcome: SimulationOutcomeId, plans: PlanResultsPerSimulation): Float64Array {
  if (!outcome.startsWith("limit/")) return plans.results[outcome as SimulatedPlanFieldName];
  return plans.utilisation.get(outcome.slice("limit/".length)) ?? new Float64Array(plans.count).fill(Number.NaN);
}

/**
 * The plans that a tornado chart compares. The first has every parameter at its central value. Two more follow for each
 * parameter, with that parameter at its low and its high value.
 */
export interface SimulatedPlansAtParameterExtremes {
  readonly parameters: readonly UncertainModelParameter[];
  readonly plans: PlanResultsPerSimulation;
}

/**
 * Plans a scenario at each parameter's low and high value (or P10 and P90), holding the others at their central values.
 */
export function planAtParameterExtremes(
  input: ScenarioInput,
  catalog: Catalog,
  parameters: readonly UncertainModelParameter[]
): SimulatedPlansAtParameterExtremes {
  const count = 2 * parameters.length + 1;
  const valuesAt = (index: number) => {
    const parameter = parameters[index] as UncertainModelParameter;
    const [from, , to] = getThreePointEstimate(parameter.spread);
    const values = new Float64Array(count).fill(getModeOrMedian(parameter.spread));
    values.set([from, to], 2 * index + 1);
    return values;
  };
  const plans = simulatePlans(input, catalog, {count, parameters, getValues: valuesAt});
  return {parameters, plans};
}

/** One bar of a tornado chart: how a simulated result changes as one parameter moves from its low to its high value. */
export interface TornadoBar {
  readonly parameter: string;
  readonly label: string;
  readonly unit: string;
  /** The low end of the parameter's range. */
  readonly from: number;
  /** The high end of the parameter's range. */
  readonly to: number;
  /** The simulated result, such as monthly cost, when the parameter is at the low end of its range. */
  readonly atFrom: number;
  /** The simulated result, such as monthly cost, when the parameter is at the high end of its range. */
  readonly atTo: number;
}

/** Returns the tornado chart bars for an outcome, the widest first. Parameters with no effect are left out. */
export function computeTornadoBars(
  outcome: SimulationOutcomeId,
  {parameters, plans}: SimulatedPlansAtParameterExtremes
): TornadoBar[] {
  const values = getOutcomeValues(outcome, plans);
  const width = ({atFrom, atTo}: {readonly atFrom: number; readonly atTo: number}) => Math.abs(atTo - atFrom);
  return parameters
    .map(({id, label, unit, spread}, index) => {
      const [from, , to] = getThreePointEstimate(spread);
      const [atFrom = Number.NaN, atTo = Number.NaN] = values.subarray(2 * index + 1, 2 * index + 3);
      return {parameter: id, label, unit, from, to, atFrom, atTo};
    })
    .filter((bar) => width(bar) > 0)
    .sort((a, b) => width(b) - width(a));
}

/** How strongly one uncertain parameter correlates with a simulated result, such as monthly cost. */
export interface ParameterCorrelation {
  readonly parameter: string;
  readonly label: string;
  /** Spearman's rank correlation coefficient, from -1 to 1. */
  readonly rank: number;
}

/**
 * Returns each parameter's rank correlation with an outcome, the strongest first. It is empty for a constant outcome.
 */
export function computeRankCorrelations(
  outcome: SimulationOutcomeId,
  plans: PlanResultsPerSimulation,
  sample: SeededParameterSamples
): ParameterCorrelation[] {
  const ranks = rankValues(getOutcomeValues(outcome, plans));
  if (ranks === undefined) return [];
  return [...plans.used]
    .filter((index) => !isSingleValued((sample.parameters[index] as UncertainModelParameter).spread))
    .map((index) => {
      const {id, label} = sample.parameters[index] as UncertainModelParameter;
      return {parameter: id, label, rank: correlateRanks(sample.getRanks(index), ranks)};
    })
    .filter(({rank}) => rank !== 0)
    .sort((a, b) => Math.abs(b.rank) - Math.abs(a.rank));
}

/** Ranks values from 0, giving ties their mean rank. Returns `undefined` if all values are equal or any is NaN. */
export function rankValues(values: Float64Array): Float64Array | undefined {
  if (values.some(Number.isNaN)) return undefined;
  const sorted = values.toSorted();
  if (sorted[0] === sorted.at(-1)) return undefined;
  return values.map((value) => (bisectLeft(sorted, value) + bisectRight(sorted, value) - 1) / 2);
}

function correlateRanks(a: ArrayLike<number>, b: ArrayLike<number>): number {
  const meanRank = (a.length - 1) / 2; // This is the mean of ranks that start at 0, even with ties.
  let sumOfProducts = 0;
  let sumOfSquaresA = 0;
  let sumOfSquaresB = 0;
  for (let i = 0; i < a.length; i++) {
    const x = (a[i] as number) - meanRank;
    const y = (b[i] as number) - meanRank;
    sumOfProducts += x * y;
    sumOfSquaresA += x * x;
    sumOfSquaresB += y * y;
  }
  return sumOfSquaresA && sumOfSquaresB ? sumOfProducts / Math.sqrt(sumOfSquaresA * sumOfSquaresB) : 0;
}

/** Returns an outcome's value in one plan, or NaN if the plan does not have it, such as a cost without prices. */
export function getOutcomeValueInPlan(outcome: SimulationOutcomeId, plan: Plan): number {
  const {totals, management, tier, cost, limits} = plan;
  const results: Partial<Record<SimulationOutcomeId, number>> = {
    ...Object.fromEntries(simulatedHardwareTotalNames.map((key) => [key, totals[key].plan])),
    ...Object.fromEntries(simulatedCostFieldNames.map((key) => [key, cost?.[key].plan])),
    managementClusters: management.clusters,
    tier: scalingGuideTierIds.indexOf(tier.id)
  };
  return results[outcome] ?? limits.find(({id}) => `limit/${id}` === outcome)?.utilisation ?? Number.NaN;
}

/** How much each uncertain parameter affects one simulated result, such as monthly cost. */
export interface OutcomeSensitivity {
  readonly outcome: SimulationOutcomeId;
  /** The outcome's value in the plan without simulation, or NaN if the plan does not have it. */
  readonly plan: number;
  /**
   * The outcome with every parameter at its central value, which is the tornado chart's center line. It differs from
   * `plan` if the user's ranges are not centered on the planned values.
   */
  readonly base: number;
  readonly bars: readonly TornadoBar[];
  readonly correlations: readonly ParameterCorrelation[];
}

/** Computes the tornado bars and rank correlations of one outcome. */
export function computeOutcomeSensitivity(
  outcome: SimulationOutcomeId,
  {risk, plans, sample}: MonteCarloReportWithRawSamples,
  ends: SimulatedPlansAtParameterExtremes
): OutcomeSensitivity {
  return {
    outcome,
    plan: getOutcomeValueInPlan(outcome, risk.plan),
    base: getOutcomeValues(outcome, ends.plans)[0] ?? Number.NaN,
    bars: computeTornadoBars(outcome, ends),
    correlations: computeRankCorrelations(outcome, plans, sample)
  };
}
