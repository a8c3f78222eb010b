// Rewrites the data files of a built site that hold coefficients. It runs in a process that reads the frozen ones.

import {globSync, writeFileSync} from "node:fs";
import {runLoader} from "../../scripts/framework.js";

const [site] = process.argv.slice(2);

for (const name of ["catalog", "prices/onprem", "scale-tiers", "web-page"]) {
  const [file] = globSync(`${site}/_file/data/${name}.*.json`);
  if (!file) throw new Error(`the site has no ${name}.json`);

  const [, book] = name.split("/");
  writeFileSync(file, await runLoader(`src/data/${book ? "prices/[book]" : name}.json.ts`, book));
}
