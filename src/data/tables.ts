// Loads and validates the tables in data/ for the site's loaders and the CLI. The compiled CLI uses compiled-tables.ts
// instead, which must export the same names.

import {type Library, loadCatalog, loadConfigTables} from "../lib/catalog/load.js";
import type {PriceBook, PriceBookId} from "../lib/catalog/price-books.js";
import {loadPriceBook} from "../lib/catalog/price-tables.js";
import type {Catalog, ConfigTables} from "../lib/catalog/tables.js";
import {loadVerify, type VerifyTables} from "../lib/operations/health-check/tables.js";
import {listData, readData} from "./read-data.js";

let cachedTables: Promise<Library> | undefined;

/** Loads and validates the catalog, reference and operations tables. Later calls return the cached result. */
export function library(): Promise<Library> {
  cachedTables ??= loadCatalog(readData);
  return cachedTables;
}

/** Loads and validates a built-in price book. */
export const priceBook = (id: PriceBookId): Promise<PriceBook> => loadPriceBook(id, readData);

/** Loads the queries, scripts and messages with which the health check measures a running cluster. */
export const verifyTables = (catalog: Catalog): VerifyTables => loadVerify(readData, catalog);

/** Loads the component flags and templates from which configuration is generated. */
export const configTables = (library: Library): ConfigTables => loadConfigTables(readData, listData, library);

/** Reads the template of the CLI's help text. */
export const helpTemplate = (): string => readData("text/help.txt");
