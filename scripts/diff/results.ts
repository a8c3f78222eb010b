// Collects the output of CLI commands from a commit or from the working tree. A commit's output is cached on disk.

import {type ChildProcess, execFileSync, fork} from "node:child_process";
import {createHash} from "node:crypto";
import {existsSync, mkdirSync, readFileSync, renameSync, writeFileSync} from "node:fs";
import {availableParallelism} from "node:os";
import {join, resolve} from "node:path";
import {gunzipSync, gzipSync} from "node:zlib";
import {range} from "d3-array";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {checkOut} from "../checkout.js";

/** A command line, without its scenario flag, and the scenario to run it on. */
export interface Job {
  readonly command: string;
  readonly scenario: ScenarioInput;
}

const CACHE = "node_modules/.cache/headroom-diff";
const WORKER = "scripts/diff/worker.ts";
const MAX_WORKERS = 8;

/** Results depend only on these paths, so commits that differ elsewhere share them. */
const modelPaths = ["src", "data", "schema", "package-lock.json"];

const git = (...args: string[]): string => execFileSync("git", args, {encoding: "utf8"}).trim();
const hash = (text: string): string => createHash("sha256").update(text).digest("hex").slice(0, 24);

/**
 * Returns the output of each job, or its error as text that starts with "Error:".
 *
 * @param commit The commit to run. Without it, the working tree runs.
 */
export async function collectResults(jobs: readonly Job[], commit?: string): Promise<string[]> {
  const isCommitted = commit !== undefined || !git("status", "--porcelain", "--", ...modelPaths);
  const directory = join(CACHE, hash(git("ls-tree", commit ?? "HEAD", ...modelPaths) + readFileSync(WORKER, "utf8")));
  const getPath = (job: Job) => join(directory, hash(JSON.stringify(job)));
  mkdirSync(directory, {recursive: true});

  const results = new Map<Job, string>();
  for (const job of isCommitted ? jobs : [])
    if (existsSync(getPath(job))) results.set(job, gunzipSync(readFileSync(getPath(job))).toString());

  const missing = jobs.filter((job) => !results.has(job));
  if (missing.length) {
    console.error(`Running ${missing.length} commands on ${commit?.slice(0, 8) ?? "the working tree"}`);
    await runJobs(missing, commit ? checkOut(commit) : resolve("."), (job, output) => {
      results.set(job, output);
      if (!isCommitted) return;
      // An interrupted run must not leave a partial result behind.
      writeFileSync(`${getPath(job)}.partial`, gzipSync(output));
      renameSync(`${getPath(job)}.partial`, getPath(job));
    });
  }
  return jobs.map((job) => results.get(job) ?? "");
}

async function runJobs(jobs: readonly Job[], root: string, onResult: (job: Job, output: string) => void) {
  const queue = jobs.values();
  const runWorker = async () => {
    const worker = fork(WORKER, [root], {execArgv: ["--import", resolve("scripts/register-typescript.js")]});
    await receive(worker);
    for (const job of queue) {
      worker.send(job);
      onResult(job, await receive(worker));
    }
    worker.disconnect();
  };
  await Promise.all(range(Math.min(availableParallelism(), MAX_WORKERS)).map(runWorker));
}

function receive(worker: ChildProcess): Promise<string> {
  return new Promise((accept, reject) => {
    const fail = (status: number | null) => reject(new Error(`a worker exited with status ${status}`));
    worker.once("exit", fail).once("message", (output: string) => {
      worker.off("exit", fail);
      accept(output);
    });
  });
}
