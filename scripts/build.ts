// `npm run build` builds the site into dist/, offline and reproducibly. `npm run dev` serves the site and reloads it
// when a page, the model or a data table changes.

import {spawn, spawnSync} from "node:child_process";
import {createHash} from "node:crypto";
import {copyFileSync, readdirSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {recordBuild} from "./build-stamp.js";
import {bundleSite, watchSite} from "./bundle-site.js";
import {computeFingerprint} from "./fingerprint.js";
import {prepareFrameworkCache, runDataLoaders, watchDataTables} from "./framework.js";
import {formatThirdPartyNotices} from "./licenses.js";
import {makeImportsRetryable} from "./retry-imports.js";
import {assertPatternMatches, type RewriteStep} from "./rewrite.js";
import {v8Flags} from "./v8-flags.js";

const out = "dist";
/** Framework includes these packages in every site, in addition to those that the pages import. */
const frameworkPackages = ["@observablehq/framework", "@observablehq/runtime", "@observablehq/inspector"];
const frameworkCli = "node_modules/@observablehq/framework/dist/bin/observable.js";
const env = {...process.env, OBSERVABLE_TELEMETRY_DISABLE: "1"};

const timestamps: RewriteStep = {purpose: "remove the data loader timestamps", pattern: /"lastModified":\d+(\.\d+)?,/g};
const inlineScripts: RewriteStep = {
  purpose: "hash the inline scripts for the content security policy",
  pattern: /<script(?![^>]*\ssrc=)[^>]*>([\s\S]*?)<\/script>/g
};

prepareFrameworkCache();
if (process.argv.includes("--watch")) {
  watchDataTables(["data", "src/lib/inputs/catalog"], "src/data");
  await watchSite();
  spawn("observable", ["preview"], {stdio: "inherit", env}).on("exit", (code) => process.exit(code ?? 0));
} else {
  const fingerprint = computeFingerprint(".");
  console.log("Bundling the code…");
  const bundledPackages = await bundleSite();
  console.log("Checking the data tables…");
  await runDataLoaders();
  console.log("Building the pages…");
  const {status, stdout, stderr} = spawnSync(process.execPath, [...v8Flags, frameworkCli, "build"], {
    encoding: "utf8",
    env
  });
  if (status !== 0) {
    console.error(stdout + stderr);
    process.exit(status ?? 1);
  }

  const pages = finishFiles();
  writeFileSync(join(out, ".nojekyll"), ""); // Otherwise GitHub Pages drops directories that start with an underscore.
  copyFileSync("data/verify/headroom-cluster.sh", join(out, "headroom-cluster.sh"));
  writeFileSync(
    join(out, "third-party-notices.txt"),
    formatThirdPartyNotices("site", [...frameworkPackages, ...bundledPackages])
  );
  writeFileSync(join(out, "content-security-policy.txt"), `${buildContentSecurityPolicy(pages)}\n`);

  recordBuild(fingerprint);
  console.log("Built the site in dist/.");
}

/** Removes Framework's timestamps from the built files, makes imports retryable, and returns each page's HTML. */
function finishFiles(): string[] {
  const files = readdirSync(out, {recursive: true, encoding: "utf8"});
  const sources = new Map(
    files
      .filter((file) => /\.html$|^_import\/.*\.js$/.test(file))
      .map((file) => [file, readFileSync(join(out, file), "utf8")])
  );
  assertPatternMatches(timestamps, [...sources.values()]);

  return [...sources].flatMap(([file, source]) => {
    const text = source.replace(timestamps.pattern, "");
    writeFileSync(join(out, file), file.endsWith(".js") ? makeImportsRetryable(text) : text);
    return file.endsWith(".html") ? [text] : [];
  });
}

/**
 * Builds a content security policy that a server can send with the site (see docs/hosting.md). It allows only the
 * site's scripts, including inline scripts by hash. Inline styles are allowed because charts set them dynamically.
 */
function buildContentSecurityPolicy(pages: readonly string[]): string {
  assertPatternMatches(inlineScripts, pages);
  const inline = pages.flatMap((html) => [...html.matchAll(inlineScripts.pattern)]);
  const scripts = new Set(inline.map(([, script = ""]) => formatScriptHash(script)));
  // htl, which Observable Inputs also uses, briefly sets a placeholder such as onclick="::1" before adding a handler.
  const placeholders = Array.from({length: 40}, (_, index) => formatScriptHash(`::${index}`));
  return [
    "default-src 'self'",
    `script-src 'self' ${[...scripts].sort().join(" ")}`,
    `script-src-attr 'unsafe-hashes' ${placeholders.join(" ")}`,
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data: blob:",
    "object-src 'none'",
    "base-uri 'self'",
    "form-action 'self'",
    "frame-ancestors 'self'"
  ].join("; ");
}

function formatScriptHash(script: string): string {
  return `'sha256-${createHash("sha256").update(script).digest("base64")}'`;
}
