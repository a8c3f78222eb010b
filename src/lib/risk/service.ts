import type {PriceBook, PriceBookId} from "../catalog/price-books.js";
import type {Catalog} from "../catalog/tables.js";
import {growthFrom} from "../growth/fleet.js";
import {growthOf} from "../growth/growth.js";
import {parseGrowth} from "../growth/input.js";
import {once} from "../model/once.js";
import {plan} from "../plan/plan.js";
import {budgetFor} from "./budget.js";
import type {GrowthRisk} from "./growth-chances.js";
import {growthRisk} from "./growth-risk.js";
import {parseUncertainty} from "./link.js";
import {validSpreads} from "./marks.js";
import {parametersOf} from "./parameters.js";
import type {Answers, Question, RiskSetting, Subject} from "./questions.js";
import {riskOf} from "./risk.js";
import {type Ends, endsOf, outcomeAnswer} from "./sensitivity.js";

interface RiskTables {
  readonly catalog: () => Promise<Catalog>;
  readonly book: (id: PriceBookId) => Promise<PriceBook>;
}

export interface RiskService {
  /** @throws Error where a table cannot be had */
  answer<S extends Subject>(setting: RiskSetting, question: Question & {readonly about: S}): Promise<Answers[S]>;
}

type Drawn = ReturnType<typeof draw>;

type GrowthQuestion = Question & {readonly about: "growth"};

/** The draws of the last setting are kept, so that only the first question about it takes its time. */
export function riskService(tables: RiskTables): RiskService {
  const catalogFor = catalogs(tables);
  let [known, drawn]: [string, Drawn | undefined] = ["", undefined];

  async function drawnFor(setting: RiskSetting): Promise<Drawn> {
    const key = JSON.stringify(setting);
    if (key !== known || !drawn) {
      drawn = draw(setting, await catalogFor(setting));
      known = key;
    }
    return drawn;
  }

  async function answer(setting: RiskSetting, question: Question): Promise<Answers[Subject]> {
    if (question.about === "risk" || question.about === "outcome" || question.about === "growth")
      return answerFrom(await drawnFor(setting), question);
    const {input, uncertainty} = setting;
    const catalog = await catalogFor(setting);
    if (question.about === "layouts")
      return (await import("./layouts-ahead.js")).layoutsAhead(input, question.growth, catalog, question.today);
    const ahead = grown(input, question.growth, catalog, question.today);
    if (question.about === "answer" || question.about === "overview") {
      const {firstAnswer, overviewOf} = await import("./overview.js"); // which other pages do not need
      return question.about === "answer" ? firstAnswer(ahead) : overviewOf(ahead);
    }
    if (question.about === "money") return {money: ahead.money, payments: ahead.payments};
    return budgetFor(ahead, uncertainty);
  }

  return {answer: answer as RiskService["answer"]};
}

/** Of the last fleet, about which several questions come. */
const grown = once(
  (input: RiskSetting["input"], growth: string, catalog: Catalog, today: string) =>
    growthOf(input, parseGrowth(growth).input, catalog, today),
  (input, growth, catalog, today) => [catalog, JSON.stringify([input, growth, today])],
  1
);

function catalogs({catalog, book}: RiskTables): (setting: RiskSetting) => Promise<Catalog> {
  const made = new Map<string, Promise<Catalog>>();
  const make = async ({book: asked}: RiskSetting): Promise<Catalog> => {
    if (!asked) return catalog();
    const [tables, shipped] = await Promise.all([catalog(), book(asked.id)]);
    if (!asked.own) return {...tables, prices: shipped};
    const {withOwnBook} = await import("../cost/own-prices.js");
    return {...tables, prices: withOwnBook(asked.own.text, shipped, asked.own.name)};
  };
  return (setting) => {
    const key = JSON.stringify(setting.book ?? null);
    const known = made.get(key) ?? make(setting);
    made.set(key, known);
    known.catch(() => made.delete(key)); // the next question tries again
    return known;
  };
}

function draw({input, uncertainty}: RiskSetting, catalog: Catalog) {
  const {uncertainty: asked} = parseUncertainty(uncertainty);
  const planned = plan(input, catalog);
  const {marks, problems} = validSpreads(asked.marks, parametersOf(planned, catalog, {}));
  const run = riskOf(input, catalog, {marks, seed: asked.seed, draws: asked.draws});
  let ends: Ends | undefined;
  return {
    catalog,
    run,
    ends: () => {
      ends ??= endsOf(input, catalog, run.risk.parameters);
      return ends;
    },
    marks,
    problems
  };
}

function answerFrom(
  drawn: Drawn,
  question: Extract<Question, {about: "risk" | "outcome" | "growth"}>
): Answers[Subject] {
  const {run, problems} = drawn;
  switch (question.about) {
    case "risk": {
      const {plan: _plan, parameters: _parameters, ...risk} = run.risk;
      return {risk, problems};
    }
    case "outcome":
      return outcomeAnswer(question.outcome, run, drawn.ends());
    case "growth":
      return growthAnswer(question, drawn);
  }
}

/** Months take one another's place: fewer draws than of one plan tell as much, since a draw is the same in all of them. */
const GROWTH_DRAWS = 500;

function growthAnswer({growth, today}: GrowthQuestion, {catalog, run, marks}: Drawn): GrowthRisk {
  const from = growthFrom(run.risk.plan.scenario, parseGrowth(growth).input, today);
  const {draws, seed} = run.risk;
  return growthRisk(from, catalog, {marks, seed, draws: Math.min(draws, GROWTH_DRAWS)});
}
