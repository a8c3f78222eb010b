// `npm run bench` measures the model, the CLI and the site against their performance budgets.
// `npm run bench -- --against COMMIT` alternates with that commit and reports the ratios. `--quick` runs each case once.

import {execFileSync} from "node:child_process";
import {mkdtempSync, symlinkSync} from "node:fs";
import {tmpdir} from "node:os";
import {join, resolve} from "node:path";
import {parseArgs} from "node:util";
import {benchmarkCli} from "./bench/cli.js";
import {type BenchmarkResult, type BenchmarkRun, BUDGET_COMMIT, formatBenchmarkResult} from "./bench/measurement.js";
import {benchmarkModel} from "./bench/model.js";
import {benchmarkSite} from "./bench/site.js";

const TIME_LIMIT_MINUTES = 15;

const suites: Readonly<Record<string, (run: BenchmarkRun) => AsyncIterable<BenchmarkResult>>> = {
  model: benchmarkModel,
  cli: benchmarkCli,
  site: benchmarkSite
};

const {values, positionals} = parseArgs({
  options: {against: {type: "string"}, quick: {type: "boolean", default: false}},
  allowPositionals: true
});
const unknown = positionals.find((name) => !Object.hasOwn(suites, name));
if (unknown !== undefined) throw new Error(`unknown suite ${unknown}: use ${Object.keys(suites).join(", ")}`);

setTimeout(() => {
  console.error(`Stopped after ${TIME_LIMIT_MINUTES} minutes. Anything not listed above was not measured.`);
  process.exit(1);
}, TIME_LIMIT_MINUTES * 60_000).unref();

const commit =
  values.against &&
  execFileSync("git", ["rev-parse", "--verify", `${values.against}^{commit}`], {encoding: "utf8"}).trim();
const hasBudgets = commit?.startsWith(BUDGET_COMMIT) ?? false;
if (!hasBudgets) console.log(`Time and heap budgets are ratios. To check them, add --against ${BUDGET_COMMIT}.`);

const roots = [".", ...(commit ? [checkOut(commit)] : [])];
const selected = Object.entries(suites).filter(([name]) => !positionals.length || positionals.includes(name));
if (selected.some(([name]) => name !== "model")) for (const cwd of roots) execFileSync("npm", ["run", "build"], {cwd});

for (const [, measure] of selected)
  for await (const result of measure({roots, isQuick: values.quick}))
    console.log(formatBenchmarkResult(result, hasBudgets));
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
