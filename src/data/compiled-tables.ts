import {readFileSync} from "node:fs";
import type * as tables from "./tables.js";

/** What tables.ts gives, as scripts/bundle.ts has written it beside the compiled command line. */
export const library: typeof tables.library = async () => ({
  catalog: read("catalog"),
  get reference() {
    return others().reference;
  },
  get operations() {
    return others().operations;
  }
});

export const priceBook: typeof tables.priceBook = async (id) => read(id);

export const verifyTables: typeof tables.verifyTables = () => read("verify");

export const configTables: typeof tables.configTables = () => read("config");

export const helpTemplate: typeof tables.helpTemplate = () => read("help");

/** The tables that few commands ask for. */
function others(): Pick<Awaited<ReturnType<typeof tables.library>>, "reference" | "operations"> {
  return read("others");
}

function read<T>(name: string): T {
  return JSON.parse(readFileSync(new URL(`${name}.json`, import.meta.url), "utf8"));
}
