// Parses and validates the flags of `npm run measure -- capi`.

import {parseArgs} from "node:util";
import type {CapiMeasurementOptions} from "./capi-load.js";
import {labCapiVersions, MAX_LAB_CLUSTERS} from "./cluster-api.js";

const text = {type: "string"} as const;
const options = {
  clusters: text,
  copies: text,
  workers: text,
  minutes: text,
  "served-versions": text,
  "capi-version": text,
  replace: text,
  flags: text,
  memory: text,
  out: text
};
const DECIMAL = /^\d+(\.\d+)?$/;

/** Parses the flags of `npm run measure -- capi`, or throws an Error that names the invalid flag. */
export function parseCapiMeasurementOptions(args: string[]): CapiMeasurementOptions {
  const {values} = parseArgs({args, options});
  const {copies, minutes = "3", replace = "0", flags = "default", memory, out = "data/measurements"} = values;
  const {clusters = copies === undefined ? "10,25,50" : "1", workers = copies === undefined ? "2,10" : "5"} = values;
  const created = parseFleetSizes("--clusters", clusters, 1);
  const workerCounts = parseNumberList("--workers", workers, 0, 500);

  // Only workers are replaced, so their share of the machines limits --replace.
  const maxReplacePercent = Math.floor(100 * Math.min(...workerCounts.map((count) => count / (count + 3))));
  if (flags !== "default" && flags !== "planned") throw new Error(`--flags ${flags}: it is default or planned`);
  for (const flag of ["replace", "flags"] as const) {
    if (values[flag] !== undefined && copies === undefined) throw new Error(`--${flag} is for copies: give --copies`);
  }

  const version = values["capi-version"] ?? "v1.14";
  const capiVersion = labCapiVersions.find((known) => known === version);
  if (!capiVersion) throw new Error(`--capi-version ${version}: use ${labCapiVersions.join(", ")}`);
  if (capiVersion !== "v1.14" && flags === "planned") throw new Error("--flags planned requires --capi-version v1.14");

  return {
    capiVersion,
    clusters: created,
    copies: copies === undefined ? [] : parseFleetSizes("--copies", copies, Math.max(...created) + 1),
    workers: workerCounts,
    servedVersions: parseNumber("--served-versions", values["served-versions"] ?? "2", 1, 2),
    withPlannedFlags: flags === "planned",
    replacedPercent: parseNumber("--replace", replace, 0, maxReplacePercent, DECIMAL),
    minutes: parseNumber("--minutes", minutes, 0.1, 60, DECIMAL),
    memoryGiB: memory === undefined ? undefined : parseNumber("--memory", memory, 1, 4_096, DECIMAL),
    out
  };
}

function parseFleetSizes(flag: string, list: string, min: number): number[] {
  return parseNumberList(flag, list, min, MAX_LAB_CLUSTERS).sort((a, b) => a - b);
}

function parseNumber(flag: string, given: string, min: number, max: number, pattern?: RegExp): number {
  const [number = 0, ...others] = parseNumberList(flag, given, min, max, pattern);
  if (others.length) throw new Error(`${flag} ${given}: it takes one number`);
  return number;
}

function parseNumberList(flag: string, list: string, min: number, max: number, pattern = /^\d+$/): number[] {
  const numbers = list.split(",").map((item) => {
    const number = Number(item);
    if (pattern.test(item.trim()) && number >= min && number <= max) return number;
    const kind = pattern.test("0.5") ? "number" : "whole number";
    throw new Error(`${flag} ${list}: "${item}" is not a ${kind} from ${min} to ${max}`);
  });
  return [...new Set(numbers)];
}
