// Reads the arguments of `npm test`, and defines the suites that they can name.

import {statSync} from "node:fs";
import {resolve, sep} from "node:path";
import {parseArgs} from "node:util";

export interface Suite {
  /** These commands check the code while the tests run. */
  readonly checks?: readonly string[];
  /** This command installs what the tests need. */
  readonly setup?: string;
  /** The suite runs these projects from vitest.config.ts. */
  readonly projects?: readonly string[];
  readonly needsBrowser?: boolean;
}

const installPrograms = "tsx scripts/ensure-programs.ts";

/** Returns a project that reads the frozen coefficients, and its counterpart that reads the live ones. */
const withLive = (project: string): string[] => [project, `${project}-live`];

/** Maps each suite name, as in `npm test -- slow programs`, to what it runs. */
export const suites: Readonly<Record<string, Suite>> = {
  code: {checks: ["biome ci --error-on-warnings", "tsc --checkers 1", "tsx scripts/check-pages.ts"]},
  model: {projects: withLive("model")},
  site: {projects: ["site"], needsBrowser: true},
  slow: {projects: withLive("slow")},
  journeys: {projects: withLive("slow-site"), needsBrowser: true},
  package: {projects: ["package"], needsBrowser: true},
  deep: {projects: withLive("deep-site"), needsBrowser: true},
  programs: {setup: installPrograms, projects: withLive("programs"), needsBrowser: true},
  browsers: {setup: `${installPrograms} browsers`, projects: ["browsers"]},
  cluster: {setup: installPrograms, projects: ["cluster"]}
};
const defaultSuites = ["code", "model", "site"];

export interface TestArguments {
  /** The names of the suites. The list is empty if only paths were given. */
  readonly suites: readonly string[];
  /** Absolute paths. A folder ends with a separator, because Vitest would also match "cli-sweep" for "cli". */
  readonly paths: readonly string[];
  /** The part of the test files to run, such as "1/3". */
  readonly shard: string | undefined;
  /** Whether `all` was given, which also turns on every repetition. */
  readonly isFull: boolean;
}

/**
 * Reads suite names, paths and `--shard`.
 *
 * @param folder the folder in which the user typed the command
 * @throws Error that names the invalid argument
 */
export function parseTestArguments(args: readonly string[], folder: string): TestArguments {
  const {values, positionals} = parseArgs({args, allowPositionals: true, options: {shard: {type: "string"}}});
  const isFull = positionals.includes("all");
  const words = positionals.flatMap((word) => (word === "all" ? Object.keys(suites) : word));
  const names = words.filter((word) => Object.hasOwn(suites, word));
  const paths = words.filter((word) => !names.includes(word)).map((word) => resolvePath(word, folder));
  return {suites: words.length ? names : defaultSuites, paths, shard: checkShard(values.shard), isFull};
}

function resolvePath(word: string, folder: string): string {
  const path = resolve(folder, word);
  const stats = statSync(path, {throwIfNoEntry: false});
  if (!stats) throw new Error(`${word} is not a file, a folder or a suite (${Object.keys(suites).join(", ")} or all)`);
  return stats.isDirectory() ? path + sep : path;
}

function checkShard(shard: string | undefined): string | undefined {
  const [, index, count] = /^(\d+)\/(\d+)$/.exec(shard ?? "") ?? [];
  if (shard === undefined || (Number(index) >= 1 && Number(index) <= Number(count))) return shard;
  throw new Error(`--shard must be a part and the number of parts, such as 1/3, got ${shard}`);
}
