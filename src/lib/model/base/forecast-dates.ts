// Adds, compares and formats the ISO dates of a forecast. All dates are in UTC.

import {MONTHS_PER_YEAR} from "../../common/engine/common-formulas.js";
import {memoize} from "../../common/engine/memoize.js";
import {formatLongDate, formatMonthAndYear} from "../../common/text/dates.js";

const DAY_MS = 86_400_000;

/** Adds calendar months to an ISO date. If the target month is too short, the result is its last day. */
export const addMonths = memoize((date: string, months: number): string => {
  const [year = 0, month = 1, day = 1] = date.split("-").map(Number);
  const lastDay = new Date(Date.UTC(year, month + months, 0)).getUTCDate();
  return new Date(Date.UTC(year, month - 1 + months, Math.min(day, lastDay))).toISOString().slice(0, 10);
});

export function addDays(date: string, days: number): string {
  return new Date(toEpochMs(date) + days * DAY_MS).toISOString().slice(0, 10);
}

export function countDaysBetweenIsoDates(from: string, to: string): number {
  return (toEpochMs(to) - toEpochMs(from)) / DAY_MS;
}

/** Returns the number of months from `from` to `date`, counting a partial month as a whole one. */
export function countMonthsUntil(date: string, from: string): number {
  const [year = 0, month = 0, day = 0] = date.split("-").map(Number);
  const [fromYear = 0, fromMonth = 0, fromDay = 0] = from.split("-").map(Number);
  return MONTHS_PER_YEAR * (year - fromYear) + month - fromMonth + Number(day > fromDay);
}

export function getFirstDayOfNextMonth(date: string): string {
  return addMonths(`${date.slice(0, 7)}-01`, 1);
}

/** Formats a date as "March 2027" if it is the first of a month, and otherwise as "March 15, 2027". */
export function formatForecastDate(date: string): string {
  return date.endsWith("-01") ? formatMonthAndYear(date) : formatLongDate(date);
}

function toEpochMs(date: string): number {
  return Date.parse(`${date}T00:00:00Z`);
}

/** Formats an ISO date with an abbreviated month name, such as "Feb 2028". */
export function formatShortMonth(date: string): string {
  return formatForecastDate(date.slice(0, "2028-02-01".length)).replace(/^(\w{3})\w*/, "$1");
}

/** Returns whether a deadline is overdue or at most one month away. */
export const isDueWithinOneMonth = (date: string, today: string): boolean => date <= addMonths(today, 1);
