// Reads the files that the user names, including standard input and gzip files, up to a size limit.

import {closeSync, fstatSync, openSync, readSync} from "node:fs";
import {gunzipSync} from "node:zlib";
import type {DecodedTableText} from "../lib/common/text/files.js";
import {decodeTextFile, findFileTooLargeError, isGzip, MAX_FILE_BYTES} from "../lib/common/text/files.js";
import {getErrorMessage} from "../lib/common/text/parse.js";
import {decodeTableFile} from "../lib/common/text/table-file.js";
import type {TableParseOptions} from "../lib/common/text/tables.js";
import {describeFileError} from "./file-failure.js";

/**
 * The buffer that all reads share. Each chunk is copied out of it, so that a small chunk from a pipe does not retain a
 * large buffer.
 */
const readBuffer = Buffer.allocUnsafe(1_000_000);

/**
 * Reads a text file, or standard input for "-", and decompresses it if necessary. An oversized file is rejected
 * without being read. A pipe or device has no known size, so it is read only until it exceeds the limit.
 *
 * @throws Error with a one-line message that says why the file cannot be read.
 */
export function readInputFile(path: string, maxBytes = MAX_FILE_BYTES): string {
  return decodeTextFile(readContent(path, maxBytes));
}

/**
 * Reads a table from a delimited text file, or from the Excel sheet that has the expected columns.
 *
 * @throws Error with a one-line message that says why the file cannot be read.
 */
export async function readCsvOrSpreadsheetFile(path: string, form: TableParseOptions): Promise<DecodedTableText> {
  return decodeTableFile(readContent(path, MAX_FILE_BYTES), form);
}

function readContent(path: string, maxBytes: number): Buffer {
  const bytes = path === STDIN_FILE_NAME ? readStdin(maxBytes) : readFileBytes(path, maxBytes);
  return isGzip(bytes) ? decompress(bytes, maxBytes) : bytes;
}

/** The file name that stands for standard input. */
export const STDIN_FILE_NAME = "-";
let stdinCache: Buffer | undefined;

/** Reads standard input and caches it, because it can be read only once. */
function readStdin(maxBytes: number): Buffer {
  stdinCache ??= readToEnd(0, maxBytes);
  return stdinCache;
}

/** Reads a file as it is stored. Throws if it cannot be read or exceeds `maxBytes`. */
export function readFileBytes(path: string, maxBytes: number): Buffer {
  const file = withReadableError(() => openSync(path, "r"));
  try {
    rejectOversize(fstatSync(file).size, maxBytes);
    return readToEnd(file, maxBytes);
  } finally {
    closeSync(file);
  }
}

function readToEnd(file: number, maxBytes: number): Buffer {
  const chunks: Buffer[] = [];
  let size = 0;
  for (let byteCount = readChunk(file); byteCount; byteCount = readChunk(file)) {
    size += byteCount;
    if (size > maxBytes) rejectOversize(Number.POSITIVE_INFINITY, maxBytes);
    chunks.push(Buffer.from(readBuffer.subarray(0, byteCount)));
  }
  return Buffer.concat(chunks);
}

const WAIT_MS = 20;

/** Reads the next chunk into the shared buffer, and returns its size in bytes, or 0 at the end of the file. */
function readChunk(file: number): number {
  for (;;) {
    try {
      return readSync(file, readBuffer);
    } catch (error) {
      const {code} = error as NodeJS.ErrnoException;
      if (code === "EOF") return 0; // Windows signals the end of standard input this way.
      if (code !== "EAGAIN") throw new Error(describeFileError(error, "read"));

      // The pipe has no data yet, so sleep and try again.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, WAIT_MS);
    }
  }
}

/** Decompresses gzip data. The size limit applies to the output too, because a small file can expand enormously. */
function decompress(bytes: Buffer, maxBytes: number): Buffer {
  try {
    return gunzipSync(bytes, {maxOutputLength: maxBytes});
  } catch (error) {
    if (error instanceof RangeError) rejectOversize(Number.POSITIVE_INFINITY, maxBytes);
    throw new Error(`cannot be decompressed: ${getErrorMessage(error)}`);
  }
}

function rejectOversize(bytes: number, maxBytes: number): void {
  const problem = findFileTooLargeError(bytes, maxBytes);
  if (problem) throw new Error(problem);
}

function withReadableError<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw new Error(describeFileError(error, "read"));
  }
}
