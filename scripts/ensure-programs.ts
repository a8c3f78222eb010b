// Installs the programs that the tests run. Without root access or apt, it prints what to install instead.

import {spawnSync} from "node:child_process";
import {aptInstall} from "./apt.js";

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

const findMissingPrograms = () => programs.filter(([program]) => spawnSync(program, ["--version"]).error !== undefined);
for (const [, packageName] of findMissingPrograms()) aptInstall(packageName);
for (const [program, packageName] of findMissingPrograms())
  reportFailure(`The tests need ${program}: install it; on Debian and Ubuntu it is in the package ${packageName}.`);

function reportFailure(message: string): void {
  console.error(message);
  process.exitCode = 1;
}
