// Asks the workers for the cost of the same fleet under other terms: list prices, commitments and other providers.

import type {CostForecast} from "../../lib/analyses/growth/annual-cost.js";
import {comparePriceBooks, switchScenarioPriceBook} from "../../lib/analyses/whatif/alternatives.js";
import type {CostOfAddingClusters} from "../../lib/analyses/whatif/marginal-cost.js";
import {type PriceBook, type PriceBookId, priceBookIds} from "../../lib/inputs/catalog/price-books.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {type CommitmentTerm, commitmentTerms} from "../../lib/inputs/catalog/vocabulary.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {resolvePriceBookId, resolvePriceBookIds} from "../../lib/inputs/scenario/scenario.js";
import {isCurrentScenario} from "../page-scenario.js";
import {fetchPriceBook, loadCatalogWithPrices} from "../state/prices.js";
import {getTodayIsoDate} from "../state/today.js";
import {sendWebWorkerQuery} from "../workers/worker-queries.js";
import type {WebWorkerRequestQueue} from "../workers/worker-queue.js";
import {createWebWorkerRequestQueue} from "../workers.js";

// The comparisons require one forecast per row, so the current plan has a separate worker and never waits for them.
const currentPlanQueue = createWebWorkerRequestQueue();
const comparisonQueue = createWebWorkerRequestQueue();

function requestCostForecast(
  queue: WebWorkerRequestQueue,
  channel: string,
  input: ScenarioInput
): Promise<CostForecast | undefined> {
  return sendWebWorkerQuery(queue, channel, input, {type: "cost", today: getTodayIsoDate()});
}

export function requestPlanCostForecast(input: ScenarioInput): Promise<CostForecast | undefined> {
  return requestCostForecast(currentPlanQueue, "cost", input);
}

export function requestBaselineCostForecast(input: ScenarioInput): Promise<CostForecast | undefined> {
  return requestCostForecast(currentPlanQueue, "baseline", input);
}

export function requestMarginalCost(input: ScenarioInput): Promise<CostOfAddingClusters | undefined> {
  return sendWebWorkerQuery(currentPlanQueue, "marginal", input, {type: "marginal"});
}

/** Holds a plan's cost forecast at the discounted prices that the user pays (`net`) and at list prices (`list`). */
export interface NetAndListPriceForecasts {
  readonly net: CostForecast | undefined;
  /** The cost forecast at list prices, or `undefined` if no discount applies. */
  readonly list: CostForecast | undefined;
}

export async function requestNetAndListPriceForecasts(input: ScenarioInput): Promise<NetAndListPriceForecasts> {
  const hasDiscount = Boolean(input.discountPercent) && resolvePriceBookId(input) !== "onprem";
  const [net, list] = await Promise.all([
    requestPlanCostForecast(input),
    hasDiscount ? requestCostForecast(currentPlanQueue, "list", {...input, discountPercent: 0}) : undefined
  ]);
  return {net, list};
}

export interface CostForecastForCommitmentTerm extends CostForecast {
  readonly commitment: CommitmentTerm;
}

/**
 * Forecasts the cost for on-demand pricing and then for each commitment term. Returns an empty list if the price book
 * offers no commitments.
 */
export async function forecastCostPerCommitmentTerm(
  tables: Catalog,
  input: ScenarioInput
): Promise<CostForecastForCommitmentTerm[]> {
  const {prices} = await loadCatalogWithPrices(tables, input);
  const availableTerms = commitmentTerms.filter((commitment) =>
    prices?.instances.some(({term}) => term === commitment)
  );
  if (availableTerms.length < 2 || !isCurrentScenario(input)) return [];

  const options = availableTerms.map(async (commitment) => {
    const forecast = await (commitment === (input.commitment ?? "on-demand")
      ? requestPlanCostForecast(input)
      : requestCostForecast(comparisonQueue, commitment, {...input, commitment}));
    return forecast ? [{...forecast, commitment}] : [];
  });
  return (await Promise.all(options)).flat();
}

export interface ProviderCostForecast extends CostForecast {
  readonly book: PriceBookId;
  /** The name of the cheaper terms that this row assumes, such as "3-year", or "" for the scenario's own terms. */
  readonly variant: string;
  readonly servers: string;
  /**
   * The commitment term that the prices assume: the scenario's term if this provider offers it, otherwise "on-demand".
   */
  readonly commitment: CommitmentTerm;
  /** The amortized monthly cost of one CPU thread in USD. */
  readonly perThread: number;
  /** Whether each region has its own provider's prices, of which `book` is the main one. */
  readonly isHybrid?: boolean;
  /** The number of BOM lines that this provider's price book has no price for. */
  readonly unpriced: number;
}

/**
 * Forecasts the management plane's cost on-premises and in each cloud. Returns an empty list if `input` is no longer
 * the page's current scenario.
 */
export async function forecastCostPerProvider(tables: Catalog, input: ScenarioInput): Promise<ProviderCostForecast[]> {
  const currentBook = resolvePriceBookId(input);
  const currentCatalog = await loadCatalogWithPrices(tables, input);
  const books = await Promise.all(
    priceBookIds.map((id) => (id === currentBook && currentCatalog.prices) || fetchPriceBook(id))
  );
  if (!isCurrentScenario(input)) return [];

  const options = books.flatMap((prices) => {
    const catalog = prices.id === currentBook ? {...currentCatalog, prices} : {...tables, prices};
    const repriced = prices.id === currentBook ? input : switchScenarioPriceBook(input, prices, books);
    const canCommit = input.commitment !== "3yr" && prices.instances.some(({term}) => term === "3yr");
    return [
      forecastProvider(repriced, catalog, "", repriced === input),
      ...(canCommit ? [forecastProvider({...repriced, commitment: "3yr"}, catalog, "3-year")] : [])
    ];
  });
  const isHybrid = resolvePriceBookIds(input).length > 1;
  const rows = (await Promise.all(options))
    .flat()
    .map((row) => (isHybrid && row.book === currentBook ? {...row, isHybrid} : row));

  // Terms that are cheaper today can cost more as the fleet changes.
  return rows.filter(
    ({book, variant, money}) => !variant || rows.some((row) => row.book === book && row.money.tco > money.tco)
  );
}

/** Forecasts one row of the provider comparison. The list is empty if the scenario cannot be priced. */
async function forecastProvider(
  input: ScenarioInput,
  catalog: Catalog & {readonly prices: PriceBook},
  variant: string,
  isCurrent = false
): Promise<ProviderCostForecast[]> {
  const {id: book, instances} = catalog.prices;
  const [cost] = comparePriceBooks(input, {[book]: catalog});
  const forecast = await (isCurrent
    ? requestPlanCostForecast(input)
    : requestCostForecast(comparisonQueue, `${book}/${variant}`, input));
  if (!cost || !forecast) return [];

  const commitment = instances.find(({term}) => term === input.commitment)?.term ?? "on-demand";
  const {perThread, unpriced, servers} = cost;
  return [{...forecast, book, variant, commitment, perThread, unpriced, servers}];
}
