import {upperFirst} from "./format.js";
import {plainText} from "./parse.js";

/** A date as it was meant, 2027-01-31, or 2027-01 and 2027 where no more is said; or what is wrong, in words that follow a name. */
export type ReadDate = {readonly date: string} | {readonly problem: string};

interface DateOptions {
  /** What is taken, in words that follow a name. */
  readonly takes?: string;
  /** Whether Aug 26 is a month: that is what a spreadsheet makes of 2026-08. */
  readonly months?: boolean;
}

/**
 * Reads the dates of a column as people and spreadsheets write them in English and German. One that shows whether the day
 * or the month comes first, such as 7/20/2026, shows it for all of them; where none does, 1/2/2027 is no date, and the
 * problem says what to write.
 */
export function dateReader(column: readonly string[], options: DateOptions = {}): (text: string) => ReadDate {
  const {takes = "must be a date such as 2026-01-31", months = false} = options;
  const known = column.map(readingsOf);
  const order = orderOf(known);
  const hasMonths = months || known.some(({short}) => short === "month");
  return (text) => {
    const {dayFirst, monthFirst, usual, short} = readingsOf(text);
    if (!dayFirst || !monthFirst || dayFirst === monthFirst) {
      const date = short === "either" && !hasMonths ? undefined : (dayFirst ?? monthFirst);
      return date ? {date} : {problem: `${takes}, got ${JSON.stringify(text.slice(0, 60))}${hintFor(text)}`};
    }
    const meant = order ?? usual;
    const date = meant && {dayFirst, monthFirst}[meant];
    return date
      ? {date}
      : {problem: `must be written as ${dayFirst} or ${monthFirst} to avoid ambiguity, got ${JSON.stringify(text)}`};
  };
}

export function readDate(text: string, options?: DateOptions): ReadDate {
  return dateReader([text], options)(text);
}

const FIRST_YEAR = 2000;
const LAST_YEAR = 2199;

export const DATE_FORM = `a date between ${FIRST_YEAR} and ${LAST_YEAR}, such as 2027-01 or 2027-01-31`;

/** Reads a day, or a month as its first day, as an ISO date in UTC; or says what is wrong, in words that follow a name. */
export function parseDate(text: string, takes = `must be ${DATE_FORM}`): ReadDate {
  return firstDay(readDate(text, {takes}), text, takes);
}

/** The first day of a month; a year alone says too little. */
export function firstDay(read: ReadDate, text: string, takes = `must be ${DATE_FORM}`): ReadDate {
  if ("problem" in read) return read;
  const {date} = read;
  const isKnown = date >= `${FIRST_YEAR}-01` && date < `${LAST_YEAR + 1}`;
  if (date.length === 4 || !isKnown) return {problem: `${takes}, got ${JSON.stringify(text.slice(0, LONGEST))}`};
  return {date: date.length === 7 ? `${date}-01` : date};
}

/** A date as short as it can be read back: the month alone for its first day; words stay. */
export function shortDate(date: string): string {
  return date.endsWith("-01") ? date.slice(0, 7) : date;
}

/** What a text may mean by the order of day and month; both are the same where the order makes no difference. */
interface Readings {
  readonly dayFirst?: string | undefined;
  readonly monthFirst?: string | undefined;
  /** The order that is meant unless another cell shows the other one. */
  readonly usual?: "dayFirst";
  /** Jan 27 is a month or a day without its year. Okt 27 is how Excel writes months in German, and so are others beside it. */
  readonly short?: "month" | "either";
}

function orderOf(column: readonly Readings[]): "dayFirst" | "monthFirst" | undefined {
  const dated = column.filter(({dayFirst, monthFirst}) => dayFirst ?? monthFirst);
  const orders = (["dayFirst", "monthFirst"] as const).filter((order) => dated.every((readings) => readings[order]));
  return orders.length === 1 ? orders[0] : undefined;
}

const TIME = /[T ]\d{1,2}:\d\d(?::\d\d(?:[.,]\d+)?)?(?: ?[AP]M)?(?: ?(?:Z|UTC|[+-]\d\d:?\d\d))?$/i;
const LONGEST = 60;
/** 2027.1 is January, or what is left of 2027.10 where a spreadsheet takes it for a number. */
const OCTOBER = /^(\d{4})\.1$/;

