// `npm run bench` measures the model, the CLI and the site against their performance budgets.
// `npm run bench -- --against COMMIT` also compares the model and the CLI with that commit, in the same run.

import {execFileSync} from "node:child_process";
import {mkdtempSync, symlinkSync} from "node:fs";
import {tmpdir} from "node:os";
import {join, resolve} from "node:path";
import {parseArgs} from "node:util";
import {benchmarkCli} from "./bench/cli.js";
import {type BenchmarkResult, formatBenchmarkResult} from "./bench/measurement.js";
import {benchmarkModel} from "./bench/model.js";
import {benchmarkSite} from "./bench/site.js";

const TIME_LIMIT_MINUTES = 15;

const suites: Readonly<Record<string, (roots: readonly string[]) => AsyncIterable<BenchmarkResult>>> = {
  model: benchmarkModel,
  cli: benchmarkCli,
  site: benchmarkSite
};

const {values, positionals} = parseArgs({options: {against: {type: "string"}}, allowPositionals: true});
const unknown = positionals.find((name) => !Object.hasOwn(suites, name));
if (unknown !== undefined) throw new Error(`unknown suite ${unknown}: use ${Object.keys(suites).join(", ")}`);

setTimeout(() => {
  console.error(`Stopped after ${TIME_LIMIT_MINUTES} minutes. Anything not listed above was not measured.`);
  process.exit(1);
}, TIME_LIMIT_MINUTES * 60_000).unref();

const roots = [".", ...(values.against ? [checkOut(values.against)] : [])];
for (const [name, measure] of Object.entries(suites)) {
  if (positionals.length && !positionals.includes(name)) continue;
  for await (const measurement of measure(roots)) console.log(formatBenchmarkResult(measurement, values.against));
}
process.exit();

/** Checks out a commit in a temporary directory, which shares node_modules and is removed when the process exits. */
function checkOut(commit: string): string {
  const root = join(mkdtempSync(join(tmpdir(), "headroom-")), "tree");
  execFileSync("git", ["worktree", "add", "--detach", root, commit], {stdio: "ignore"});
  process.on("exit", () => execFileSync("git", ["worktree", "remove", "--force", root]));
  process.on("SIGINT", () => process.exit(1));
  symlinkSync(resolve("node_modules"), join(root, "node_modules"));
  return root;
}
