// Bundles the Overview, its workers and their data into one script for the saved web page.

import {readFileSync} from "node:fs";
import {resolve} from "node:path";
import {transpileJavaScript} from "@observablehq/framework/dist/javascript/transpile.js";
import type {PageCode} from "@observablehq/framework/dist/markdown.js";
import {build, type Plugin} from "rolldown";
import {pagePlugin, plotPlugin} from "../bundle-site.js";
import {runLoader} from "../framework.js";
import {listPackages} from "../licenses.js";

const client = resolve("node_modules/@observablehq/framework/dist/client");
const offline = resolve("src/components/web-page/offline.ts");

/** The saved page has no search, no other pages and no copy of its own template. */
const UNUSED_MODULE = /^\.\.?\/(?:scenario\/)?(search|row-service|fleet-dialog|save-web-page)\.js$/;
/** Framework loads these libraries only for a cell that uses them. */
const OPTIONAL_LIBRARY = /^(npm:|observablehq:stdlib\/)/;
const DATA_FILE = /(?<=FileAttachment\("\.\.?\/data\/)[\w/-]+/g;

/** Returns the script, and the names of the packages in it. */
export async function bundleOverview(cells: readonly PageCode[]): Promise<{script: string; packages: string[]}> {
  const {
    output: [{code, moduleIds}]
  } = await build({
    input: "headroom:entry",
    write: false,
    external: (id, importer = "") => OPTIONAL_LIBRARY.test(id) || (UNUSED_MODULE.test(id) && isComponent(importer)),
    transform: {
      target: "es2022",
      inject: {
        fetch: [offline, "fetch"],
        history: [offline, "history"],
        localStorage: [offline, "storage"],
        sessionStorage: [offline, "storage"],
        Worker: [offline, "Worker"]
      },
      define: {"import.meta.resolve": "String"}
    },
    checks: {ineffectiveDynamicImport: false, pluginTimings: false},
    plugins: [createEntryPlugin(cells), pagePlugin, plotPlugin],
    output: {format: "iife", strict: true, codeSplitting: false, comments: false, minify: true}
  });

  const files = await loadDataFiles(["src/index.md", ...moduleIds.filter(isComponent)]);
  return {script: `const headroomFiles = ${JSON.stringify(files)};\n${code}`, packages: listPackages(moduleIds)};
}

const isComponent = (id: string): boolean => resolve(id).startsWith(resolve("src/components"));

/** Provides the modules that Framework would otherwise generate or serve. */
function createEntryPlugin(cells: readonly PageCode[]): Plugin {
  const quote = (...path: string[]) => JSON.stringify(resolve(...path));
  const modules: Readonly<Record<string, string>> = {
    // The page and its workers run the same script, so that the file holds the model once.
    "headroom:entry": `
      if (globalThis.document) {
        dispatchEvent(new Event("overviewstart"));
        import("headroom:page");
      } else import(${quote("src/components/workers/draws-worker.ts")});`,
    "headroom:page": `
      import ${quote("src/components/web-page/start.ts")};
      import {define} from ${quote(client, "main.js")};
      ${cells.map(({id, node, mode}) => transpileJavaScript(node, {id, mode, path: "/index"})).join("")}`,
    "/bundle/page-index.js": `export * from ${quote("src/index.md")};`,
    // The tables of the older encodings would take the page past its size limit.
    "./legacy-text.js": `
      export function guessEncoding() {
        throw new Error("must be UTF-8 text in a saved web page. Save the file as UTF-8, or import it on the site");
      }
      export const decodeLegacyText = guessEncoding;`,
    "observablehq:runtime": `export * from ${quote(client, "runtime.js")};`,
    "observablehq:stdlib": `
      export {Generators, Mutable, resize} from ${quote(client, "stdlib.js")};
      export {FileAttachment} from ${quote(offline)};`
  };
  const filter = {id: new RegExp(`^(${Object.keys(modules).join("|")})$`)};
  return {name: "entry", resolveId: {filter, handler: (id) => id}, load: {filter, handler: (id) => modules[id]}};
}

/** Returns the text of each data file that the sources attach, by its path in src/data. */
async function loadDataFiles(sources: readonly string[]): Promise<Record<string, string>> {
  const files: Record<string, string> = {};
  for (const name of sources.flatMap((source) => readFileSync(source, "utf8").match(DATA_FILE) ?? []).sort()) {
    const [, book] = name.split("/");
    files[`${name}.json`] = await runLoader(`src/data/${book ? "prices/[book]" : name}.json.ts`, book);
  }
  return files;
}
