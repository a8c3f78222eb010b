// Replaces tables.ts in the compiled CLI. It reads the JSON files that scripts/bundle.ts writes next to the code, so
// that the CLI does not parse and validate data/ on every start.

import {readFileSync} from "node:fs";
import type {Library} from "../lib/catalog/load.js";
import type * as tables from "./tables.js";

/** Loads the precompiled catalog. The reference and operations tables are read only if a command uses them. */
export const library: typeof tables.library = async () => ({
  catalog: readCompiledJson("catalog"),
  get reference() {
    return readSecondaryTables().reference;
  },
  get operations() {
    return readSecondaryTables().operations;
  }
});

export const priceBook: typeof tables.priceBook = async (id) => readCompiledJson(id);

export const verifyTables: typeof tables.verifyTables = () => readCompiledJson("verify");

export const configTables: typeof tables.configTables = () => readCompiledJson("config");

export const helpTemplate: typeof tables.helpTemplate = () => readCompiledJson("help");

/** Reads the tables that only a few commands require. */
function readSecondaryTables(): Pick<Library, "reference" | "operations"> {
  return readCompiledJson("others");
}

function readCompiledJson<T>(name: string): T {
  return JSON.parse(readFileSync(new URL(`${name}.json`, import.meta.url), "utf8"));
}
