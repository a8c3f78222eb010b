import {closeSync, createWriteStream, lstatSync, openSync, renameSync, rmSync} from "node:fs";
import {hostname} from "node:os";
import {Readable} from "node:stream";
import {pipeline} from "node:stream/promises";

const THERE = "already exists. Choose another name, or add --force to overwrite it.";

/**
 * Writes lines to a file as they come. The file has its name only once it is whole: until then it is called after the
 * machine and the process as well, so that two attempts at the same part are not in each other's way. Of two that end
 * at a new file the first one has it.
 *
 * @throws Error with one line that says what is in the way; what was written until then is taken away, also where the
 *   process is told to end
 */
export async function writeLines(
  path: string,
  lines: Iterable<string> | AsyncIterable<string>,
  {force = false} = {}
): Promise<void> {
  const there = lstatSync(path, {throwIfNoEntry: false});
  if (there && !force) throw new Error(THERE);
  if (there && !there.isFile()) throw new Error("cannot be overwritten because it is not a regular file");
  const partial = `${path}.${hostname()}-${process.pid}.partial`;
  const end = new AbortController();
  const stop = () => end.abort(new Error("was not written because the process was interrupted"));
  for (const signal of signals) process.once(signal, stop);
  try {
    // Opened at once: a stream opens its file later, maybe only after a failure has taken it away.
    const file = createWriteStream(partial, {fd: openSync(partial, "w")});
    await pipeline(Readable.from(lines), file, {signal: end.signal});
    if (!force) claim(path);
    renameSync(partial, path);
  } catch (error) {
    rmSync(partial, {force: true});
    throw end.signal.aborted ? end.signal.reason : error;
  } finally {
    for (const signal of signals) process.off(signal, stop);
  }
}

const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** Makes the file, unless another process just has. */
function claim(path: string): void {
  try {
    closeSync(openSync(path, "wx"));
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === "EEXIST" ? new Error(THERE) : error;
  }
}
