// Reads the tables that users export from other tools: cluster lists, host lists and vendor quotes. It recognizes
// columns by their common headings, and skips total rows and rows that should not count.

import type {OperationsTables} from "../catalog/tables.js";
import {formatMessage} from "../model/messages.js";
import type {MessageParams} from "../text/message-template.js";
import {type NumberParseOptions, parseLocalizedNumber} from "../text/numbers.js";
import {quoteForMessage} from "../text/parse.js";
import {
  detectNumberFormat,
  type ImportedTableRow,
  readTextTable,
  removeTotalRows,
  type TableImportRules
} from "../text/tables.js";

/**
 * The lookup tables for importing cluster lists, host lists and vendor quotes, such as known column headings. They come
 * from data/lists, and are loaded only when the user imports a file.
 */
export type InventoryImportLookups = Pick<OperationsTables, "headings" | "quoted" | "listSentences">;

/** A scenario value that was imported from a file, with notes that tell the user how the file was interpreted. */
export interface ImportedValueWithNotes<T> {
  readonly value: T;
  readonly notes: string[];
}

/** One data row of an imported table. */
export interface InventoryRow {
  /** The row's location in the file, as text for messages. */
  readonly place: string;
  readonly name: string;
  /** Returns a cell's text, or "" if the table has no such column. */
  readonly cell: (column: string) => string;
  /**
   * Parses a cell as a number. Returns `undefined` if the table has no such column, and throws if the cell is invalid.
   */
  readonly number: (column: string, options: NumberParseOptions) => number | undefined;
}

/** The data rows of an imported table. */
export interface InventoryTable {
  readonly rows: InventoryRow[];
  /** Messages that tell the user which rows were skipped. */
  readonly notes: string[];
  /** Returns whether the table has a column. */
  readonly has: (column: string) => boolean;
}

/** A recognized column, with its index (`at`) in the header row. */
type MatchedColumn = InventoryImportLookups["headings"][number] & {readonly at: number};

/** The rules that recognize the header row and the columns of an imported table. */
export interface InventoryHeaderRules extends TableImportRules {
  readonly most: number;
  /** Matches header cells to known columns. If two headings mean the same column, the first in headings.csv wins. */
  readonly columnsIn: (cells: readonly string[]) => Map<string, MatchedColumn>;
}

/** For each kind of imported table, the alternative sets of columns, one of which it must have in full. */
const requiredColumns = {
  classes: [["controlPlaneMachines", "workers"], ["machines"]],
  ownHosts: [["cores", "memoryGiB"]],
  quote: [["price"]]
};
type ListKind = keyof typeof requiredColumns;

const MAX_ROWS = 50_000;

/** Formats a note or error about an imported cluster list, host list or vendor quote, given its message ID. */
export const formatInventoryImportMessage = (
  {listSentences}: InventoryImportLookups,
  id: string,
  params?: MessageParams
): string => formatMessage({sentences: listSentences}, id, params);

