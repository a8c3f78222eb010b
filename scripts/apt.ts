// Installs Debian and Ubuntu packages for the tests.

import {spawnSync} from "node:child_process";
import {existsSync} from "node:fs";

/** Installs a package. It does nothing without apt or root access. */
export function aptInstall(name: string): void {
  if (!existsSync("/usr/bin/apt-get") || process.getuid?.() !== 0) return;
  // RUNLEVEL=1 keeps packages from starting their services.
  const env = {...process.env, DEBIAN_FRONTEND: "noninteractive", RUNLEVEL: "1"};
  for (const args of [["update"], ["install", "-y", name]])
    spawnSync("apt-get", ["-qq", ...args], {stdio: ["ignore", "ignore", "inherit"], env});
}
