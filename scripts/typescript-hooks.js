// Provides Node module hooks that compile TypeScript with esbuild. Unlike tsx, they do not wrap each function, which
// would slow the model.

import {existsSync} from "node:fs";
import {readFile} from "node:fs/promises";
import {fileURLToPath} from "node:url";
import {transform} from "esbuild";

/** Resolves an import of "./plan.js" to "./plan.ts". */
export function resolve(specifier, context, nextResolve) {
  if (specifier.startsWith(".") && context.parentURL?.endsWith(".ts")) {
    const source = new URL(specifier.replace(/\.js$/, ".ts"), context.parentURL);
    if (source.pathname.endsWith(".ts") && existsSync(source)) return {url: source.href, shortCircuit: true};
  }
  return nextResolve(specifier, context);
}

/** Compiles a TypeScript module to JavaScript with an inline source map, and leaves other modules to Node. */
export async function load(url, context, nextLoad) {
  if (!url.endsWith(".ts")) return nextLoad(url, context);
  const sourcefile = fileURLToPath(url);
  const {code} = await transform(await readFile(sourcefile, "utf8"), {loader: "ts", sourcefile, sourcemap: "inline"});
  return {format: "module", source: code, shortCircuit: true};
}
