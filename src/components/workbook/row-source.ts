// Gives the row functions a page's data, on the main thread and in the worker. It uses no DOM.

import {memoize} from "../../lib/common/engine/memoize.js";
import {withPriceBooks} from "../../lib/inputs/catalog/catalog-prices.js";
import {createPlaceFinder} from "../../lib/inputs/catalog/gazetteer.js";
import type {Place} from "../../lib/inputs/catalog/place-schemas.js";
import type {PriceBook, PriceBookId} from "../../lib/inputs/catalog/price-books.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {resolvePriceBookIds} from "../../lib/inputs/scenario/scenario.js";
import {applyCustomBook} from "../../lib/model/cost/book-parser.js";
import type {RowSource} from "../../lib/outputs/row-functions.js";

export interface PageTables {
  readonly catalog: Catalog;
  readonly books: readonly PriceBook[];
  readonly places: readonly Place[];
}

/**
 * Creates a source that plans like the built-in pages.
 *
 * @param readCustomBook returns the text of a custom price book, or "" if it is not loaded. Await
 *   `loadBookParser()` before it can return any.
 */
export function createPageRowSource(
  {catalog, books, places}: PageTables,
  readCustomBook: (name: string) => string,
  getToday: () => string
): RowSource {
  const addPrices = memoize((name: string, text: string, ...ids: PriceBookId[]): Catalog => {
    const used = ids.flatMap((id) => books.find((book) => book.id === id) ?? []);
    return withPriceBooks(
      catalog,
      used.map((book, index) => (text && !index ? applyCustomBook(text, book, name) : book))
    );
  });

  function getPricedCatalog(input: ScenarioInput): Catalog {
    const {ownBook = ""} = input;
    return addPrices(ownBook, ownBook && readCustomBook(ownBook), ...resolvePriceBookIds(input));
  }

  return {catalog, getPricedCatalog, findPlace: createPlaceFinder(() => places), getToday};
}
