#!/usr/bin/env node
// Starts the CLI from a checkout. It compiles the sources and validates data/ once, and again only after a file
// changes, which cuts the startup time to a tenth.

import {spawnSync} from "node:child_process";
import {createHash} from "node:crypto";
import {existsSync, readdirSync, statSync} from "node:fs";
import {join} from "node:path";
import {fileURLToPath, pathToFileURL} from "node:url";

/** Site builds write to these directories, so they are not part of the fingerprint. */
const generatedPaths = ["src/bundle", "src/.observablehq"];
const root = fileURLToPath(new URL("..", import.meta.url));
const cacheDirectory = join(root, "node_modules/.cache/headroom", computeFingerprint());
if (existsSync(cacheDirectory) || tryCompile()) await import(pathToFileURL(join(cacheDirectory, "start.js")).href);
else await runSources();

/** Returns a hash that changes whenever a source file, a data table or a dependency changes. */
function computeFingerprint() {
  const hash = createHash("sha256").update(process.version);
  for (const path of ["src", "data", "scripts/bundle.ts", "package-lock.json"]) addToHash(path, hash);
  return hash.digest("hex").slice(0, 16);
}

function addToHash(path, hash) {
  if (generatedPaths.includes(path)) return;
  const file = statSync(join(root, path));
  if (file.isDirectory()) for (const name of readdirSync(join(root, path)).sort()) addToHash(`${path}/${name}`, hash);
  else hash.update(`${path} ${file.size} ${file.mtimeMs}\n`);
}

/** Compiles the CLI into the cache. Returns false if the cache is read-only, or a source or table has an error. */
function tryCompile() {
  const script = join(root, "scripts/build-package.ts");
  return spawnSync(process.execPath, ["--import", "tsx", script, cacheDirectory], {cwd: root}).status === 0;
}

async function runSources() {
  const {register} = await import("tsx/esm/api");
  register();
  await import("../src/cli.ts");
}
