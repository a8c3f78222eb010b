// Combines the sheets of an Excel file that have the same header into one table.

import type {DecodedSheet, DecodedTableText} from "../../lib/common/text/files.js";
import {describeSheets, findSheet} from "../../lib/common/text/sheets.js";
import {createHeadingToFieldMapper, normalizeColumnHeading} from "./column-mapping.js";
import type {InventoryFileKind} from "./fields.js";
import type {InventoryImportOptions} from "./list.js";
import type {InventoryImportLookupTables} from "./messages.js";
import type {ListSource, RawImportedTable} from "./raw-table.js";
import {parseRawImportedTable} from "./source.js";

/** The heading of the column that holds each row's sheet. */
export const SHEET_HEADING = "Sheet";

export interface SheetTable {
  readonly sheet: DecodedSheet;
  readonly table: RawImportedTable;
}

/** Gives each heading a key. A repeated heading is numbered, and an empty one has its position. */
function listKeys({headings}: RawImportedTable): string[] {
  const keys = headings.map(normalizeColumnHeading);
  return keys.map((key, index) => `${key}:${keys.slice(0, index).filter((other) => other === key).length}`);
}

/** Returns a text that tables share if they have the same headings in any order. */
export const identifyHeader = ({headings}: RawImportedTable): string =>
  headings.map(normalizeColumnHeading).filter(Boolean).sort().join();

/** Returns the rows of some sheets below all of their headings, with the sheet's name in a last column. */
export function stackSheets(sheets: readonly SheetTable[]): RawImportedTable {
  const headings = new Map(
    sheets.flatMap(({table}) => listKeys(table).map((key, index) => [key, table.headings[index] ?? ""] as const))
  );
  const rows = sheets.flatMap(({sheet: {name}, table}) => {
    const own = listKeys(table);
    const indexes = Array.from(headings.keys(), (key) => own.indexOf(key));
    return table.rows.map((row) => ({
      ...row,
      place: `${row.place} of ${JSON.stringify(name)}`,
      sheet: name,
      cells: [...indexes.map((index) => row.cells[index] ?? ""), name]
    }));
  });
  const collect = (key: "notes" | "omissions") =>
    sheets.flatMap(({sheet, table}) => table[key]?.map((note) => `${sheet.name}: ${note}`) ?? []);
  return {
    ...(sheets[0] as SheetTable).table,
    headings: [...headings.values(), SHEET_HEADING],
    rows,
    notes: collect("notes"),
    omissions: collect("omissions")
  };
}

/** @throws Error if the sheet was not loaded */
export function getSheetText({name, text}: DecodedSheet): string {
  if (text === undefined) throw new Error(`has a sheet ${JSON.stringify(name)} that is too large. Save it as CSV`);
  return text;
}

export interface SelectedSheets {
  readonly source: ListSource;
  readonly notes: readonly string[];
  /** The names of the sheets that are read. */
  readonly sheets: readonly string[];
}

/**
 * Returns the table of a file of hosts, VM sizes or milestones. Hosts are on all sheets with the same header. Several
 * sheets of sizes or milestones are alternatives, unless the user chooses them together.
 */
export function selectSheets(
  {text, notes, sheets}: DecodedTableText,
  list: InventoryFileKind,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): SelectedSheets {
  if (!sheets) return {source: text, notes, sheets: []};
  const mapColumns = createHeadingToFieldMapper(list, tables.headings, options.columns);
  const read = (sheet: DecodedSheet) => ({sheet, table: parseRawImportedTable(getSheetText(sheet), list, mapColumns)});

  const main = sheets.find(({status}) => status === "likeliest") as DecodedSheet;
  const header = identifyHeader(read(main).table);
  const continuesList = (sheet: DecodedSheet) => {
    if (list !== "ownHosts" || sheet.isHidden || !sheet.text || sheet.text === main.text) return false;
    try {
      return identifyHeader(read(sheet).table) === header;
    } catch {
      return false; // It is named among the sheets that were not read.
    }
  };

  const chosen = options.sheets?.map((name) => findSheet(sheets, name));
  const used = sheets.filter((sheet) => chosen?.includes(sheet) ?? (sheet === main || continuesList(sheet)));
  return {
    source: used.length > 1 ? stackSheets(used.map(read)) : getSheetText(used[0] ?? main),
    notes: describeSheets(sheets, used),
    sheets: used.map(({name}) => name)
  };
}
