// Makes larger and larger fleets with a real Cluster API, and measures each: `npm run measure -- capi`.

import {cpus, freemem, tmpdir} from "node:os";
import {setTimeout as sleep} from "node:timers/promises";
import {greatest, sum} from "d3";
import {formatCount, formatDuration} from "../src/lib/text/format.js";
import {runningIn, secondsOfOthers} from "./capi-figures.js";
import {memoryFor, noFlags, plannedFlags, secondsFor} from "./capi-forecast.js";
import {
  measureCreation,
  measureReplacement,
  measureRest,
  measureRestart,
  measureTakeover,
  type Progress,
  untilQuiet
} from "./capi-runs.js";
import {addRun, type Fleet, fitText, type Measured, readRows} from "./capi-tables.js";
import {type Laboratory, startLaboratory} from "./cluster-api.js";
import {addCopies, type Original, readOriginal} from "./copies.js";
import {goModule} from "./go-programs.js";
import {managerNames} from "./kubernetes.js";
import {boundMemory, inWorkspace} from "./processes.js";
import {describeMachine} from "./readings.js";
import {installClusterClass} from "./workload-clusters.js";

export interface CapiOptions {
  /** Sizes of the fleet that the managers create, growing. */
  readonly clusters: readonly number[];
  /** Sizes that it then grows to by copies of its first cluster. */
  readonly copies: readonly number[];
  /** Workers of each cluster; a new management cluster for each. */
  readonly workers: readonly number[];
  readonly servedVersions: number;
  /** Whether programs take copies over with the flags that the configuration of such a fleet sets. */
  readonly withPlannedFlags: boolean;
  /** Share of the machines that are replaced in each fleet of copies. */
  readonly replacedPercent: number;
  /** How long each fleet is watched at rest. */
  readonly minutes: number;
  /** What all programs may take together; by default what is free, but for a reserve. */
  readonly memoryGiB?: number | undefined;
  /** Folder whose tables take the rows. */
  readonly out: string;
}

type Report = (line: string) => void;

/** A step of a measurement: clusters are added until there are `to`, then the fleet is measured. */
interface Step {
  readonly from: number;
  readonly to: number;
  readonly workers: number;
  readonly areCopies: boolean;
}

/** Highly available control planes, as most fleets have them. */
const CONTROL_PLANE_MACHINES = 3;
/** Longer than any run: a machine that hangs for a day will not get further. */
const MOST_MINUTES = 24 * 60;
const RESERVE_GIB = 1.5;

function stepsOf({clusters, copies}: CapiOptions, workers: number): Step[] {
  const sizes = [...clusters, ...copies];
  return sizes.map((to, index) => ({from: sizes[index - 1] ?? 0, to, workers, areCopies: index >= clusters.length}));
}

function fleetWith(clusters: number, workers: number, {servedVersions}: CapiOptions): Fleet {
  const controlPlaneMachines = clusters * CONTROL_PLANE_MACHINES;
  const machines = controlPlaneMachines + clusters * workers;
  return {clusters, machines, controlPlaneMachines, machineDeployments: clusters, servedVersions};
}

/** What a measurement will take, in a sentence, and the bound of its memory. Refuses one that would pass that bound. */
export function forecastOf(options: CapiOptions): {said: string; boundGiB: number} {
  const steps = options.workers.flatMap((workers) => stepsOf(options, workers));
  const {memoryGiB: boundGiB = freemem() / 2 ** 30 - RESERVE_GIB} = options;
  const needs = steps.map((step) => {
    const fleet = fleetWith(step.to, step.workers, options);
    return {...step, ...fleet, gib: memoryFor(fleet, step.areCopies)};
  });
  const {to = 0, machines = 0, areCopies = false, gib = 0} = greatest(needs, (need) => need.gib) ?? {};
  const memory = `about ${gib.toFixed(1)} GiB of memory`;
  const bound = `${boundGiB.toFixed(1)} GiB (--memory)`;
  if (gib > boundGiB) {
    const flag = areCopies ? "--copies" : "--clusters";
    throw new Error(`${flag} ${to}: with ${formatCount(machines, "machines")} they take ${memory}, more than ${bound}`);
  }
  const empty = options.workers.length * (OVERHEAD_SECONDS + 60 * options.minutes);
  const time = formatDuration((empty + secondsOf(steps, options)) / 60);
  const said = `${formatCount(steps.length, "fleets")}: about ${time} if nothing else runs on this machine, and ${memory}. It stops above ${bound}.`;
  return {said, boundGiB};
}

