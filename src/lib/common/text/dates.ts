// Parses dates as people and spreadsheets write them in English and German, and formats ISO dates for display.

import {upperFirst} from "./format.js";
import {normalizePastedText} from "./parse.js";

/** A parsed date (2027-01-31, 2027-01 or 2027, as precise as the input), or an error such as "must be a date". */
export type DateParseResult = {readonly date: string} | {readonly problem: string};

interface DateOptions {
  /** The start of the error message for an invalid date, such as "must be a date". */
  readonly requirement?: string;
  /** Whether "Aug 26" means August 2026, which is how a spreadsheet displays 2026-08. */
  readonly months?: boolean;
}

/**
 * Returns a parser for the dates in one table column. An unambiguous date such as 7/20/2026 sets the order of day and
 * month for the whole column. If the column has no such date, a date such as 1/2/2027 is rejected with an error that
 * shows both possible meanings.
 */
export function createDateColumnParser(
  column: readonly string[],
  options: DateOptions = {}
): (text: string) => DateParseResult {
  const {requirement = "must be a date such as 2026-01-31", months = false} = options;
  const interpretations = column.map(interpretDate);
  const order = detectDayMonthOrder(interpretations);
  const hasMonths = months || interpretations.some(({short}) => short === "month");

  return (text) => {
    const {dayFirst, monthFirst, defaultOrder, short} = interpretDate(text);
    if (!dayFirst || !monthFirst || dayFirst === monthFirst) {
      const date = short === "either" && !hasMonths ? undefined : (dayFirst ?? monthFirst);
      return date
        ? {date}
        : {problem: `${requirement}, got ${JSON.stringify(text.slice(0, 60))}${suggestDateFix(text)}`};
    }

    const resolvedOrder = order ?? defaultOrder;
    const date = resolvedOrder && {dayFirst, monthFirst}[resolvedOrder];
    return date
      ? {date}
      : {problem: `must be written as ${dayFirst} or ${monthFirst} to avoid ambiguity, got ${JSON.stringify(text)}`};
  };
}

/** Parses a single day, month or year, keeping the precision of the input. */
export function parsePartialDate(text: string, options?: DateOptions): DateParseResult {
  return createDateColumnParser([text], options)(text);
}

const FIRST_YEAR = 2000;
const LAST_YEAR = 2199;

export const DATE_FORMAT_DESCRIPTION = `a date between ${FIRST_YEAR} and ${LAST_YEAR}, such as 2027-01 or 2027-01-31`;

/** Parses a day or a month and returns a full ISO date. A month becomes its first day. */
export function parseDate(text: string, requirement = `must be ${DATE_FORMAT_DESCRIPTION}`): DateParseResult {
  return expandToFullDate(parsePartialDate(text, {requirement}), text, requirement);
}

/**
 * Turns a parsed month into its first day: 2027-03 becomes 2027-03-01. A full date is unchanged. Returns an error for a
 * bare year or a date outside the supported years.
 */
export function expandToFullDate(
  parsed: DateParseResult,
  text: string,
  requirement = `must be ${DATE_FORMAT_DESCRIPTION}`
): DateParseResult {
  if ("problem" in parsed) return parsed;
  const {date} = parsed;
  const isSupported = date >= `${FIRST_YEAR}-01` && date < `${LAST_YEAR + 1}`;
  if (date.length === 4 || !isSupported)
    return {problem: `${requirement}, got ${JSON.stringify(text.slice(0, MAX_DATE_LENGTH))}`};
  return {date: date.length === 7 ? `${date}-01` : date};
}

/** Shortens an ISO date on the first of a month to YYYY-MM. Other dates and keywords such as "auto" are unchanged. */
export function omitDayIfFirstOfMonth(date: string): string {
  return date.endsWith("-01") ? date.slice(0, 7) : date;
}

/** The ISO dates that an ambiguous date such as 1/2/2027 could mean, read with the day first or the month first. */
interface DateInterpretations {
  readonly dayFirst?: string | undefined;
  readonly monthFirst?: string | undefined;
  /** The order of day and month to assume unless another cell in the column contradicts it. */
  readonly defaultOrder?: "dayFirst";
  /**
   * How to read a month name followed by one or two digits. "either" means ambiguous: "Jan 27" could be January 2027 or
   * January 27. "month" means month and year, as in German Excel's "Okt 27", and makes the whole column read that way.
   */
  readonly short?: "month" | "either";
}

