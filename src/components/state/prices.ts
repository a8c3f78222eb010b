// Loads price books in the browser on demand.

import type {PriceBook, PriceBookId} from "../../lib/inputs/catalog/price-books.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {applyOverrides} from "../../lib/inputs/scenario/overrides/apply.js";
import {resolvePriceBookId} from "../../lib/inputs/scenario/scenario.js";
import {builtInPriceBookFiles} from "../price-files.js";
import {memoizeAsync} from "./memoize-async.js";
import {readSavedPriceBook} from "./storage.js";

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
  const priced = await loadPricedCatalog(tables, resolvePriceBookId(input), text && (input.ownBook ?? ""), text);
  return applyOverrides(priced, input);
}

const loadPricedCatalog = memoizeAsync(
  async (tables: Catalog, id: PriceBookId, name: string, text: string): Promise<Catalog> => {
    const book = await fetchPriceBook(id);
    if (!text) return {...tables, prices: book};
    const {applyCustomPriceBookIfValid} = await import("../../lib/model/cost/custom-price-book.js");
    return {...tables, prices: applyCustomPriceBookIfValid(text, book, name)};
  }
);
