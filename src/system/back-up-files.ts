// Saves the files that `config --force` is about to replace, so that no manual edit is lost for good.

import {copyFileSync, lstatSync, mkdirSync, readdirSync, readFileSync, writeFileSync} from "node:fs";
import {dirname, join} from "node:path";
import type {ConfigFile} from "../operations/config/config-file.js";

/** The subdirectory of the output directory in which backups are stored. */
export const BACKUP_DIRECTORY = ".headroom-backups";

/**
 * Backs up the existing files that are about to be overwritten with different text, into a new numbered folder. Returns
 * that folder's path relative to the output directory, or undefined if no file would change.
 */
export function backUpFiles(
  directory: string,
  files: readonly Pick<ConfigFile, "path" | "text">[]
): string | undefined {
  const changed = files.filter(({path, text}) => {
    const target = join(directory, path);
    return lstatSync(target, {throwIfNoEntry: false})?.isFile() && readFileSync(target, "utf8") !== text;
  });
  if (!changed.length) return undefined;

  // An edited file can contain secrets, so hide the copies from Git and from other users.
  const root = join(directory, BACKUP_DIRECTORY);
  mkdirSync(root, {recursive: true, mode: 0o700});
  const entries = readdirSync(root);
  if (!entries.includes(".gitignore")) writeFileSync(join(root, ".gitignore"), "*\n");

  const numbers = entries.map(Number).filter(Number.isInteger);
  const backup = `${BACKUP_DIRECTORY}/${Math.max(0, ...numbers) + 1}`;
  for (const {path} of changed) {
    const copy = join(directory, backup, path);
    mkdirSync(dirname(copy), {recursive: true});
    copyFileSync(join(directory, path), copy);
  }
  return backup;
}
