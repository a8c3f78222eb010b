// Provides the current date to the pages.

/** Returns today's UTC date as YYYY-MM-DD. Pages pass it to the planning model, which never reads the clock itself. */
export function getTodayIsoDate(): string {
  return new Date().toISOString().slice(0, 10);
}
