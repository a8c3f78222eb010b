// Bundles what is shipped with esbuild: the site's modules for build.ts, the command line and the library for build-package.ts.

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
import {priceBookIds} from "../src/lib/catalog/price-books.js";
import {memoize} from "../src/lib/engine/memoize.js";
import {type RewriteStep, replaceRequired, requireMatch} from "./rewrite.js";

/** The parts of Framework's output that `joinModules` relies on. */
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
  packageNames: {purpose: "list the bundled packages", pattern: /^(?:node_modules|.*\/_node)\/((?:@[^/]+\/)?[^/@]+)/},
  preloads: {purpose: "replace the module preloads", pattern: /<link rel="modulepreload" href="([^"]+)">\n/g},
  headEnd: {purpose: "add the module preloads", pattern: /<\/head>/}
} as const satisfies Record<string, RewriteStep>;

/**
 * Framework serves each module by itself and each package whole: some 150 requests a page. This joins the modules of a built site
 * behind the names by which its pages ask for them, and leaves out what no page uses. Modules that are shared lie beside the
 * components, so that the addresses of files in these stay right.
 *
 * @returns the packages whose code the site carries
 */
export async function joinModules(out: string): Promise<string[]> {
  const files = readdirSync(out, {recursive: true, encoding: "utf8"}).map((file) => join(out, file));
  const modules = files.filter((file) => isOwn(file) && file.endsWith(".js"));
  const pages = files.filter((file) => file.endsWith(".html"));
  const read = (file: string) => readFileSync(file, "utf8");
  const pageTexts = pages.map(read);
  const moduleTexts = modules.map(read);
  for (const step of [steps.cellImports, steps.pageModules, steps.preloads]) requireMatch(step, pageTexts);
  for (const step of [steps.workers, steps.dynamicImports, steps.staticImports, steps.frameworkPaths])
    requireMatch(step, moduleTexts);
  requireMatch(
    steps.packagePaths,
    modules.map((file) => file.replaceAll("\\", "/"))
  );

  for (const page of pages) joinImports(page, out);
  const named = pages.flatMap((file) => askedFor(file, steps.pageModules.pattern));
  const workers = modules.flatMap((file) => askedFor(file, steps.workers.pattern));
  const entryPoints = [...new Set([...named, ...workers])];
  const late = modules.flatMap((file) => askedFor(file, steps.dynamicImports.pattern));
  keepModelWhole([...entryPoints, ...late], modules);
  const {metafile} = await build({
    entryPoints,
    outbase: out,
    outdir: out,
    allowOverwrite: true,
    chunkNames: "_import/components/[name]-[hash]",
    plugins: [framework, packages],
    bundle: true,
    splitting: true,
    format: "esm",
    target: "es2022",
    minify: true,
    metafile: true
  });
  for (const file of modules) if (!metafile.outputs[file]) rmSync(file);
  for (const file of pages) writeFileSync(file, withPreloads(file, metafile));
  requireMatch(steps.packageNames, Object.keys(metafile.inputs));
  return packagesIn(metafile);
}

/**
 * Has whatever imports some of the model import all that the first answer takes. The bundler makes a file of each part that other
 * entries share, and the answer would wait for twenty of them.
 */
function keepModelWhole(entries: readonly string[], modules: readonly string[]): void {
  const [part, whole] = ["lib/engine/value", "lib/queries/overview"].map((name) => {
    const found = modules.find((file) => file.includes(join("_import", `${name}.`)));
    if (!found) throw new Error(`the site has no module ${name}`);
    return found;
  }) as [string, string];
  const importsOf = memoize((file: string) => askedFor(file, steps.staticImports.pattern));
  const reachedFrom = (file: string) => {
    const reached = new Set([file]);
    for (const one of reached) for (const other of importsOf(one)) reached.add(other);
    return reached;
  };
  const inside = reachedFrom(whole);
  for (const entry of new Set(entries))
    if (!inside.has(entry) && reachedFrom(entry).has(part))
      appendFileSync(entry, `\nimport "./${relative(dirname(entry), whole).replaceAll("\\", "/")}";`);
}

/**
 * Has a page ask for one module in place of the twenty that a cell imports at once: what pages share is then in fewer files. It
 * exports the names that the page uses, so that the bundler can leave out the others, such as most of Plot.
 */
