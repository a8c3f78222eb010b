// Global setup for the cluster tests. It builds the Go programs that they run, and fails if this machine cannot.

import {freemem} from "node:os";
import {buildGoProgram, checkGoToolchain, type GoProgramName, goPrograms} from "../../lab/go-programs.js";
import {downloadHetznerSource} from "../crds/hetzner-source.js";

/** The free memory needed to link an API server or to run a small fleet. */
const MIN_FREE_GIB = 4;

const LAB_ONLY_PROGRAMS: readonly GoProgramName[] = [
  "core-v1.15",
  "cabpk-v1.15",
  "kcp-v1.15",
  "core-v1.12",
  "cabpk-v1.12",
  "kcp-v1.12",
  "thanos-v0.43",
  "kube-state-metrics",
  "container-metrics",
  "cluster-proxy",
  "argocd",
  "source-controller",
  "kustomize-controller",
  "helm-controller"
];

export default async function setup(): Promise<void> {
  const problem = await findEnvironmentProblem();
  if (problem) throw new Error(`The cluster suite cannot run: ${problem}`);

  const needed = (Object.keys(goPrograms) as GoProgramName[]).filter((name) => !LAB_ONLY_PROGRAMS.includes(name));
  for (const name of needed) await buildGoProgram(name, {report: console.log});
  downloadHetznerSource();
}

async function findEnvironmentProblem(): Promise<string | null> {
  if (process.platform !== "linux") return "it reads /proc, which only Linux has";
  const freeGiB = freemem() / 2 ** 30;
  if (freeGiB < MIN_FREE_GIB) return `it needs ${MIN_FREE_GIB} GiB of memory, and ${freeGiB.toFixed(1)} GiB are free`;
  return checkGoToolchain();
}