function detectDayMonthOrder(column: readonly DateInterpretations[]): "dayFirst" | "monthFirst" | undefined {
  const dated = column.filter(({dayFirst, monthFirst}) => dayFirst ?? monthFirst);
  const orders = (["dayFirst", "monthFirst"] as const).filter((order) =>
    dated.every((interpretations) => interpretations[order])
  );
  return orders.length === 1 ? orders[0] : undefined;
}

const TIME_SUFFIX = /[T ]\d{1,2}:\d\d(?::\d\d(?:[.,]\d+)?)?(?: ?[AP]M)?(?: ?(?:Z|UTC|[+-]\d\d:?\d\d))?$/i;
/** Matches what a forecast adds to a year, as in "CY2027", "2027E" or "2027 (est.)". */
const FORECAST_MARK = /^CY ?(?=\d{4})|(?<=\d{4})(?:[AEFP*]| ?\((?:est\w*\.?|plan(?:ned)?|forecast|target|actual)\))$/i;
const YEAR_END = /^(?:end(?: of)?|EOY|YE|year[ -]end)[ -]?(\d{4})$/i;
const MAX_DATE_LENGTH = 60;
/** Matches a date such as 2027.1, which is either January or 2027.10 after a spreadsheet treated it as a number. */
const JANUARY_OR_OCTOBER = /^(\d{4})\.1$/;

function interpretDate(text: string): DateInterpretations {
  const plain = normalizePastedText(text.slice(0, MAX_DATE_LENGTH))
    .replace(/\s+/g, " ")
    .replace(TIME_SUFFIX, "")
    .replace(FORECAST_MARK, "")
    .replace(YEAR_END, "$1-12-31");
  if (JANUARY_OR_OCTOBER.test(plain)) return {};
  const [, year, , month, day] = /^(\d{4})(?:([-/.])(\d{1,2})(?:\2(\d{1,2}))?)?$/.exec(plain) ?? [];
  if (year) return toUnambiguous(month ? buildIsoDate(year, month, day) : year);

  const [, first = "", separator, second, last] = /^(\d{1,2})([-/.])(?:(\d{1,2})\2)?(\d{4}|\d\d)$/.exec(plain) ?? [];
  if (last?.length === 4 && !second) return toUnambiguous(buildIsoDate(last, first)); // 01/2027
  if (last && second && (last.length === 4 || separator !== "-")) {
    const dayFirst = buildIsoDate(last, second, first);
    const monthFirst = buildIsoDate(last, first, second);
    return {dayFirst, monthFirst, ...(separator === "." && {defaultOrder: "dayFirst"})};
  }

  const [, name] = /^(\p{L}+)\.? (?:[0-2]?\d|3[01])$/u.exec(plain.toLowerCase()) ?? [];
  const short = name && (monthNames.some(([english]) => english.startsWith(name)) ? "either" : "month");
  return {...toUnambiguous(parseNamedDate(plain)), ...(short && {short})};
}

const toUnambiguous = (date: string | undefined): DateInterpretations => ({dayFirst: date, monthFirst: date});

/** The names of each month: English first, followed by German. Excel abbreviates März as Mrz. */
const monthNames = [
  ["january", "januar", "jänner"],
  ["february", "februar"],
  ["march", "märz", "maerz", "mrz"],
  ["april"],
  ["may", "mai"],
  ["june", "juni"],
  ["july", "juli"],
  ["august"],
  ["september"],
  ["october", "oktober"],
  ["november"],
  ["december", "dezember"]
] as const;
const QUARTER = /^q(?:uarter|uartal)?$/;
/** Matches the words to ignore in a date: weekdays, ordinal suffixes and "of". */
const IGNORED_WORD =
  /^(?:(?:mon|tue(?:s)?|wed(?:nes)?|thu(?:rs?)?|fri|sat(?:ur)?|sun)(?:day)?|(?:mon|diens|donners|frei|sams|sonn)tag|mittwoch|mo|di|mi|do|fr|sa|so|st|nd|rd|th|of)$/;

