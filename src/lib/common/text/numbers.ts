// Parses numbers in the formats that people and programs write, and rejects ambiguous ones instead of guessing.

import {extent} from "d3-array";
import {getCurrencyPrefix} from "./currency.js";
import {normalizePastedText, quoteForMessage} from "./parse.js";

type DecimalMark = "." | ",";

/** The constraints and format hints for parsing a number. */
export interface NumberParseOptions {
  readonly integer?: boolean;
  readonly min?: number;
  readonly max?: number;
  /** The decimal separator that the surrounding table or file is known to use. */
  readonly decimal?: DecimalMark | undefined;
  /**
   * Whether a person typed the number or a program wrote it. From a program, 43.125 is a decimal. From a person, it
   * could also mean 43,125. In a box of the site, which prints US English, 43,125 is never a decimal.
   */
  readonly written?: "typed" | "program" | "box";
  /** The unit that may accompany the number, such as GiB. For USD, a dollar sign is also accepted. */
  readonly unit?: string;
  /** Whether the number is a fraction that may be written as a percentage, so that "10%" means 0.1. */
  readonly percent?: boolean;
  /**
   * Whether the expected number is a percentage, where 20 means 20%. If so, "0.2" without a percent sign is ambiguous:
   * it could mean 0.2% or 20%.
   */
  readonly percents?: boolean;
  /** The error text for an invalid number, such as "must be auto or a number". The default gives the allowed range. */
  readonly requirement?: string;
}

/**
 * A parsed number, or an error message such as "must be a number". If the number is out of range, `nearest` is the
 * closest allowed value.
 */
export type NumberParseResult = {readonly value: number} | {readonly problem: string; readonly nearest?: number};

/**
 * Parses a number with a decimal point or comma, optional thousands separators and an optional unit. Ambiguous text,
 * such as "1.500" for 1.5 or 1500, is rejected even if only one meaning is in range. The error shows how to write each.
 */
export function parseLocalizedNumber(text: string, options: NumberParseOptions = {}): NumberParseResult {
  const candidates = listPossibleValues(text, options);
  const [value, alternative] = candidates;
  if (value === undefined || !candidates.some((candidate) => meetsConstraints(candidate, options)))
    return createNumberError(text, candidates, options);
  if (alternative !== undefined)
    return createAmbiguityError(formatUnambiguously(value), formatUnambiguously(alternative), text);

  const mayBeFraction = options.percents && Math.abs(value) < 1 && value !== 0 && !/%|\p{L}/u.test(text);
  return mayBeFraction ? createAmbiguityError(`${Number(`${value}e2`)}%`, `${value}%`, text) : {value};
}

function createAmbiguityError(first: string, second: string, text: string): NumberParseResult {
  return {problem: `must be written as ${first} or ${second} to avoid ambiguity, got ${quoteForMessage(text)}`};
}

/** Infers the decimal separator from a table's cells. Returns `undefined` if no cell reveals it or cells disagree. */
export function detectDecimalSeparator(cells: Iterable<string>): DecimalMark | undefined {
  const marks = new Set<DecimalMark>();
  for (const cell of cells) {
    const {digits = "", exponent} = tokenizeNumber(cell) ?? {};
    const [, groupSeparator, decimal] = GROUPED_DIGITS.exec(digits) ?? [];
    const isDecimal = DECIMAL_DIGITS.test(digits);
    if (groupSeparator && isDecimal && !exponent) continue; // 43,750 could use either convention.
    const mark = decimal ?? (isDecimal ? findDecimalMark(digits) : groupSeparator && oppositeMark[groupSeparator]);
    if (mark === "." || mark === ",") marks.add(mark);
  }
  return marks.size === 1 ? [...marks][0] : undefined;
}

/**
 * Infers the decimal separator from the size of a column's other numbers: 1,024 is a thousand beside 512, but 1.920 is
 * a decimal beside 4. Returns `undefined` unless exactly one reading is within a factor of 10 of them.
 */
