// Replaces tables.ts in the compiled CLI. It reads the JSON files that scripts/bundle.ts writes next to the code, so
// that the CLI does not parse and validate data/ on every start.

import {readFileSync} from "node:fs";
import type {LoadedDataTables} from "../lib/inputs/catalog/load.js";
import type * as tables from "./tables.js";

/** Loads the precompiled catalog. The reference and operations tables are read only if a command uses them. */
export const loadBuiltInTables: typeof tables.loadBuiltInTables = async () => ({
  catalog: readCompiledJson("catalog"),
  get reference() {
    return readSecondaryTables().reference;
  },
  get operations() {
    return readSecondaryTables().operations;
  }
});

export const loadBuiltInPriceBook: typeof tables.loadBuiltInPriceBook = async (id) => readCompiledJson(id);

export const loadBuiltInPlaces: typeof tables.loadBuiltInPlaces = () => readCompiledJson("places");

export const loadBuiltInHealthCheckTables: typeof tables.loadBuiltInHealthCheckTables = () =>
  readCompiledJson("verify");

export const loadBuiltInConfigTables: typeof tables.loadBuiltInConfigTables = () => readCompiledJson("config");

export const readHelpTemplate: typeof tables.readHelpTemplate = () => readCompiledJson("help");

/** Reads the tables that only a few commands require. */
function readSecondaryTables(): Pick<LoadedDataTables, "reference" | "operations"> {
  return readCompiledJson("others");
}

function readCompiledJson<T>(name: string): T {
  return JSON.parse(readFileSync(new URL(`${name}.json`, import.meta.url), "utf8"));
}
