// Prepares the data and the package cache from which Observable Framework builds the site.

import {type FSWatcher, mkdirSync, readdirSync, rmSync, utimesSync, watch, writeFileSync} from "node:fs";
import {dirname, join, resolve} from "node:path";
import {pathToFileURL} from "node:url";
import type {DataFiles} from "../src/data/data-files.js";
import {priceBookIds} from "../src/lib/inputs/catalog/price-books.js";

export const FRAMEWORK_CACHE = "src/.observablehq/cache";

/** The site publishes these files, although no page reads them. */
export const schemaPaths: readonly string[] = [
  ...[1, 2].flatMap((version) => [
    `/schema/headroom.plan.${version}.json`,
    `/schema/headroom.scenario.${version}.json`
  ]),
  "/schema/headroom.plan.3.json",
  "/schema/vectors.json"
];

/** This is a record, so that the type checker reports a missing name. */
const dataFileNames: Record<Exclude<keyof DataFiles, `prices/${string}`> | "prices/[book]", true> = {
  catalog: true,
  "etcd-disk": true,
  evidence: true,
  flags: true,
  land: true,
  lists: true,
  operations: true,
  places: true,
  "prices/[book]": true,
  reference: true,
  "scale-tiers": true,
  search: true,
  stated: true,
  verify: true,
  "web-page": true
};

/** Headroom's own JSON loaders. Framework runs every other loader, such as those that a team adds. */
export const builtInLoaders: readonly string[] = Object.keys(dataFileNames).map((name) => `src/data/${name}.json.ts`);

/** Framework has built-in support for these libraries. scripts/page-packages.ts provides some of them. */
const optionalLibraries = [
  ..."dot duckdb inputs mermaid plot sample-datasets sqlite tex".split(" ").map((name) => `@observablehq/${name}`),
  ..."@duckdb/duckdb-wasm apache-arrow arquero d3 d3-dsv echarts htl leaflet lodash mapbox-gl".split(" "),
  ..."parquet-wasm react react-dom topojson-client".split(" ")
];

/**
 * Clears old data loader output from Framework's cache, and adds an empty directory for each optional library.
 * Framework asks the registry for the latest version of each one, used or not, unless a versioned directory exists.
 */
export function prepareFrameworkCache(): void {
  rmSync(FRAMEWORK_CACHE, {recursive: true, force: true});
  for (const name of optionalLibraries) mkdirSync(`${FRAMEWORK_CACHE}/_npm/${name}@0.0.0`, {recursive: true});
}

/** Loader output gets this fixed modification time, because Framework writes it into pages and hashed scripts. */
const FIXED_MODIFIED_TIME = new Date("2000-01-01T00:00:00Z");

/**
 * Runs built-in loaders in this process and writes their output to Framework's cache. Framework would start a process
 * per loader, each recompiling the sources and revalidating the tables. [book].json.ts runs once per price book.
 *
 * @param modified the output's modification time. The preview reruns a loader that is newer than its output.
 */
export async function runDataLoaders(
  loaders = [...builtInLoaders, ...schemaPaths.map((path) => `src${path}.ts`)],
  modified = FIXED_MODIFIED_TIME
): Promise<void> {
  for (const loader of loaders)
    for (const book of loader.includes("[book]") ? priceBookIds : [""]) {
      const output = loader.replace("src", FRAMEWORK_CACHE).replace("[book]", book).slice(0, -".ts".length);
      mkdirSync(dirname(output), {recursive: true});
      writeFileSync(output, await runLoader(loader, book));
      utimesSync(output, modified, modified);
    }
}

const outputs = new Map<string, string>();

/** Returns a built-in loader's output. Node evaluates a module only once, so the output is kept for later calls. */
export async function runLoader(loader: string, book = ""): Promise<string> {
  const text = outputs.get(loader + book) ?? (await captureLoaderOutput(loader, book ? [`--book=${book}`] : []));
  outputs.set(loader + book, text);
  return text;
}

/** Returns what a loader writes to standard output. The loader must have finished when its import resolves. */
async function captureLoaderOutput(loader: string, args: readonly string[]): Promise<string> {
  const {argv} = process;
  const {write} = process.stdout;
  let text = "";
  process.stdout.write = (chunk: string | Uint8Array) => {
    text += chunk;
    return true;
  };

  try {
    process.argv = [argv[0] ?? "", loader, ...args];
    // The query string makes Node evaluate the module again for each set of arguments.
    await import(`${pathToFileURL(resolve(loader)).href}?${args.join("&")}`);
  } finally {
    process.argv = argv;
    process.stdout.write = write;
  }
  return text;
}

/**
 * Touches the data loaders whenever a table changes, because Framework reruns a loader only if it is newer than its
 * output. Each directory is watched separately, because Node's recursive watch loses files that an editor replaces.
 */
export function watchDataTables(tables: readonly string[], loaders: readonly string[]): readonly FSWatcher[] {
  const folders = tables.flatMap((folder) => {
    const entries = readdirSync(folder, {recursive: true, withFileTypes: true});
    const subdirectories = entries.filter((entry) => entry.isDirectory());
    return [folder, ...subdirectories.map(({parentPath, name}) => join(parentPath, name))];
  });
  return folders.map((folder) =>
    watch(folder, () => {
      const now = new Date();
      for (const loader of loaders) utimesSync(loader, now, now);
    })
  );
}
