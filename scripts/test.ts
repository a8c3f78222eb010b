// Runs the linter, the type check and the test suites, and prints the totals. `npm test` and .ci/run call it.

import {execFileSync, spawn} from "node:child_process";
import {once} from "node:events";
import {mkdtempSync, readFileSync} from "node:fs";
import {tmpdir} from "node:os";
import {join} from "node:path";
import {ensureBrowser} from "./ensure-browser.js";
import {parseTestArguments, type Suite, suites, type TestArguments} from "./test-arguments.js";

/** Names the package of each tool whose command has another name. */
const toolPackages: Readonly<Record<string, string>> = {biome: "@biomejs/biome", tsc: "typescript"};

const given = readArguments();

// A seed also turns on every repetition; see test/support/tries.ts.
if (given.isFull) process.env.SEED ??= "1";

const report = join(mkdtempSync(join(tmpdir(), "headroom-")), "report.json");
const named = given.suites.flatMap((name) => suites[name] ?? []);
const projects = selectProjects(named, given.paths);
const selected = [
  ...named.filter((suite) => !suite.projects),
  ...Object.values(suites).filter((suite) => suite.projects?.some((name) => projects.includes(name)))
];
const setups = [...new Set(selected.flatMap((suite) => suite.setup ?? []))];
const checks = [...new Set(selected.flatMap((suite) => suite.checks ?? []))];

// One run for all projects builds the site once and keeps the workers busy.
const vitest = [
  "vitest",
  "run",
  ...projects.map((name) => `--project=${name}`),
  ...(given.shard ? [`--shard=${given.shard}`] : []),
  ...["default", "json", "./scripts/time-reporter.ts"].map((name) => `--reporter=${name}`),
  ...given.paths
];

const browserProblem = selected.some((suite) => suite.needsBrowser) ? await ensureBrowser() : undefined;
process.env.HEADROOM_NO_BROWSER = browserProblem ? "1" : "";

// The checks run beside the tests, whose workers first wait for the site's build.
const installed = await runInTurn(setups);
const [checked, tested] = await Promise.all([runInTurn(checks), projects.length ? runStep(vitest) : []]);
const results = [...installed, ...checked, ...tested];
if (browserProblem) {
  console.log(`The browser tests were skipped: ${browserProblem}`);
  console.log('To get a browser, install Google Chrome or run "npx playwright-core install --with-deps chromium".');
}

// A test is skipped if a program is missing. That is acceptable on a contributor's machine, but not in CI.
const skipped = results.filter(({status}) => status !== "passed" && status !== "failed");
if (!browserProblem) for (const {name} of skipped) console.log(`skipped: ${name}`);
if (skipped.length && process.env.CI)
  results.push({name: "skipped tests", status: "failed", message: "CI must run every test of its suites"});

const failed = results.filter(({status}) => status === "failed");
for (const {name, message} of failed) console.log(`failed: ${name}\n  ${message}`);

const passed = results.length - failed.length - skipped.length;
console.log(`${passed} passed, ${failed.length} failed, ${skipped.length} skipped`);
process.exitCode = failed.length ? 1 : 0;

function readArguments(): TestArguments {
  try {
    return parseTestArguments(process.argv.slice(2), process.env.INIT_CWD ?? ".");
  } catch (error) {
    return exitWith((error as Error).message);
  }
}

/** Lists the Vitest projects of the named suites. With paths, it lists only those that have a test there. */
function selectProjects(named: readonly Suite[], paths: readonly string[]): string[] {
  const ofSuites = named.flatMap((suite) => suite.projects ?? []);
  if (!paths.length) return ofSuites;

  const list = [findToolScript("vitest"), "list", "--filesOnly", ...paths, "--json"];
  const files: {projectName: string}[] = JSON.parse(execFileSync(process.execPath, list, {encoding: "utf8"}));
  const found = files.map(({projectName}) => projectName).filter((name) => !ofSuites.length || ofSuites.includes(name));
  return found.length ? [...new Set(found)] : exitWith(`no tests were found in ${paths.join(", ")}`);
}

function exitWith(message: string): never {
  console.error(`npm test: ${message}`);
  process.exit(2);
}

interface TestResult {
  readonly name: string;
  readonly status: string;
  /** This is the first line of the failure message. */
  readonly message: string;
}

async function runInTurn(commands: readonly string[]): Promise<TestResult[]> {
  const results: TestResult[] = [];
  for (const command of commands) results.push(...(await runStep(command.split(" "))));
  return results;
}

/**
 * Runs a command and returns its test results, plus a result for the command unless a failed test explains its failure.
 * CI=1 keeps Vitest from writing missing snapshots.
 */
async function runStep([command = "", ...args]: readonly string[]): Promise<TestResult[]> {
  const name = [command, ...args].join(" ");
  console.log(`> ${name}`);
  const output = command === "vitest" ? [`--outputFile.json=${report}`] : [];
  const env = {...process.env, CI: "1"};
  const start = performance.now();
  const child = spawn(process.execPath, [findToolScript(command), ...args, ...output], {stdio: "inherit", env});
  const [status] = await once(child, "close");
  console.log(`${command} took ${((performance.now() - start) / 1000).toFixed(1)} s.`);

  const tests = output.length ? readTestResults(report) : [];
  const hasFailedTest = status !== 0 && tests.some((test) => test.status === "failed");
  const step = {name, status: status === 0 ? "passed" : "failed", message: `exited with status ${status}`};
  return hasFailedTest ? tests : [...tests, step];
}

/** Returns the path of a tool's script. On Windows, its command in node_modules/.bin would need a shell. */
function findToolScript(command: string): string {
  const folder = join("node_modules", toolPackages[command] ?? command);
  const {bin} = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  return join(folder, typeof bin === "string" ? bin : bin[command]);
}

/** Reads the test results from a Vitest JSON report. The list is empty if the run ended before writing the report. */
function readTestResults(report: string): TestResult[] {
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
