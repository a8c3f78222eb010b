#!/usr/bin/env node
// Starts the compiled CLI with a V8 code cache, which saves about a fifth of a plan's run time. The cache files are
// stored next to the code. If that directory is read-only, the CLI runs without a cache.

import {readFileSync, renameSync, writeFileSync} from "node:fs";
import {dirname, join} from "node:path";
import {pathToFileURL} from "node:url";
import {Script} from "node:vm";

interface LoadedModule {
  exports: unknown;
}

const loadedModules = new Map<string, LoadedModule>();
const scriptsToCache = new Map<string, Script>();

/** Loads a file once as a CommonJS module, using its code cache if there is one, and returns its exports. */
function load(file: string): unknown {
  const cached = loadedModules.get(file);
  if (cached) return cached.exports;

  const cachedData = readCache(`${file}.${process.version}`);
  const source = `(function (exports, require, module, __filename, __dirname) {${readFileSync(file, "utf8")}\n})`;
  const script = new Script(source, {filename: pathToFileURL(file).href, ...(cachedData && {cachedData})});
  if (!cachedData || script.cachedDataRejected) scriptsToCache.set(`${file}.${process.version}`, script);

  const module: LoadedModule = {exports: {}};
  loadedModules.set(file, module);
  const folder = dirname(file);
  const requireModule = (id: string) => (id.startsWith("./") ? load(join(folder, id)) : require(id));
  script.runInThisContext()(module.exports, requireModule, module, file, folder);
  return module.exports;
}

function readCache(file: string): Buffer | undefined {
  try {
    return readFileSync(file);
  } catch {
    return undefined;
  }
}

/** Writes a cache file atomically, because another process can read it at the same time. */
function writeCache(file: string, data: Buffer): void {
  const partial = `${file}.${process.pid}`;
  try {
    writeFileSync(partial, data);
    renameSync(partial, file);
  } catch {
    // The directory is not writable, so run without a cache.
  }
}

process.once("exit", () => {
  for (const [file, script] of scriptsToCache) writeCache(file, script.createCachedData());
});
load(join(__dirname, "cli.js"));
