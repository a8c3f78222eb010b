// Parses and formats the growth of individual cluster profiles, such as "store:2500 by 2028-12", "edge:30%" or "dc:none".

import {memoize} from "../../../common/engine/memoize.js";
import {countLaterMonthsOfPeriod, formatMonthAndYear, parsePartialDate} from "../../../common/text/dates.js";
import {formatNumber, upperFirst} from "../../../common/text/format.js";
import {parseLocalizedNumber} from "../../../common/text/numbers.js";
import {quoteForMessage} from "../../../common/text/parse.js";

/** The cluster count that a profile reaches. */
export interface ProfileTarget {
  readonly target: number;
  /** The month from which it stays at that size, such as "2028-12". Without one, the fleet's date applies. */
  readonly by?: string | undefined;
}

/** A profile's target, or its annual growth rate. No growth is a rate of 0%. */
export type ProfileGrowth = ProfileTarget | {readonly percent: number};

const MAX_TARGET = 50_000;
const PERCENT_RANGE = {min: -99, max: 1_000};

export const PROFILE_GROWTH_REQUIREMENT = `a target from 1 to ${MAX_TARGET} clusters with an optional month (620 by 2028-12), an annual rate from ${PERCENT_RANGE.min}% to ${PERCENT_RANGE.max}%, or none`;

/** Parses a target such as "2500" or "to 620 by Dec 2028", a rate such as "30%", or "none". Returns `undefined` for other text. */
export function parseProfileGrowth(text: string): ProfileGrowth | undefined {
  const trimmed = text.trim().toLowerCase();
  if (trimmed === "none" || trimmed === "0") return {percent: 0};
  if (/^[+-]?\d+(?:\.\d+)? ?%$/.test(trimmed)) {
    const percent = Number.parseFloat(trimmed);
    return percent >= PERCENT_RANGE.min && percent <= PERCENT_RANGE.max ? {percent} : undefined;
  }
  const [count = "", date] = trimmed.replace(/^to /, "").split(/ by (.*)/);
  const parsed = parseLocalizedNumber(count, {integer: true, min: 1, max: MAX_TARGET});
  if (!("value" in parsed) || trimmed.includes("%")) return undefined;
  if (date === undefined) return {target: parsed.value};

  const by = parseMonth(date);
  return by ? {target: parsed.value, by} : undefined;
}

/** A target for a quarter is due at its end. A year alone could mean its start or its end, so it is not a month. */
function parseMonth(text: string): string | undefined {
  const parsed = parsePartialDate(text, {months: true});
  const [year, month] = "date" in parsed ? parsed.date.split("-") : [];
  return month && `${year}-${String(Number(month) + countLaterMonthsOfPeriod(text)).padStart(2, "0")}`;
}

export function formatProfileGrowth(growth: ProfileGrowth): string {
  if ("target" in growth) return growth.by ? `${growth.target} by ${growth.by}` : String(growth.target);
  return growth.percent ? `${growth.percent}%` : "none";
}

/** Formats growth for people, such as "To 1,500", "30%" or "None". It is "" for a profile that follows the fleet. */
export function describeProfileGrowth(growth: ProfileGrowth | undefined): string {
  if (!growth) return "";
  if (!("target" in growth)) return upperFirst(formatProfileGrowth(growth));
  return `To ${formatNumber(growth.target)}${growth.by ? ` ${describeTargetDate(growth.by)}` : ""}`;
}

/** Formats a month or a date as "by Dec 2028". */
export const describeTargetDate = (date: string): string =>
  `by ${formatMonthAndYear(`${date.slice(0, 7)}-01`).replace(/^(\w{3})\w*/, "$1")}`;

export const isDatedTarget = (growth: ProfileGrowth | undefined): growth is ProfileTarget & {readonly by: string} =>
  Boolean(growth && "target" in growth && growth.by);

/** Checks profile:growth entries, and returns them in their standard form. */
export function validateProfileGrowth(entries: readonly string[]): {value: string[]} | {problem: string} {
  const value: string[] = [];
  for (const entry of entries) {
    const [name, text = "", ...extra] = entry.split(":").map((part) => part.trim());
    const growth = parseProfileGrowth(text);
    if (!name || !growth || extra.length)
      return {
        problem: `must give each profile ${PROFILE_GROWTH_REQUIREMENT}, such as store:2500,edge:30%,dc:none, got ${quoteForMessage(entry)}`
      };
    if (value.some((other) => other.startsWith(`${name}:`)))
      return {problem: `must list each profile once, got ${quoteForMessage(name)} twice`};
    value.push(`${name}:${formatProfileGrowth(growth)}`);
  }
  return {value};
}

/** Converts validated entries to a map from each profile's key to its growth. */
export const indexProfileGrowth = memoize((entries: readonly string[] = []): ReadonlyMap<string, ProfileGrowth> => {
  return new Map(
    entries.flatMap((entry) => {
      const [name = "", text = ""] = entry.split(":");
      const growth = parseProfileGrowth(text);
      return growth ? [[name, growth] as const] : [];
    })
  );
});
