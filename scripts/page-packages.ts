// Provides the packages that added pages import, by writing them to Framework's cache. Framework would otherwise
// download them. These copies are complete, unlike those in the site's bundle, and load only on pages that use them.

import {mkdirSync, readFileSync, writeFileSync} from "node:fs";
import {posix} from "node:path";
import {build} from "rolldown";
import {FRAMEWORK_CACHE} from "./framework.js";
import {listPackages} from "./licenses.js";

/** These back the implicit imports and `npm:` specifiers. Inputs requires isoformat, and `csv()` requires d3-dsv. */
export const pagePackages = ["@observablehq/plot", "arquero", "d3", "d3-dsv", "htl", "isoformat"];

const WORKBOOK_SOURCE = "src/components/workbook/index.ts";

/** Every added page has this element, through which Framework hashes and preloads the module. */
export const WORKBOOK_SCRIPT = '<script type="module" id="headroom-workbook" src="/bundle/page-workbook.js"></script>';

/** Writes the packages and `headroom/workbook` to the cache, and returns the names of the bundled packages. */
export async function cachePagePackages(): Promise<string[]> {
  cacheWorkbookModule();
  const bundles = await Promise.all(
    pagePackages.map((name) => {
      const file = getCachePath(name);
      const paths = {d3: posix.relative(posix.dirname(file), getCachePath("d3"))};
      return build({
        input: name,
        external: name === "d3" ? [] : ["d3"],
        checks: {pluginTimings: false},
        output: {file, paths, minify: true, comments: false}
      });
    })
  );
  return listPackages(bundles.flatMap(({output}) => output[0].moduleIds));
}

const readVersion = (folder: string): string => JSON.parse(readFileSync(`${folder}/package.json`, "utf8")).version;

const getCachePath = (name: string): string =>
  `${FRAMEWORK_CACHE}/_npm/${name}@${readVersion(`node_modules/${name}`)}/_esm.js`;

/**
 * Framework resolves `headroom/workbook` through the exports of package.json, and would bundle a second copy of the
 * planner for it. The cached module forwards to the site's bundle instead, for pages and their helper modules alike.
 */
function cacheWorkbookModule(): void {
  const exports = readFileSync(WORKBOOK_SOURCE, "utf8").matchAll(/^export (?:async )?function (\w+)/gm);
  const names = Array.from(exports, ([, name]) => name).join(", ");
  const folder = `${FRAMEWORK_CACHE}/_node/headroom@${readVersion(".")}`;
  mkdirSync(folder, {recursive: true});
  writeFileSync(
    `${folder}/workbook.js`,
    `export const {${names}} = await import(document.getElementById("headroom-workbook").src);\n`
  );
}
