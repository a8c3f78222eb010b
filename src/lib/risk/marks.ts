// Parses and validates the distributions that a user gives for uncertain parameters, overriding the catalog's ranges.

import {fields} from "../scenario/fields.js";
import {type NumberOptions, type ReadNumber, readNumber} from "../text/numbers.js";
import {quoted} from "../text/parse.js";
import {type Distribution, pointsOf, spreadProblem} from "./distributions.js";
import {
  boundsOf,
  type Entry,
  growthRates,
  isShare,
  type Parameter,
  parameterKinds,
  type UserSpreads,
  uncertainFields
} from "./parameters.js";

/** A parsed distribution, or an error message that is meant to follow the parameter's name. */
type ParsedDistribution = {readonly spread: Distribution} | {readonly problem: string};

/** Parses "250~300~400" (low, likely, high), "P250~300~400" (P10, P50, P90) or "300" (a fixed value). */
export function parseSpread(text: string, id = ""): ParsedDistribution {
  const isQuantiles = /^p/i.test(text.trim());
  const tokens = text.trim().replace(/^p/i, "").split("~");
  const formatHint =
    "must be low~likely~high (250~300~400), P10~P50~P90 with one leading P (P250~300~400) or a single number";
  if (tokens.length !== 3 && (tokens.length !== 1 || isQuantiles))
    return {problem: `${formatHint}, got ${quoted(text, 40)}`};

  const numbers: number[] = [];
  for (const token of tokens) {
    const parsed = parseParameterValue(token, id, {written: "program", takes: formatHint});
    if ("problem" in parsed) return {problem: parsed.problem};
    numbers.push(parsed.value);
  }

  const [low = Number.NaN, likely = low, high = low] = numbers;
  const distribution: Distribution = isQuantiles
    ? {kind: "quantiles", p10: low, p50: likely, p90: high}
    : {kind: "pert", low, likely, high};
  const problem = spreadProblem(distribution);
  return problem === undefined ? {spread: distribution} : {problem};
}

/**
 * Parses one value of a parameter. "10%" is 0.1 for a share but 10 for a growth rate, and "1,500" is 1500 for a count.
 */
function parseParameterValue(text: string, id: string, options: NumberOptions): ReadNumber {
  if (isShare(id)) return readNumber(text, {...options, percent: true, min: 0, max: 1});
  const {enters} = resolveFieldParameter(id) ?? {};
  const field = enters && fields[enters.field];
  const count = enters?.way === "input" && field?.whole ? readNumber(text, {...options, whole: true}) : undefined;
  return count && "value" in count ? count : readNumber(text, {...options, unit: field?.unit ?? ""});
}

/** Returns an error message if a parameter is unknown or its distribution is out of bounds, or else `undefined`. */
export function spreadProblemIn(
  id: string,
  distribution: Distribution,
  parameters: readonly Parameter[]
): string | undefined {
  const parameter = parameters.find((other) => other.id === id) ?? resolveFieldParameter(id);
  if (!parameter)
    return `is not a parameter of this plan; use an ID such as input/clusters, starting with one of ${parameterKinds.join(", ")}`;

  const {min, max} = boundsOf(parameter);
  const [lowest, , highest] = pointsOf(distribution);
  const outside = [lowest, highest].find((value) => value < min || value > max);
  if (outside === undefined) return undefined;
  return Number.isFinite(max)
    ? `must be from ${min} to ${max}, got ${outside}`
    : `must be at least ${min}, got ${outside}`;
}

/**
 * Resolves the ID of a growth rate or scenario input, which may not be listed as a parameter until it is overridden.
 */
function resolveFieldParameter(id: string): {readonly enters: Extract<Entry, {field: string}>} | undefined {
  const rate = growthRates.find((field) => id === `growth/${field}`);
  const input = uncertainFields.find((field) => id === `input/${field}`);
  if (rate) return {enters: {way: "growth", field: rate}};
  return input && {enters: {way: "input", field: input}};
}

/** The distributions that a plan can use, and a message for each one that was dropped. */
export interface ValidatedDistributions {
  readonly marks: UserSpreads;
  readonly problems: readonly string[];
}

/** Drops the user's distributions that name an unknown parameter or are out of bounds. */
export function validSpreads(overrides: UserSpreads, parameters: readonly Parameter[]): ValidatedDistributions {
  const problems: string[] = [];
  const valid = Object.entries(overrides).filter(([id, distribution]) => {
    const problem = spreadProblemIn(id, distribution, parameters);
    if (problem) problems.push(`u.${id} ${problem}; using the plan's default`);
    return !problem;
  });
  return {marks: Object.fromEntries(valid), problems};
}
