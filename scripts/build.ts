// Builds the site into dist/, offline and reproducibly. `npm run build` and `observable build` both run this script.

import {spawnSync} from "node:child_process";
import {renameSync, rmSync} from "node:fs";
import {recordBuild} from "./build-stamp.js";
import {bundleSite} from "./bundle-site.js";
import {computeFingerprint} from "./fingerprint.js";
import {finishSite} from "./finish-site.js";
import {prepareFrameworkCache, runDataLoaders} from "./framework.js";
import {cachePagePackages} from "./page-packages.js";
import {v8Flags} from "./v8-flags.js";

const out = "dist";
/** The site is built here, so that a failed build leaves the last one in place. */
const staging = "src/.observablehq/site";
const frameworkCli = "node_modules/@observablehq/framework/dist/bin/observable.js";

try {
  const fingerprint = computeFingerprint(".");
  prepareFrameworkCache();
  console.log("Bundling the code…");
  const packages = [...(await bundleSite()), ...(await cachePagePackages())];
  console.log("Checking the data tables…");
  await runDataLoaders();
  console.log("Building the pages…");
  runFramework();
  finishSite(staging, packages);

  rmSync(out, {recursive: true, force: true});
  renameSync(staging, out);
  recordBuild(fingerprint);
  console.log("Built the site in dist/.");
} catch (error) {
  console.error(`${(error as Error).message}\nThe build failed, and dist/ is unchanged.`);
  process.exitCode = 1;
}

function runFramework(): void {
  const args = [...v8Flags, "--import", "./scripts/framework-hashes.js", frameworkCli, "build"];
  const {status, stdout, stderr} = spawnSync(process.execPath, args, {
    encoding: "utf8",
    maxBuffer: Number.POSITIVE_INFINITY, // An added loader can log any amount.
    env: {...process.env, HEADROOM_STAGING: staging}
  });
  // The last line of Framework's log names the file that it was working on.
  if (status !== 0) throw new Error(`${stdout.trimEnd().split("\n").at(-1)}\n${stderr.trim()}`);
}
