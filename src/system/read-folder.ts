import {type Dirent, existsSync, readdirSync} from "node:fs";
import {join} from "node:path";
import {errorMessage} from "../lib/text/parse.js";
import {fileFailure} from "./file-failure.js";
import {readFile} from "./read-file.js";

/**
 * The texts of the files below a directory by their paths there, which have slashes everywhere. Hidden folders and links
 * are left out.
 *
 * @throws Error with one line of what is in the way
 */
export function readFolder(directory: string): ReadonlyMap<string, string> {
  return new Map(
    pathsBelow(directory, "").map((path) => {
      try {
        return [path, readFile(join(directory, path))];
      } catch (error) {
        throw new Error(`${path} ${errorMessage(error)}`);
      }
    })
  );
}

/** Returns the text of a file below a directory, or undefined if the file does not exist. */
export function readFileIfPresent(directory: string, path: string): string | undefined {
  const file = join(directory, path);
  try {
    return existsSync(file) ? readFile(file) : undefined;
  } catch (error) {
    throw new Error(`${path} ${errorMessage(error)}`);
  }
}

/** The names of the files in a folder but for hidden ones, sorted; undefined for what is no folder that can be read. */
export function fileNames(path: string): string[] | undefined {
  try {
    const files = entriesOf(path).filter((entry) => !entry.isDirectory() && !entry.name.startsWith("."));
    return files.map(({name}) => name).sort();
  } catch {
    return undefined; // whoever reads it as a file says what is in the way
  }
}

function pathsBelow(directory: string, folder: string): string[] {
  return entriesOf(join(directory, folder)).flatMap((entry) => {
    const path = folder ? `${folder}/${entry.name}` : entry.name;
    if (entry.name.startsWith(".")) return [];
    if (entry.isDirectory()) return pathsBelow(directory, path);
    return entry.isFile() && /\.(yaml|sh|json|md)$/.test(path) ? [path] : [];
  });
}

function entriesOf(folder: string): Dirent[] {
  try {
    return readdirSync(folder, {withFileTypes: true});
  } catch (error) {
    throw new Error(fileFailure(error, "read"));
  }
}
