// Parses and formats one-time changes of the fleet's size, such as "2027-06:150" for an acquisition.

import {formatMonthAndYear, omitDayIfFirstOfMonth, parseDate} from "../../common/text/dates.js";
import {formatDelta} from "../../common/text/format.js";

import {parseLocalizedNumber} from "../../common/text/numbers.js";
import {quoteForMessage} from "../../common/text/parse.js";

/** Workload clusters that join the fleet on one date. A negative number leaves it. */
export interface GrowthEvent {
  readonly date: string;
  readonly clusters: number;
}

export const eventClusterRange = {min: -50_000, max: 50_000, integer: true} as const;

function parseGrowthEvent(entry: string): GrowthEvent | undefined {
  const [day = "", count = "", ...extra] = entry.split(":").map((part) => part.trim());
  const date = parseDate(day);
  const clusters = parseLocalizedNumber(count, eventClusterRange);
  const isValid = "date" in date && "value" in clusters && clusters.value !== 0 && !extra.length;
  return isValid ? {date: date.date, clusters: clusters.value} : undefined;
}

export const formatGrowthEvent = ({date, clusters}: GrowthEvent): string =>
  `${omitDayIfFirstOfMonth(date)}:${clusters}`;

/** Converts validated entries to events. */
export const listGrowthEvents = (entries: readonly string[]): GrowthEvent[] =>
  entries.flatMap((entry) => parseGrowthEvent(entry) ?? []);

/** Describes an event for people, such as "+150 in June 2027". */
export const describeGrowthEvent = ({date, clusters}: GrowthEvent): string =>
  `${formatDelta(clusters)} in ${formatMonthAndYear(date)}`;

/** Checks date:clusters entries, and returns them in their standard form. */
export function validateGrowthEvents(entries: readonly string[]): {value: string[]} | {problem: string} {
  const invalid = entries.find((entry) => !parseGrowthEvent(entry));
  if (invalid === undefined) return {value: listGrowthEvents(entries).map(formatGrowthEvent)};
  const {min, max} = eventClusterRange;
  return {
    problem: `must give each event a date and a whole number of clusters from ${min} to ${max} other than 0, such as 2027-06:150, got ${quoteForMessage(invalid)}`
  };
}
