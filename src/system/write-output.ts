import {Readable} from "node:stream";
import {pipeline} from "node:stream/promises";
import {fileFailure} from "./file-failure.js";

/** Standard output takes no more, which is no fault of what the user typed. */
export class OutputError extends Error {}

/**
 * Writes texts to standard output as they come, all of them however slowly they are read. A reader that goes away, such
 * as head, is no error: what it has not taken is not written.
 *
 * @throws OutputError with one line that says why standard output takes no more, such as a full disk
 */
export async function writeOutput(texts: Iterable<string> | AsyncIterable<string>): Promise<void> {
  try {
    await pipeline(Readable.from(texts), process.stdout, {end: false});
  } catch (error) {
    const {code, syscall} = error as NodeJS.ErrnoException;
    if (syscall !== "write") throw error; // the texts themselves failed
    if (code !== "EPIPE") throw new OutputError(`standard output ${fileFailure(error, "written")}`);
  }
}
