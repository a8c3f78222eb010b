// Writes to standard output, handling slow readers and closed pipes.

import {Readable} from "node:stream";
import {pipeline} from "node:stream/promises";
import {describeFileError} from "./file-failure.js";

/** An error in writing to standard output, as opposed to an error in the user's input. */
export class StdoutWriteError extends Error {}

/**
 * Streams text to standard output, waiting for a slow reader. If the reader closes the pipe, as `head` does, the
 * remaining text is dropped without an error.
 *
 * @throws StdoutWriteError with a one-line message if writing fails, for example because the disk is full.
 */
export async function writeToStdout(texts: Iterable<string> | AsyncIterable<string>): Promise<void> {
  try {
    await pipeline(Readable.from(texts), process.stdout, {end: false});
  } catch (error) {
    const {code, syscall} = error as NodeJS.ErrnoException;
    if (syscall !== "write") throw error; // The error came from producing the text, not from writing it.
    if (code !== "EPIPE") throw new StdoutWriteError(`standard output ${describeFileError(error, "written")}`);
  }
}
