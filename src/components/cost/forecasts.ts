/** Asks the workers for the cost of the same fleet under other terms: list prices, commitments and other providers. */

import {type PriceBookId, priceBookIds} from "../../lib/catalog/price-books.js";
import type {Catalog} from "../../lib/catalog/tables.js";
import {type Commitment, commitmentTerms} from "../../lib/catalog/vocabulary.js";
import type {CostForecast} from "../../lib/growth/annual-cost.js";
import type {ScenarioInput} from "../../lib/scenario/fields.js";
import {resolvePriceBookId} from "../../lib/scenario/scenario.js";
import {comparePriceBooks, moveToPriceBook} from "../../lib/whatif/alternatives.js";
import type {MarginalCost} from "../../lib/whatif/marginal-cost.js";
import {ask, createWorkerQueue} from "../draws.js";
import {priceBook, withPrices} from "../prices.js";
import {isCurrent} from "../scenario.js";
import {today} from "../today.js";
import type {WorkerQueue} from "../worker-queue.js";

// The comparisons take a forecast per row, so the plan's own figures have a separate worker.
const ownQueue = createWorkerQueue();
const comparisonQueue = createWorkerQueue();

function askForCost(queue: WorkerQueue, channel: string, input: ScenarioInput): Promise<CostForecast | undefined> {
  return ask(queue, channel, input, {about: "cost", today: today()});
}

export function costForecastOf(input: ScenarioInput): Promise<CostForecast | undefined> {
  return askForCost(ownQueue, "cost", input);
}

export function baselineCostForecastOf(input: ScenarioInput): Promise<CostForecast | undefined> {
  return askForCost(ownQueue, "baseline", input);
}

export function marginalCostOf(input: ScenarioInput): Promise<MarginalCost | undefined> {
  return ask(ownQueue, "marginal", input, {about: "marginal"});
}

export interface DiscountedForecast {
  readonly net: CostForecast | undefined;
  /** `undefined` if no discount applies. */
  readonly list: CostForecast | undefined;
}

export async function discountedForecastOf(input: ScenarioInput): Promise<DiscountedForecast> {
  const hasDiscount = Boolean(input.discountPercent) && resolvePriceBookId(input) !== "onprem";
  const [net, list] = await Promise.all([
    costForecastOf(input),
    hasDiscount ? askForCost(ownQueue, "list", {...input, discountPercent: 0}) : undefined
  ]);
  return {net, list};
}

export interface CommitmentOption extends CostForecast {
  readonly commitment: Commitment;
}

/** Returns one forecast per purchase option, on demand first. The list is empty if the price book has no commitments. */
export async function commitmentOptionsOf(tables: Catalog, input: ScenarioInput): Promise<CommitmentOption[]> {
  const {prices} = await withPrices(tables, input);
  const offered = commitmentTerms.filter((commitment) => prices?.instances.some(({term}) => term === commitment));
  if (offered.length < 2 || !isCurrent(input)) return [];

  const options = offered.map(async (commitment) => {
    const forecast = await (commitment === (input.commitment ?? "on-demand")
      ? costForecastOf(input)
      : askForCost(comparisonQueue, commitment, {...input, commitment}));
    return forecast ? [{...forecast, commitment}] : [];
  });
  return (await Promise.all(options)).flat();
}

export interface ProviderOption extends CostForecast {
  readonly book: PriceBookId;
  /** The commitment that the prices assume. It is "on-demand" if the price book lacks the scenario's term. */
  readonly commitment: Commitment;
  /** The amortized monthly cost of one CPU thread in USD. */
  readonly perThread: number;
  /** The number of BOM lines without a price. */
  readonly unpriced: number;
}

/** Returns the forecast of the same fleet in every price book. */
export async function providerOptionsOf(tables: Catalog, input: ScenarioInput): Promise<ProviderOption[]> {
  const ownBook = resolvePriceBookId(input);
  const own = await withPrices(tables, input);
  const books = await Promise.all(priceBookIds.map((id) => (id === ownBook && own.prices) || priceBook(id)));
  if (!isCurrent(input)) return [];

  const catalogs = Object.fromEntries(books.map((prices) => [prices.id, {...tables, prices}]));
  const options = comparePriceBooks(input, catalogs).map(async ({book, perThread, unpriced}) => {
    const prices = books[priceBookIds.indexOf(book)];
    if (!prices) return [];

    const forecast = await (book === ownBook
      ? costForecastOf(input)
      : askForCost(comparisonQueue, book, moveToPriceBook(input, prices, books)));
    const commitment = prices.instances.find(({term}) => term === input.commitment)?.term ?? "on-demand";
    return forecast ? [{...forecast, book, commitment, perThread, unpriced}] : [];
  });
  return (await Promise.all(options)).flat();
}
