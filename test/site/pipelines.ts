// Runs the steps of the GitHub Action and the GitLab CI template locally.

import {execFileSync, spawn} from "node:child_process";
import {once} from "node:events";
import {readFileSync, writeFileSync} from "node:fs";
import {parse} from "yaml";

/** A CI command and its environment variables. */
export interface Step {
  readonly run: string;
  readonly env: Readonly<Record<string, string>>;
}

/** Returns the steps of the GitHub Action, with the given values substituted for its expressions. */
export function actionSteps(values: Readonly<Record<string, string>>): Step[] {
  const substitute = (text: string) =>
    text.replace(/\$\{\{(.*?)\}\}/g, (_, name) => {
      const value = values[name];
      if (value === undefined) throw new Error(`the action asks for ${name}`);
      return value;
    });
  const {runs} = parse(readFileSync("action.yml", "utf8"));
  // The step that installs Node.js is an action of its own, which only GitHub can run.
  return runs.steps
    .filter(({run}: Step) => run)
    .map(({run, env = {}}: Step) => ({
      run,
      env: Object.fromEntries(Object.entries(env).map(([name, text]) => [name, substitute(text)]))
    }));
}

/** Returns the script of the GitLab CI template as one step. */
export function templateStep(values: Readonly<Record<string, string>>): Step {
  const {headroom} = parse(readFileSync("templates/gitlab.yml", "utf8"));
  const templateVariables = Object.entries(headroom.variables).map(([name, text]) => [name, String(text)]);
  return {run: headroom.script.join("\n"), env: {...Object.fromEntries(templateVariables), ...values}};
}

/** Runs a step as GitHub and GitLab do, and returns its exit status and combined output. */
export async function runStep({run, env}: Step, cwd: string): Promise<{status: number; said: string}> {
  const {PATH = "", HOME = ""} = process.env;
  const child = spawn("bash", ["-e", "-o", "pipefail", "-c", run], {cwd, env: {PATH, HOME, ...env}});
  let said = "";
  child.stdout.on("data", (text) => (said += text));
  child.stderr.on("data", (text) => (said += text));
  const [status] = await once(child, "close");
  return {status, said};
}

/** Runs git as a test author and returns its output. */
export function git(cwd: string, ...args: string[]): string {
  const author = ["-c", "user.name=test", "-c", "user.email=test@example.com"];
  return execFileSync("git", [...author, ...args], {cwd, encoding: "utf8"});
}

/** Creates a repository whose last commit changes fleet.json, and returns the hash of the previous commit. */
export function createRepositoryWithChange(cwd: string, before: object, after: object): string {
  const commit = (scenario: object) => {
    writeFileSync(`${cwd}/fleet.json`, JSON.stringify({schema: "headroom.scenario/2", ...scenario}));
    git(cwd, "add", "fleet.json");
    git(cwd, "commit", "--quiet", "--message", "fleet");
  };
  git(cwd, "init", "--quiet");
  commit(before);
  const base = git(cwd, "rev-parse", "HEAD").trim();
  commit(after);
  return base;
}
