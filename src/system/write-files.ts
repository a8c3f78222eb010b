// Writes generated configuration files to a directory without leaving partly written files behind.

import {existsSync, lstatSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync} from "node:fs";
import {dirname, isAbsolute, join, relative, resolve, sep} from "node:path";
import type {ConfigFile} from "../operations/config/config-file.js";
import {BACKUP_DIRECTORY, backUpFiles} from "./back-up-files.js";

/**
 * Writes files below a directory, creating it if necessary and making scripts executable. The files are written to a
 * temporary directory and then moved, so that none is left incomplete. Symbolic links are never followed.
 *
 * @returns The backup folder for replaced files, relative to the directory, or undefined if no file was replaced.
 * @throws Error with a one-line message that says why the files cannot be written.
 */
export function writeFilesToDirectory(
  directory: string,
  files: readonly Pick<ConfigFile, "path" | "text" | "language" | "isPrivate">[],
  {force = false} = {}
): string | undefined {
  if (!force && !isEmptyDirectory(directory))
    throw new Error("is not empty. Choose another directory, or add --force to write to it.");

  const targets = files.map((file) => ({...file, target: resolveTarget(directory, file.path)}));
  for (const {target} of targets) rejectSymlinks(directory, target);
  rejectSymlinks(directory, resolve(directory, BACKUP_DIRECTORY));

  const directoryExists = existsSync(directory);
  const staging = directoryExists ? join(directory, STAGING_SUFFIX) : `${resolve(directory)}${STAGING_SUFFIX}`;
  try {
    for (const {path, text, language, isPrivate} of files) {
      const mode = language === "shell" ? 0o755 : 0o644;
      makeFolder(dirname(join(staging, path)));
      writeFileSync(join(staging, path), text, {mode: isPrivate ? 0o600 : mode});
    }

    const backup = backUpFiles(directory, files);
    if (directoryExists) for (const {path, target} of targets) move(join(staging, path), target);
    else renameSync(staging, directory);
    return backup;
  } finally {
    rmSync(staging, {recursive: true, force: true});
  }
}

function move(from: string, to: string): void {
  makeFolder(dirname(to));
  renameSync(from, to);
}

const STAGING_SUFFIX = `.partial-${process.pid}`;

/** Creates a directory and its parents one level at a time, because a recursive mkdir hangs below /proc. */
function makeFolder(folder: string): void {
  if (existsSync(folder)) return;
  makeFolder(dirname(folder));
  mkdirSync(folder);
}

/** Returns whether a directory is empty or missing, and throws if it is a file. */
export function isEmptyDirectory(directory: string): boolean {
  try {
    return readdirSync(directory).length === 0;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return true;
    if ((error as NodeJS.ErrnoException).code === "ENOTDIR") throw new Error("is a file, not a directory");
    throw error;
  }
}

/** Resolves a file's path, and throws if it would be outside the directory. */
function resolveTarget(directory: string, path: string): string {
  const target = resolve(directory, path);
  const relativePath = relative(resolve(directory), target);
  if (
    !relativePath ||
    relativePath === ".." ||
    relativePath.startsWith(`..${sep}`) ||
    isAbsolute(relativePath) ||
    isAbsolute(path)
  )
    throw new Error(`cannot write ${path} because it is outside the directory`);
  return target;
}

function rejectSymlinks(directory: string, target: string): void {
  const root = resolve(directory);
  let path = root;
  for (const segment of relative(root, target).split(sep)) {
    path = join(path, segment);
    if (lstatSync(path, {throwIfNoEntry: false})?.isSymbolicLink())
      throw new Error(`cannot write through the symbolic link ${relative(root, path)}`);
  }
}
