// Type-checks every Markdown page, as part of the `code` test suite.

import {readdirSync, readFileSync} from "node:fs";
import {findTypeErrors} from "./page-types.js";

const pages = [
  "index.md",
  ...readdirSync("src/pages").flatMap((file) => (file.endsWith(".md") ? `pages/${file}` : []))
];
const errors = findTypeErrors(Object.fromEntries(pages.map((page) => [page, readFileSync(`src/${page}`, "utf8")])));
if (errors) {
  console.error(errors);
  process.exitCode = 1;
}
