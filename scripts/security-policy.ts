// Builds the content security policies: one inside each page, and one that a server can send with the whole site.

import {createHash} from "node:crypto";
import {posix} from "node:path";
import {assertPatternMatches, type RewriteStep, replaceOrThrow} from "./rewrite.js";

const inlineScripts: RewriteStep = {
  purpose: "hash the inline scripts for the content security policy",
  pattern: /<script(?![^>]*\ssrc=)[^>]*>([\s\S]*?)<\/script>/g
};
const charset: RewriteStep = {purpose: "add the content security policy", pattern: /<meta charset="utf-8">/};

/** The text of the site's pages and of its modules in _import/, by their paths in the site. */
export type SiteSources = ReadonlyMap<string, string>;

/** Returns a page with its own policy. A browser enforces both this and the server's, so the stricter one applies. */
export function addPagePolicy(page: string, sources: SiteSources): string {
  const meta = `<meta http-equiv="Content-Security-Policy" content="${buildPolicy([page], sources)}">`;
  return replaceOrThrow(charset, sources.get(page) ?? "", (tag) => `${tag}\n${meta}`);
}

/** Returns the policy for a response header. It allows what any page needs, and only a header can forbid framing. */
export function buildHeaderPolicy(pages: readonly string[], sources: SiteSources): string {
  return `${buildPolicy(pages, sources)}; frame-ancestors 'self'`;
}

/** Allows only the site's scripts, including inline scripts by hash. Charts set inline styles. */
function buildPolicy(pages: readonly string[], sources: SiteSources): string {
  const texts = pages.map((page) => sources.get(page) ?? "");
  assertPatternMatches(inlineScripts, texts);
  const inline = texts.flatMap((html) => [...html.matchAll(inlineScripts.pattern)]);
  const scripts = new Set(inline.map(([, script = ""]) => formatScriptHash(script)));
  // Arquero compiles its table expressions with Function().
  const evaluation = pages.some((page) => loadsArquero(page, sources)) ? " 'unsafe-eval'" : "";
  // htl, which Observable Inputs also uses, briefly sets a placeholder such as onclick="::1" before adding a handler.
  const placeholders = Array.from({length: 40}, (_, index) => formatScriptHash(`::${index}`));
  return [
    "default-src 'self'",
    `script-src 'self'${evaluation} ${[...scripts].sort().join(" ")}`,
    `script-src-attr 'unsafe-hashes' ${placeholders.join(" ")}`,
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data: blob:",
    "object-src 'none'",
    "base-uri 'self'",
    "form-action 'self'"
  ].join("; ");
}

/** Follows a page's imports through its helper modules. */
function loadsArquero(page: string, sources: SiteSources): boolean {
  const files = new Set([page]);
  for (const file of files)
    for (const [, path = ""] of sources.get(file)?.matchAll(/"(\.\.?\/[^"\n]+\.js)"/g) ?? [])
      files.add(posix.join(posix.dirname(file), path));
  return [...files].some((file) => /^_(npm|node)\/arquero@/.test(file));
}

function formatScriptHash(script: string): string {
  return `'sha256-${createHash("sha256").update(script).digest("base64")}'`;
}
