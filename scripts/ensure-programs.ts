// Installs the programs that the tests run, or a browser if given the argument `browser`. Without root access or apt,
// it prints what to install instead.

import {spawnSync} from "node:child_process";
import {existsSync} from "node:fs";
import {findBrowserExecutable, hasPreferredBrowser} from "./browser.js";

/** Lists each program that the tests run, with the Debian and Ubuntu package that provides it. */
const programs: readonly (readonly [program: string, packageName: string])[] = [
  ["curl", "curl"],
  ["etcd", "etcd-server"],
  ["etcdctl", "etcd-client"],
  ["fio", "fio"],
  ["nginx", "nginx-light"],
  ["prometheus", "prometheus"],
  ["prometheus-alertmanager", "prometheus-alertmanager"],
  ["promtool", "prometheus"],
  ["rclone", "rclone"],
  ["shellcheck", "shellcheck"]
];

if (process.argv[2] === "browser") {
  if (!hasPreferredBrowser()) aptInstall("chromium-headless-shell");
  if (!findBrowserExecutable()) aptInstall("chromium");
  if (!findBrowserExecutable())
    reportFailure("The tests need a browser: install Chrome or Chromium, or set CHROME_PATH to one.");
} else {
  const findMissingPrograms = () =>
    programs.filter(([program]) => spawnSync(program, ["--version"]).error !== undefined);
  for (const [, packageName] of findMissingPrograms()) aptInstall(packageName);
  for (const [program, packageName] of findMissingPrograms())
    reportFailure(`The tests need ${program}: install it; on Debian and Ubuntu it is in the package ${packageName}.`);
}

function aptInstall(name: string): void {
  if (!existsSync("/usr/bin/apt-get") || process.getuid?.() !== 0) return;
  // RUNLEVEL=1 keeps packages from starting their services.
  const env = {...process.env, DEBIAN_FRONTEND: "noninteractive", RUNLEVEL: "1"};
  for (const args of [["update"], ["install", "-y", name]])
    spawnSync("apt-get", ["-qq", ...args], {stdio: ["ignore", "ignore", "inherit"], env});
}

function reportFailure(message: string): void {
  console.error(message);
  process.exitCode = 1;
}
