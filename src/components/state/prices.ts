// Loads price books in the browser on demand.

import {withPriceBooks} from "../../lib/inputs/catalog/catalog-prices.js";
import type {PriceBook, PriceBookId} from "../../lib/inputs/catalog/price-books.js";
import {priceBookIds} from "../../lib/inputs/catalog/price-books.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {resolvePriceBookIds} from "../../lib/inputs/scenario/scenario.js";
import {applyCustomBook, loadBookParser} from "../../lib/model/cost/book-parser.js";
import {prepareScenario} from "../../lib/model/plan/prepare.js";
import {builtInPriceBookFiles} from "../price-files.js";
import {memoizeAsync} from "./memoize-async.js";
import {readSavedPriceBook} from "./storage.js";
import {getTodayIsoDate} from "./today.js";

/** Fetches a built-in price book, and keeps it once it has loaded. */
export const fetchPriceBook = memoizeAsync(
  (id: PriceBookId): Promise<PriceBook> =>
    builtInPriceBookFiles[id].json().catch((cause: unknown) => {
      throw new Error(`Could not load the ${id} price book`, {cause});
    })
);

/**
 * Returns the catalog with the scenario's overrides and its built-in or custom price book. Repeated calls return the
 * same object until either changes.
 */
export async function loadCatalogWithPrices(tables: Catalog, input: ScenarioInput): Promise<Catalog> {
  const text = input.ownBook ? readSavedPriceBook(input.ownBook) : "";
  const priced = await loadPricedCatalog(
    tables,
    resolvePriceBookIds(input).join(),
    text && (input.ownBook ?? ""),
    text
  );
  return prepareScenario(input, priced, getTodayIsoDate()).catalog;
}

/** Loads every price book, with the user's own in place of the one that it replaces. */
export async function loadAllPriceBooks(tables: Catalog, input: ScenarioInput): Promise<PriceBook[]> {
  const {prices} = await loadCatalogWithPrices(tables, input);
  return Promise.all(priceBookIds.map((id) => (id === prices?.id ? prices : fetchPriceBook(id))));
}

const loadPricedCatalog = memoizeAsync(
  async (tables: Catalog, bookIds: string, name: string, text: string): Promise<Catalog> => {
    const books = await Promise.all(bookIds.split(",").map((id) => fetchPriceBook(id as PriceBookId)));
    const [book, ...others] = books;
    if (!text || !book) return withPriceBooks(tables, books);
    await loadBookParser();
    return withPriceBooks(tables, [applyCustomBook(text, book, name), ...others]);
  }
);
