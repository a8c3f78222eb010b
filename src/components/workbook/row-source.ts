// Gives the row functions a page's data, on the main thread and in the worker. It uses no DOM.

import {memoize} from "../../lib/common/engine/memoize.js";
import {withPriceBooks} from "../../lib/inputs/catalog/catalog-prices.js";
import type {PriceBook, PriceBookId} from "../../lib/inputs/catalog/price-books.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {lockMachineRatio} from "../../lib/inputs/scenario/machine-ratio.js";
import {completeScenario, omitFieldsWithNoEffect, resolvePriceBookIds} from "../../lib/inputs/scenario/scenario.js";
import {applyCustomPriceBookIfValid} from "../../lib/model/cost/custom-price-book.js";
import type {RowSource} from "../../lib/outputs/row-functions.js";

export interface PageTables {
  readonly catalog: Catalog;
  readonly books: readonly PriceBook[];
}

/**
 * Creates a source that plans like the built-in pages.
 *
 * @param readCustomBook returns the text of a custom price book, or "" if it is not loaded
 */
export function createPageRowSource(
  {catalog, books}: PageTables,
  readCustomBook: (name: string) => string,
  getToday: () => string
): RowSource {
  const addPrices = memoize((name: string, text: string, ...ids: PriceBookId[]): Catalog => {
    const used = ids.flatMap((id) => books.find((book) => book.id === id) ?? []);
    return withPriceBooks(
      catalog,
      used.map((book, index) => (text && !index ? applyCustomPriceBookIfValid(text, book, name) : book))
    );
  });

  function getPricedCatalog(input: ScenarioInput): Catalog {
    const {ownBook = ""} = input;
    return addPrices(ownBook, ownBook && readCustomBook(ownBook), ...resolvePriceBookIds(input));
  }

  return {catalog, getPricedCatalog, getToday, adjustsTodaysBom: true};
}

/** The scenario of the input bar. It states the machines per cluster, so that they follow a changed cluster count. */
export type Fleet = ScenarioInput & {readonly clusters: number; readonly machines: number};

/** Converts the site's scenario to one that means the same to the row functions. */
export const toFleet = memoize((input: ScenarioInput, catalog: Catalog): Fleet => {
  const {clusters, machines, mode} = completeScenario(input, catalog);
  // To the row functions, milestones without a mode imply that mode.
  const settings = {...omitFieldsWithNoEffect(input), clusters, ...(input.milestones?.length && {mode})};
  // A page can read the machine count, but a copy such as {...fleet, clusters: 50} must not keep it.
  return Object.defineProperty(lockMachineRatio(settings), "machines", {value: machines, enumerable: false}) as Fleet;
});
