// Detects crashes and excessive resource use in input parsers.

import {CellError} from "../../src/importers/table/cell-numbers.js";
import type {Reader} from "./readers.js";

/** The maximum CPU time for one input, in seconds. */
const MAX_SECONDS = 2;
const MAX_HEAP_GB = 2;

/** Describes how a parser failed on a text, or returns undefined if it parsed the text or rejected it cleanly. */
export function findReaderFault({read}: Reader, text: string): string | undefined {
  const start = process.cpuUsage();
  try {
    read(text);
  } catch (error) {
    if (!isMessage(error)) return `throws ${error instanceof Error ? error.stack : String(error)}`;
  }
  const seconds = process.cpuUsage(start).user / 1e6;
  if (seconds > MAX_SECONDS) return `takes ${seconds.toFixed(1)} s`;
  const gigabytes = process.memoryUsage().heapUsed / 1e9;
  return gigabytes > MAX_HEAP_GB ? `keeps ${gigabytes.toFixed(1)} GB of memory` : undefined;
}

/** Returns whether an error is deliberate. Validation throws plain Errors or its own; others such as TypeError are bugs. */
function isMessage(error: unknown): boolean {
  return (
    error instanceof Error && [Error, CellError].some((type) => error.constructor === type) && error.message !== ""
  );
}