function readingsOf(text: string): Readings {
  const plain = plainText(text.slice(0, LONGEST)).replace(/\s+/g, " ").replace(TIME, "");
  if (OCTOBER.test(plain)) return {};
  const [, year, , month, day] = /^(\d{4})(?:([-/.])(\d{1,2})(?:\2(\d{1,2}))?)?$/.exec(plain) ?? [];
  if (year) return same(month ? dateOf(year, month, day) : year);
  const [, first = "", mark, second, last] = /^(\d{1,2})([-/.])(?:(\d{1,2})\2)?(\d{4}|\d\d)$/.exec(plain) ?? [];
  if (last?.length === 4 && !second) return same(dateOf(last, first)); // 01/2027
  if (last && second && (last.length === 4 || mark !== "-")) {
    const [dayFirst, monthFirst] = [dateOf(last, second, first), dateOf(last, first, second)];
    return {dayFirst, monthFirst, ...(mark === "." && {usual: "dayFirst"})};
  }
  const [, name] = /^(\p{L}+)\.? (?:[0-2]?\d|3[01])$/u.exec(plain.toLowerCase()) ?? [];
  const short = name && (months.some(([english]) => english.startsWith(name)) ? "either" : "month");
  return {...same(namedDate(plain)), ...(short && {short})};
}

const same = (date: string | undefined): Readings => ({dayFirst: date, monthFirst: date});

/** Months by their names in English, then German; Excel shortens März to Mrz. */
const months = [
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
/** Words of a date that are no month: the day of the week, and what belongs to 15th. */
const FILLER =
  /^(?:(?:mon|tue(?:s)?|wed(?:nes)?|thu(?:rs?)?|fri|sat(?:ur)?|sun)(?:day)?|(?:mon|diens|donners|frei|sams|sonn)tag|mittwoch|mo|di|mi|do|fr|sa|so|st|nd|rd|th|of)$/;

/** A date in which the month or quarter has a name: Jan-27, 15. Januar 2027, January 15, 2027, 2027 Q1. */
function namedDate(text: string): string | undefined {
  if (!/^[\p{L}\d .,/'’-]+$/u.test(text)) return undefined;
  const parts = text.toLowerCase().match(/\p{L}+|\d+/gu) ?? [];
  const [word = "", ...others] = parts.filter((part) => !/^\d/.test(part) && !FILLER.test(part));
  const [first = "", second, ...more] = parts.filter((part) => /^\d/.test(part));
  if (!word || others.length || more.length) return undefined;
  if (QUARTER.test(word)) return second && quarterOf(first, second);
  const month = months.findIndex((names) => names.some((name) => word.length > 2 && name.startsWith(word))) + 1;
  if (!month) return undefined;
  if (second) return first.length === 4 ? dateOf(first, `${month}`, second) : dateOf(second, `${month}`, first);
  return first.length === 4 || parts.at(-1) === first ? dateOf(first, `${month}`) : undefined; // 24-Oct has no year
}

/** The first month of a quarter, which is the number of one digit. */
function quarterOf(first: string, second: string): string | undefined {
  const [quarter, year] = first.length === 1 ? [first, second] : [second, first];
  return /^[1-4]$/.test(quarter) ? dateOf(year, `${3 * Number(quarter) - 2}`) : undefined;
}

/** A month or day of the calendar, and undefined where it has no such; years of two digits are of this century. */
function dateOf(year: string, month: string, day?: string): string | undefined {
  if (year.length !== 4 && year.length !== 2) return undefined;
  const full = year.padStart(4, "20");
  const [m, d] = [Number(month), Number(day ?? 1)];
  if (m < 1 || m > 12 || d < 1 || d > daysInMonth(Number(full), m)) return undefined;
  return [full, month.padStart(2, "0"), ...(day === undefined ? [] : [day.padStart(2, "0")])].join("-");
}

export function daysInMonth(year: number, month: number): number {
  return new Date(Date.UTC(year, month, 0)).getUTCDate();
}

/** What to write instead, where a text is nearly a date. */
function hintFor(text: string): string {
  const plain = plainText(text);
  const [, year] = OCTOBER.exec(plain) ?? [];
  if (year) return ` (use ${year}-01 or ${year}-10)`;
  if (/^[2-9]\d{4}$/.test(plain)) return " (format the cells as dates and save the file again)";
  const isDay = /^\D*\d\d?\D*$/.test(plain) && namedDate(`${plain} 2000`) !== undefined;
  return isDay ? " (include a four-digit year)" : "";
}

/** "March 2027". */
export function monthText(date: string): string {
  const [year, month] = date.split("-");
  return `${upperFirst(months[Number(month) - 1]?.[0] ?? "")} ${year}`;
}

/** Formats a date with its day, even on the first of a month: "March 1, 2027". */
export function dayText(date: string): string {
  const [month, year] = monthText(date).split(" ");
  return `${month} ${Number(date.slice(8))}, ${year}`;
}
