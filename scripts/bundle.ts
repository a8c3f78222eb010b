// Bundles the shipped code with esbuild: the site's modules for build.ts, and the CLI and library for build-package.ts.

import {createHash} from "node:crypto";
import {appendFileSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync} from "node:fs";
import {basename, dirname, join, relative, resolve} from "node:path";
import {build, type Metafile, type Plugin, transform} from "esbuild";
import {
  loadBuiltInConfigTables,
  loadBuiltInHealthCheckTables,
  loadBuiltInPriceBook,
  loadBuiltInTables,
  readHelpTemplate
} from "../src/data/tables.js";
import {memoize} from "../src/lib/common/engine/memoize.js";
import {priceBookIds} from "../src/lib/inputs/catalog/price-books.js";
import {makeImportsRetryable} from "./retry-imports.js";
import {assertPatternMatches, type RewriteStep, replaceOrThrow} from "./rewrite.js";

/** These patterns match the parts of Framework's output that `bundleSiteModules()` relies on. */
const steps = {
  cellImports: {
    purpose: "join the imports of each cell",
    pattern: /const \[([^\]]+)\] = await Promise\.all\(\[(?:import\("[^"]+\/_(?:import|node)\/[^"]+"\),? ?)+\]\)/g
  },
  pageModules: {
    purpose: "find the modules that pages load",
    pattern: /(?:import\(|from |import |module" src=)"([^"]+)"/g
  },
  workers: {purpose: "find the worker modules", pattern: /import\.meta\.resolve\("([^"]+)"\)/g},
  dynamicImports: {purpose: "find the dynamic imports", pattern: /import\("([^"]+)"\)/g},
  staticImports: {purpose: "follow the static imports", pattern: /(?:from|import) ?"(\.[^"]+\.js)"/g},
  frameworkPaths: {purpose: "keep Framework's own modules out of the bundles", pattern: /_observablehq/},
  packagePaths: {purpose: "mark packages as free of side effects", pattern: /@[\d.]+\/.*\.js$/},
  unusedPackages: {
    purpose: "leave out the D3 packages that no chart uses",
    pattern: /[\\/](d3-geo|d3-scale-chromatic)@[\d.]+[\\/]/
  },
  exportList: {purpose: "list a package's exports", pattern: /export ?\{([^}]+)\}/},
  packageNames: {purpose: "list the bundled packages", pattern: /^(?:node_modules|.*\/_node)\/((?:@[^/]+\/)?[^/@]+)/},
  preloads: {purpose: "replace the module preloads", pattern: /<link rel="modulepreload" href="([^"]+)">\n/g},
  catalogFile: {purpose: "preload the catalog", pattern: /"path":"([^"]+\/data\/catalog\.\w+\.json)"/},
  headEnd: {purpose: "add the module preloads", pattern: /<\/head>/}
} as const satisfies Record<string, RewriteStep>;

/**
 * Bundles the modules of a built site in place and drops unused code. Framework serves each module separately, which
 * takes about 150 requests per page. Entry points keep their file names, and shared chunks go next to the components,
 * so that their relative file URLs stay valid.
 *
 * @returns the names of the bundled packages
 */
export async function bundleSiteModules(out: string): Promise<string[]> {
  const files = readdirSync(out, {recursive: true, encoding: "utf8"}).map((file) => join(out, file));
  const modules = files.filter((file) => isBundledModule(file) && file.endsWith(".js"));
  const pages = files.filter((file) => file.endsWith(".html"));
  const read = (file: string) => readFileSync(file, "utf8");
  const pageTexts = pages.map(read);
  const moduleTexts = modules.map(read);

  // Fail early if Framework's output has changed.
  for (const step of [steps.cellImports, steps.pageModules, steps.preloads, steps.catalogFile])
    assertPatternMatches(step, pageTexts);
  for (const step of [steps.workers, steps.dynamicImports, steps.staticImports, steps.frameworkPaths])
    assertPatternMatches(step, moduleTexts);
  const modulePaths = modules.map((file) => file.replaceAll("\\", "/"));
  for (const step of [steps.packagePaths, steps.unusedPackages]) assertPatternMatches(step, modulePaths);

  // Find the entry points.
  for (const page of pages) joinImports(page, out);
  const pageEntries = pages.flatMap((file) => findReferencedModules(file, steps.pageModules.pattern));
  const workers = modules.flatMap((file) => findReferencedModules(file, steps.workers.pattern));
  const entryPoints = [...new Set([...pageEntries, ...workers])];
  const lazyModules = modules.flatMap((file) => findReferencedModules(file, steps.dynamicImports.pattern));
  for (const group of chunkGroups) keepInOneChunk(group, [...entryPoints, ...lazyModules], modules);

  // Bundle, and then replace the original modules and their preloads.
  const {metafile} = await build({
    entryPoints,
    outbase: out,
    outdir: out,
    allowOverwrite: true,
    chunkNames: "_import/components/[name]-[hash]",
    plugins: [externalFrameworkPlugin, sideEffectFreePlugin, unusedPackagesPlugin],
    bundle: true,
    splitting: true,
    format: "esm",
    target: "es2022",
    minify: true,
    metafile: true
  });
  for (const file of modules) if (!metafile.outputs[file]) rmSync(file);
  for (const file of Object.keys(metafile.outputs)) writeFileSync(file, makeImportsRetryable(read(file)));
  for (const file of pages) writeFileSync(file, rewritePreloads(file, metafile));
  assertPatternMatches(steps.packageNames, Object.keys(metafile.inputs));
  return listBundledPackages(metafile);
}

