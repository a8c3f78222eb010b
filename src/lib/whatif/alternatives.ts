import {sum} from "d3-array";
import {type PriceBook, type PriceBookId, priceBookNames, priceBooks} from "../catalog/price-books.js";
import type {Catalog} from "../catalog/tables.js";
import {commitments} from "../catalog/vocabulary.js";
import {paymentsOf} from "../cost/cost.js";
import {coresOf, overcommitOf} from "../cost/host-packing.js";
import {costInput, nearestPlace, type Pricing} from "../cost/pricing.js";
import type {Bought} from "../cost/purchase-summary.js";
import {type Evaluated, evaluateAsNumbers} from "../engine/value.js";
import {formatMessage} from "../model/messages.js";
import {type Plan, plan} from "../plan/plan.js";
import type {Region} from "../scenario/field-kinds.js";
import type {ScenarioInput} from "../scenario/fields.js";

/** The same fleet in each book that is at hand, whatever book the scenario names. */
export function booksCompared(input: ScenarioInput, catalogs: Readonly<Partial<Record<PriceBookId, Catalog>>>) {
  const books = priceBooks.flatMap((id) => catalogs[id]?.prices ?? []);
  return books.flatMap((book) => {
    const catalog = catalogs[book.id];
    const there = moveToPriceBook(input, book, books);
    const {cost, bought, scenario} = (catalog && plan(there, catalog)) ?? {};
    if (!catalog || !cost || !bought || !scenario) return [];
    const threads = hardwareThreads(bought, {book, scenario, catalog});
    const ownFigures = cost.byRole.find(({id}) => id === "own")?.month.plan ?? 0;
    return {
      book: book.id,
      month: cost.month,
      upfront: cost.upfront,
      /** Hardware threads that are paid for, and USD a month for each, without what the user gives for licences and the like. */
      threads,
      perThread: threads ? (cost.month.plan - ownFigures) / threads : 0,
      payments: paymentsOf(cost, scenario, book),
      /** Parts of the bill without a price, which are in no total. */
      unpriced: cost.unpriced.length
    };
  });
}

/** Returns the same fleet with the prices of another book, in that book's nearest regions. */
export function moveToPriceBook(input: ScenarioInput, book: PriceBook, books: readonly PriceBook[]): ScenarioInput {
  const {regions} = input;
  return {...input, ...(regions && {regions: regionsIn(book, regions, books)}), priceBook: book.id, ownBook: book.own};
}

/** The cost with each commitment; none for own hardware, which is bought, not rented. */
export function commitmentsOf(input: ScenarioInput, catalog: Catalog) {
  if (!catalog.prices || catalog.prices.id === "onprem") return [];
  const costs = commitments.flatMap((commitment) => {
    const {cost} = plan({...input, commitment}, catalog);
    return cost ? [{commitment, cost}] : [];
  });
  const onDemand = costs[0]?.cost.month.plan ?? 0;
  return costs.map(({commitment, cost: {month, year, upfront, eachMonth}}) => {
    const saving = Math.round((onDemand - month.plan) * 100) / 100;
    return {commitment, month, year, upfront, eachMonth, saving, savingShare: onDemand ? saving / onDemand : 0};
  });
}

/** What the metrics of the workload clusters add to a month, kept by oneself and by the cloud; undefined where they are not, or cannot be. */
export function metricsCompared({scenario}: Pick<Plan, "scenario">, catalog: Catalog): string | undefined {
  const isSold = catalog.prices?.services.some(({item}) => item === "metrics/samples");
  if (!isSold || !(scenario.centraliseMetrics || scenario.managedMetrics)) return undefined;
  const usd = (centraliseMetrics: boolean, managedMetrics: boolean) =>
    plan({...scenario, centraliseMetrics, managedMetrics}, catalog).cost?.month.plan ?? 0;
  const none = usd(false, false);
  const [own, managed] = [usd(true, false), usd(false, true)].map((month) => Math.round(month - none));
  return formatMessage(catalog, "metrics-offer", {own, managed, book: priceBookNames[scenario.priceBook]});
}

/**
 * Regions of a fleet with price regions that a book has: one of another provider is replaced by the book's nearest to
 * it. One that no book knows stays as it is, and has no price. Own hardware has no regions.
 */
function regionsIn(book: PriceBook, regions: readonly Region[], books: readonly PriceBook[]): readonly Region[] {
  return regions.map((region) => {
    const priceRegion = region.priceRegion && priceRegionIn(book, region.priceRegion, books);
    return priceRegion ? {...region, priceRegion} : region;
  });
}

function priceRegionIn(book: PriceBook, named: string, books: readonly PriceBook[]): string | undefined {
  if (book.regions.some(({region}) => region === named)) return named;
  const place = books.flatMap(({regions}) => regions).find(({region}) => region === named);
  return place && nearestPlace(place, book.regions)?.region;
}

/** Hardware threads that are paid for: those of a cloud's instances and of new hosts, or the plan's part of hosts that are there. */
function hardwareThreads({orders, lines}: Pick<Bought, "orders" | "lines">, pricing: Evaluated<Pricing>): number {
  const {book, scenario} = pricing;
  if (book.id !== "onprem") return sum(orders, ({count, cores}) => count.plan * cores);
  const [each, shared] = evaluateAsNumbers(() => [
    costInput("onprem/threads-per-core", pricing),
    overcommitOf(pricing)
  ]);
  if (scenario.hosts === "new") return sum(orders, ({count, cores}) => count.plan * cores) * each;
  return sum(lines, (line) => line.count.plan * coresOf(line, line.vcpu.plan, shared)) * each;
}
