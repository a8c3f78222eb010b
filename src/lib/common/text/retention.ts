// Converts retention periods, such as "30d" or "13 months", to days.

export const DAYS_PER_YEAR = 365;
export const durationUnitsPerYear = {years: 1, months: 12, days: DAYS_PER_YEAR};
export type DurationUnit = keyof typeof durationUnitsPerYear;

/** Converts a duration to days. Months and years round up to whole days, so that 13 months are 396 days. */
export function toDays(count: number, unit: DurationUnit): number {
  return unit === "days" ? count : Math.ceil((count * DAYS_PER_YEAR) / durationUnitsPerYear[unit]);
}

/** Parses a whole number of days, weeks, months or years into days. Returns `undefined` for any other text. */
export function parseRetentionDays(text: string): number | undefined {
  // A bare "m" is not accepted, because it means minutes in Prometheus.
  const [, digits, unit] = /^(\d+) ?(d|days?|w|weeks?|mo|months?|y|years?)$/.exec(text.trim().toLowerCase()) ?? [];
  if (!unit) return undefined;
  const count = Number(digits);
  if (unit.startsWith("d")) return count;
  if (unit.startsWith("w")) return 7 * count;
  return toDays(count, unit.startsWith("y") ? "years" : "months");
}
