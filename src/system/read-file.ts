import {closeSync, fstatSync, openSync, readSync} from "node:fs";
import {gunzipSync} from "node:zlib";
import type {FileTable} from "../lib/text/files.js";
import {fileText, isGzip, MAX_FILE_BYTES, sizeProblem} from "../lib/text/files.js";
import {errorMessage} from "../lib/text/parse.js";
import {fileTable} from "../lib/text/table-file.js";
import type {TableForm} from "../lib/text/tables.js";
import {fileFailure} from "./file-failure.js";

/** What a read is put into first: a pipe gives little at a time, which must not keep a large buffer. */
const part = Buffer.allocUnsafe(1_000_000);

/**
 * The text of a file that the user names, unpacked where it is compressed. A file that is too large is not read; of a
 * pipe or a device, which have no size, no more is read than may be.
 *
 * @throws Error with one line of what is in the way
 */
export function readFile(path: string, most = MAX_FILE_BYTES): string {
  return fileText(contentOf(path, most));
}

/**
 * The table of a file that the user names: its text, or the sheet of a workbook that has the columns.
 *
 * @throws Error with one line of what is in the way
 */
export async function readTableFile(path: string, form: TableForm): Promise<FileTable> {
  return fileTable(contentOf(path, MAX_FILE_BYTES), form);
}

function contentOf(path: string, most: number): Buffer {
  const bytes = path === INPUT ? inputBytes(most) : bytesOf(path, most);
  return isGzip(bytes) ? unpacked(bytes, most) : bytes;
}

/** What stands for standard input in place of a file. */
export const INPUT = "-";
let input: Buffer | undefined;

/** Standard input is there once, whoever asks again. */
function inputBytes(most: number): Buffer {
  input ??= partsOf(0, most);
  return input;
}

function bytesOf(path: string, most: number): Buffer {
  const file = reading(() => openSync(path, "r"));
  try {
    refuse(fstatSync(file).size, most);
    return partsOf(file, most);
  } finally {
    closeSync(file);
  }
}

function partsOf(file: number, most: number): Buffer {
  const parts: Buffer[] = [];
  let size = 0;
  for (let read = next(file); read; read = next(file)) {
    size += read;
    if (size > most) refuse(Number.POSITIVE_INFINITY, most);
    parts.push(Buffer.from(part.subarray(0, read)));
  }
  return Buffer.concat(parts);
}

const WAIT_MS = 20;

/** Puts the next bytes into the part, and says how many. */
function next(file: number): number {
  for (;;) {
    try {
      return readSync(file, part);
    } catch (error) {
      const {code} = error as NodeJS.ErrnoException;
      if (code === "EOF") return 0; // the end of standard input on Windows
      if (code !== "EAGAIN") throw new Error(fileFailure(error, "read"));
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, WAIT_MS); // whoever writes to it has not done so yet
    }
  }
}

/** A small file can hold a large one. */
function unpacked(bytes: Buffer, most: number): Buffer {
  try {
    return gunzipSync(bytes, {maxOutputLength: most});
  } catch (error) {
    if (error instanceof RangeError) refuse(Number.POSITIVE_INFINITY, most);
    throw new Error(`cannot be decompressed: ${errorMessage(error)}`);
  }
}

function refuse(bytes: number, most: number): void {
  const problem = sizeProblem(bytes, most);
  if (problem) throw new Error(problem);
}

function reading<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw new Error(fileFailure(error, "read"));
  }
}
