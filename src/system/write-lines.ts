// Streams lines to a file, which appears under its final name only when it is complete.

import {closeSync, createWriteStream, lstatSync, openSync, renameSync, rmSync} from "node:fs";
import {hostname} from "node:os";
import {Readable} from "node:stream";
import {pipeline} from "node:stream/promises";

const ALREADY_EXISTS = "already exists. Choose another name, or add --force to overwrite it.";

/**
 * Streams lines to a temporary file, and renames it to the target when it is complete. If several processes write the
 * same target without `force`, the first to finish wins.
 *
 * The temporary name includes the host name and process ID, so that those processes do not collide.
 *
 * @throws Error with a one-line message if writing fails or is interrupted. The temporary file is then removed.
 */
export async function writeLinesToFile(
  path: string,
  lines: Iterable<string> | AsyncIterable<string>,
  {force = false} = {}
): Promise<void> {
  const existing = lstatSync(path, {throwIfNoEntry: false});
  if (existing && !force) throw new Error(ALREADY_EXISTS);
  if (existing && !existing.isFile()) throw new Error("cannot be overwritten because it is not a regular file");

  const partial = `${path}.${hostname()}-${process.pid}.partial`;
  const controller = new AbortController();
  const stop = () => controller.abort(new Error("was not written because the process was interrupted"));
  for (const signal of signals) process.once(signal, stop);

  try {
    // Open the file now. A stream opens it lazily, which could recreate it after a failure has removed it.
    const file = createWriteStream(partial, {fd: openSync(partial, "w")});
    await pipeline(Readable.from(lines), file, {signal: controller.signal});
    if (!force) createExclusively(path);
    renameSync(partial, path);
  } catch (error) {
    rmSync(partial, {force: true});
    throw controller.signal.aborted ? controller.signal.reason : error;
  } finally {
    for (const signal of signals) process.off(signal, stop);
  }
}

const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** Creates an empty file exclusively, and throws if another process has created it first. */
function createExclusively(path: string): void {
  try {
    closeSync(openSync(path, "wx"));
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === "EEXIST" ? new Error(ALREADY_EXISTS) : error;
  }
}
