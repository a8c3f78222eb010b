// Reads and lists the files in a directory that the user names.

import {type Dirent, existsSync, readdirSync} from "node:fs";
import {join} from "node:path";
import {getErrorMessage} from "../lib/common/text/parse.js";
import {describeFileError} from "./file-failure.js";
import {readInputFile} from "./read-file.js";

/**
 * Reads the YAML, shell, JSON and Markdown files below a directory, keyed by relative paths with forward slashes.
 * Hidden entries and symbolic links are skipped.
 *
 * @throws Error with a one-line message that says why a file cannot be read.
 */
export function readConfigFolder(directory: string): ReadonlyMap<string, string> {
  return new Map(
    listConfigPaths(directory, "").map((path) => {
      try {
        return [path, readInputFile(join(directory, path))];
      } catch (error) {
        throw new Error(`${path} ${getErrorMessage(error)}`);
      }
    })
  );
}

/** Returns the text of a file below a directory, or undefined if the file does not exist. */
export function readFileIfPresent(directory: string, path: string): string | undefined {
  const file = join(directory, path);
  try {
    return existsSync(file) ? readInputFile(file) : undefined;
  } catch (error) {
    throw new Error(`${path} ${getErrorMessage(error)}`);
  }
}

/**
 * Lists the sorted names of a directory's files, except hidden ones.
 * Returns undefined if it is not a readable directory.
 */
export function listFileNames(path: string): string[] | undefined {
  try {
    const files = readEntries(path).filter((entry) => !entry.isDirectory() && !entry.name.startsWith("."));
    return files.map(({name}) => name).sort();
  } catch {
    return undefined; // The caller then reads the path as a file, which reports the error.
  }
}

function listConfigPaths(directory: string, folder: string): string[] {
  return readEntries(join(directory, folder)).flatMap((entry) => {
    const path = folder ? `${folder}/${entry.name}` : entry.name;
    if (entry.name.startsWith(".")) return [];
    if (entry.isDirectory()) return listConfigPaths(directory, path);
    return entry.isFile() && /\.(yaml|sh|json|md)$/.test(path) ? [path] : [];
  });
}

function readEntries(folder: string): Dirent[] {
  try {
    return readdirSync(folder, {withFileTypes: true});
  } catch (error) {
    throw new Error(describeFileError(error, "read"));
  }
}
