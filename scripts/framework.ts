// Prepares the data and the packages that Observable Framework builds the site from: for build.ts.

import {type FSWatcher, mkdirSync, readdirSync, rmSync, utimesSync, watch, writeFileSync} from "node:fs";
import {dirname, join, resolve} from "node:path";
import {pathToFileURL} from "node:url";
import {priceBookIds} from "../src/lib/catalog/price-books.js";

const cache = "src/.observablehq/cache";

/** Libraries that Framework knows by name; none of them is used by that name here. */
const optional = [
  ..."dot duckdb inputs mermaid plot sample-datasets sqlite tex".split(" ").map((name) => `@observablehq/${name}`),
  ..."@duckdb/duckdb-wasm apache-arrow arquero d3 d3-dsv echarts htl leaflet lodash mapbox-gl".split(" "),
  ..."parquet-wasm react react-dom topojson-client".split(" ")
];

/**
 * Prepares the cache of Framework so that it neither reuses old output of data loaders nor asks a registry. Framework
 * writes paths of its optional libraries into the client whether a page uses them or not, and asks for their newest
 * versions unless a folder with a version is there; the folders stay empty.
 */
export function prepareCache(): void {
  for (const folder of ["data", "schema", "pages", "_observablehq", "_import"]) {
    rmSync(`${cache}/${folder}`, {recursive: true, force: true});
  }
  for (const name of optional) mkdirSync(`${cache}/_npm/${name}@0.0.0`, {recursive: true});
}

/** Framework writes the time of a file into the pages, and names scripts by what they hold: it is the same each time. */
const TIME = new Date("2000-01-01T00:00:00Z");

/**
 * Runs the data loaders and puts what they write where Framework finds it. Framework would start a process for each, and
 * each would compile the sources and check the tables again, which took most of a build. The loader [book].json.ts runs
 * for each price book.
 */
export async function runLoaders(): Promise<void> {
  for (const loader of [...loadersBelow("src/data"), ...loadersBelow("src/schema")])
    for (const book of loader.includes("[book]") ? priceBookIds : [""]) {
      const output = loader.replace("src", cache).replace("[book]", book).slice(0, -".ts".length);
      mkdirSync(dirname(output), {recursive: true});
      writeFileSync(output, await written(loader, book ? [`--book=${book}`] : []));
      utimesSync(output, TIME, TIME);
    }
}

function loadersBelow(folder: string): string[] {
  const files = readdirSync(folder, {recursive: true, encoding: "utf8"});
  const loaders = files.filter((file) => file.endsWith(".json.ts"));
  if (!loaders.length) throw new Error(`Cannot run the data loaders: ${folder} has no *.json.ts files.`);
  return loaders.map((file) => join(folder, file));
}

/** What a loader writes to standard output, as it does where Framework starts it. */
async function written(loader: string, args: readonly string[]): Promise<string> {
  const {argv} = process;
  const {write} = process.stdout;
  let text = "";
  process.stdout.write = (chunk: string | Uint8Array) => {
    text += chunk;
    return true;
  };
  try {
    process.argv = [argv[0] ?? "", loader, ...args];
    await import(`${pathToFileURL(resolve(loader)).href}?${args.join("&")}`); // by another address it runs again
  } finally {
    process.argv = argv;
    process.stdout.write = write;
  }
  return text;
}

/**
 * Has the preview read tables again when one changes. Framework runs a data loader again only when the loader itself is
 * newer than its output, so each gets the time of the change. Folders are watched one by one: Node's recursive watch loses
 * files that an editor replaces.
 */
export function watchData(tables: readonly string[], loaders: string): readonly FSWatcher[] {
  const folders = tables.flatMap((folder) => {
    const entries = readdirSync(folder, {recursive: true, withFileTypes: true});
    const below = entries.filter((entry) => entry.isDirectory());
    return [folder, ...below.map(({parentPath, name}) => join(parentPath, name))];
  });
  return folders.map((folder) =>
    watch(folder, () => {
      const now = new Date();
      for (const loader of loadersBelow(loaders)) utimesSync(loader, now, now);
    })
  );
}
