// `npm run build` builds the site into dist/, without network and the same to the byte each time. `npm run dev` serves the pages
// while they, the model or the tables of data/ are edited.

import {spawn, spawnSync} from "node:child_process";
import {createHash} from "node:crypto";
import {copyFileSync, readdirSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {joinModules, thirdPartyNotices} from "./bundle.js";
import {prepareCache, runLoaders, watchData} from "./framework.js";
import {type RewriteStep, requireMatch} from "./rewrite.js";
import {findStaleData, summarizeStaleData} from "./stale-data.js";

const out = "dist";
/** What Framework puts into every site, beside what the pages import. */
const ofFramework = ["@observablehq/framework", "@observablehq/runtime", "@observablehq/inspector"];
const env = {...process.env, OBSERVABLE_TELEMETRY_DISABLE: "1"};

const timestamps: RewriteStep = {purpose: "remove the data loader timestamps", pattern: /"lastModified":\d+(\.\d+)?,/g};
const inlineScripts: RewriteStep = {
  purpose: "hash the inline scripts for the content security policy",
  pattern: /<script(?![^>]*\ssrc=)[^>]*>([\s\S]*?)<\/script>/g
};

prepareCache();
if (process.argv.includes("--watch")) {
  watchData(["data", "src/lib/catalog"], "src/data");
  spawn("observable", ["preview"], {stdio: "inherit", env}).on("exit", (code) => process.exit(code ?? 0));
} else {
  await runLoaders();
  const {status, stdout, stderr} = spawnSync("observable", ["build"], {encoding: "utf8", env});
  if (status !== 0) {
    console.error(stdout + stderr);
    process.exit(status ?? 1);
  }
  const carried = await joinModules(out);
  const pages = withoutTimes();
  writeFileSync(join(out, ".nojekyll"), ""); // or GitHub Pages drops folders that start with an underscore
  copyFileSync("data/verify/headroom-cluster.sh", join(out, "headroom-cluster.sh"));
  writeFileSync(join(out, "third-party-notices.txt"), thirdPartyNotices("site", [...ofFramework, ...carried]));
  writeFileSync(join(out, "content-security-policy.txt"), `${contentSecurityPolicy(pages)}\n`);
  const staleData = summarizeStaleData(await findStaleData());
  if (staleData) console.warn(staleData);
  console.log("Built the site in dist/.");
}

/** Takes out the time at which a data loader ran, which Framework writes wherever a file is named; gives the pages. */
function withoutTimes(): string[] {
  const files = readdirSync(out, {recursive: true, encoding: "utf8"});
  const sources = new Map(
    files
      .filter((file) => /\.html$|^_import\/.*\.js$/.test(file))
      .map((file) => [file, readFileSync(join(out, file), "utf8")])
  );
  requireMatch(timestamps, [...sources.values()]);

  return [...sources].flatMap(([file, source]) => {
    const text = source.replace(timestamps.pattern, "");
    writeFileSync(join(out, file), text);
    return file.endsWith(".html") ? [text] : [];
  });
}

/**
 * The policy that a server can send along (docs/hosting.md): scripts from the site itself and those written into the pages,
 * each by its hash; nothing from elsewhere. Charts set styles, which hashes cannot name.
 */
function contentSecurityPolicy(pages: readonly string[]): string {
  requireMatch(inlineScripts, pages);
  const inline = pages.flatMap((html) => [...html.matchAll(inlineScripts.pattern)]);
  const scripts = new Set(inline.map(([, script = ""]) => hashOf(script)));
  // htl, and so every input of Observable, writes `onclick=${press}` as onclick="::1" for a moment, before it sets the function.
  const placeholders = Array.from({length: 40}, (_, index) => hashOf(`::${index}`));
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

function hashOf(script: string): string {
  return `'sha256-${createHash("sha256").update(script).digest("base64")}'`;
}