/** Modules to bundle together: an entry point that imports one of `parts` gets `whole` and everything that `whole` imports. */
interface ChunkGroup {
  readonly parts: readonly string[];
  readonly whole: readonly string[];
}

/** Most pages load these model modules. Otherwise each would be a chunk of about 1 kB. */
const commonModelModules = [
  "lib/analyses/queries/overview",
  "lib/analyses/bom/architecture",
  "lib/analyses/bom/explain",
  "lib/analyses/bom/switches",
  "lib/analyses/compare/assumptions",
  "lib/analyses/compare/comparison",
  "lib/inputs/scenario/file",
  "lib/model/plan/roll-up",
  "lib/common/text/columns",
  "lib/common/text/files",
  "lib/model/cost/workload-fees",
  "lib/notices/summary",
  "lib/notices/tier-quote",
  "lib/notices/tiers",
  "lib/notices/workload-licenses"
];

const commonComponents = [
  "components/scenario",
  "components/state/live-plan",
  "components/delta",
  "components/license-note",
  "components/meter",
  "components/offscreen-updates",
  "components/patch",
  "components/table",
  "components/workers/worker-queries"
];

const chunkGroups: readonly ChunkGroup[] = [
  {parts: ["components/dom", "components/files", "components/state/storage"], whole: commonComponents},
  {parts: ["lib/analyses/risk/distributions", "lib/analyses/risk/summary"], whole: ["lib/analyses/risk/budget"]},
  {parts: ["lib/analyses/search/assess"], whole: ["lib/analyses/search/report"]},
  {
    parts: ["lib/common/engine/value", "lib/common/text/format", "lib/common/text/parse", "lib/common/text/files"],
    whole: commonModelModules
  }
];

/**
 * Keeps a group of modules in one chunk. Otherwise esbuild splits them into many small chunks, which compress poorly
 * and take a request each.
 */
function keepInOneChunk({parts, whole}: ChunkGroup, entries: readonly string[], modules: readonly string[]): void {
  const findModule = (name: string) => {
    const found = modules.find((file) => file.includes(join("_import", `${name}.`)));
    if (!found) throw new Error(`the site has no module ${name}`);
    return found;
  };
  const partModules = parts.map(findModule);
  const wholeModules = whole.map(findModule);

  const listImports = memoize((file: string) => findReferencedModules(file, steps.staticImports.pattern));
  const collectReachableModules = (...files: string[]) => {
    const reached = new Set(files);
    for (const importer of reached) for (const imported of listImports(importer)) reached.add(imported);
    return reached;
  };

  const groupModules = collectReachableModules(...wholeModules);
  const importedByGroup = new Set([...groupModules].flatMap((file) => listImports(file)));
  for (const entry of new Set(entries)) {
    // An entry point that the group imports would form a cycle.
    const reachable = collectReachableModules(entry);
    if (importedByGroup.has(entry) || !partModules.some((part) => reachable.has(part))) continue;
    for (const wholeModule of wholeModules.filter((module) => module !== entry))
      appendFileSync(entry, `\nimport "./${relative(dirname(entry), wholeModule).replaceAll("\\", "/")}";`);
  }
}

/**
 * Replaces the imports in a page's cells with one generated module, so that shared code ends up in fewer chunks. The
 * module exports only the names that the page uses, which lets esbuild drop the rest, such as most of Plot.
 */
