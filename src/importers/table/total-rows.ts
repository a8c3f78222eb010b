// Finds the total and subtotal rows of an imported list, by their labels and by the rows that they add up.

import {group} from "d3-array";
import {parseLocalizedNumber} from "../../lib/common/text/numbers.js";
import {readAnnotatedCell} from "./annotated-cells.js";
import {isNumericCell} from "./cell-numbers.js";
import type {ColumnToFieldMapping} from "./column-mapping.js";
import {IGNORE_COLUMN, type InventoryFileKind, inventoryFieldsByFileKind} from "./fields.js";
import type {RawImportedTable, RawImportedTableRow as Row} from "./raw-table.js";
import {type Label, readLabel} from "./total-labels.js";

/** Matches what a total has in the name column if its label is elsewhere: nothing, a dash or a count. */
const NO_NAME = /^(?:[-–—]*|\(?all\)?|\d+ (?:clusters?|hosts?))$/i;
/** Matches a name for the whole list, which is a total only if it adds up the other rows. */
const WHOLE_LIST = /^(?:all|overall|whole|entire|combined|fleet|estate)(?: |$)/i;
/** A nested total is compared with this many groups above it, and with the whole list. */
const MAX_NESTED_GROUPS = 200;

interface TotalRowColumns {
  readonly name: number;
  readonly counts: readonly number[];
  /** Whether the list is a quote, whose totals multiply its columns, and whose items can read "512 GB total". */
  readonly isQuote: boolean;
}

interface DataRows {
  readonly dataRows: readonly Row[];
  readonly notes: readonly string[];
  /** The data rows that are named like a total, each with its note. */
  readonly doubtful: ReadonlyMap<Row, string>;
}

interface Entry {
  readonly name: string;
  readonly label: Label | undefined;
  readonly counts: readonly number[];
  readonly filledCells: number;
}

/** The number of some rows, and the sum of each count column. */
interface Sums {
  readonly rows: number;
  readonly counts: readonly number[];
}

/** What the rest of the list says about a labeled row. */
interface Evidence {
  /** The number of rows that it adds up, or 0. */
  readonly summedRows: number;
  /** Whether it adds up several rows above it in every column. */
  readonly isSum: boolean;
  /** Whether the label's subject is a value of the list, such as a region. */
  readonly namesGroup: boolean;
  /** Whether other rows have a label in the same column. */
  readonly hasPeers: boolean;
  readonly isLast: boolean;
  readonly previous: Entry | undefined;
}

export const describeTotalRow = (place: string, label: string): string =>
  `skipped ${nameRow(place, label)} because it is a total`;

const nameRow = (place: string, label: string) => (label ? `${place} (${JSON.stringify(label)})` : place);

/** Returns the column that identifies a list's rows. */
export const findNameColumn = (columns: readonly ColumnToFieldMapping[]): ColumnToFieldMapping | undefined =>
  ["name", "nodePool", "date", "year"].map((id) => columns.find(({field}) => field === id)).find(Boolean);

/** Returns a list's data rows, with a note on each total that was removed and each doubtful row that was kept. */
export function findDataRows(
  {rows, isFromObjects}: RawImportedTable,
  columns: readonly ColumnToFieldMapping[],
  list: InventoryFileKind
): DataRows {
  if (isFromObjects) return {dataRows: rows, notes: [], doubtful: new Map()};

  const counts = columns.filter(({field}) => field !== IGNORE_COLUMN && !inventoryFieldsByFileKind[list][field]?.type);
  const known = {
    name: findNameColumn(columns)?.index ?? 0,
    counts: counts.map(({index}) => index),
    isQuote: list === "quote"
  };
  const sheets = Array.from(group(rows, ({sheet}) => sheet).values(), (own) => removeTotalRows(own, known));
  return {
    dataRows: sheets.flatMap(({dataRows}) => dataRows),
    notes: sheets.flatMap(({notes}) => notes),
    doubtful: new Map(sheets.flatMap(({doubtful}) => [...doubtful]))
  };
}

/** Removes the totals from rows whose name and counts are in known columns. */
export function removeTotalRows(rows: readonly Row[], columns: TotalRowColumns): DataRows {
  const entries = rows.map((row) => readEntry(row, columns));
  const byLabelColumn = group(entries, ({label}) => label?.column);
  const values = new Set(
    entries.some(({label}) => label?.subject) ? rows.flatMap(({cells}) => cells.map((cell) => cell.toLowerCase())) : []
  );
  const none: Sums = {rows: 0, counts: columns.counts.map(() => 0)};
  const below = sumRowsBelow(entries, none);

  const dataRows: Row[] = [];
  const notes: string[] = [];
  const doubtful = new Map<Row, string>();
  const groupStarts: Sums[] = [];
  let above = none;
  let previous: Entry | undefined;

  for (const [index, row] of rows.entries()) {
    const entry = entries[index] as Entry;
    const {name, label} = entry;
    const isLast = index === rows.length - 1;
    const listGroups = () => [none, ...groupStarts.slice(-MAX_NESTED_GROUPS)].map((start) => subtract(above, start));
    const isSum = () => listGroups().some((sums) => sums.rows > 1 && equalsInAllColumns(entry, sums));

    const isTotal = label
      ? isLabeledTotal(entry, label, columns, {
          summedRows: countSummedRows(entry, [...listGroups(), ...(below.get(entry) ?? [])]),
          isSum: isSum(),
          namesGroup: values.has(label.subject),
          hasPeers: (byLabelColumn.get(label.column)?.length ?? 0) > 1,
          isLast,
          previous
        })
      : (!name || (isLast && (WHOLE_LIST.test(name) || isSurelySum(entry, above)))) &&
        (isLast || entry.filledCells < (previous?.filledCells ?? 0)) &&
        isSum();
    if (isTotal) {
      notes.push(describeTotalRow(row.place, label?.text ?? ""));
      groupStarts.push(above);
      continue;
    }

    if (label?.column === columns.name && (!label.subject || !label.mayBeName)) {
      const note = `included ${nameRow(row.place, name)}, although it is named like a total`;
      notes.push(note);
      doubtful.set(row, note);
    } else if (isLast && !/\d/.test(name) && isSum())
      notes.push(`included ${nameRow(row.place, name)}, although it equals the sum of the rows above it`);
    dataRows.push(row);
    above = add(above, entry);
    previous = entry;
  }
  return {dataRows, notes, doubtful};
}

