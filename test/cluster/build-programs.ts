import {freemem} from "node:os";
import type {TestProject} from "vitest/node";
import {buildGoProgram, checkGoToolchain, type GoProgramName, goPrograms} from "../../lab/go-programs.js";

declare module "vitest" {
  interface ProvidedContext {
    /** Why tests with real programs cannot run here, or nothing where they can. */
    leftOut: string;
  }
}

/** What linking an API server takes, and what a small fleet does. */
const LEAST_GIB = 4;

/** Limits the Go builds, so that `.ci/run` ends within 60 minutes even with an empty Go cache. */
const MOST_MINUTES = 18;

/** Builds all programs before the first test needs one; where that is not possible the tests are left out, and say why. */
export default async function setup(project: TestProject): Promise<void> {
  const leftOut = (await problem()) || (await buildProblem());
  project.provide("leftOut", leftOut);
  if (leftOut) console.log(`Tests with a real Cluster API are left out: ${leftOut}`);
}

async function buildProblem(): Promise<string> {
  const since = Number(process.env.TESTS_SINCE ?? Date.now()); // by scripts/test.ts, when it ran other tests before
  const left = since + MOST_MINUTES * 60_000 - Date.now();
  const signal = AbortSignal.timeout(Math.max(0, left));
  try {
    const needed = (Object.keys(goPrograms) as GoProgramName[]).filter((name) => name !== "thanos"); // one test builds it
    for (const name of needed) await buildGoProgram(name, {report: console.log, signal});
    return "";
  } catch (error) {
    if (!signal.aborted) throw error;
    return `its programs were not built ${MOST_MINUTES} minutes after the start; the next run goes on from there`;
  }
}

async function problem(): Promise<string> {
  if (process.platform !== "linux") return "they read /proc, which only Linux has";
  const freeGiB = freemem() / 2 ** 30;
  if (freeGiB < LEAST_GIB) return `they take ${LEAST_GIB} GiB of memory, and ${freeGiB.toFixed(1)} GiB are free`;
  return (await checkGoToolchain()) ?? "";
}
