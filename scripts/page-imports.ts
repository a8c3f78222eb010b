// Connects the pages to their bundles. A page's source names the module that each import comes from. Its bundle exports
// all of those imports, and Framework is given the page with the bundle's path in their place.

import {basename} from "node:path";

const STATIC_IMPORT = /^import (\{[^}]+\}) from "([^"]+)";$/gm;
const DYNAMIC_IMPORT = /\bimport\("([^"]+)"\)/g;
const MODULE_SCRIPT = /(?<=<script type="module" src=")[^"]+/g;

/** Returns the name of a page's bundle, such as "page-cost" for src/pages/cost.md. */
export function getBundleName(page: string): string {
  return `page-${basename(page, ".md").replace(/\W/g, "")}`;
}

/** Generates the entry module of a page. It exports the static imports, and a loader for each dynamic import. */
export function generateEntry(markdown: string): string {
  const exports = Array.from(
    markdown.matchAll(STATIC_IMPORT),
    ([, names = "", path]) => `export ${names} from "${path}";`
  );
  const lazyPaths = new Set(Array.from(markdown.matchAll(DYNAMIC_IMPORT), ([, path]) => path));
  const loaders = Array.from(lazyPaths, (path) => `"${path}": () => import("${path}")`);
  return [...exports, `export const lazyModules = {${loaders}};`].join("\n");
}

/**
 * Points the imports and module scripts of a page at the bundles.
 *
 * @throws Error if the page has a default or namespace import, which its bundle does not export
 */
export function importFromBundle(markdown: string, page: string): string {
  const [unsupported] = /^import .*["'];?$/m.exec(markdown.replace(STATIC_IMPORT, "")) ?? [];
  if (unsupported) throw new Error(`${page}: write imports as import {name} from "./module.js"; found ${unsupported}`);

  const bundle = `"/bundle/${getBundleName(page)}.js"`;
  return markdown
    .replace(DYNAMIC_IMPORT, (_, path) => `import(${bundle}).then(({lazyModules}) => lazyModules["${path}"]())`)
    .replace(STATIC_IMPORT, (_, names: string) => `import ${names.replace(/\w+ as /g, "")} from ${bundle};`)
    .replace(MODULE_SCRIPT, (path) => `/bundle/${basename(path)}`);
}
