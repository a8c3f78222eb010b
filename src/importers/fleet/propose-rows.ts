// Proposes to leave out the rows of a fleet list that are not further clusters of today's fleet, and says why.

import {greatest, groups, least} from "d3-array";
import {parsePartialDate} from "../../lib/common/text/dates.js";
import type {RawImportedTableRow as Row} from "../table/raw-table.js";
import {type Column, type ColumnSet, PLACEHOLDER} from "./columns.js";
import {CONTROL_PLANE_FIELDS, namesClusters} from "./count-columns.js";
import type {MappedList} from "./map-list.js";
import {LIKE_TOTAL_ROW, type Reading, type RowReading, TOTAL_ROW, UNBUILT_ROW} from "./reading.js";
import {getRowKind} from "./row-kinds.js";
import {PLANNED, toStatus} from "./status.js";

interface LeftOut {
  readonly rows: readonly Row[];
  readonly reason: string;
}

/** Returns the reading of each row that does not simply count, by its key. */
export function proposeRows(
  {source, set, totalRows, likeTotals, isToolOutput}: MappedList,
  keys: readonly string[]
): Reading["rows"] {
  const proposed = new Map<Row, RowReading>();
  const filters = isToolOutput || source.isFromObjects ? [] : [findUnbuilt, findOtherDates, findRepeats];
  for (const filter of [() => ({rows: [...totalRows], reason: TOTAL_ROW}), ...filters]) {
    const {rows = [], reason} =
      filter(
        source.rows.filter((row) => !proposed.has(row)),
        set
      ) ?? {};
    for (const row of rows) proposed.set(row, {meaning: "skip", reason});
  }

  for (const row of likeTotals) if (!proposed.has(row)) proposed.set(row, {meaning: "open", reason: LIKE_TOTAL_ROW});

  // In an Excel file, a line through a row can also mean that its task is done.
  for (const row of source.rows)
    if (row.isStruck && !proposed.has(row)) proposed.set(row, {meaning: "open", reason: "it is struck out"});
  return Object.fromEntries(
    source.rows.flatMap((row, index) => {
      const reading = proposed.get(row);
      return reading ? [[keys[index] ?? "", reading]] : [];
    })
  );
}

/** Finds the rows that have no size today, and are either planned or have a count for a later date. */
function findUnbuilt(rows: readonly Row[], set: ColumnSet): LeftOut {
  const sizes = set.list("machines", "workers");
  const statuses = set.all.filter(
    (column) => set.list("status").includes(column) || /^stat/.test(column.subject ?? "")
  );
  const isPlanned = ({cells}: Row) =>
    sizes.length > 0 &&
    sizes.every(({index}) => cells[index] === "0" || PLACEHOLDER.test(cells[index] ?? "")) &&
    statuses.some(({index}) => PLANNED.test(toStatus(cells[index] ?? "")));

  const used = set.list("clusters", "machines", "workers", ...CONTROL_PLANE_FIELDS).map(({index}) => index);
  const later = set.all.filter(({alternativeTo = -1}) => used.includes(alternativeTo));
  const isLater = ({cells}: Row) =>
    used.every((index) => !cells[index]) && later.some(({index}) => Number(cells[index]) > 0);
  return {rows: rows.filter((row) => isPlanned(row) || isLater(row)), reason: UNBUILT_ROW};
}

const joinCells = (columns: readonly Column[]) => (row: Row) => columns.map(({index}) => row.cells[index]).join("\n");

/** Keeps one date of a report that repeats the fleet: the last month of a history, or the first year of a plan. */
function findOtherDates(rows: readonly Row[], set: ColumnSet): LeftOut | undefined {
  const toDate = (cell = "") => {
    const parsed = parsePartialDate(cell);
    return "date" in parsed && parsed.date.startsWith("20") ? parsed.date : undefined;
  };
  const identify = joinCells(set.list("name", "region", "group", "nodePool", "nodeRole", "node"));
  const isUnique = (same: readonly Row[]) => new Set(same.map(identify)).size === same.length;

  for (const {index, heading, words, filled, repeats} of set.list("ignore")) {
    if (!repeats || !set.find("name") || /creat|renew|expir|go live|install|refresh/.test(words)) continue;
    if (!filled.length || ![...new Set(filled)].every(toDate)) continue;
    const dates = groups(rows, ({cells}) => cells[index] ?? "");
    const isRepeated = 3 * new Set(rows.map(identify)).size <= 2 * rows.length;
    if (dates.length < 2 || !isRepeated || !dates.every(([, same]) => isUnique(same))) continue;

    const [date] = (/year|plan/.test(words) ? least : greatest)(dates, ([cell]: [string, Row[]]) => toDate(cell)) ?? [];
    return {
      rows: rows.filter(({cells}) => (cells[index] ?? "") !== date),
      reason: `the list repeats the fleet for each "${heading}", and ${date} is used`
    };
  }
  return undefined;
}

/** Keeps one row for each cluster in a list of something else, such as applications, that repeats its size and place. */
function findRepeats(rows: readonly Row[], set: ColumnSet): LeftOut | undefined {
  const isOtherThing = ({words, index, subject, isNumeric}: Column) =>
    !isNumeric &&
    (/^(?:app|application|service|workload)\b/.test(words) || (index === 0 && (!subject || words === "namespace")));
  if (getRowKind(set) !== "cluster" || !namesClusters(set) || !set.list("ignore").some(isOtherThing)) return undefined;

  const describe = joinCells(set.list("region", "machines", "workers", ...CONTROL_PLANE_FIELDS));
  const getName = joinCells(set.list("name"));
  const repeated = groups(rows, getName).flatMap(([name, same]) => (name && same.length > 1 ? [same] : []));
  if (repeated.length < 2 || repeated.some((same) => new Set(same.map(describe)).size > 1)) return undefined;
  return {rows: repeated.flatMap((same) => same.slice(1)), reason: "it repeats a cluster with the same size"};
}
