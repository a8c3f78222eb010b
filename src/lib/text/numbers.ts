import {plainText, quoted} from "./parse.js";

type DecimalMark = "." | ",";

export interface NumberOptions {
  readonly whole?: boolean;
  readonly min?: number;
  readonly max?: number;
  /** What the table or file that it stands in is known to use. */
  readonly decimal?: DecimalMark | undefined;
  /** By a hand, or where programs write as well: there 43.125 is what a program says by it. */
  readonly written?: "typed" | "program";
  /** The unit that may stand behind it, such as GiB; for USD, a dollar sign may stand before it. */
  readonly unit?: string;
  /** Whether it is a share, of which 10% is 0.1. */
  readonly percent?: boolean;
  /** Whether it is in per cent and usually far above 1: 0.2 may then be a cell with 20%. */
  readonly percents?: boolean;
  /** What is taken, in words that follow a name, where that is more than a range of numbers. */
  readonly takes?: string;
}

/** A number, or what is wrong with its text in words that follow a name; `nearest` is the end of the range it lies beyond. */
export type ReadNumber = {readonly value: number} | {readonly problem: string; readonly nearest?: number};

/**
 * Reads a number as people and programs write it: with a decimal point or comma, marks between thousands, and its unit.
 * What can mean two numbers is no number, whether or not one of them is taken; the problem says what to write for each.
 */
export function readNumber(text: string, options: NumberOptions = {}): ReadNumber {
  const readings = readingsOf(text, options);
  const [value, other] = readings;
  if (value === undefined || !readings.some((reading) => isTaken(reading, options)))
    return refusal(text, readings, options);
  if (other !== undefined) return eitherOf(unmistakable(value), unmistakable(other), text);
  const isShare = options.percents && Math.abs(value) < 1 && value !== 0 && !/%|\p{L}/u.test(text);
  return isShare ? eitherOf(`${Number(`${value}e2`)}%`, `${value}%`, text) : {value};
}

function eitherOf(one: string, other: string, text: string): ReadNumber {
  return {problem: `must be written as ${one} or ${other} to avoid ambiguity, got ${quoted(text)}`};
}

/** What the numbers of a table show to be their decimal sign; undefined where none shows it, or some disagree. */
export function decimalMarkOf(cells: Iterable<string>): DecimalMark | undefined {
  const marks = new Set<DecimalMark>();
  for (const cell of cells) {
    const {digits = "", exponent} = partsOf(cell) ?? {};
    const [, between, decimal] = GROUPED.exec(digits) ?? [];
    const isDecimal = DECIMAL.test(digits);
    if (between && isDecimal && !exponent) continue; // 43,750 is either
    const mark = decimal ?? (isDecimal ? markIn(digits) : between && other[between]);
    if (mark === "." || mark === ",") marks.add(mark);
  }
  return marks.size === 1 ? [...marks][0] : undefined;
}

const other: Readonly<Record<string, DecimalMark>> = {".": ",", ",": "."};

