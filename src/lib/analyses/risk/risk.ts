// Simulates one plan and summarizes the distribution of its hardware, cost and limit utilization.

import type {ManagementClusterLimitRow} from "../../inputs/catalog/demand-schemas.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {
  capacityLimitSeverities,
  type LimitSeverity,
  type ScalingGuideTierId,
  scalingGuideTierIds
} from "../../inputs/catalog/vocabulary.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {pickNonDefaultFields} from "../../inputs/scenario/scenario.js";
import {formatLimitLabel} from "../../model/base/limits.js";
import {isSizedForGrowth, planBom} from "../../model/plan/bom-plan.js";
import {type Plan, plan} from "../../model/plan/plan.js";
import {keepValidDistributionOverrides} from "./overrides.js";
import {
  defaultSimulationSettings,
  listUncertainModelParameters,
  type SimulationSettings,
  selectParametersToSample,
  type UncertainModelParameter
} from "./parameters.js";
import {
  type PlanResultsPerSimulation,
  type SeededParameterSamples,
  sampleParameters,
  simulatedHardwareTotalNames,
  simulatePlans
} from "./simulate.js";
import {
  type Chance,
  computeFractionOfSimulations,
  computeValueProbabilities,
  type Summary,
  summarizeSamples
} from "./summary.js";

const summarizedKeys = [...simulatedHardwareTotalNames, "month"] as const;

/** The utilization of one limit across all simulations. */
export interface LimitRisk {
  readonly id: string;
  readonly label: string;
  readonly class: LimitSeverity;
  /** The limit's utilization in the ordinary, unsimulated plan, where 1 is 100%. */
  readonly plan: number;
  readonly utilisation: Summary;
  /** The probability that the limit is exceeded. */
  readonly over: number;
  /** The probability that this limit is the most utilized one. */
  readonly binding: number;
}

/** The distribution of a plan's results across simulations. */
export interface MonteCarloReport {
  readonly schema: "headroom.risk/2";
  readonly dataVersion: string;
  readonly draws: number;
  readonly seed: number;
  readonly plan: Plan;
  /** The sampled parameters that affect at least one simulated plan. */
  readonly parameters: readonly UncertainModelParameter[];
  /** The hardware totals and the amortized monthly cost in USD. The cost is missing without a price book. */
  readonly results: Partial<Record<(typeof summarizedKeys)[number], Summary>>;
  readonly limits: readonly LimitRisk[];
  readonly tiers: readonly Chance<ScalingGuideTierId>[];
  readonly managementClusters: readonly Chance<number>[];
  /** The probability that the fleet falls in a different scale tier of the NKP scaling guide than planned. */
  readonly otherTier: number;
  /** The probability of a management cluster count other than the plan's. */
  readonly otherManagementClusters: number;
  /**
   * Maps each class of limit, such as "hard", to the probability that staying within limits of that class requires more
   * management clusters than planned.
   */
  readonly needMore: Readonly<Record<LimitSeverity, number>>;
  /** The fraction of simulations whose cost omits an item that has no price. */
  readonly incomplete: number;
}

/** A completed simulation: its summary, the individual results and the sampled parameters. */
export interface MonteCarloReportWithRawSamples {
  readonly risk: MonteCarloReport;
  readonly plans: PlanResultsPerSimulation;
  readonly sample: SeededParameterSamples;
}

/**
 * Runs a Monte Carlo simulation of a plan and summarizes the results. It is deterministic for a given input, catalog
 * and seed.
 */
export function simulatePlanRisk(
  input: ScenarioInput,
  catalog: Catalog,
  uncertainty: SimulationSettings = defaultSimulationSettings
): MonteCarloReportWithRawSamples {
  const planned = plan(input, catalog);
  const {marks} = uncertainty;
  const parameters = selectParametersToSample(listUncertainModelParameters(planned, catalog, marks), marks);
  const sample = sampleParameters(parameters, uncertainty.draws, uncertainty.seed);
  const plans = simulatePlans(input, catalog, sample);
  return {risk: summarizeRisk(planned, plans, sample, catalog), plans, sample};
}

