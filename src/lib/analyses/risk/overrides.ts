// Parses and validates the distributions that a user gives for uncertain parameters, overriding the catalog's ranges.

import {type NumberParseOptions, type NumberParseResult, parseLocalizedNumber} from "../../common/text/numbers.js";
import {quoteForMessage} from "../../common/text/parse.js";
import {scenarioFields} from "../../inputs/scenario/fields.js";
import {findThreePointEstimateError, getThreePointEstimate, type ParameterDistribution} from "./distributions.js";
import {
  type DistributionOverridesByParameterId,
  getParameterBounds,
  growthRateFields,
  isFractionParameter,
  type SampledParameterTarget,
  type UncertainModelParameter,
  uncertainParameterKinds,
  uncertainScenarioFields
} from "./parameters.js";

/** A parsed distribution, or an error message that is meant to follow the parameter's name. */
type ParsedDistribution = {readonly spread: ParameterDistribution} | {readonly problem: string};

/** Parses "250~300~400" (low, likely, high), "P250~300~400" (P10, P50, P90) or "300" (a fixed value). */
export function parseDistribution(text: string, id = ""): ParsedDistribution {
  const isQuantiles = /^p/i.test(text.trim());
  const tokens = text.trim().replace(/^p/i, "").split("~");
  const formatHint =
    "must be low~likely~high (250~300~400), P10~P50~P90 with one leading P (P250~300~400) or a single number";
  if (tokens.length !== 3 && (tokens.length !== 1 || isQuantiles))
    return {problem: `${formatHint}, got ${quoteForMessage(text, 40)}`};

  const numbers: number[] = [];
  for (const token of tokens) {
    const parsed = parseParameterValue(token, id, {written: "program", requirement: formatHint});
    if ("problem" in parsed) return {problem: parsed.problem};
    numbers.push(parsed.value);
  }

  const [low = Number.NaN, likely = low, high = low] = numbers;
  const distribution: ParameterDistribution = isQuantiles
    ? {kind: "quantiles", p10: low, p50: likely, p90: high}
    : {kind: "pert", low, likely, high};
  const problem = findThreePointEstimateError(distribution);
  return problem === undefined ? {spread: distribution} : {problem};
}

/**
 * Parses one number in a parameter's unit. "10%" is 0.1 for a fraction but 10 for a growth rate, and "1,500" is 1500
 * for a count.
 */
function parseParameterValue(text: string, id: string, options: NumberParseOptions): NumberParseResult {
  if (isFractionParameter(id)) return parseLocalizedNumber(text, {...options, percent: true, min: 0, max: 1});
  const {enters} = resolveFieldParameter(id) ?? {};
  const field = enters && scenarioFields[enters.field];
  const count =
    enters?.way === "input" && field?.integer ? parseLocalizedNumber(text, {...options, integer: true}) : undefined;
  return count && "value" in count ? count : parseLocalizedNumber(text, {...options, unit: field?.unit ?? ""});
}

/** Returns an error message if a parameter is unknown or its distribution is out of bounds, or else `undefined`. */
export function findDistributionOverrideProblem(
  id: string,
  distribution: ParameterDistribution,
  parameters: readonly UncertainModelParameter[]
): string | undefined {
  const parameter = parameters.find((other) => other.id === id) ?? resolveFieldParameter(id);
  if (!parameter)
    return `is not a parameter of this plan; use an ID such as input/clusters, starting with one of ${uncertainParameterKinds.join(", ")}`;

  const {min, max} = getParameterBounds(parameter);
  const [lowest, , highest] = getThreePointEstimate(distribution);
  const outside = [lowest, highest].find((value) => value < min || value > max);
  if (outside === undefined) return undefined;
  return Number.isFinite(max)
    ? `must be from ${min} to ${max}, got ${outside}`
    : `must be at least ${min}, got ${outside}`;
}

/**
 * Maps a simulation parameter ID to the scenario field that it varies, such as "input/clusters" to `clusters`. It works
 * even if the field has no range yet. Returns `undefined` for any other ID.
 */
function resolveFieldParameter(
  id: string
): {readonly enters: Extract<SampledParameterTarget, {field: string}>} | undefined {
  const rate = growthRateFields.find((field) => id === `growth/${field}`);
  const input = uncertainScenarioFields.find((field) => id === `input/${field}`);
  if (rate) return {enters: {way: "growth", field: rate}};
  return input && {enters: {way: "input", field: input}};
}

/** Returns the user's distributions, omitting any that name an unknown parameter or are out of range. */
export function keepValidDistributionOverrides(
  overrides: DistributionOverridesByParameterId,
  parameters: readonly UncertainModelParameter[]
): DistributionOverridesByParameterId {
  const valid = Object.entries(overrides).filter(
    ([id, distribution]) => !findDistributionOverrideProblem(id, distribution, parameters)
  );
  return Object.fromEntries(valid);
}
