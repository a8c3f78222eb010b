// Loads the data tables and price books that tests share.

import {readDataFile} from "../../src/data/read-data.js";
import {measuredTables, type Reference} from "../../src/evidence/tables.js";
import {loadCatalog} from "../../src/lib/inputs/catalog/load.js";
import {type PriceBook, type PriceBookId, priceBookIds} from "../../src/lib/inputs/catalog/price-books.js";
import {loadPriceBook} from "../../src/lib/inputs/catalog/price-tables.js";
import type {Catalog} from "../../src/lib/inputs/catalog/tables.js";
import {type HealthCheckDefinitions, loadHealthCheckDefinitions} from "../../src/operations/health-check/tables.js";

/** The tables in data/, loaded once per test file. */
export const library = await loadCatalog(readDataFile);
export const {catalog, operations} = library;
export const reference: Reference = {...library.reference, ...measuredTables};

const verifyTables = loadHealthCheckDefinitions(readDataFile, catalog);

/** Returns the tables that the health check uses. */
export const verify = (): HealthCheckDefinitions => verifyTables;

const books = new Map<PriceBookId, Promise<PriceBook>>();

/** Returns a price book, loaded once per test file. */
export function priceBook(id: PriceBookId): Promise<PriceBook> {
  const known = books.get(id) ?? loadPriceBook(id, readDataFile);
  books.set(id, known);
  return known;
}

/** Returns the catalog with a price book, so that plans have a cost. */
export async function pricedCatalog(id: PriceBookId): Promise<Catalog> {
  return {...catalog, prices: await priceBook(id)};
}

/** Returns a priced catalog for every price book. */
export async function pricedCatalogs(): Promise<Readonly<Record<PriceBookId, Catalog>>> {
  const priced = await Promise.all(priceBookIds.map(async (id) => [id, await pricedCatalog(id)]));
  return Object.fromEntries(priced) as Record<PriceBookId, Catalog>;
}