function isLabeledTotal({name, counts}: Entry, label: Label, columns: TotalRowColumns, evidence: Evidence): boolean {
  const {summedRows, isSum, namesGroup, hasPeers, isLast, previous} = evidence;
  const isName = label.column === columns.name;
  const isClear = !label.subject || namesGroup;
  if (NO_NAME.test(name)) return isClear || !label.mayBeName || summedRows > 0;
  if (columns.isQuote) return !label.subject && (isName || counts.some(Number.isNaN));
  if (counts.every(Number.isNaN)) return isName && (isClear || !label.mayBeName);

  // The row has a name of its own, so the label could be its owner or a comment.
  if (!isName) {
    const isOwnName = name !== previous?.name && !/^\d+$/.test(name);
    return isClear && previous?.label?.text !== label.text && summedRows > (isOwnName ? 1 : 0);
  }
  if (label.subject)
    return summedRows > 0
      ? namesGroup || (hasPeers && isSum) || !label.mayBeName
      : namesGroup && (hasPeers || (isLast && !label.mayBeName));

  // A lowercase "total" is a valid name for a cluster or a host.
  if (/^[a-z]+$/.test(name)) return hasPeers ? summedRows > 0 : summedRows > 1 && (isLast || !previous);

  // A total can be out of date, or include rows that a filter hides.
  const isLarger = counts.some((count, column) => count > (previous?.counts[column] ?? count));
  return summedRows > 1 || ((isLast || hasPeers) && (summedRows > 0 || isLarger));
}

function readEntry({cells}: Row, columns: TotalRowColumns): Entry {
  const labels = cells.flatMap((cell, column) => readLabel(cell, column) ?? []);
  return {
    name: cells[columns.name] ?? "",
    label: labels.find(({column}) => column === columns.name) ?? labels[0],
    counts: columns.counts.map((column) => parseCount(cells[column])),
    filledCells: cells.filter(Boolean).length
  };
}

/** Parses a number, and ignores its unit. Returns NaN if there is none. */
function parseCount(cell = ""): number {
  const annotated = isNumericCell(cell) ? undefined : readAnnotatedCell(cell, "machines", "classes");
  const text = (annotated ?? cell).replace(/^\*+|(?<=\d) ?[a-z*]+$/gi, "");
  const whole = parseLocalizedNumber(text, {integer: true});
  const parsed = "value" in whole ? whole : parseLocalizedNumber(text, {});
  return "value" in parsed ? parsed.value : Number.NaN;
}

const add = ({rows, counts}: Sums, entry: Entry): Sums => ({
  rows: rows + 1,
  counts: counts.map((count, column) => count + (entry.counts[column] || 0))
});

const subtract = ({rows, counts}: Sums, start: Sums): Sums => ({
  rows: rows - start.rows,
  counts: counts.map((count, column) => count - (start.counts[column] ?? 0))
});

/** Sums the group and the whole list below each label, because a pivot table can put its totals first. */
function sumRowsBelow(entries: readonly Entry[], none: Sums): Map<Entry, Sums[]> {
  const below = new Map<Entry, Sums[]>();
  let all = none;
  let groupEnd = none;
  for (const entry of entries.toReversed()) {
    if (entry.label) {
      below.set(entry, [all, subtract(all, groupEnd)]);
      groupEnd = all;
    } else all = add(all, entry);
  }
  return below;
}

/** Several counts of a row do not equal the sums of three or more rows by chance. */
const isSurelySum = (entry: Entry, above: Sums): boolean =>
  above.rows > 2 && entry.counts.filter((count) => count > 0).length > 1 && equalsInAllColumns(entry, above);

const isClose = (count: number, total = 0) => Math.abs(count - total) < 0.5;

const equalsInAllColumns = ({counts}: Entry, sums: Sums): boolean =>
  counts.some((count) => count > 0) &&
  counts.every((count, column) => Number.isNaN(count) || isClose(count, sums.counts[column]));

/** Returns the size of the largest group that a row adds up. One column is enough, because the others can be averages. */
function countSummedRows(entry: Entry, groups: readonly Sums[]): number {
  const matching = groups.filter((sums) =>
    sums.rows > 1
      ? entry.counts.some((count, column) => count > 0 && isClose(count, sums.counts[column]))
      : equalsInAllColumns(entry, sums)
  );
  return Math.max(0, ...matching.map(({rows}) => rows));
}
