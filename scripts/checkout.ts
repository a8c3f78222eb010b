// Checks out another commit, so that a script can compare it with the working tree.

import {execFileSync, spawnSync} from "node:child_process";
import {mkdtempSync, symlinkSync} from "node:fs";
import {tmpdir} from "node:os";
import {join, resolve} from "node:path";

/** Returns the full hash of the commit that `--against` names. */
export function resolveCommit(name: string): string {
  const {status, stdout} = spawnSync("git", ["rev-parse", "--verify", `${name}^{commit}`], {encoding: "utf8"});
  if (status !== 0) throw new Error(`--against must name a commit, such as HEAD~1, got "${name}"`);
  return stdout.trim();
}

/** Checks out a commit in a temporary directory, which shares node_modules and is removed when the process exits. */
export function checkOut(commit: string): string {
  const root = join(mkdtempSync(join(tmpdir(), "headroom-")), "tree");
  execFileSync("git", ["worktree", "add", "--detach", root, commit], {stdio: "ignore"});
  process.on("exit", () => execFileSync("git", ["worktree", "remove", "--force", root]));
  process.on("SIGINT", () => process.exit(1));
  symlinkSync(resolve("node_modules"), join(root, "node_modules"));
  return root;
}
