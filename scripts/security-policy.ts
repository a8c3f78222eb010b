// Builds the content security policies: one inside each page, and one that a server can send with the whole site.

import {createHash} from "node:crypto";
import {isOwnPage} from "../src/data/own-pages.js";
import {readPageOrigins} from "./page-origins.js";
import {assertPatternMatches, type RewriteStep, replaceOrThrow} from "./rewrite.js";

const inlineScripts: RewriteStep = {
  purpose: "hash the inline scripts for the content security policy",
  pattern: /<script(?![^>]*\ssrc=)[^>]*>([\s\S]*?)<\/script>/g
};
const charset: RewriteStep = {purpose: "add the content security policy", pattern: /<meta charset="utf-8">/};

/** htl, which Observable Inputs also uses, briefly sets a placeholder such as onclick="::1" before adding a handler. */
const handlerDirective = [
  "script-src-attr 'unsafe-hashes'",
  ...Array.from({length: 40}, (_, index) => formatScriptHash(`::${index}`))
];

/** The policy for a response header. It has the one directive that a page cannot set for itself. */
export const HEADER_POLICY = "frame-ancestors 'self'";

/**
 * Returns a built page with its policy, which allows the page's inline scripts by hash.
 *
 * @param path the page's URL path, such as "/pages/team"
 */
export function addPagePolicy(path: string, html: string): string {
  assertPatternMatches(inlineScripts, [html]);
  const hashes = Array.from(html.matchAll(inlineScripts.pattern), ([, script = ""]) => formatScriptHash(script));
  // Arquero, the CSV parser and many other packages compile functions from text.
  const scripts = isOwnPage(path) ? ["'unsafe-eval'", ...hashes] : hashes;
  return replaceOrThrow(charset, html, (tag) => `${tag}\n${formatPolicyElement(path, scripts)}`);
}

/** Returns the preview's policy element. It blocks the same requests as the built page, and allows live reload. */
export function formatPreviewPolicy(path: string): string {
  return formatPolicyElement(path, ["'unsafe-eval'", "'unsafe-inline'"]);
}

/** An added page can load anything but scripts from the origins that it lists. Charts set inline styles. */
function formatPolicyElement(path: string, scripts: readonly string[]): string {
  const isOwn = isOwnPage(path);
  const origins = isOwn ? readPageOrigins(path) : [];
  const localSchemes = isOwn ? ["data:", "blob:"] : [];
  const directives = [
    ["default-src 'self'", ...localSchemes, ...origins],
    ["script-src 'self'", ...scripts],
    handlerDirective,
    ["worker-src 'self'", ...localSchemes],
    ["style-src 'self' 'unsafe-inline'", ...origins],
    ["img-src 'self' data: blob:", ...origins],
    ["object-src 'none'"],
    ["base-uri 'self'"],
    ["form-action 'self'", ...origins]
  ];
  return formatDirectives(directives);
}

/** Returns the saved web page's policy element. It allows one inline script and the code that it unpacks, and no request. */
export function formatOfflinePolicy(script: string): string {
  return formatDirectives([
    ["default-src 'none'"],
    ["script-src blob:", formatScriptHash(script)],
    handlerDirective,
    ["worker-src blob:"],
    ["style-src 'unsafe-inline'"],
    ["img-src data: blob:"],
    ["font-src data:"],
    ["base-uri 'none'"],
    ["form-action 'none'"]
  ]);
}

function formatDirectives(directives: readonly (readonly string[])[]): string {
  return `<meta http-equiv="Content-Security-Policy" content="${directives.map((parts) => parts.join(" ")).join("; ")}">`;
}

function formatScriptHash(script: string): string {
  return `'sha256-${createHash("sha256").update(script).digest("base64")}'`;
}
