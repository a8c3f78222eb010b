/** Answers that take thousands of drawn plans; a page that asks for none does not load them. */

import type {Catalog} from "../catalog/tables.js";
import {memoize} from "../engine/memoize.js";
import {resolveGrowthSettings} from "../growth/fleet.js";
import {plan} from "../plan/plan.js";
import type {GrowthRisk} from "../risk/growth-risk.js";
import {growthRisk} from "../risk/growth-risk.js";
import {parseUncertainty} from "../risk/link.js";
import {validSpreads} from "../risk/marks.js";
import {parametersOf} from "../risk/parameters.js";
import {riskOf} from "../risk/risk.js";
import {endsOf, outcomeAnswer} from "../risk/sensitivity.js";
import type {Answers, Question, RiskSetting, Subject} from "./protocol.js";

export type Drawn = ReturnType<typeof draw>;

type GrowthQuestion = Question & {readonly about: "growth"};

export function draw({input, uncertainty}: RiskSetting, catalog: Catalog) {
  const {uncertainty: asked} = parseUncertainty(uncertainty);
  const planned = plan(input, catalog);
  const {marks, problems} = validSpreads(asked.marks, parametersOf(planned, catalog, {}));
  const run = riskOf(input, catalog, {marks, seed: asked.seed, draws: asked.draws});
  return {catalog, run, ends: memoize(() => endsOf(input, catalog, run.risk.parameters)), marks, problems};
}

export function answerFrom(
  drawn: Drawn,
  question: Extract<Question, {about: "risk" | "outcome" | "growth"}>
): Answers[Subject] {
  const {run, problems} = drawn;
  if (question.about === "outcome") return outcomeAnswer(question.outcome, run, drawn.ends());
  if (question.about === "growth") return growthAnswer(question, drawn);
  const {plan: _plan, parameters: _parameters, ...risk} = run.risk;
  return {risk, problems};
}

/** Months take one another's place: fewer draws than of one plan tell as much, since a draw is the same in all of them. */
const GROWTH_DRAWS = 500;

function growthAnswer({today}: GrowthQuestion, {catalog, run, marks}: Drawn): GrowthRisk {
  const from = resolveGrowthSettings(run.risk.plan.scenario, today);
  const {draws, seed} = run.risk;
  return growthRisk(from, catalog, {marks, seed, draws: Math.min(draws, GROWTH_DRAWS)});
}
