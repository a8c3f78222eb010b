// Builds the template of the saved web page from src/index.md. src/lib/outputs/web-page/page.ts inserts a plan.

import {readFileSync} from "node:fs";
import {gzipSync} from "node:zlib";
import {createMarkdownIt, parseMarkdown} from "@observablehq/framework/dist/markdown.js";
import {build} from "esbuild";
import config, {brand, disclaimer, icon} from "../../observablehq.config.js";
import type {PackedOverview} from "../../src/components/web-page/unpack.js";
import {escapeHtml} from "../../src/lib/common/text/html.js";
import type {WebPageTemplate} from "../../src/lib/outputs/web-page/page.js";
import {FONT_PACKAGE, formatThirdPartyNotices} from "../licenses.js";
import {formatOfflinePolicy} from "../security-policy.js";
import {bundleOverview} from "./bundle.js";

export async function buildWebPageTemplate(): Promise<WebPageTemplate> {
  const {body, code} = parseMarkdown(readFileSync("src/index.md", "utf8"), {
    md: createMarkdownIt(config),
    path: "/index"
  });
  const [{script, packages}, unpack, style, summaryStyle] = await Promise.all([
    bundleOverview(code),
    bundleFile("src/components/web-page/unpack.ts"),
    bundleFile("src/style/web-page.css"),
    bundleFile("src/style/web-page-summary.css")
  ]);
  const overview: PackedOverview = {script, style, html: renderLayout(body)};
  const notices = `Headroom\n\n${readFileSync("LICENSE", "utf8")}\n${formatThirdPartyNotices("page", [FONT_PACKAGE, ...packages])}`;

  return {
    head: `${formatOfflinePolicy(unpack)}
<link rel="icon" href="${icon}">
<style id="page-style">${summaryStyle}</style>`,
    end: `<footer id="observablehq-footer">
<div>${disclaimer} Place names from GeoNames and round trips from Microsoft are licensed under <a href="https://creativecommons.org/licenses/by/4.0/" rel="noreferrer">CC BY 4.0</a>.</div>
<details><summary>License notices</summary><pre>${escapeHtml(notices)}</pre></details>
</footer>
<script type="text/plain" id="packed-overview">${gzipSync(JSON.stringify(overview)).toString("base64")}</script>
<script>${unpack}</script>`
  };
}

function renderLayout(body: string): string {
  return `<div id="observablehq-center">
<header id="observablehq-header">
<div class="site"><span class="brand">${brand}</span><span class="saved-plan"></span><span class="tools"></span></div>
</header>
<main id="observablehq-main" class="observablehq">${body}</main>
</div>`;
}

async function bundleFile(path: string): Promise<string> {
  const {outputFiles} = await build({
    entryPoints: [path],
    bundle: true,
    minify: true,
    write: false,
    loader: {".woff2": "dataurl"}
  });
  return outputFiles.map(({text}) => text).join("");
}