/** Measures a real Cluster API with every number of workers, and adds the rows to a folder as they come. */
export async function measureCapi(options: CapiOptions, report: Report): Promise<void> {
  const {workers, servedVersions, out} = options;
  const {said, boundGiB} = forecastOf(options);
  report(said);
  for (const [index, each] of workers.entries()) {
    const steps = stepsOf(options, each);
    const later = workers.slice(index + 1).flatMap((others) => stepsOf(options, others));
    await inWorkspace(MOST_MINUTES, async (workspace) => {
      const laboratory = await startLaboratory(workspace, report, {servedVersions, clusters: steps.at(-1)?.to ?? 0});
      boundMemory(workspace, () => runningIn(laboratory), boundGiB);
      await measureSteps(laboratory, steps, later, options, report);
    });
  }
  report(`The rows are in ${out}.\n${fitText(readRows(out))}`);
}

/** CPU seconds of all programs for each machine created, measured with 10 clusters of 13 machines. */
const CREATION_CPU_SECONDS = 3.6;
/** The machines of a control plane come one by one, however idle the cores are. */
const IN_TURN_SECONDS = 95;
/** To copy a machine and have the provider bring it back, measured with 12,800 on two cores. */
const COPY_SECONDS = 0.03;
/** Of a step beside the work on its machines and the watch at rest: starts, empty queues, counting the store. */
const OVERHEAD_SECONDS = 150;

const newMachines = ({from, to, workers}: Step) => (to - from) * (CONTROL_PLANE_MACHINES + workers);
const creationSeconds = (machines: number) =>
  machines && Math.max(IN_TURN_SECONDS, (machines * CREATION_CPU_SECONDS) / cpus().length);
const replacedOf = ({machines}: Fleet, {replacedPercent}: CapiOptions) => Math.ceil((machines * replacedPercent) / 100);

/** How long steps take; `pace` is how many times longer than on idle cores the creation takes. */
function secondsOf(steps: readonly Step[], options: CapiOptions, pace = 1): number {
  return sum(steps, (step) => {
    const fleet = fleetWith(step.to, step.workers, options);
    const {takeover, restarts} = secondsFor(fleet);
    const work = step.areCopies
      ? COPY_SECONDS * newMachines(step) + takeover + creationSeconds(replacedOf(fleet, options))
      : pace * creationSeconds(newMachines(step));
    return work + restarts + OVERHEAD_SECONDS + 60 * options.minutes;
  });
}

type Run = () => Promise<Pick<Measured, "seconds" | "figures"> & Partial<Pick<Measured, "objects">>>;

/** A fleet is left alone until a last look of the managers at each machine is over, or as long as it is watched. */
const SETTLE_SECONDS = 45;