/** Returns the settings whose plan is the BOM: the fleet that it is sized for, in its management clusters. */
export function toSizedFleet(input: ScenarioInput, catalog: Catalog): ScenarioInput {
  const bomPlan = planBom(input, catalog);
  if (!isSizedForGrowth(bomPlan)) return input;

  const {scenario, management} = bomPlan.ordered;
  const grown: ScenarioInput = {...pickNonDefaultFields(scenario, catalog), lookahead: "none"};
  const hasFewer = plan(grown, catalog).management.clusters < management.clusters;
  return hasFewer ? {...grown, minManagementClusters: management.clusters} : grown;
}

function summarizeRisk(
  planned: Plan,
  plans: PlanResultsPerSimulation,
  {parameters, seed}: SeededParameterSamples,
  catalog: Catalog
): MonteCarloReport {
  const {needed, count} = plans;
  const tiers = computeValueProbabilities(plans.results.tier).map(({value, chance}) => ({
    value: scalingGuideTierIds[value] as ScalingGuideTierId,
    chance
  }));
  const managementClusters: readonly Chance<number>[] = computeValueProbabilities(plans.results.managementClusters);

  const results: MonteCarloReport["results"] = {};
  for (const key of summarizedKeys) {
    const summary = summarizeSamples(plans.results[key]);
    if (summary) results[key] = summary;
  }

  const chanceOfMoreClusters = (name: LimitSeverity) =>
    computeFractionOfSimulations(needed[name], (value) => value > planned.management.clusters);
  return {
    schema: "headroom.risk/2",
    dataVersion: catalog.version,
    draws: count,
    seed,
    plan: planned,
    parameters: parameters.filter((_, index) => plans.used.has(index)),
    results,
    limits: summarizeLimits(planned, plans, catalog),
    tiers,
    managementClusters,
    otherTier: 1 - (tiers.find(({value}) => value === planned.tier.id)?.chance ?? 0),
    otherManagementClusters:
      1 - (managementClusters.find(({value}) => value === planned.management.clusters)?.chance ?? 0),
    needMore: Object.fromEntries(capacityLimitSeverities.map((name) => [name, chanceOfMoreClusters(name)])) as Record<
      LimitSeverity,
      number
    >,
    incomplete: plans.incomplete / count
  };
}

/** Summarizes each limit, listing the plan's own limits before those that apply only in some simulations. */
function summarizeLimits({limits, scenario}: Plan, plans: PlanResultsPerSimulation, catalog: Catalog): LimitRisk[] {
  const planLimitIds = limits.map(({id}) => id);
  const bindings = computeValueProbabilities(plans.binding);
  return [...new Set([...planLimitIds, ...plans.utilisation.keys()])].flatMap((id) => {
    const values = plans.utilisation.get(id);
    const row = catalog.limits.find((other) => other.id === id) as ManagementClusterLimitRow;
    const utilisation = values && summarizeSamples(values);
    if (!values || !utilisation) return [];
    const limitIndex = plans.limitIds.indexOf(id);
    return {
      id,
      label: formatLimitLabel(row, scenario),
      class: row.class,
      plan: limits.find((limit) => limit.id === id)?.utilisation ?? Number.NaN,
      utilisation,
      over: computeFractionOfSimulations(values, (value) => value > 1),
      binding: bindings.find(({value}) => value === limitIndex)?.chance ?? 0
    };
  });
}

/** Samples the uncertain parameters of a plan. It ignores the user's ranges that do not apply to the plan. */
export function samplePlanParameters(
  plan: Plan,
  catalog: Catalog,
  {marks: requested, draws, seed}: SimulationSettings
): SeededParameterSamples {
  const marks = keepValidDistributionOverrides(requested, listUncertainModelParameters(plan, catalog, {}));
  const parameters = selectParametersToSample(listUncertainModelParameters(plan, catalog, marks), marks);
  return sampleParameters(parameters, draws, seed);
}
