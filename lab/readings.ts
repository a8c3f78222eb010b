// Reads what running programs take, and describes the machine: for the measurements of this folder.

import {execFileSync} from "node:child_process";
import {readdirSync, readFileSync, statSync} from "node:fs";
import {cpus, release, totalmem} from "node:os";
import {join} from "node:path";

/** Memory of a process in MiB: resident, its part that is not of files, and the most it ever was; Linux only. */
export function processMemory(pid: number): {rssMiB: number; anonymousMiB: number; peakMiB: number} {
  const status = readFileSync(`/proc/${pid}/status`, "utf8");
  const mebibytes = (line: string) => Number(new RegExp(`^${line}:\\s*(\\d+) kB`, "m").exec(status)?.[1]) / 1024;
  return {rssMiB: mebibytes("VmRSS"), anonymousMiB: mebibytes("RssAnon"), peakMiB: mebibytes("VmHWM")};
}

/** Ticks a second in which Linux counts, whatever the kernel's own clock does. */
const TICKS = 100;

/** CPU seconds of a process since it started, and of its children that have ended; Linux only. */
export function processTime(pid: number): {own: number; endedChildren: number} {
  const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
  const [user = 0, system = 0, childrensUser = 0, childrensSystem = 0] = stat
    .slice(stat.lastIndexOf(")") + 2) // the program's name before it may hold blanks and brackets
    .split(" ")
    .slice(11, 15)
    .map((ticks) => Number(ticks) / TICKS);
  return {own: user + system, endedChildren: childrensUser + childrensSystem};
}

/** The sum of the sizes of all files below a folder, or of one file, in bytes. */
export function folderBytes(path: string): number {
  const found = statSync(path);
  if (!found.isDirectory()) return found.size;
  return readdirSync(path).reduce((sum, name) => sum + folderBytes(join(path, name)), 0);
}

/** A number that a program tells of itself in the text format of Prometheus. */
export interface Sample {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

const LINE = /^([a-zA-Z_:][\w:]*)(?:\{(.*)\})? ([-+]?(?:[\d.]+(?:e[-+]?\d+)?|Inf)|NaN)( \d+)?$/i;
const LABEL = /(\w+)="((?:[^"\\]|\\.)*)"/g;

export async function metricsAt(address: string): Promise<Sample[]> {
  return parseMetrics(await (await fetch(`${address}/metrics`)).text());
}

/** Reads the text format of Prometheus; comments, blank lines and what it does not know are left out. */
export function parseMetrics(text: string): Sample[] {
  return text.split("\n").flatMap((line) => {
    const [, name, labels = "", value = ""] = LINE.exec(line) ?? [];
    if (!name) return [];
    const pairs = Array.from(labels.matchAll(LABEL), ([, label = "", text = ""]) => [label, text]);
    return [{name, labels: Object.fromEntries(pairs), value: readValue(value)}];
  });
}

/** The sum of a metric over all its labels; NaN where it is not there. */
export function sumOf(samples: readonly Sample[], name: string): number {
  const found = samples.filter((sample) => sample.name === name);
  return found.length ? found.reduce((sum, {value}) => sum + value, 0) : Number.NaN;
}

/**
 * A quantile of a histogram, as `histogram_quantile()` of Prometheus estimates it: linear within the bucket, the last
 * finite bound where it falls beyond, NaN without observations.
 */
export function histogramQuantile(samples: readonly Sample[], name: string, share: number): number {
  const buckets = samples
    .filter((sample) => sample.name === `${name}_bucket`)
    .map(({labels, value}) => ({bound: readValue(labels.le ?? ""), count: value}))
    .sort((a, b) => a.bound - b.bound);
  const total = buckets.at(-1)?.count ?? 0;
  if (!total) return Number.NaN;
  const at = buckets.findIndex(({count}) => count >= share * total);
  const {bound: from, count: below} = buckets[at - 1] ?? {bound: 0, count: 0};
  const {bound: to, count} = buckets[at] ?? {bound: Number.POSITIVE_INFINITY, count: total};
  return Number.isFinite(to) ? from + ((to - from) * (share * total - below)) / (count - below) : from;
}

function readValue(text: string): number {
  return Number(text.replace(/inf$/i, "Infinity"));
}

/** This machine in a few words, without its name: processor, memory, kernel, and the disk below a folder. */
export function describeMachine(folder: string): string {
  const cores = cpus();
  const memory = (totalmem() / 2 ** 30).toFixed(0);
  return `${cores[0]?.model.trim()}, ${cores.length} cores, ${memory} GiB, Linux ${release().split("-")[0]}, ${describeDisk(folder)}`;
}

function describeDisk(folder: string): string {
  const found = execFileSync("findmnt", ["-n", "-o", "SOURCE,FSTYPE", "--target", folder], {encoding: "utf8"});
  const [device = "", type = ""] = found.trim().split(/\s+/);
  const kind = /^\/dev\/(nvme|vd|xvd|sd)/.exec(device)?.[1] ?? "";
  const disks: Readonly<Record<string, string>> = {nvme: "NVMe", vd: "virtual disk", xvd: "virtual disk", sd: "disk"};
  return `${type} on ${disks[kind] ?? (type === "tmpfs" ? "memory" : "another device")}`;
}

/** The version a program prints, with that of Go where it names it: 3.4.23 (go1.19.8). */
export function versionOf(command: string): string {
  const printed = execFileSync(command, ["--version"], {encoding: "utf8", stdio: ["ignore", "pipe", "ignore"]});
  const version = /version:? (\d+(?:\.\d+)+)/i.exec(printed)?.[1] ?? "unknown";
  const go = /go\d+(?:\.\d+)+/i.exec(printed)?.[0];
  return go ? `${version} (${go})` : version;
}
