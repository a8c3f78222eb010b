// Packs generated files into a reproducible ZIP archive.

import {strToU8, zipSync} from "fflate";
import type {ConfigFile} from "./config-file.js";

/**
 * The timestamp of every archived file: the earliest that ZIP supports. A fixed date makes the archive reproducible.
 */
const FIXED_DATE = new Date(1980, 0, 1);
const UNIX = 3;
const toZipAttributes = (mode: number) => (mode << 16) >>> 0;
const EXECUTABLE_ATTRIBUTES = toZipAttributes(0o100755);
const REGULAR_ATTRIBUTES = toZipAttributes(0o100644);

/** Returns a ZIP archive of the files, with scripts marked as executable. Pages import this module lazily. */
export function zipConfigFiles(
  files: readonly Pick<ConfigFile, "path" | "text" | "language">[]
): Uint8Array<ArrayBuffer> {
  const entries = files.map(({path, text, language}) => {
    const attrs = language === "shell" ? EXECUTABLE_ATTRIBUTES : REGULAR_ATTRIBUTES;
    return [path, [strToU8(text), {mtime: FIXED_DATE, os: UNIX, attrs}]] as const;
  });
  return zipSync(Object.fromEntries(entries) as Parameters<typeof zipSync>[0]) as Uint8Array<ArrayBuffer>;
}
