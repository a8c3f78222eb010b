// Recognizes a row of a fleet list in the next version of that list, so that the user's choices for it carry over.

import {group, rollup} from "d3-array";
import type {MappedList} from "./map-list.js";
import {mergeReadings, type Reading} from "./reading.js";

const ID_HEADING = /^(?:(?:cluster|site|store) )?(?:id|uu?id)$/;

/** Identifies each row by its ID, or else by its name and its region. Where that is ambiguous, it takes the whole row. */
export function listRowKeys({source, set}: MappedList): string[] {
  // Numbers from 1 on are positions, which change when a row is added.
  const id = set.all.find(
    ({words, repeats, filled, cells}) =>
      ID_HEADING.test(words) &&
      !repeats &&
      filled.length === cells.length &&
      cells.some((cell, row) => cell !== `${row + 1}`)
  );
  const columns = id ? [id] : ["name", "nodePool", "node", "group", "region"].flatMap((field) => set.find(field) ?? []);
  const isGrouped = !set.find("name");
  const parts = columns.filter((column) => isGrouped || column !== set.find("group"));

  const shortKeys = source.rows.map(({cells, sheet}) =>
    [...(sheet ? [sheet] : []), ...parts.flatMap(({index}) => cells[index] || [])].join("|")
  );
  const counts = rollup(
    shortKeys,
    ({length}) => length,
    (key) => key
  );
  return numberRepeats(
    shortKeys.map((key, index) => (key && counts.get(key) === 1 ? key : (source.rows[index]?.cells.join("|") ?? "")))
  );
}

function numberRepeats(keys: readonly string[]): string[] {
  const seen = new Map<string, number>();
  return keys.map((key) => {
    seen.set(key, (seen.get(key) ?? 0) + 1);
    return seen.get(key) === 1 ? key : `${key} (${seen.get(key)})`;
  });
}

/**
 * Returns a reading with a list's own keys. Another key, such as one that was made from other columns, belongs to the
 * only row that has all of its parts, including the row's name.
 */
export function followRows(reading: Reading, {source, set}: MappedList, keys: readonly string[]): Reading {
  const entries = Object.entries(reading.rows ?? {});
  const known = new Set(entries.length ? keys : []);
  if (entries.every(([key]) => known.has(key))) return reading;

  const name = set.find("node") ?? set.find("name") ?? set.all[0];
  const byName = group(source.rows.keys(), (index) => source.rows[index]?.cells[name?.index ?? 0] ?? "");
  function findKey(key: string): string {
    if (known.has(key)) return key;

    const parts = key.split("|").filter(Boolean);
    const [index = -1, other] = [...new Set(parts)]
      .flatMap((part) => byName.get(part) ?? [])
      .filter((each) => {
        const {cells = [], sheet} = source.rows[each] ?? {};
        return parts.every((part) => part === sheet || cells.includes(part));
      });
    return (other === undefined && keys[index]) || key;
  }
  return entries.reduce<Reading>((all, [key, row]) => mergeReadings(all, {rows: {[findKey(key)]: row}}), {
    ...reading,
    rows: {}
  });
}
