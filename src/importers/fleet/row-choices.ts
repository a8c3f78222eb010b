// Reduces the user's choices to those that should hold for the next version of a list.

import {PLACEHOLDER} from "./columns.js";
import {type Reading, setCell} from "./reading.js";
import type {RowResult} from "./row-results.js";
import type {FleetPart} from "./targets.js";

/** A number that more rows than this share is a rule for its column. */
const MAX_ANSWERED_ROWS = 20;

/** Turns a number for a placeholder such as "TBD" into a correction of its rows, because the next "TBD" is another size. */
export function confineAnswers(chosen: Reading, {list}: FleetPart): Reading {
  let reading = chosen;
  for (const {heading, index} of list.columns)
    for (const [text, meaning] of Object.entries(chosen.columns?.[heading]?.values ?? {})) {
      if (typeof meaning !== "number" || !meaning || !PLACEHOLDER.test(text)) continue;

      const keys = list.keys.filter((_, row) => (list.source.rows[row]?.cells[index] ?? "") === text);
      if (keys.length > MAX_ANSWERED_ROWS) continue;

      for (const key of keys.filter((each) => !chosen.rows?.[each]?.cells?.[heading]))
        reading = setCell(reading, key, heading, text, String(meaning));
      const {[text]: _answer, ...values} = reading.columns?.[heading]?.values ?? {};
      reading = {...reading, columns: {...reading.columns, [heading]: {...reading.columns?.[heading], values}}};
    }
  return reading;
}

/**
 * Removes each tick that changes nothing, as after a row was unticked and ticked again.
 *
 * @param readWithout returns the result of each row of the list under a reading without any tick
 */
export function dropIdleTicks(
  chosen: Reading,
  {list}: FleetPart,
  readWithout: (reading: Reading) => readonly RowResult[]
): Reading {
  const ticked = Object.entries(chosen.rows ?? {}).flatMap(([key, {meaning}]) => (meaning ? key : []));
  if (!ticked.length) return chosen;

  const untick = (keys: readonly string[]): Reading => ({
    ...chosen,
    rows: Object.fromEntries(
      Object.entries(chosen.rows ?? {}).map(([key, row]) => [key, keys.includes(key) ? {cells: row.cells} : row])
    )
  });
  const results = readWithout(untick(ticked));
  const states = {count: "counted", skip: "skipped", open: "open"};
  return untick(
    ticked.filter((key) => results[list.keys.indexOf(key)]?.state === states[chosen.rows?.[key]?.meaning ?? "open"])
  );
}
