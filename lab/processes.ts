// Runs servers on 127.0.0.1 that end with whoever started them: for all of this folder, and for tests with real programs.

import {type ChildProcess, spawn} from "node:child_process";
import {once, setMaxListeners} from "node:events";
import {closeSync, mkdtempSync, openSync, readFileSync, rmSync} from "node:fs";
import {connect, createServer, type Server as Listener} from "node:net";
import {tmpdir} from "node:os";
import {basename, join} from "node:path";
import {setTimeout as sleep} from "node:timers/promises";
import {range, sum} from "d3-array";
import {processMemory} from "./readings.js";

/** Where one measurement or test happens: a folder that goes with it, and a signal that ends it early. */
export interface Workspace {
  readonly folder: string;
  readonly signal: AbortSignal;
  /** Has something undone at the end, whatever happens; what came last is undone first. */
  readonly atEnd: (undo: () => Promise<void>) => void;
  readonly guard: Guard;
}

/**
 * Runs something for so many minutes at most. At its end, on an error, when the time is up and on Ctrl-C, all that it
 * started is stopped and its folder removed.
 */
export async function inWorkspace<T>(minutes: number, run: (workspace: OpenWorkspace) => Promise<T>): Promise<T> {
  const workspace = openWorkspace(minutes);
  try {
    return await run(workspace);
  } catch (error) {
    throw workspace.signal.aborted ? workspace.signal.reason : error;
  } finally {
    await workspace.close();
  }
}

interface OpenWorkspace extends Workspace {
  /** Ends what runs in it early, with a reason. */
  readonly abort: (reason: Error) => void;
  readonly close: () => Promise<void>;
}

/** A workspace that stays open until someone closes it: for tests that share one. */
export function openWorkspace(minutes: number): OpenWorkspace {
  const folder = mkdtempSync(join(tmpdir(), "headroom-measure-"));
  const stop = new AbortController();
  setMaxListeners(0, stop.signal); // every open request listens to it
  const end = () => stop.abort(new Error("stopped"));
  const late = setTimeout(() => stop.abort(new Error(`not done after ${minutes} minutes`)), minutes * 60_000);
  const guard = startGuard(folder);
  const undos: (() => Promise<void>)[] = [];
  process.on("SIGINT", end).on("SIGTERM", end);
  const close = async () => {
    clearTimeout(late);
    for (const undo of undos.splice(0)) await undo();
    process.off("SIGINT", end).off("SIGTERM", end);
    guard.stop();
    rmSync(folder, {recursive: true, force: true});
  };
  const abort = (reason: Error) => stop.abort(reason);
  return {folder, signal: stop.signal, atEnd: (undo) => undos.unshift(undo), guard, abort, close};
}

const WEIGH_MS = 1_000;

/** Ends a workspace as soon as some processes have more resident memory together than so many GiB; Linux only. */
export function boundMemory({abort, atEnd}: OpenWorkspace, pids: () => readonly number[], mostGiB: number): void {
  const weigh = () => {
    const taken = sum(pids(), (pid) => processMemory(pid).rssMiB) / 1_024;
    if (taken <= mostGiB) return;
    abort(new Error(`stopped: the programs took ${taken.toFixed(1)} GiB, more than ${mostGiB.toFixed(1)} (--memory)`));
  };
  const timer = setInterval(weigh, WEIGH_MS);
  atEnd(async () => clearInterval(timer));
}

/** Ends processes when this one is gone without having ended them: after a crash or `kill -9`. */
interface Guard {
  readonly add: (pid: number) => void;
  readonly remove: (pid: number) => void;
  /** Ends the guard itself; what it guards goes on. */
  readonly stop: () => void;
}

/** Reads the processes to end from a pipe, a line for each change; the pipe closes when its other end dies. */
const GUARD = `
while read -r line; do pids=$line; done
runs() { for pid in $pids; do kill -0 "$pid" && return; done; return 1; }
[ -n "$pids" ] && kill $pids
waited=0
while runs && [ "$waited" -lt 20 ]; do sleep 1; waited=$((waited + 1)); done
runs && kill -9 $pids
rm -rf "$0"`;

/** Starts a shell that outlives this process by as long as it takes to end its children and remove their folder. */
function startGuard(folder: string): Guard {
  const shell = spawn("sh", ["-c", GUARD, folder], {stdio: ["pipe", "ignore", "ignore"], detached: true});
  shell.unref();
  const pids = new Set<number>();
  const tell = () => shell.stdin.write(`${[...pids].join(" ")}\n`);
  return {
    add: (pid) => pids.add(pid) && tell(),
    remove: (pid) => pids.delete(pid) && tell(),
    stop: () => shell.kill("SIGKILL")
  };
}

/** A server that runs as a child of this process. */
export interface ServerProcess {
  /** Of the process that runs, or ran last. */
  readonly pid: number;
  readonly stop: () => Promise<void>;
  /** Starts it again as it was, with further arguments behind its own; resolves when it is ready. */
  readonly start: (further?: readonly string[]) => Promise<void>;
}