function joinImports(page: string, out: string): void {
  const exported: string[] = [];
  const folder = join(out, "_import/pages");
  const source = readFileSync(page, "utf8");
  const findUsedNames = (binding: string) =>
    binding.startsWith("{")
      ? binding.matchAll(/[{,] ?(\w+)/g)
      : source.matchAll(new RegExp(`\\b${binding}\\.(\\w+)`, "g"));

  const html = source.replace(steps.cellImports.pattern, (imports, list: string) => {
    const files = findReferencedModules(page, steps.dynamicImports.pattern, imports);
    const members = Array.from(list.matchAll(/\{[^}]*\}|\w+/g), ([binding], index) => {
      const names = [...new Set(Array.from(findUsedNames(binding), ([, name]) => name))];
      const module = `m${exported.length}`;
      const from = `"./${relative(folder, files[index] ?? "")}"`;
      exported.push(
        `import * as _${module} from ${from};\nexport const ${module} = {${names.map((name) => `${name}: _${module}.${name}`)}};\n`
      );
      return `page.${module}`;
    });
    return `const [${list}] = await import("PAGE").then((page) => [${members}])`;
  });
  if (!exported.length) return;

  const text = exported.join("");
  const name = `${basename(page, ".html")}.${createHash("sha256").update(text).digest("hex").slice(0, 8)}.js`;
  mkdirSync(folder, {recursive: true});
  writeFileSync(join(folder, name), text);
  writeFileSync(page, html.replaceAll('import("PAGE")', `import("./${relative(dirname(page), join(folder, name))}")`));
}

/** Returns the paths of the site and package modules that a file references with the given pattern. */
function findReferencedModules(file: string, pattern: RegExp, text = readFileSync(file, "utf8")): string[] {
  const addresses = text.matchAll(pattern);
  return Array.from(addresses, ([, address = ""]) => join(dirname(file), address)).filter(isBundledModule);
}

/** Returns whether a file is a site or package module. Framework's modules are not bundled. */
const isBundledModule = (file: string) => /[\\/]_(import|node)[\\/]/.test(file);

/**
 * Leaves the paths of Framework's modules as they are. They are relative to src/components, where the bundles end up,
 * so an import from a subdirectory would break a site that is hosted below a path.
 */
const externalFrameworkPlugin: Plugin = {
  name: "framework",
  setup: ({onResolve}) =>
    onResolve({filter: steps.frameworkPaths.pattern}, ({path, importer}) => {
      if (!/_import[\\/]components[\\/].+[\\/]/.test(importer)) return {path, external: true};
      return {errors: [{text: `${importer} imports observablehq:stdlib, so it must be directly in src/components`}]};
    })
};

/** Marks Framework's copies of packages as free of side effects, so that esbuild can drop their unused code. */
const sideEffectFreePlugin: Plugin = {
  name: "packages",
  setup: ({onResolve}) =>
    onResolve({filter: steps.packagePaths.pattern}, ({path, resolveDir}) => ({
      path: resolve(resolveDir, path),
      sideEffects: false
    }))
};

/**
 * Leaves out D3's map projections and color schemes. Plot refers to all of them, so esbuild would keep them, although
 * the site draws no geographic maps and takes its colors from the style sheets. A chart that uses one gets an error.
 */
const unusedPackagesPlugin: Plugin = {
  name: "unused-packages",
  setup: ({onLoad}) =>
    onLoad({filter: steps.unusedPackages.pattern}, ({path}) => {
      const source = readFileSync(path, "utf8");
      assertPatternMatches(steps.exportList, [source]);
      const [, name] = steps.unusedPackages.pattern.exec(path) ?? [];
      const [, list = ""] = steps.exportList.pattern.exec(source) ?? [];
      const names = list.split(",").map((entry) => entry.trim().split(" ").at(-1));
      // Plot creates one transform while it loads, but uses it only for projections.
      const contents = `
        function fail() { throw new Error("${name} is not part of the built site. See scripts/bundle.ts."); }
        const transform = () => ({stream: fail});
        export {${names.map((id) => `${id === "geoTransform" ? "transform" : "fail"} as ${id}`)}};`;
      return {contents};
    })
};

/**
 * Returns a page's HTML with preload links for its static imports and the catalog, but not for modules that load on
 * demand. Without its link, the catalog would be requested only after all modules have run.
 */
function rewritePreloads(page: string, {outputs}: Metafile): string {
  const preload = steps.preloads.pattern;
  const needed = new Set<string>();
  const addWithImports = (module: string) => {
    if (needed.has(module) || !outputs[module]) return;
    needed.add(module);
    for (const {path, kind} of outputs[module].imports) if (kind === "import-statement") addWithImports(path);
  };

  for (const module of [
    ...findReferencedModules(page, preload),
    ...findReferencedModules(page, /import\("([^"]+\/_import\/pages\/[^"]+)"\)/g)
  ])
    addWithImports(module);

  const links = [...needed].map((path) => `<link rel="modulepreload" href="${relative(dirname(page), path)}">\n`);
  const html = readFileSync(page, "utf8").replace(preload, (link, to) =>
    isBundledModule(join(dirname(page), to)) ? "" : link
  );
  const [, catalog] = steps.catalogFile.pattern.exec(html) ?? [];
  if (catalog) links.push(`<link rel="preload" as="fetch" href="${catalog}" crossorigin>\n`);
  return replaceOrThrow(steps.headEnd, html, (end) => links.join("") + end);
}

