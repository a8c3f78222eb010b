#!/usr/bin/env node
// Starts the CLI from a checkout. It compiles the sources and validates data/ once, and again only after a file
// changes, which cuts the startup time to a tenth.

import {spawnSync} from "node:child_process";
import {existsSync} from "node:fs";
import {join} from "node:path";
import {fileURLToPath, pathToFileURL} from "node:url";
import {computeFingerprint} from "../scripts/fingerprint.js";

const root = fileURLToPath(new URL("..", import.meta.url));
const cacheDirectory = join(root, "node_modules/.cache/headroom", computeFingerprint(root));
if (existsSync(cacheDirectory) || tryCompile()) await import(pathToFileURL(join(cacheDirectory, "start.js")).href);
else await runSources();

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
