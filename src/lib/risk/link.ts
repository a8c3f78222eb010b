import {type ReadNumber, readNumber} from "../text/numbers.js";
import type {Distribution} from "./distributions.js";
import {parseSpread} from "./marks.js";
import {certainAsData} from "./parameters.js";

const bounds = {draws: {min: 100, max: 100_000}, seed: {min: 0, max: 999_999}};

type RiskField = keyof typeof bounds;

/** Reads the parameters of uncertainty in a query; never throws. The scenario's are left to its own parser. */
export function parseUncertainty(query: string) {
  const marks: Record<string, Distribution> = {};
  const numbers = {draws: certainAsData.draws, seed: certainAsData.seed};
  const problems: string[] = [];
  for (const [name, text] of new URLSearchParams(query)) {
    if (!name.startsWith("u.")) continue;
    const key = name.slice(2);
    if (key === "draws" || key === "seed") {
      const read = readRiskField(key, text);
      if ("value" in read) numbers[key] = read.value;
      else problems.push(`${name} ${read.problem}; using ${certainAsData[key]} instead`);
    } else if (Object.hasOwn(marks, key)) problems.push(`${name} appears twice; using the first value`);
    else {
      const read = parseSpread(text, key);
      if ("problem" in read) problems.push(`${name} ${read.problem}; using the plan's default`);
      else Object.defineProperty(marks, key, {value: read.spread, enumerable: true});
    }
  }
  return {uncertainty: {marks, ...numbers}, problems};
}

export function readRiskField(key: RiskField, text: string): ReadNumber {
  return readNumber(text, {...bounds[key], whole: true, written: "program"});
}
