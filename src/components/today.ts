// Provides the current date to the pages.

/** Returns today's date in UTC as an ISO date. The model has no clock, so pages pass this in. */
export function getTodayIsoDate(): string {
  return new Date().toISOString().slice(0, 10);
}
