// Provides Node module hooks that compile TypeScript with esbuild. Unlike tsx, they do not wrap each function, which
// would slow the model.

import {createHash} from "node:crypto";
import {existsSync, mkdirSync, readFileSync, renameSync, writeFileSync} from "node:fs";
import {fileURLToPath} from "node:url";
import {transformSync, version} from "esbuild";

const cacheDirectory = new URL(`../node_modules/.cache/typescript-${version}/`, import.meta.url);

const isTypeScript = (url) => /\.ts(\?|$)/.test(url);

/** Resolves an import of "./plan.js" to "./plan.ts". */
export function resolve(specifier, context, nextResolve) {
  if (specifier.startsWith(".") && isTypeScript(context.parentURL ?? "")) {
    const source = new URL(specifier.replace(/\.js$/, ".ts"), context.parentURL);
    if (source.pathname.endsWith(".ts") && existsSync(source)) return {url: source.href, shortCircuit: true};
  }
  return nextResolve(specifier, context);
}

/** Compiles a TypeScript module to JavaScript with an inline source map, and leaves other modules to Node. */
export function load(url, context, nextLoad) {
  if (!isTypeScript(url)) return nextLoad(url, context);
  return {format: "module", source: compile(fileURLToPath(url)), shortCircuit: true};
}

/** Compiles a file, or reads the result from the cache, which is keyed by the file's path and content. */
function compile(sourcefile) {
  const source = readFileSync(sourcefile, "utf8");
  const cached = fileURLToPath(
    new URL(createHash("sha1").update(sourcefile).update(source).digest("hex"), cacheDirectory)
  );
  if (existsSync(cached)) return readFileSync(cached, "utf8");

  const {code} = transformSync(source, {loader: "ts", sourcefile, sourcemap: "inline", sourcesContent: false});
  mkdirSync(cacheDirectory, {recursive: true});
  // Renaming is atomic, so another process never reads half a file.
  writeFileSync(`${cached}.${process.pid}`, code);
  renameSync(`${cached}.${process.pid}`, cached);
  return code;
}
