import type {PriceBook, PriceBookId} from "../catalog/price-books.js";
import type {Catalog} from "../catalog/tables.js";
import {memoize} from "../engine/memoize.js";
import {forecastGrowth} from "../growth/forecast.js";
import {describeReserveNow} from "../growth/reserve.js";
import {findDesignZones} from "../plan/design-zones.js";
import {completeScenario} from "../scenario/scenario.js";
import {summarizeFleets} from "../sweep/fleet-summary.js";
import type {Answers, Question, RiskSetting, Subject} from "./protocol.js";
import type {Drawn} from "./simulation.js";

interface RiskTables {
  readonly catalog: () => Promise<Catalog>;
  readonly book: (id: PriceBookId) => Promise<PriceBook>;
}

export interface RiskService {
  /** @throws Error where a table cannot be had */
  answer<S extends Subject>(setting: RiskSetting, question: Question & {readonly about: S}): Promise<Answers[S]>;
}

/** The draws of the last setting are kept, so that only the first question about it takes its time. */
export function riskService(tables: RiskTables): RiskService {
  const catalogFor = catalogs(tables);
  let [known, drawn]: [string, Drawn | undefined] = ["", undefined];

  async function drawnFor(setting: RiskSetting): Promise<Drawn> {
    const key = JSON.stringify(setting);
    if (key !== known || !drawn) {
      drawn = (await import("./simulation.js")).draw(setting, await catalogFor(setting));
      known = key;
    }
    return drawn;
  }

  async function answer(setting: RiskSetting, question: Question): Promise<Answers[Subject]> {
    if (question.about === "risk" || question.about === "outcome" || question.about === "growth")
      return (await import("./simulation.js")).answerFrom(await drawnFor(setting), question);
    const {input, uncertainty} = setting;
    const catalog = await catalogFor(setting);
    if (question.about === "layouts")
      return (await import("./layout-forecast.js")).layoutsAhead(input, catalog, question.today);
    if (question.about === "zones")
      return findDesignZones(completeScenario(input, catalog), question.kind, question.range, catalog);
    if (question.about === "fleets") return summarizeFleets(input, question.fleets, catalog, question.isPriced);
    if (question.about === "marginal")
      return (await import("../whatif/marginal-cost.js")).computeMarginalCost(input, catalog);
    const ahead = grown(input, catalog, question.today);
    if (question.about === "cost") return (await import("../growth/annual-cost.js")).forecastCost(ahead);
    if (question.about === "limits") return (await import("../growth/limits-forecast.js")).forecastLimits(ahead);
    if (question.about === "forecast") return (await import("./overview.js")).summarizeForecast(ahead);
    if (question.about === "overview") return (await import("./overview.js")).computeOverviewDetails(ahead);
    if (question.about === "money")
      return {money: ahead.money, payments: ahead.payments, reserve: describeReserveNow(ahead)};
    return (await import("../risk/budget.js")).budgetFor(ahead, uncertainty);
  }

  return {answer: answer as RiskService["answer"]};
}

/** Of the last fleet, about which several questions come. */
const grown = memoize(
  (input: RiskSetting["input"], catalog: Catalog, today: string) => forecastGrowth(input, catalog, today),
  (input, catalog, today) => [catalog, JSON.stringify([input, today])],
  1
);

function catalogs({catalog, book}: RiskTables): (setting: RiskSetting) => Promise<Catalog> {
  const made = new Map<string, Promise<Catalog>>();
  const make = async ({book: asked}: RiskSetting): Promise<Catalog> => {
    if (!asked) return catalog();
    const [tables, shipped] = await Promise.all([catalog(), book(asked.id)]);
    if (!asked.own) return {...tables, prices: shipped};
    const {withOwnBook} = await import("../cost/custom-price-book.js");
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
