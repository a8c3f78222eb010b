// Reads and lists the files in data/. The site's loaders, the CLI and the tests all use this module.

import {readdirSync, readFileSync} from "node:fs";

/**
 * The URL of this module. It is kept in a variable, because Vite rewrites a literal `new URL(…, import.meta.url)` to a
 * browser URL.
 */
const moduleUrl = import.meta.url;

/** Returns the text of a file, given its path relative to data/. */
export function readDataFile(path: string): string {
  return readFileSync(new URL(`../../data/${path}`, moduleUrl), "utf8");
}

/** Lists everything below a directory of data/, as sorted paths relative to that directory. */
export function listDataFiles(folder: string): string[] {
  const paths = readdirSync(new URL(`../../data/${folder}`, moduleUrl), {recursive: true, encoding: "utf8"});
  return paths.map((path) => path.replaceAll("\\", "/")).sort();
}

/** Lists the shell, Markdown and YAML files below a directory of data/. */
export const listDataTemplates = (folder: string): string[] =>
  listDataFiles(folder).filter((path) => /\.(sh|md|yaml|conf)$/.test(path));
