import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {pathToFileURL} from "node:url";
import {createMarkdownIt, parseMarkdown} from "@observablehq/framework/dist/markdown.js";
import {describe, expect, test} from "vitest";
import {describeUnavailableImport} from "../../scripts/check-imports.js";
import {finishSite} from "../../scripts/finish-site.js";
import {addPagePolicy} from "../../scripts/security-policy.js";
import {listOwnPages} from "../../src/data/own-pages.js";
import {tempDirForTest} from "../support/temporary.js";

function writeFiles(files: Readonly<Record<string, string>>): string {
  const folder = tempDirForTest();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

test("lists added pages from their front matter", () => {
  const folder = writeFiles({
    "a.md": "---\ntitle: 2028\ndescription: Why?\nmenu: main\n---\n",
    "b.md": "# Racks\n",
    "c.md": "---\ntitle: [half\n---\n",
    "cost.md": "",
    "draft.md": "---\ndraft: true\n---\n",
    "[old].md": "",
    "helper.js": ""
  });
  expect(listOwnPages(pathToFileURL(`${folder}/`))).toEqual([
    {path: "pages/a", title: "2028", question: "Why?", menu: "main"},
    {path: "pages/b", title: "Racks", question: "", menu: "more"},
    {path: "pages/c", title: "c", question: "", menu: "more"}
  ]);
});

describe("the imports of an added page", () => {
  function check(cell: string): string {
    const root = writeFiles({"helper.js": 'export * from "./deep.js";', "deep.js": 'import "npm:left-pad";'});
    const {code} = parseMarkdown(`\`\`\`js\n${cell}\n\`\`\``, {md: createMarkdownIt(), path: "/team"});
    return describeUnavailableImport(code, "/team", root);
  }

  test.each([
    "[Plot, d3, Inputs, aq, html, FileAttachment('a.csv').csv()]",
    'import {bom} from "headroom/workbook"; import {parse} from "yaml"; import * as d3 from "npm:d3";',
    "const weather = 1; display(weather);"
  ])("accepts %s", (cell) => {
    expect(check(cell)).toBe("");
  });

  test.each([
    ["_.sum([])", "npm:lodash"],
    ['import "not-installed";', "not-installed"],
    ['import "https://example.org/a.js";', "https://example.org/a.js"],
    ['import "fs";', "fs"],
    ['import "./helper.js";', "npm:left-pad"],
    ["FileAttachment('a.xlsx').xlsx()", "observablehq:stdlib/xlsx"],
    ['import {bom} from "headroom";', "headroom"]
  ])("rejects %s", (cell, name) => {
    expect(check(cell)).toContain(`"${name}" is not available`);
  });
});

test("a page's policy allows eval if a helper module loads Arquero", () => {
  const page = (module: string) => `<meta charset="utf-8"><script>import("../_import/${module}.js")</script>`;
  const sources = new Map([
    ["pages/a.html", page("a")],
    ["pages/b.html", page("b")],
    ["_import/a.js", 'import("../_node/arquero@8.0.3/index.js")'],
    ["_import/b.js", 'import("../_node/d3@7.9.2/index.js")']
  ]);
  const policies = ["pages/a.html", "pages/b.html"].map((file) => addPagePolicy(file, sources));
  expect(policies.map((html) => html.includes("'unsafe-eval'"))).toEqual([true, false]);
});

test("a syntax error in a page fails the build", () => {
  const {body} = parseMarkdown("```js\nconst = 1;\n```", {md: createMarkdownIt(), path: "/team"});
  const out = writeFiles({"team.html": `"lastModified":1,${body}`});
  expect(() => finishSite(out, [])).toThrow(/^src\/team\.md: SyntaxError/);
});