/** Replaces the module that reads and validates data/ with one that reads precompiled JSON. */
const compiledTablesPlugin: Plugin = {
  name: "compiled-tables",
  setup: ({onResolve}) =>
    onResolve({filter: /\/data\/tables\.js$/}, () => ({path: resolve("src/data/compiled-tables.ts")}))
};

/**
 * Bundles the CLI into a directory, with its data tables as JSON and `start.js` as the entry point. The code is split
 * so that each command loads only what it needs. The output is CommonJS, because Node can cache its compiled code.
 *
 * @returns the names of the bundled packages
 */
export async function bundleCli(folder: string, {minify = false} = {}): Promise<string[]> {
  const {metafile, outputFiles} = await build({
    entryPoints: {cli: "src/cli.ts", "sweep-worker": "src/system/sweep-worker.ts"},
    outdir: folder,
    bundle: true,
    splitting: true,
    format: "esm",
    platform: "neutral", // This selects each package's ES modules, which can be tree-shaken.
    mainFields: ["module", "main"],
    external: ["node:*", "@duckdb/node-api"],
    minify,
    minifySyntax: true,
    legalComments: "none",
    metafile: true,
    write: false,
    plugins: [compiledTablesPlugin]
  });

  const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
  for (const {path, text} of outputFiles) write(basename(path), await convertToCommonJs(text, minify));
  write("start.js", await convertToCommonJs(readFileSync("src/start.ts", "utf8"), minify));
  write("package.json", JSON.stringify({type: "commonjs"}));

  const {catalog, ...others} = await loadBuiltInTables();
  const tables = {
    catalog,
    others,
    verify: loadBuiltInHealthCheckTables(catalog),
    config: loadBuiltInConfigTables({catalog, ...others})
  };
  for (const [name, table] of Object.entries(tables)) write(`${name}.json`, JSON.stringify(table));
  write("help.json", JSON.stringify(readHelpTemplate()));
  for (const id of priceBookIds) write(`${id}.json`, JSON.stringify(await loadBuiltInPriceBook(id)));
  return listBundledPackages(metafile);
}

async function convertToCommonJs(module: string, minify: boolean): Promise<string> {
  const {code} = await transform(module, {
    loader: "ts",
    format: "cjs",
    platform: "node",
    minify,
    define: {"import.meta.url": "ownUrl"},
    banner: module.includes("import.meta.url")
      ? 'const ownUrl = require("node:url").pathToFileURL(__filename).href;'
      : "",
    // esbuild exports through getters, which slow every call between chunks. No export changes after its module loads.
    footer: "module.exports = {__esModule: true, ...module.exports};",
    supported: {"dynamic-import": false} // A dynamic import becomes a lazy require.
  });
  return code;
}

/**
 * Bundles the library into one module that depends on neither Node nor a browser. The data tables are embedded as JSON
 * strings, which parse faster than object literals.
 *
 * @returns the names of the bundled packages
 */
export async function bundleLibrary(outfile: string): Promise<string[]> {
  const tables = await import("../src/data/embedded-tables.js");
  const exported = (["catalog", "books"] as const).map(
    (name) => `export const ${name} = JSON.parse(${JSON.stringify(JSON.stringify(tables[name]))});`
  );
  const embeddedTables: Plugin = {
    name: "embedded-tables",
    setup: ({onLoad}) => onLoad({filter: /embedded-tables\.ts$/}, () => ({contents: exported.join("\n")}))
  };

  const {metafile} = await build({
    entryPoints: ["src/library.ts"],
    outfile,
    bundle: true,
    format: "esm",
    platform: "neutral",
    mainFields: ["module", "main"],
    target: "es2022",
    minify: true,
    legalComments: "none",
    metafile: true,
    plugins: [embeddedTables]
  });
  return listBundledPackages(metafile);
}

/** Lists the packages in a bundle, whether they come from node_modules or from Framework's versioned copies. */
function listBundledPackages({inputs}: Metafile): string[] {
  return Object.keys(inputs).flatMap((file) => steps.packageNames.pattern.exec(file)?.[1] ?? []);
}

/**
 * Formats the name, version and license text of each bundled package, as their licenses require.
 *
 * @throws Error if a package has no license file
 */
export function formatThirdPartyNotices(artifact: string, packages: readonly string[]): string {
  const notices = [...new Set(packages)].sort().map(formatLicenseNotice);
  return `This ${artifact} carries code of these packages.\n\n${notices.join("\n")}`;
}

function formatLicenseNotice(name: string): string {
  const folder = join("node_modules", name);
  const {version, license} = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const file = readdirSync(folder).find((entry) => /^(licen[cs]e|copying)/i.test(entry));
  if (!file) throw new Error(`${name} has no licence file to be carried along`);
  return `${"-".repeat(80)}\n${name} ${version}, ${license}\n\n${readFileSync(join(folder, file), "utf8").trim()}\n`;
}