/** No number is as long; a text of any length is looked at in one go. */
const LONGEST = 100;
/** Thousands with marks between, and decimals behind another one: 1 500, 43,750, 30.000,50. */
const GROUPED = /^[1-9]\d{0,2}([ '.,])\d{3}(?:\1\d{3})*(?:(?!\1)([.,])\d*)?$/;
const DECIMAL = /^(?:\d+[.,]?\d*|[.,]\d+)$/;

/** Takes a text apart; undefined where it has no digits. */
function partsOf(text: string) {
  if (text.length > LONGEST) return undefined;
  const [, before = "", sign = "", digits, exponent = "", behind = ""] =
    /^([^\d.,+-]*)([+-]?) ?([\d.,' ]+)(e[+-]?\d+)?(.*)$/is.exec(plainText(text)) ?? [];
  return digits === undefined ? undefined : {before: before.trim(), sign, digits: digits.trim(), exponent, behind};
}

/** The numbers that a text may mean, the one with marks between thousands first. */
function readingsOf(text: string, options: NumberOptions): number[] {
  const parts = partsOf(text);
  if (!parts || (parts.before && !isUnit(parts.before, options))) return [];
  const {sign, digits, exponent, behind} = parts;
  const isPercent = options.percent === true && isUnit(behind, {unit: "%"});
  if (behind.trim() && !isPercent && !isUnit(behind, options)) return [];
  const power = exponent ? Number(exponent.slice(1)) : 0;
  const known = exponent ? {...options, decimal: markIn(digits)} : options; // 1.200E+03 has no thousands
  return plainDigits(digits, known).map((plain) => Number(`${sign}${plain}e${isPercent ? power - 2 : power}`) + 0);
}

function markIn(digits: string): DecimalMark | undefined {
  return digits.includes(",") ? "," : digits.includes(".") ? "." : undefined;
}

function plainDigits(digits: string, {whole, decimal, written}: NumberOptions): string[] {
  const between = GROUPED.exec(digits)?.[1];
  const asDecimal = DECIMAL.test(digits) ? [digits.replace(",", ".")] : [];
  if (between === undefined) return asDecimal;
  const asGrouped = [digits.replaceAll(between, "").replace(",", ".")];
  if (!asDecimal.length) return asGrouped;
  if (decimal) return decimal === between ? asDecimal : asGrouped;
  if (written === "program" && String(Number(digits)) === digits) return asDecimal;
  const isRound = digits.endsWith("000") && (between === "," || written !== "program"); // nobody types 1,000 for 1
  return whole || isRound ? asGrouped : [...asGrouped, ...asDecimal];
}

const spellings: Readonly<Record<string, readonly string[]>> = {
  "%": ["percent", "per cent"],
  ms: ["millisecond", "milliseconds"],
  s: ["sec", "second", "seconds"],
  min: ["minute", "minutes"],
  h: ["hour", "hours"],
  days: ["d"],
  GiB: ["Gi"],
  USD: ["$", "US$"]
};

/** Whether a word is the unit, in any letter case; of "USD/month" the first part will do. */
function isUnit(word: string, {unit = ""}: NumberOptions): boolean {
  const [first = ""] = unit.split("/");
  const known = [unit, first, first.replace(/s$/, ""), ...(spellings[first] ?? [])];
  return known.some((one) => one !== "" && one.toLowerCase() === word.trim().toLowerCase());
}

function isTaken(value: number, {whole, min = -Number.MAX_VALUE, max = Number.MAX_VALUE}: NumberOptions): boolean {
  return value >= min && value <= max && (!whole || Number.isInteger(value));
}

function refusal(text: string, readings: readonly number[], options: NumberOptions): ReadNumber {
  const {whole, min = -Number.MAX_VALUE, max = Number.MAX_VALUE, percent, unit} = options;
  const [value] = readings;
  const takes = options.takes ?? rangeText(options);
  if (value === undefined) {
    const inUnit = unit && /\d\s*\p{L}/u.test(text) ? ` (in ${unit})` : "";
    return {problem: `${takes}${inUnit}, got ${quoted(text)}`};
  }
  const problem = `${takes}, got ${String(value) === text.trim() ? value : quoted(text)}`;
  if (whole && Number.isFinite(value) && !Number.isInteger(value)) {
    const [grouped] = plainDigits(text.trim(), {whole});
    return {problem: grouped?.includes(".") === false ? `${problem} (did you mean ${grouped}?)` : problem};
  }
  if (percent && value > max && value / 100 <= max)
    return {problem: `${problem} (use ${Number(`${value}e-2`)} or ${value}%)`};
  if (readings.every((reading) => reading > max)) return {problem, nearest: max};
  return readings.every((reading) => reading < min) ? {problem, nearest: min} : {problem};
}

function rangeText({whole, min, max, percent}: NumberOptions): string {
  const kind = percent ? "fraction" : whole ? "whole number" : "number";
  if (min !== undefined && max !== undefined) return `must be a ${kind} from ${min} to ${max}`;
  if (min !== undefined) return `must be a ${kind} of at least ${min}`;
  return `must be a ${kind}${max === undefined ? "" : ` of at most ${max}`}`;
}

/** A number so that it cannot be read as another one: 43.1250, since 43.125 may have a mark between thousands. */
function unmistakable(value: number): string {
  return GROUPED.test(String(value)) ? `${value}0` : String(value);
}
