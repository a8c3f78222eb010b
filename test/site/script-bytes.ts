// Measures the JavaScript that a page loads.

import {readFileSync} from "node:fs";
import {join} from "node:path";
import {gzipSync} from "node:zlib";
import {sum} from "d3";
import {inject} from "vitest";
import type {Visit} from "./browser.js";

/** Returns the gzipped bytes of the requested scripts. A script that the page and a worker both load counts once. */
export function countScriptBytes(requests: Visit["requests"]): number {
  const scripts = requests.filter(({url}) => url.endsWith(".js"));
  const files = new Set(scripts.map(({url}) => url.slice(inject("site").length)));
  return sum(files, (file) => gzipSync(readFileSync(join(inject("dist"), file))).length);
}
