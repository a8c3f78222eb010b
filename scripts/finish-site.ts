// Completes Framework's output with the security policies, the license notices and the files that hosts need.

import {copyFileSync, readdirSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {FONT_PACKAGE, formatThirdPartyNotices} from "./licenses.js";
import {makeImportsRetryable} from "./retry-imports.js";
import {assertPatternMatches, type RewriteStep} from "./rewrite.js";
import {addPagePolicy, HEADER_POLICY} from "./security-policy.js";

/** Framework includes these packages in the site, in addition to those that the pages import. */
const frameworkPackages = ["framework", "runtime", "inspector", "inputs"].map((name) => `@observablehq/${name}`);

const timestamps: RewriteStep = {purpose: "remove the data loader timestamps", pattern: /"lastModified":\d+(\.\d+)?,/g};
const PAGE_ERROR = /class="observablehq--inspect observablehq--error"[^>]*>([^<]*)/;

/**
 * Completes the site in a directory.
 *
 * @param packages the names of the bundled packages
 * @throws Error if a page shows an error, which Framework does not treat as a failure
 */
export function finishSite(out: string, packages: readonly string[]): void {
  const sources = readSources(out);
  const pages = [...sources.keys()].filter((file) => file.endsWith(".html"));
  const errors = pages.flatMap((page) => {
    const [, message] = PAGE_ERROR.exec(sources.get(page) ?? "") ?? [];
    return message ? `src/${page.replace(/html$/, "md")}: ${message}` : [];
  });
  if (errors.length) throw new Error(errors.join("\n"));

  for (const [file, text] of sources)
    writeFileSync(
      join(out, file),
      pages.includes(file) ? addPagePolicy(`/${file.replace(/\.html$/, "")}`, text) : makeImportsRetryable(text)
    );

  writeFileSync(join(out, ".nojekyll"), ""); // Otherwise GitHub Pages drops directories that start with an underscore.
  copyFileSync("data/verify/headroom-cluster.sh", join(out, "headroom-cluster.sh"));
  writeFileSync(
    join(out, "third-party-notices.txt"),
    formatThirdPartyNotices("site", [...frameworkPackages, FONT_PACKAGE, ...packages])
  );
  writeFileSync(join(out, "content-security-policy.txt"), `${HEADER_POLICY}\n`);
}

/** Reads the pages and their modules, without Framework's timestamps. */
function readSources(out: string): ReadonlyMap<string, string> {
  const files = readdirSync(out, {recursive: true, encoding: "utf8"})
    .map((file) => file.replaceAll("\\", "/"))
    .filter((file) => /^(?!_file\/).*\.html$|^_import\/.*\.js$/.test(file));
  const texts = files.map((file) => readFileSync(join(out, file), "utf8"));
  assertPatternMatches(timestamps, texts);
  return new Map(files.map((file, index) => [file, texts[index]?.replace(timestamps.pattern, "") ?? ""]));
}
