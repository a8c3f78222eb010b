// Measures the CPU time of installing, building and testing fresh clones. Uncommitted changes are not included.

import {execFile, execFileSync} from "node:child_process";
import {promisify} from "node:util";
import {sum} from "d3";
import {createTemporaryDirectory} from "./checkout.js";
import type {BenchmarkResult, BenchmarkRun} from "./measurement.js";

/** Runs each command in all clones side by side, so that background load affects them equally. */
export async function* benchmarkProject({roots, isQuick}: BenchmarkRun): AsyncIterable<BenchmarkResult> {
  const clones = roots.map(cloneCheckout);
  const measure = (command: string) => Promise.all(clones.map((clone) => measureCpuSeconds(command, clone)));

  await measure("npm ci");
  const build = await measure("npm run build");
  yield {name: "npm run build, CPU", unit: "s", maxRatio: 1, values: build};
  if (isQuick) return;

  // The tests reuse the build, which they would otherwise run themselves.
  const test = await measure("npm test");
  const values = clones.map((_, index) => sum([build, test], (times) => times[index]));
  yield {name: "npm test with its build, CPU", unit: "s", maxRatio: 0.5, values};
}

function cloneCheckout(root: string): string {
  const clone = createTemporaryDirectory();
  execFileSync("git", ["clone", "--quiet", root, clone], {stdio: "pipe"});
  return clone;
}

/** Returns the user and system time of a command and its child processes. Throws if the command fails. */
async function measureCpuSeconds(command: string, cwd: string): Promise<number> {
  const script = `TIMEFORMAT="%0U %0S"; time ${command}`;
  const {stderr} = await promisify(execFile)("bash", ["-c", script], {cwd, maxBuffer: 2 ** 28});
  return sum(stderr.trim().split(/\s/).slice(-2), Number);
}