/** Measures a management cluster without clusters, then each step: its making, the fleet at rest, and restarts of managers. */
async function measureSteps(
  laboratory: Laboratory,
  steps: readonly Step[],
  later: readonly Step[],
  options: CapiOptions,
  report: Report
): Promise<void> {
  const {minutes, out} = options;
  const {signal} = laboratory.workspace;
  await installClusterClass(laboratory.kubernetes.apiServer.api, signal);
  let flags = noFlags;
  let original: Original | undefined;
  /** Each run is kept as soon as it is measured, so that a later failure loses none. */
  const keep = async (id: string, state: Measured["state"], fleet: Fleet, run: Run, note = "") =>
    addRun(out, {id, state, ...fleet, ...(await besideOthers(laboratory, run, note))}, circumstancesOf(flags));
  const rest = async (id: string, state: Measured["state"], fleet: Fleet, note?: string) => {
    await sleep(Math.min(SETTLE_SECONDS, 60 * minutes) * 1_000, undefined, {signal});
    report(`Watching ${formatCount(fleet.clusters, "clusters")} at rest for ${formatDuration(minutes)}.`);
    await keep(id, state, fleet, () => measureRest(laboratory, minutes * 60), note);
  };
  await rest("rest-empty", "rest", fleetWith(0, 0, options), "Cluster API installed, no clusters. ");
  for (const [index, step] of steps.entries()) {
    const {from, to, workers, areCopies} = step;
    const machinesEach = CONTROL_PLANE_MACHINES + workers;
    const [fleet, name] = [fleetWith(to, workers, options), `${to}x${machinesEach}`];
    const remaining = [{...step, from: to}, ...steps.slice(index + 1), ...later]; // this fleet is still to be measured
    if (areCopies) {
      const left = formatDuration(secondsOf([step, ...remaining.slice(1)], options) / 60);
      report(`Copying the first cluster until there are ${to}; about ${left} left.`);
      original ??= await readOriginal(laboratory);
      if (options.withPlannedFlags) flags = plannedFlags(fleet);
      await addCopies(laboratory, original, {from, to, machinesEach}, flags["api-server"]);
      report("The provider has brought their machines back. Starting the managers, which take them over.");
      await keep(`takeover-${name}`, "takeover", fleet, () => measureTakeover(laboratory, to, flags));
      const realClusters = options.clusters.at(-1);
      const copied = realClusters === 1 ? "one real cluster" : `one of ${realClusters} real clusters`;
      await rest(`rest-${name}-copies`, "copied", fleet, `Copies of ${copied}. `);
    } else {
      const progress = creationProgress(step, (pace) => secondsOf(remaining, options, pace), report);
      report(`Creating ${formatCount(to - from, "clusters")} of ${machinesEach} machines.`);
      const [beside, note] = from ? [`-beside-${from}`, `Added to ${from} existing clusters. `] : ["", ""];
      const shape = {controlPlaneMachines: CONTROL_PLANE_MACHINES, workers};
      const creation = () => measureCreation(laboratory, step, shape, progress);
      await keep(
        `create${beside}-${to - from}x${machinesEach}`,
        "create",
        fleetWith(to - from, workers, options),
        creation,
        note
      );
      report("Waiting until the managers have nothing left to do.");
      await untilQuiet(laboratory, managerNames);
      await rest(`rest-${name}`, "rest", fleet);
    }
    const replaced = areCopies ? replacedOf(fleet, options) : 0;
    if (replaced) {
      report(`Replacing ${formatCount(replaced, "machines")}.`);
      await keep(`replace-${name}`, "replace", fleet, () => measureReplacement(laboratory, to, replaced));
    }
    for (const manager of ["core", "kcp"] as const) {
      report(`Restarting ${manager}, which looks at every object again.`);
      await keep(`restart-${manager}-${name}`, "restart", fleet, () => measureRestart(laboratory, manager, flags));
    }
  }
}

function circumstancesOf(flags: typeof noFlags) {
  const changed = Object.entries(flags).flatMap(([of, own]) => (own.length ? `; ${of} ${own.join(" ")}` : []));
  return {
    date: new Date().toISOString().slice(0, 10),
    versions: `Kubernetes ${goModule("kubernetes").version}, etcd ${goModule("etcd").version}, Cluster API ${goModule("cluster-api").version} with its in-memory provider`,
    flags: `defaults; 100 client requests/s, burst 200${changed.join("")}`,
    machine: describeMachine(tmpdir())
  };
}

/** Beside programs that take more of the cores a duration says how busy the machine was, and not what the fleet asks. */
const MOST_OTHERS = 0.25;

/** Measures, and notes how busy other programs kept the cores; no figure is made of a duration that they stretched. */
async function besideOthers(laboratory: Laboratory, run: Run, note: string) {
  const [before, start] = [secondsOfOthers(laboratory), performance.now()];
  const {seconds, figures, objects = []} = await run();
  const passed = ((performance.now() - start) / 1_000) * cpus().length;
  const share = Math.max(0, secondsOfOthers(laboratory) - before) / passed;
  const told = figures.filter(({quantity}) => quantity !== "duration" || share <= MOST_OTHERS);
  return {
    seconds,
    figures: told,
    objects,
    note: `${note}Other processes used ${Math.round(100 * share)}% of the CPU`
  };
}

/** Lines of progress come at most this often. */
const SAY_SECONDS = 30;

/** Says how far the creation is, and how long everything will take at its pace. */
function creationProgress(step: Step, secondsAfter: (pace: number) => number, report: Report): Progress {
  const machines = newMachines(step);
  let said = 0;
  return (inAll, seconds) => {
    const available = inAll - step.from * (CONTROL_PLANE_MACHINES + step.workers);
    if (seconds < said + SAY_SECONDS && available < machines) return;
    said = seconds;
    const whole = (seconds * machines) / available;
    const minutes = (whole - seconds + secondsAfter(whole / creationSeconds(machines))) / 60;
    const left = available > 0 ? `; about ${formatDuration(minutes)} left` : "";
    report(
      `${Math.max(0, available)} of ${machines} machines are available after ${formatDuration(seconds / 60)}${left}.`
    );
  };
}
