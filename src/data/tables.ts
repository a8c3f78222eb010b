import {type Library, loadCatalog, loadConfigTables} from "../lib/catalog/load.js";
import type {PriceBookId} from "../lib/catalog/price-books.js";
import {loadPriceBook} from "../lib/catalog/price-tables.js";
import type {Catalog} from "../lib/catalog/tables.js";
import {loadVerify} from "../lib/operations/health-check/tables.js";
import {listData, readData} from "./read-data.js";

let read: Promise<Library> | undefined;

/**
 * The tables of data/, read and checked once, for loaders and the command line. Compiled, the latter reads them from
 * compiled-tables.ts instead.
 */
export function library(): Promise<Library> {
  read ??= loadCatalog(readData);
  return read;
}

/** A price book of Headroom. */
export const priceBook = (id: PriceBookId) => loadPriceBook(id, readData);

/** What a real cluster is measured with. */
export const verifyTables = (catalog: Catalog) => loadVerify(readData, catalog);

/** The catalogue of flags. */
export const configTables = (library: Library) => loadConfigTables(readData, listData, library);

export const helpTemplate = () => readData("text/help.txt");
