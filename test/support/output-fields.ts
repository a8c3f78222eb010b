// Lists the parts of a command's output that programs depend on: JSON fields and CSV columns.

import {csvParseRows} from "d3";

/** Returns the columns of CSV output, in order. */
export function listCsvColumns(output: string): string[] {
  return csvParseRows(output.replace(/^\uFEFF/, ""))[0] ?? [];
}

/** Returns the dotted path of each field in a JSON value, down to `depth` levels. Array items share one path. */
export function listJsonFields(value: unknown, depth = 3): string[] {
  if (Array.isArray(value)) return [...new Set(value.flatMap((item) => listJsonFields(item, depth)))];
  if (!depth || !value || typeof value !== "object") return [];
  return Object.entries(value).flatMap(([key, child]) => [
    key,
    ...listJsonFields(child, depth - 1).map((path) => `${key}.${path}`)
  ]);
}
