// Answers the queries that need a Monte Carlo simulation. A page that sends none of them never loads this module.

import {memoize} from "../../common/engine/memoize.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {resolveForecastInputs} from "../../model/fleet/projection.js";
import {plan} from "../../model/plan/plan.js";
import type {FleetGrowthMonteCarloResults} from "../risk/growth-risk.js";
import {simulateGrowthRisk} from "../risk/growth-risk.js";
import {parseSimulationUrlQuery} from "../risk/link.js";
import {keepValidDistributionOverrides} from "../risk/overrides.js";
import {type DistributionOverridesByParameterId, listUncertainModelParameters} from "../risk/parameters.js";
import {type MonteCarloReportWithRawSamples, simulatePlanRisk} from "../risk/risk.js";
import {
  computeOutcomeSensitivity,
  planAtParameterExtremes,
  type SimulatedPlansAtParameterExtremes
} from "../risk/sensitivity.js";
import type {PlannerQuery, PlannerQueryInputs, PlannerQueryName, PlannerQueryResults} from "./protocol.js";

/** A completed simulation of one scenario, from which several queries can be answered. */
export interface CachedMonteCarloRun {
  readonly catalog: Catalog;
  readonly run: MonteCarloReportWithRawSamples;
  /**
   * Returns the plans with each uncertain parameter at its low and high value, for the sensitivity analysis. They are
   * computed on first use.
   */
  readonly ends: () => SimulatedPlansAtParameterExtremes;
  /** The parameter distributions that the user entered and that are valid for the plan. */
  readonly marks: DistributionOverridesByParameterId;
}

type GrowthQuery = PlannerQuery & {readonly type: "growth"};

/** Runs the Monte Carlo simulation of a scenario, with the settings in the URL query string `uncertainty`. */
export function simulateScenario({input, uncertainty}: PlannerQueryInputs, catalog: Catalog): CachedMonteCarloRun {
  const {uncertainty: requested} = parseSimulationUrlQuery(uncertainty);
  const planned = plan(input, catalog);
  const marks = keepValidDistributionOverrides(requested.marks, listUncertainModelParameters(planned, catalog, {}));
  const run = simulatePlanRisk(input, catalog, {marks, seed: requested.seed, draws: requested.draws});
  return {
    catalog,
    run,
    ends: memoize(() => planAtParameterExtremes(input, catalog, run.risk.parameters)),
    marks
  };
}

/** Answers a sensitivity or growth query from a completed simulation. */
export function answerSimulationQuery(
  simulation: CachedMonteCarloRun,
  query: Extract<PlannerQuery, {type: "outcome" | "growth"}>
): PlannerQueryResults[PlannerQueryName] {
  if (query.type === "growth") return answerGrowthQuery(query, simulation);
  return computeOutcomeSensitivity(query.outcome, simulation.run, simulation.ends());
}

/**
 * The maximum number of Monte Carlo samples for a growth forecast. A forecast needs fewer than a single plan does,
 * because every month reuses the same samples.
 */
const MAX_GROWTH_SIMULATIONS = 500;

function answerGrowthQuery(
  {today}: GrowthQuery,
  {catalog, run, marks}: CachedMonteCarloRun
): FleetGrowthMonteCarloResults {
  const growth = resolveForecastInputs(run.risk.plan.scenario, today);
  const {draws, seed} = run.risk;
  return simulateGrowthRisk(growth, catalog, {marks, seed, draws: Math.min(draws, MAX_GROWTH_SIMULATIONS)});
}
