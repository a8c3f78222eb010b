// Defines what a page sends with every query, and what the query can then read.

import type {PriceBookId} from "../../inputs/catalog/price-books.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario, ScenarioInput} from "../../inputs/scenario/fields.js";
import type {Steps} from "../designs/steps.js";
import type {GrowthForecast} from "../growth/forecast.js";

/**
 * The scenario, simulation settings and prices for a query. It holds only plain data, because it is sent to a Web
 * Worker.
 */
export interface PlannerQueryInputs {
  readonly input: ScenarioInput;
  /** Today's ISO date. */
  readonly today: string;
  /** A URL query string whose `u.*` parameters configure the Monte Carlo simulation. Other parameters are ignored. */
  readonly uncertainty: string;
  /** The price book, optionally with the user's own prices. Without it, results have no cost. */
  readonly book?: {readonly id: PriceBookId; readonly custom?: {readonly name: string; readonly text: string}};
}

/** What a query can read. */
export interface Context extends PlannerQueryInputs {
  readonly catalog: Catalog;
  readonly scenario: Scenario;
  readonly forecast: () => GrowthForecast;
  /** Loads the price books that another scenario needs. */
  readonly loadOther: (other: ScenarioInput) => Promise<Pick<Context, "input" | "catalog">>;
  /** Runs a long calculation, which the page can cancel between its steps. */
  readonly inSteps: <Result>(steps: Steps<Result>) => Promise<Result>;
}