/** Parses a date with a month name or quarter, such as Jan-27, 15. Januar 2027 or 2027 Q1, or returns `undefined`. */
function parseNamedDate(text: string): string | undefined {
  if (!/^[\p{L}\d .,/'’-]+$/u.test(text)) return undefined;
  const tokens = text.toLowerCase().match(/\p{L}+|\d+/gu) ?? [];
  const [word = "", ...extraWords] = tokens.filter((token) => !/^\d/.test(token) && !IGNORED_WORD.test(token));
  const [first = "", second, ...extraNumbers] = tokens.filter((token) => /^\d/.test(token));
  if (!word || extraWords.length || extraNumbers.length) return undefined;

  if (QUARTER.test(word)) return second && parseQuarter(first, second);
  if (word === "h") return second && parseHalf(first, second);
  const month = monthNames.findIndex((names) => names.some((name) => word.length > 2 && name.startsWith(word))) + 1;
  if (!month) return undefined;
  if (second)
    return first.length === 4 ? buildIsoDate(first, `${month}`, second) : buildIsoDate(second, `${month}`, first);
  return first.length === 4 || tokens.at(-1) === first ? buildIsoDate(first, `${month}`) : undefined; // 24-Oct has no year
}

/** Counts the months that follow the first in a quarter or a half year, such as Q4 2028. Other dates have none. */
export function countLaterMonthsOfPeriod(text: string): number {
  const [word = ""] = text.toLowerCase().match(/\p{L}+/u) ?? [];
  return QUARTER.test(word) ? 2 : word === "h" ? 5 : 0;
}

/** Returns the first month of a quarter. The arguments are the one-digit quarter and the year, in either order. */
function parseQuarter(first: string, second: string): string | undefined {
  const [quarter, year] = first.length === 1 ? [first, second] : [second, first];
  return /^[1-4]$/.test(quarter) ? buildIsoDate(year, `${3 * Number(quarter) - 2}`) : undefined;
}

/** Returns the first month of a half year, such as H2 2027. */
function parseHalf(first: string, second: string): string | undefined {
  const [half, year] = first.length === 1 ? [first, second] : [second, first];
  return /^[12]$/.test(half) ? buildIsoDate(year, `${6 * Number(half) - 5}`) : undefined;
}

/** Builds an ISO month or date, or returns `undefined` if it does not exist. Two-digit years are in the 2000s. */
function buildIsoDate(year: string, month: string, day?: string): string | undefined {
  if (year.length !== 4 && year.length !== 2) return undefined;
  const fullYear = year.padStart(4, "20");
  const monthNumber = Number(month);
  const dayNumber = Number(day ?? 1);
  if (monthNumber < 1 || monthNumber > 12) return undefined;
  if (dayNumber < 1 || dayNumber > daysInMonth(Number(fullYear), monthNumber)) return undefined;
  return [fullYear, month.padStart(2, "0"), ...(day === undefined ? [] : [day.padStart(2, "0")])].join("-");
}

/** Returns the number of days in a month, where January is month 1. */
function daysInMonth(year: number, month: number): number {
  return new Date(Date.UTC(year, month, 0)).getUTCDate();
}

/** Returns a hint to append to the error message if a text is almost a valid date, or "" otherwise. */
function suggestDateFix(text: string): string {
  const plain = normalizePastedText(text);
  const [, year] = JANUARY_OR_OCTOBER.exec(plain) ?? [];
  if (year) return ` (use ${year}-01 or ${year}-10)`;
  if (/^[2-9]\d{4}$/.test(plain)) return " (format the cells as dates and save the file again)";
  const isDay = /^\D*\d\d?\D*$/.test(plain) && parseNamedDate(`${plain} 2000`) !== undefined;
  return isDay ? " (include a four-digit year)" : "";
}

/** Formats an ISO date as its month and year, such as "March 2027". */
export function formatMonthAndYear(date: string): string {
  const [year, month] = date.split("-");
  return `${upperFirst(monthNames[Number(month) - 1]?.[0] ?? "")} ${year}`;
}

/** Formats a date with its day, even on the first of a month: "March 1, 2027". */
export function formatLongDate(date: string): string {
  const [month, year] = formatMonthAndYear(date).split(" ");
  return `${month} ${Number(date.slice(8))}, ${year}`;
}