export function inferDecimalSeparatorFromSizes(cells: readonly string[]): DecimalMark | undefined {
  const readings = cells.map((cell) => ({cell, values: listPossibleValues(cell, {})}));
  const clear = readings.flatMap(({values}) => (values.length === 1 && values[0] ? values : []));
  const [low, high] = extent(clear);
  const unclear = readings.filter(({values}) => values.length > 1);
  if (low === undefined || !unclear.length) return undefined;

  const fits = (decimal: DecimalMark) =>
    unclear.some(({cell}) =>
      listPossibleValues(cell, {decimal}).every((value) => value > low / 10 && value < high * 10)
    );
  const marks = ([".", ","] as const).filter(fits);
  return marks.length === 1 ? marks[0] : undefined;
}

const oppositeMark: Readonly<Record<string, DecimalMark>> = {".": ",", ",": "."};

/** The longest text that is parsed as a number. Rejecting longer text limits the time spent on any input. */
const MAX_NUMBER_LENGTH = 100;
/** Matches digits with thousands separators and optional decimals, such as 1 500, 43,750 or 30.000,50. */
const GROUPED_DIGITS = /^[1-9]\d{0,2}([ '.,])\d{3}(?:\1\d{3})*(?:(?!\1)([.,])\d*)?$/;
const DECIMAL_DIGITS = /^(?:\d+[.,]?\d*|[.,]\d+)$/;

interface NumberTokens {
  /** The text before the number, such as a currency symbol. */
  readonly prefix: string;
  readonly sign: string;
  readonly digits: string;
  readonly exponent: string;
  /** The text after the number, such as a unit. */
  readonly suffix: string;
}

/** Splits the text of a number into its components. Returns `undefined` if it has no digits or is too long. */
function tokenizeNumber(text: string): NumberTokens | undefined {
  if (text.length > MAX_NUMBER_LENGTH) return undefined;
  const [, prefix = "", sign = "", digits, exponent = "", suffix = ""] =
    /^([^\d.,+-]*)([+-]?) ?([\d.,' ]+)(e[+-]?\d+)?(.*)$/is.exec(normalizePastedText(text)) ?? [];
  return digits === undefined ? undefined : {prefix: prefix.trim(), sign, digits: digits.trim(), exponent, suffix};
}

/** Returns every number that a text could mean: "1.500" gives [1500, 1.5] unless `options` settles the ambiguity. */
function listPossibleValues(text: string, options: NumberParseOptions): number[] {
  const tokens = tokenizeNumber(text);
  if (!tokens || (tokens.prefix && !isUnit(tokens.prefix, options))) return [];

  const {sign, digits, exponent, suffix} = tokens;
  const isPercent = options.percent === true && isUnit(suffix, {unit: "%"});
  const isThousands = options.written === "box" && suffix === "k"; // as on a slider's labels
  if (suffix.trim() && !isPercent && !isThousands && !isUnit(suffix, options)) return [];

  const power = (exponent ? Number(exponent.slice(1)) : 0) + (isThousands ? 3 : 0);
  // Scientific notation such as 1.200E+03 never has thousands separators.
  const formatOptions = exponent ? {...options, decimal: findDecimalMark(digits)} : options;
  return normalizeDigits(digits, formatOptions).map(
    (plain) => Number(`${sign}${plain}e${isPercent ? power - 2 : power}`) + 0
  );
}

function findDecimalMark(digits: string): DecimalMark | undefined {
  return digits.includes(",") ? "," : digits.includes(".") ? "." : undefined;
}

/**
 * Rewrites localized digits in JavaScript number syntax, once per possible meaning: "1,500" can give "1500" and
 * "1.500".
 */
function normalizeDigits(digits: string, {integer, decimal, written: origin}: NumberParseOptions): string[] {
  const groupSeparator = GROUPED_DIGITS.exec(digits)?.[1];
  const asDecimal = DECIMAL_DIGITS.test(digits) ? [digits.replace(",", ".")] : [];
  // 47,9000 is more likely to have one zero too many than to mean 47.9.
  if (origin === "box" && /^[1-9]\d*,\d{3,}0$/.test(digits)) return [digits.replace(",", ""), ...asDecimal];
  if (groupSeparator === undefined) return asDecimal;

  const asGrouped = [digits.replaceAll(groupSeparator, "").replace(",", ".")];
  if (!asDecimal.length) return asGrouped;

  if (decimal) return decimal === groupSeparator ? asDecimal : asGrouped;
  if (origin === "box" && groupSeparator === ",") return asGrouped;
  if (origin === "program" && String(Number(digits)) === digits) return asDecimal;
  // Nobody types 1,000 to mean 1.
  const isRound = digits.endsWith("000") && (groupSeparator === "," || origin !== "program");
  return integer || isRound ? asGrouped : [...asGrouped, ...asDecimal];
}

const unitAliases: Readonly<Record<string, readonly string[]>> = {
  "%": ["percent", "per cent"],
  ms: ["millisecond", "milliseconds"],
  s: ["sec", "second", "seconds"],
  min: ["minute", "minutes"],
  h: ["hour", "hours"],
  days: ["d"],
  GiB: ["Gi"],
  USD: ["$", "US$"],
  EUR: ["€"],
  GBP: ["£"],
  JPY: ["¥"],
  INR: ["₹"]
};

/** Returns whether a word spells the expected unit, ignoring case. "USD" also matches a rate such as "USD/month". */
function isUnit(word: string, {unit = ""}: NumberParseOptions): boolean {
  const [first = ""] = unit.split("/");
  const symbol = /^[A-Z]{3}$/.test(first) ? getCurrencyPrefix({code: first}).trim() : "";
  const accepted = [unit, first, symbol, first.replace(/s$/, ""), ...(unitAliases[first] ?? [])];
  return accepted.some((spelling) => spelling !== "" && spelling.toLowerCase() === word.trim().toLowerCase());
}

function meetsConstraints(
  value: number,
  {integer, min = -Number.MAX_VALUE, max = Number.MAX_VALUE}: NumberParseOptions
): boolean {
  return value >= min && value <= max && (!integer || Number.isInteger(value));
}

function createNumberError(
  text: string,
  candidates: readonly number[],
  options: NumberParseOptions
): NumberParseResult {
  const {integer, min = -Number.MAX_VALUE, max = Number.MAX_VALUE, percent, unit} = options;
  const [value] = candidates;
  const requirement = options.requirement ?? describeAllowedRange(options);

  if (value === undefined) {
    const inUnit = unit && /\d\s*\p{L}|\p{Sc}/u.test(text) ? ` (in ${unit})` : "";
    return {problem: `${requirement}${inUnit}, got ${quoteForMessage(text)}`};
  }

  const problem = `${requirement}, got ${String(value) === text.trim() ? value : quoteForMessage(text)}`;
  if (integer && Number.isFinite(value) && !Number.isInteger(value)) {
    const [grouped] = normalizeDigits(text.trim(), {integer});
    return {problem: grouped?.includes(".") === false ? `${problem} (did you mean ${grouped}?)` : problem};
  }

  if (percent && value > max && value / 100 <= max)
    return {problem: `${problem} (use ${Number(`${value}e-2`)} or ${value}%)`};
  if (candidates.every((candidate) => candidate > max)) return {problem, nearest: max};
  return candidates.every((candidate) => candidate < min) ? {problem, nearest: min} : {problem};
}

function describeAllowedRange({integer, min, max, percent}: NumberParseOptions): string {
  const kind = percent ? "fraction" : integer ? "whole number" : "number";
  if (min !== undefined && max !== undefined) return `must be a ${kind} from ${min} to ${max}`;
  if (min !== undefined) return `must be a ${kind} of at least ${min}`;
  return `must be a ${kind}${max === undefined ? "" : ` of at most ${max}`}`;
}

/** Formats a number unambiguously. 43.125 becomes "43.1250", because its period could be a thousands separator. */
function formatUnambiguously(value: number): string {
  return GROUPED_DIGITS.test(String(value)) ? `${value}0` : String(value);
}
