// Reads the flags of `npm run measure -- capi`, and names the one that cannot be used.

import {parseArgs} from "node:util";
import type {CapiOptions} from "./capi-load.js";
import {MOST_CLUSTERS} from "./cluster-api.js";

const text = {type: "string"} as const;
const options = {
  clusters: text,
  copies: text,
  workers: text,
  minutes: text,
  "served-versions": text,
  replace: text,
  flags: text,
  memory: text,
  out: text
};
const DECIMAL = /^\d+(\.\d+)?$/;

export function capiOptions(args: string[]): CapiOptions {
  const {values} = parseArgs({args, options});
  const {copies, minutes = "3", replace = "0", flags = "default", memory, out = "data/measurements"} = values;
  const {clusters = copies === undefined ? "10,25,50" : "1", workers = copies === undefined ? "2,10" : "5"} = values;
  const created = sizesIn("--clusters", clusters, 1);
  const each = numbersIn("--workers", workers, 0, 500);
  const mostPercent = Math.floor(100 * Math.min(...each.map((count) => count / (count + 3)))); // only workers are
  if (flags !== "default" && flags !== "planned") throw new Error(`--flags ${flags}: it is default or planned`);
  for (const flag of ["replace", "flags"] as const) {
    if (values[flag] !== undefined && copies === undefined) throw new Error(`--${flag} is for copies: give --copies`);
  }
  return {
    clusters: created,
    copies: copies === undefined ? [] : sizesIn("--copies", copies, Math.max(...created) + 1),
    workers: each,
    servedVersions: numberIn("--served-versions", values["served-versions"] ?? "2", 1, 2),
    withPlannedFlags: flags === "planned",
    replacedPercent: numberIn("--replace", replace, 0, mostPercent, DECIMAL),
    minutes: numberIn("--minutes", minutes, 0.1, 60, DECIMAL),
    memoryGiB: memory === undefined ? undefined : numberIn("--memory", memory, 1, 4_096, DECIMAL),
    out
  };
}

function sizesIn(flag: string, list: string, least: number): number[] {
  return numbersIn(flag, list, least, MOST_CLUSTERS).sort((a, b) => a - b);
}

function numberIn(flag: string, given: string, least: number, most: number, form?: RegExp): number {
  const [number = 0, ...others] = numbersIn(flag, given, least, most, form);
  if (others.length) throw new Error(`${flag} ${given}: it takes one number`);
  return number;
}

function numbersIn(flag: string, list: string, least: number, most: number, form = /^\d+$/): number[] {
  const numbers = list.split(",").map((part) => {
    const number = Number(part);
    if (form.test(part.trim()) && number >= least && number <= most) return number;
    const kind = form.test("0.5") ? "number" : "whole number";
    throw new Error(`${flag} ${list}: "${part}" is not a ${kind} from ${least} to ${most}`);
  });
  return [...new Set(numbers)];
}
