// Runs the tests and what else is checked, and counts what passed, failed and was skipped: `npm test`, and .ci/run.

import {spawnSync} from "node:child_process";
import {mkdtempSync, readFileSync} from "node:fs";
import {tmpdir} from "node:os";
import {join} from "node:path";

interface Suite {
  /** Commands that run first: checks of their own, or the installation of what the tests need. */
  readonly steps?: readonly string[];
  /** Its projects in vitest.config.ts. */
  readonly projects?: readonly string[];
}

const installBrowser = "tsx scripts/ensure-programs.ts browser";
const installPrograms = "tsx scripts/ensure-programs.ts";

/** The suites by name, as in `npm test -- slow programs`. */
const suites: Readonly<Record<string, Suite>> = {
  code: {steps: ["biome ci --error-on-warnings", "tsc"]},
  model: {projects: ["model"]},
  site: {steps: [installBrowser], projects: ["site"]},
  slow: {steps: [installBrowser], projects: ["slow", "slow-site"]},
  programs: {steps: [installBrowser, installPrograms], projects: ["programs"]},
  cluster: {steps: [installPrograms], projects: ["cluster"]}
};
const defaultSuites = ["code", "model", "site"];

const words = process.argv.slice(2);
const asked = words.flatMap((name) => (name === "all" ? Object.keys(suites) : name));
const unknown = asked.find((name) => !Object.hasOwn(suites, name));
if (unknown !== undefined)
  throw new Error(`unknown suite ${unknown}: must be all or one of ${Object.keys(suites).join(", ")}`);

// A seed also turns on every repetition; see test/tries.ts.
if (words.includes("all")) process.env.SEED ??= "1";

const TESTS_SINCE = String(Date.now());
const report = join(mkdtempSync(join(tmpdir(), "headroom-")), "report.json");
const chosen = (asked.length ? asked : defaultSuites).flatMap((name) => suites[name] ?? []);
const steps = [...new Set(chosen.flatMap((suite) => suite.steps ?? []))];

// One run for all projects builds the site once and keeps the workers busy.
const projects = chosen.flatMap((suite) => suite.projects ?? []).map((name) => `--project=${name}`);
if (projects.length) steps.push(`vitest run ${projects.join(" ")} --reporter=default --reporter=json`);

const results = steps.flatMap(runStep);
for (const {name, message} of results.filter(({status}) => status === "failed"))
  console.log(`failed: ${name}\n  ${message}`);
const count = (is: (status: string) => boolean) => results.filter(({status}) => is(status)).length;
const failed = count((status) => status === "failed");
const passed = count((status) => status === "passed");
console.log(`${passed} passed, ${failed} failed, ${results.length - passed - failed} skipped`);
process.exitCode = failed ? 1 : 0;

interface Result {
  readonly name: string;
  readonly status: string;
  /** The first line of what a failed test says. */
  readonly message: string;
}

/**
 * Runs a step and tells what each of its tests came to; a step without tests, or one that fails beside them, is a result of
 * its own. CI=1 keeps vitest from writing missing snapshots; tests that build programs know how much time has gone.
 */
function runStep(name: string): Result[] {
  const [command = "", ...args] = name.split(" ");
  console.log(`> ${name}`);
  const output = command === "vitest" ? [`--outputFile.json=${report}`] : [];
  const env = {...process.env, CI: "1", TESTS_SINCE};
  const {status} = spawnSync(command, [...args, ...output], {stdio: "inherit", env});
  const tests = output.length ? testsIn(report) : [];
  const isTold = status !== 0 && tests.some((test) => test.status === "failed");
  const step = {name, status: status === 0 ? "passed" : "failed", message: `exited with status ${status}`};
  return isTold ? tests : [...tests, step];
}

/** What a report of vitest holds; a run that did not get as far has none. */
function testsIn(report: string): Result[] {
  try {
    const {testResults} = JSON.parse(readFileSync(report, "utf8")) as VitestReport;
    return testResults.flatMap(({assertionResults}) =>
      assertionResults.map(({fullName, status, failureMessages: [message = ""]}) => ({
        name: fullName,
        status,
        message: message.split("\n")[0] ?? ""
      }))
    );
  } catch {
    return [];
  }
}

interface VitestReport {
  readonly testResults: readonly {
    readonly assertionResults: readonly {fullName: string; status: string; failureMessages: readonly string[]}[];
  }[];
}
