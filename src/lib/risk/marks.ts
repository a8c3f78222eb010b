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

/** A spread that was read, or what is wrong with it, in words that follow its name. */
type ReadSpread = {readonly spread: Distribution} | {readonly problem: string};

/** Reads "250~300~400" (low, likely, high), "P250~300~400" (P10, P50, P90) or "300" (for sure) of a parameter. */
export function parseSpread(text: string, id = ""): ReadSpread {
  const isQuantiles = /^p/i.test(text.trim());
  const words = text.trim().replace(/^p/i, "").split("~");
  const form =
    "must be low~likely~high (250~300~400), P10~P50~P90 with one leading P (P250~300~400) or a single number";
  if (words.length !== 3 && (words.length !== 1 || isQuantiles)) return {problem: `${form}, got ${quoted(text, 40)}`};
  const numbers: number[] = [];
  for (const word of words) {
    const read = readFigure(word, id, {written: "program", takes: form});
    if ("problem" in read) return {problem: read.problem};
    numbers.push(read.value);
  }
  const [low = Number.NaN, likely = low, high = low] = numbers;
  const spread: Distribution = isQuantiles
    ? {kind: "quantiles", p10: low, p50: likely, p90: high}
    : {kind: "pert", low, likely, high};
  const problem = spreadProblem(spread);
  return problem === undefined ? {spread} : {problem};
}

/** Reads a figure of a parameter: 10% is 0.1 of a share and 10 of a rate, and 1,500 of what is counted is no part. */
function readFigure(text: string, id: string, options: NumberOptions): ReadNumber {
  if (isShare(id)) return readNumber(text, {...options, percent: true, min: 0, max: 1});
  const {enters} = markAlone(id) ?? {};
  const field = enters && fields[enters.field];
  const counted = enters?.way === "input" && field?.whole ? readNumber(text, {...options, whole: true}) : undefined;
  return counted && "value" in counted ? counted : readNumber(text, {...options, unit: field?.unit ?? ""});
}

/** What is wrong with a mark beside its form: an unknown parameter, or a value its field does not take. */
export function spreadProblemIn(
  id: string,
  spread: Distribution,
  parameters: readonly Parameter[]
): string | undefined {
  const parameter = parameters.find((other) => other.id === id) ?? markAlone(id);
  if (!parameter)
    return `is not a parameter of this plan; use an ID such as input/clusters, starting with one of ${parameterKinds.join(", ")}`;
  const {min, max} = boundsOf(parameter);
  const [least, , most] = pointsOf(spread);
  const outside = [least, most].find((value) => value < min || value > max);
  if (outside === undefined) return undefined;
  return Number.isFinite(max)
    ? `must be from ${min} to ${max}, got ${outside}`
    : `must be at least ${min}, got ${outside}`;
}

/** Rates of growth, and inputs that follow others unless they are set, are no parameters before they are marked. */
function markAlone(id: string): {readonly enters: Extract<Entry, {field: string}>} | undefined {
  const rate = growthRates.find((field) => id === `growth/${field}`);
  const input = uncertainFields.find((field) => id === `input/${field}`);
  if (rate) return {enters: {way: "growth", field: rate}};
  return input && {enters: {way: "input", field: input}};
}

export function validSpreads(marks: UserSpreads, parameters: readonly Parameter[]) {
  const problems: string[] = [];
  const kept = Object.entries(marks).filter(([id, spread]) => {
    const problem = spreadProblemIn(id, spread, parameters);
    if (problem) problems.push(`u.${id} ${problem}; using the plan's default`);
    return !problem;
  });
  return {marks: Object.fromEntries(kept), problems};
}
