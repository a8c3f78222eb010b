// Runs the CLI as a child process.

import {type ChildProcessWithoutNullStreams, spawn, spawnSync} from "node:child_process";

const command = "bin/headroom.js";

export interface ProcessResult {
  readonly status: number | null;
  readonly stdout: string;
  /** The lines of standard error. */
  readonly stderr: readonly string[];
}

/** Runs the CLI in its own process and waits for it to exit. */
export function headroom(...args: string[]): ProcessResult {
  const {status, stdout, stderr} = spawnSync(process.execPath, [command, ...args], {
    encoding: "utf8",
    maxBuffer: 100_000_000
  });
  return {status, stdout, stderr: stderr.split("\n").filter(Boolean)};
}

/**
 * Starts the CLI with unread pipes, from a parent that makes them non-blocking as npm and tsx do. Writing to a full
 * pipe then fails instead of waiting.
 */
export function startHeadroom(...args: string[]): ChildProcessWithoutNullStreams {
  return spawn(process.execPath, ["-e", parent, "--", command, ...args]);
}

const parent = `
const {spawn} = require("node:child_process");
const child = spawn(process.execPath, process.argv.slice(1), {stdio: "inherit"});
process.stdout; // opens it, without blocking
child.on("exit", (status) => (process.exitCode = status));
`;
