import {existsSync, lstatSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync} from "node:fs";
import {dirname, isAbsolute, join, relative, resolve, sep} from "node:path";
import type {ConfigFile} from "../lib/operations/config/config-file.js";
import {BACKUPS, backUpFiles} from "./back-up-files.js";

/**
 * Writes files below a directory, which is created; scripts are executable. Everything is written beside it first and then
 * moved, so that nothing stands there half. Nothing is written through a symbolic link.
 *
 * @returns the folder with copies of the replaced files, relative to the directory, or undefined if none changed
 * @throws Error with one line that names what is in the way
 */
export function writeFiles(
  directory: string,
  files: readonly Pick<ConfigFile, "path" | "text" | "language" | "isPrivate">[],
  {force = false} = {}
): string | undefined {
  if (!force && !isEmpty(directory))
    throw new Error("is not empty. Choose another directory, or add --force to write to it.");
  const placed = files.map((file) => ({...file, target: targetOf(directory, file.path)}));
  for (const {target} of placed) refuseLinks(directory, target);
  refuseLinks(directory, resolve(directory, BACKUPS));
  const isThere = existsSync(directory);
  const partial = isThere ? join(directory, PARTIAL) : `${resolve(directory)}${PARTIAL}`;
  try {
    for (const {path, text, language, isPrivate} of files) {
      const mode = language === "shell" ? 0o755 : 0o644;
      makeFolder(dirname(join(partial, path)));
      writeFileSync(join(partial, path), text, {mode: isPrivate ? 0o600 : mode});
    }
    const backup = backUpFiles(directory, files);
    if (isThere) for (const {path, target} of placed) move(join(partial, path), target);
    else renameSync(partial, directory);
    return backup;
  } finally {
    rmSync(partial, {recursive: true, force: true});
  }
}

function move(from: string, to: string): void {
  makeFolder(dirname(to));
  renameSync(from, to);
}

const PARTIAL = `.partial-${process.pid}`;

/** Folder by folder: asked for all at once below /proc, Node never ends. */
function makeFolder(folder: string): void {
  if (existsSync(folder)) return;
  makeFolder(dirname(folder));
  mkdirSync(folder);
}

function isEmpty(directory: string): boolean {
  try {
    return readdirSync(directory).length === 0;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return true;
    if ((error as NodeJS.ErrnoException).code === "ENOTDIR") throw new Error("is a file, not a directory");
    throw error;
  }
}

function targetOf(directory: string, path: string): string {
  const target = resolve(directory, path);
  const inside = relative(resolve(directory), target);
  if (!inside || inside === ".." || inside.startsWith(`..${sep}`) || isAbsolute(inside) || isAbsolute(path))
    throw new Error(`cannot write ${path} because it is outside the directory`);
  return target;
}

function refuseLinks(directory: string, target: string): void {
  const steps = relative(resolve(directory), target).split(sep);
  steps.reduce((parent, step) => {
    const path = join(parent, step);
    if (lstatSync(path, {throwIfNoEntry: false})?.isSymbolicLink())
      throw new Error(`cannot write through the symbolic link ${relative(resolve(directory), path)}`);
    return path;
  }, resolve(directory));
}