interface Server {
  /** What messages and its log call it; the program's name by default. */
  readonly name?: string;
  readonly env?: Readonly<Record<string, string>>;
}

/** How long a server may take until it answers; one that ended is noticed at once. */
const READY_MS = 300_000;
const GRACE_MS = 20_000;

/**
 * Starts a server and waits until it is ready: until an address answers, or until a function says so. The workspace
 * stops it if nobody did.
 */
export async function startServer(
  {folder, signal, atEnd, guard}: Workspace,
  command: string,
  args: readonly string[],
  ready: string | (() => Promise<boolean>),
  {name = basename(command), env = {}}: Server = {}
): Promise<ServerProcess> {
  const log = join(folder, `${name}.log`);
  const isReady = typeof ready === "string" ? () => answers(ready) : ready;
  let child: ChildProcess | undefined;
  const server = {
    pid: 0,
    stop: async () => child && stopChild(child),
    start: async (further: readonly string[] = []) => {
      const output = openSync(log, "a");
      const started = spawn(command, [...args, ...further], {
        cwd: folder,
        stdio: ["ignore", output, output],
        env: {PATH: process.env.PATH, ...env},
        detached: true // or Ctrl-C would end all servers at once, before those that write to them
      });
      child = started;
      closeSync(output);
      await once(started, "spawn");
      const {pid = 0} = started;
      server.pid = pid;
      guard.add(pid);
      started.once("exit", () => guard.remove(pid));
      const end = Date.now() + READY_MS;
      while (!(await isReady())) {
        if (hasEnded(started) || Date.now() > end) throw new Error(`${name} does not answer${reason(log)}`);
        await sleep(200, undefined, {signal});
      }
    }
  };
  atEnd(server.stop);
  await server.start();
  return server;
}

async function stopChild(child: ChildProcess): Promise<void> {
  if (hasEnded(child) || child.pid === undefined) return;
  const exit = once(child, "exit");
  child.kill("SIGTERM");
  const kill = setTimeout(() => child.kill("SIGKILL"), GRACE_MS);
  await exit;
  clearTimeout(kill);
}

function hasEnded({exitCode, signalCode}: ChildProcess): boolean {
  return exitCode !== null || signalCode !== null;
}

async function answers(address: string): Promise<boolean> {
  return fetch(address).then(
    ({ok}) => ok,
    () => false
  );
}

/** Why a server did not start, from its log: a port that another program has, or else its last lines. */
function reason(log: string): string {
  const text = readFileSync(log, "utf8");
  const taken = /(\S+): bind: address already in use/.exec(text)?.[1];
  return taken ? `: another program listens on ${taken}` : `\n${text.trimEnd().split("\n").slice(-6).join("\n")}`;
}

/** Below those that systems hand out to clients: one of them could take a port before its server does. */
const [FIRST_PORT, PORTS] = [10_100, 9_900]; // fetch refuses 10080

const BLOCK = 50;

/** What is left of the blocks of ports that this process has. */
const own: number[] = [];

/**
 * A port of 127.0.0.1 that is free, and that no other process of the laboratory gives out: a server may start minutes later,
 * or stop for a while. A block is that of the process that listens on its first port.
 */
export async function freePort(): Promise<number> {
  for (let first = FIRST_PORT; first < FIRST_PORT + PORTS; first += BLOCK) {
    if (!own.length && (await claim(first))) own.push(...range(first + 1, first + BLOCK));
    for (let port = own.shift(); port; port = own.shift()) if (!(await listens(port))) return port;
  }
  throw new Error(`ports ${FIRST_PORT} to ${FIRST_PORT + PORTS - 1} are taken: end other laboratories first`);
}

/** Listens on a port until it is closed or this process ends; undefined where another does. */
export async function claim(port: number): Promise<Listener | undefined> {
  const server = createServer((socket) => socket.destroy());
  return once(server.listen(port, "127.0.0.1").unref(), "listening").then(
    () => server,
    () => undefined
  );
}

/** Whether anything listens on a port of 127.0.0.1. */
export async function listens(port: number): Promise<boolean> {
  const socket = connect(port, "127.0.0.1");
  return once(socket, "connect").then(
    () => Boolean(socket.destroy()),
    () => false
  );
}

/** Asks again and again until the answer is yes; the signal ends it. */
export async function waitUntil(isSo: () => Promise<boolean>, signal: AbortSignal, everyMs = 500): Promise<void> {
  while (!(await isSo())) await sleep(everyMs, undefined, {signal});
}

/** Does a piece of work for every item, so many at a time; the first failure ends it. */
export async function inParallel<T>(items: Iterable<T>, atOnce: number, work: (item: T) => Promise<void>) {
  const iterator = items[Symbol.iterator]();
  let failed = false;
  const worker = async () => {
    for (let next = iterator.next(); !next.done && !failed; next = iterator.next()) await work(next.value);
  };
  const workers = Array.from({length: atOnce}, worker);
  for (const running of workers) running.catch(() => (failed = true));
  await Promise.all(workers);
}
