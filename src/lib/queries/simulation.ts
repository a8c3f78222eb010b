// Answers the queries that need a Monte Carlo simulation. A page that sends none of them never loads this module.

import type {Catalog} from "../catalog/tables.js";
import {memoize} from "../engine/memoize.js";
import {resolveGrowthSettings} from "../growth/fleet.js";
import {plan} from "../plan/plan.js";
import type {GrowthRisk} from "../risk/growth-risk.js";
import {growthRisk} from "../risk/growth-risk.js";
import {parseUncertainty} from "../risk/link.js";
import {validSpreads} from "../risk/marks.js";
import {parametersOf, type UserSpreads} from "../risk/parameters.js";
import {type RiskRun, riskOf} from "../risk/risk.js";
import {type Ends, endsOf, outcomeAnswer} from "../risk/sensitivity.js";
import type {Answers, Question, RiskSetting, Subject} from "./protocol.js";

/** A completed simulation of one scenario, from which several queries can be answered. */
export interface Drawn {
  readonly catalog: Catalog;
  readonly run: RiskRun;
  /** Returns the plans at both ends of each parameter's range, computing them on first use. */
  readonly ends: () => Ends;
  /** The user's distributions that apply to the plan. */
  readonly marks: UserSpreads;
  /** A message for each of the user's distributions that was ignored. */
  readonly problems: readonly string[];
}

type GrowthQuery = Question & {readonly about: "growth"};

/** Simulates a scenario with the uncertainty settings of its link. */
export function draw({input, uncertainty}: RiskSetting, catalog: Catalog): Drawn {
  const {uncertainty: requested} = parseUncertainty(uncertainty);
  const planned = plan(input, catalog);
  const {marks, problems} = validSpreads(requested.marks, parametersOf(planned, catalog, {}));
  const run = riskOf(input, catalog, {marks, seed: requested.seed, draws: requested.draws});
  return {catalog, run, ends: memoize(() => endsOf(input, catalog, run.risk.parameters)), marks, problems};
}

/** Answers a risk, sensitivity or growth query from a completed simulation. */
export function answerFrom(
  simulation: Drawn,
  query: Extract<Question, {about: "risk" | "outcome" | "growth"}>
): Answers[Subject] {
  const {run, problems} = simulation;
  if (query.about === "outcome") return outcomeAnswer(query.outcome, run, simulation.ends());
  if (query.about === "growth") return answerGrowthQuery(query, simulation);
  const {plan: _plan, parameters: _parameters, ...risk} = run.risk;
  return {risk, problems};
}

/** A forecast needs fewer simulations than a single plan, because every month reuses the same samples. */
const MAX_GROWTH_SIMULATIONS = 500;

function answerGrowthQuery({today}: GrowthQuery, {catalog, run, marks}: Drawn): GrowthRisk {
  const growth = resolveGrowthSettings(run.risk.plan.scenario, today);
  const {draws, seed} = run.risk;
  return growthRisk(growth, catalog, {marks, seed, draws: Math.min(draws, MAX_GROWTH_SIMULATIONS)});
}
