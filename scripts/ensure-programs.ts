// Installs the programs that the tests run. Without root access or apt, it prints what to install instead.
// With the argument "browsers", it installs those of that suite.

import {spawnSync} from "node:child_process";
import {aptInstall} from "./apt.js";

/** Lists each program with the Debian and Ubuntu package that provides it. */
type Programs = readonly (readonly [program: string, packageName: string])[];

const browsers: Programs = [
  ["firefox", "firefox-esr"],
  ["WebKitWebDriver", "webkit2gtk-driver"],
  ["xauth", "xauth"],
  ["xvfb-run", "xvfb"]
];

const tools: Programs = [
  ["curl", "curl"],
  ["etcd", "etcd-server"],
  ["etcdctl", "etcd-client"],
  ["fio", "fio"],
  ["go", "golang-go"],
  ["kubectl", "kubernetes-client"],
  ["nginx", "nginx-light"],
  ["prometheus", "prometheus"],
  ["prometheus-alertmanager", "prometheus-alertmanager"],
  ["promtool", "prometheus"],
  ["rclone", "rclone"],
  ["shellcheck", "shellcheck"],
  ["soffice", "libreoffice-calc-nogui"]
];

const programs = process.argv[2] === "browsers" ? browsers : tools;
const getVersionArguments = (program: string) => (program === "kubectl" ? ["version", "--client"] : ["--version"]);
const findMissingPrograms = () =>
  programs.filter(([program]) => spawnSync(program, getVersionArguments(program)).error !== undefined);
for (const [, packageName] of findMissingPrograms()) aptInstall(packageName);
for (const [program, packageName] of findMissingPrograms())
  reportFailure(`The tests need ${program}: install it; on Debian and Ubuntu it is in the package ${packageName}.`);

function reportFailure(message: string): void {
  console.error(message);
  process.exitCode = 1;
}