const normalizeHeading = (heading: string) => heading.toLowerCase().replace(/[^\p{L}#%]/gu, "");

/** Builds the rules that recognize the header row and the columns of a cluster list, host list or vendor quote. */
export function buildInventoryHeaderRules(list: ListKind, tables: InventoryImportLookups): InventoryHeaderRules {
  const known = tables.headings.flatMap((row) =>
    row.headings.map((heading) => ({...row, heading: normalizeHeading(heading)}))
  );
  const listHeadings = known.filter((row) => row.list === list).reverse();
  const headings = new Set(listHeadings.map(({heading}) => heading));

  const columnsIn = (cells: readonly string[]) => {
    const names = cells.map(normalizeHeading).map((name) => (headings.has(name) ? name : name.replace("#", "")));
    const found = listHeadings.filter(({heading}) => names.includes(heading));
    return new Map(found.map((row) => [row.column, {...row, at: names.indexOf(row.heading)}]));
  };

  const hasRequiredColumns = (columns: ReadonlyMap<string, unknown>) =>
    columns.has("name") && requiredColumns[list].some((set) => set.every((column) => columns.has(column)));
  const isHeader: TableImportRules["isHeader"] = (names) => hasRequiredColumns(columnsIn(names));
  return {columns: formatInventoryImportMessage(tables, `columns/${list}`), isHeader, most: MAX_ROWS + 1, columnsIn};
}

/**
 * Parses an imported cluster list, host list or vendor quote into rows. Total rows, and rows with a value that
 * data/lists/headings.csv excludes, are skipped and reported in `notes`.
 *
 * @throws Error if the table is invalid. The caller should prefix the message with the file name.
 */
export function parseInventoryTable(text: string, list: ListKind, tables: InventoryImportLookups): InventoryTable {
  const form = buildInventoryHeaderRules(list, tables);
  const {rows, header, bodyRows: nonEmptyRows, separator, problem} = readTextTable(text, form);
  if (problem) throw new Error(problem);
  const names = header?.cells;
  const got = quoteForMessage(nonEmptyRows[0]?.cells.join(", ").replace(/\s+/g, " ") ?? "", 100);
  if (!names)
    throw new Error(
      formatInventoryImportMessage(tables, nonEmptyRows.length ? `unnamed/${list}` : "nothing", {
        columns: form.columns,
        got
      })
    );
  if (rows.length > form.most) throw new Error(formatInventoryImportMessage(tables, "long", {most: MAX_ROWS}));

  const columns = form.columnsIn(names);
  const numberIndexes = [...columns.values()].flatMap(({column, at}) => (column === "name" ? [] : at));
  const {dataRows, notes} = removeTotalRows(nonEmptyRows, columns.get("name")?.at ?? 0, numberIndexes);
  const numbers = nonEmptyRows.flatMap(({cells}) => numberIndexes.map((at) => cells[at] ?? ""));
  const numberFormat = detectNumberFormat(numbers, separator);

  const toInventoryRow = ({place, cells}: ImportedTableRow): InventoryRow => {
    const cell = (column: string) => cells[columns.get(column)?.at ?? -1] ?? "";
    // "2/3" machines means that three are desired. CLIs print zero as an empty cell or "<none>".
    const number = (column: string, options: NumberParseOptions) => {
      const {at, times = 1} = columns.get(column) ?? {};
      if (at === undefined) return undefined;
      const amount =
        cell(column)
          .replace(/^\d+ ?\/ ?|^<none>$/, "")
          .replace(/GB$/, "GiB") || (separator === " " ? "0" : "");
      const parsed = parseLocalizedNumber(amount, {
        min: 0,
        ...numberFormat,
        ...options,
        ...(times < 1 && {whole: true, max: 1e9})
      });
      if ("problem" in parsed) throw new Error(`${place}, column ${names[at]}: ${parsed.problem}`);
      return parsed.value * times;
    };
    return {place, name: cell("name") || place, cell, number};
  };

  let included = dataRows.map(toInventoryRow);
  for (const {column, at, leftOutAt} of columns.values()) {
    const isExcluded = ({cell}: InventoryRow) => leftOutAt.includes(cell(column).toLowerCase());
    const excluded = included.filter(isExcluded);
    if (excluded[0])
      notes.push(
        formatInventoryImportMessage(tables, "left-out", {
          names: listQuotedRowNames(excluded),
          heading: names[at],
          value: excluded[0].cell(column)
        })
      );
    included = included.filter((row) => !isExcluded(row));
  }

  if (!included.length) throw new Error(formatInventoryImportMessage(tables, "empty"));
  return {rows: included, notes, has: (column: string) => columns.has(column)};
}

/** Returns the name of each row in quotation marks, for use in a message. */
export const listQuotedRowNames = (rows: readonly {readonly name: string}[]): string[] =>
  rows.map(({name}) => quoteForMessage(name));