function joinImports(page: string, out: string): void {
  const exported: string[] = [];
  const folder = join(out, "_import/pages");
  const source = readFileSync(page, "utf8");
  const namesIn = (binding: string) =>
    binding.startsWith("{")
      ? binding.matchAll(/[{,] ?(\w+)/g)
      : source.matchAll(new RegExp(`\\b${binding}\\.(\\w+)`, "g"));
  const html = source.replace(steps.cellImports.pattern, (imports, list: string) => {
    const files = askedFor(page, steps.dynamicImports.pattern, imports);
    const members = Array.from(list.matchAll(/\{[^}]*\}|\w+/g), ([binding], index) => {
      const names = [...new Set(Array.from(namesIn(binding), ([, name]) => name))];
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

/** The site's own modules that a file names so. */
function askedFor(file: string, pattern: RegExp, text = readFileSync(file, "utf8")): string[] {
  const addresses = text.matchAll(pattern);
  return Array.from(addresses, ([, address = ""]) => join(dirname(file), address)).filter(isOwn);
}

/** Modules of the site and of packages; those of Framework stay as they are. */
const isOwn = (file: string) => /[\\/]_(import|node)[\\/]/.test(file);

/**
 * Leaves the paths of Framework's modules as they are. They are relative to src/components, where the bundles end up, so an
 * import from a subdirectory would break a site that is hosted below a path.
 */
const framework: Plugin = {
  name: "framework",
  setup: ({onResolve}) =>
    onResolve({filter: steps.frameworkPaths.pattern}, ({path, importer}) => {
      if (!/_import[\\/]components[\\/].+[\\/]/.test(importer)) return {path, external: true};
      return {errors: [{text: `${importer} imports observablehq:stdlib, so it must be directly in src/components`}]};
    })
};

/** Framework's copies of packages do not say that they do nothing by being loaded, so that what nobody uses would stay. */
const packages: Plugin = {
  name: "packages",
  setup: ({onResolve}) =>
    onResolve({filter: steps.packagePaths.pattern}, ({path, resolveDir}) => ({
      path: resolve(resolveDir, path),
      sideEffects: false
    }))
};

/** A page that has the browser load at once what it imports at once, and not what it imports when it is asked to. */
function withPreloads(page: string, {outputs}: Metafile): string {
  const preload = steps.preloads.pattern;
  const needed = new Set<string>();
  const need = (module: string) => {
    if (needed.has(module) || !outputs[module]) return;
    needed.add(module);
    for (const {path, kind} of outputs[module].imports) if (kind === "import-statement") need(path);
  };
  for (const module of [...askedFor(page, preload), ...askedFor(page, /import\("([^"]+\/_import\/pages\/[^"]+)"\)/g)])
    need(module);
  const links = [...needed].map((path) => `<link rel="modulepreload" href="${relative(dirname(page), path)}">\n`);
  const html = readFileSync(page, "utf8").replace(preload, (link, to) => (isOwn(join(dirname(page), to)) ? "" : link));
  return replaceRequired(steps.headEnd, html, (end) => links.join("") + end);
}

/** Reads the tables from JSON, where the sources read and check data/. */
const compiledTables: Plugin = {
  name: "compiled-tables",
  setup: ({onResolve}) =>
    onResolve({filter: /\/data\/tables\.js$/}, () => ({path: resolve("src/data/compiled-tables.ts")}))
};

/**
 * Compiles the command line into a folder, with the tables it reads as JSON beside it; `start.js` starts it. It is divided
 * into files, of which each command loads what it needs. They are CommonJS, whose compiled code Node lets us keep.
 *
 * @returns the packages whose code it carries
 */
export async function compileCommand(folder: string, {minify = false} = {}): Promise<string[]> {
  const {metafile, outputFiles} = await build({
    entryPoints: {cli: "src/cli.ts", "sweep-worker": "src/system/sweep-worker.ts"},
    outdir: folder,
    bundle: true,
    splitting: true,
    format: "esm",
    platform: "neutral", // takes the packages' modules, of which only what is used is kept
    mainFields: ["module", "main"],
    external: ["node:*", "@duckdb/node-api"],
    minify,
    minifySyntax: true,
    legalComments: "none",
    metafile: true,
    write: false,
    plugins: [compiledTables]
  });
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
  for (const {path, text} of outputFiles) write(basename(path), await asCommonJs(text, minify));
  write("start.js", await asCommonJs(readFileSync("src/start.ts", "utf8"), minify));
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
  return packagesIn(metafile);
}

async function asCommonJs(module: string, minify: boolean): Promise<string> {
  const {code} = await transform(module, {
    loader: "ts",
    format: "cjs",
    platform: "node",
    minify,
    define: {"import.meta.url": "ownUrl"},
    banner: module.includes("import.meta.url")
      ? 'const ownUrl = require("node:url").pathToFileURL(__filename).href;'
      : "",
    supported: {"dynamic-import": false} // it becomes a require that is late
  });
  return code;
}

/**
 * Bundles the library into one module that needs neither Node nor a browser, with the tables in place of the file that reads
 * them: as text, which is read faster than code.
 *
 * @returns the packages whose code it carries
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
  return packagesIn(metafile);
}

/** The packages of a bundle, which Framework keeps in a folder of its own with their versions. */
function packagesIn({inputs}: Metafile): string[] {
  return Object.keys(inputs).flatMap((file) => steps.packageNames.pattern.exec(file)?.[1] ?? []);
}

/**
 * Names the packages whose code something carries, each with its version, licence and notice, as their licences ask for.
 *
 * @throws Error that names a package without a licence file
 */
export function thirdPartyNotices(what: string, packages: readonly string[]): string {
  const notices = [...new Set(packages)].sort().map(noticeOf);
  return `This ${what} carries code of these packages.\n\n${notices.join("\n")}`;
}

function noticeOf(name: string): string {
  const folder = join("node_modules", name);
  const {version, license} = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const file = readdirSync(folder).find((entry) => /^(licen[cs]e|copying)/i.test(entry));
  if (!file) throw new Error(`${name} has no licence file to be carried along`);
  return `${"-".repeat(80)}\n${name} ${version}, ${license}\n\n${readFileSync(join(folder, file), "utf8").trim()}\n`;
}
