// Loads and validates the tables in data/ for the site's loaders and the CLI. The compiled CLI uses compiled-tables.ts
// instead, which must export the same names.

import {lazy} from "../lib/common/engine/value.js";
import {type LoadedDataTables, loadCatalog} from "../lib/inputs/catalog/load.js";
import {loadPlaces, type Place} from "../lib/inputs/catalog/place-schemas.js";
import type {PriceBook, PriceBookId} from "../lib/inputs/catalog/price-books.js";
import {loadPriceBook} from "../lib/inputs/catalog/price-tables.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {loadConfigTables} from "../operations/config/load-tables.js";
import type {DeploymentConfigTables} from "../operations/config/tables.js";
import {type HealthCheckDefinitions, loadHealthCheckDefinitions} from "../operations/health-check/tables.js";
import {listDataTemplates, readDataFile} from "./read-data.js";

let cachedTables: Promise<LoadedDataTables> | undefined;

/**
 * Loads and validates the built-in data: the model's catalog, the reference tables and the operations tables. Later
 * calls return the cached result.
 */
export function loadBuiltInTables(): Promise<LoadedDataTables> {
  cachedTables ??= loadCatalog(readDataFile);
  return cachedTables;
}

/** Loads and validates a built-in price book, which holds the prices of one cloud or of on-premises hardware. */
export const loadBuiltInPriceBook = (id: PriceBookId): Promise<PriceBook> => loadPriceBook(id, readDataFile);

/** Loads and validates the gazetteer, from which region names get their locations. The result is cached. */
export const loadBuiltInPlaces: () => readonly Place[] = lazy(() => loadPlaces(readDataFile));

/** Loads the queries, scripts and messages with which the health check measures a running cluster. */
export const loadBuiltInHealthCheckTables = (catalog: Catalog): HealthCheckDefinitions =>
  loadHealthCheckDefinitions(readDataFile, catalog);

/** Loads the component flags and templates from which configuration is generated. */
export const loadBuiltInConfigTables = (library: LoadedDataTables): DeploymentConfigTables =>
  loadConfigTables(readDataFile, listDataTemplates, library);

/** Reads the template of the CLI's help text. */
export const readHelpTemplate = (): string => readDataFile("text/help.txt");
