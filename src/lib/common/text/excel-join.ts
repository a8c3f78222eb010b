// Adds the columns of a second sheet to an Excel file's table, by matching the names of their rows.

import {group} from "d3-array";
import {normalizeColumnName, type SheetJoin, type TableParseOptions} from "./tables.js";

type Rows = readonly (readonly string[])[];

/** A join, with the index of the other sheet's header row. */
interface SheetLink extends SheetJoin {
  readonly headerIndex: number;
}

const SEARCHED_ROWS = 20;

/** Returns how another sheet joins the table that has `header`, or `undefined` if it has nothing to add. */
export function findSheetLink(header: readonly string[], other: Rows, spec: TableParseOptions): SheetLink | undefined {
  for (const [headerIndex, cells] of other.slice(0, SEARCHED_ROWS).entries()) {
    const join = spec.findJoin?.(header, cells.map(normalizeColumnName));
    if (join) return {...join, headerIndex};
  }
  return undefined;
}

/** Returns the table with the added columns, or `undefined` unless the other sheet has one row for each of its names. */
export function joinSheets(rows: Rows, other: Rows, link: SheetLink, spec: TableParseOptions): string[][] | undefined {
  const {key, otherKey, columns, headerIndex} = link;
  const start = rows.findIndex((cells) => spec.isHeader(cells.map(normalizeColumnName)));
  const byName = group(other.slice(headerIndex + 1), (cells) => cells[otherKey]?.toLowerCase());
  const findMatches = (cells: readonly string[]) => (cells[key] && byName.get(cells[key].toLowerCase())) || [];

  const named = rows.slice(start + 1).filter((cells) => cells[key] && !/^total/i.test(cells[key]));
  if (named.some((cells) => findMatches(cells).length !== 1)) return undefined;

  return rows.map((cells, index) => {
    const added = index === start ? other[headerIndex] : findMatches(cells)[0];
    return [...cells, ...columns.map((column) => added?.[column] ?? "")];
  });
}
