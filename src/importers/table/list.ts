// Reads the lists that users export from other tools: clusters, hosts, VM sizes, milestones and vendor quotes. It maps
// their columns to fields, and skips total rows and rows that should not count.

import {group} from "d3-array";
import {isKubectlTopOutput} from "../../lib/common/text/kubectl-top.js";
import type {NumberParseOptions} from "../../lib/common/text/numbers.js";
import {quoteForMessage} from "../../lib/common/text/parse.js";
import type {SheetJoin, TableParseOptions} from "../../lib/common/text/tables.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import type {Geography} from "../fleet/geography.js";
import {countFleetHeadings} from "../fleet/headings.js";
import {recallReading} from "../fleet/remembered.js";
import {readAnnotatedCell} from "./annotated-cells.js";
import {createCellParser} from "./cell-numbers.js";
import {inferColumnsFromCells} from "./column-inference.js";
import {
  type ColumnToFieldMapping,
  checkWidth,
  countMappedColumns,
  createHeadingToFieldMapper,
  type HeaderRowFieldMapping,
  type MappedTable,
  normalizeColumnHeading,
  toStandardUnitFieldId
} from "./column-mapping.js";
import {checkCompetingColumns, describeIgnoredColumns, describeMissingColumns} from "./column-messages.js";
import {
  type FieldIdByColumnHeading,
  IGNORE_COLUMN,
  type InventoryFileKind,
  inventoryFieldsByFileKind
} from "./fields.js";
import {
  formatInventoryImportMessage,
  type InventoryImportLookupTables,
  listQuotedRowNames,
  shortenList
} from "./messages.js";
import type {ListSource, RawImportedTable, RawImportedTableRow} from "./raw-table.js";
import {splitRowsByName} from "./row-names.js";
import {MAX_IMPORTED_LIST_ROWS, parseRawImportedTable} from "./source.js";
import type {InventoryToolOutputFormat} from "./tool-formats.js";
import {findDataRows, findNameColumn} from "./total-rows.js";

/** How the user wants a file to be read. For a cluster list, these edit its reading. */
export interface ImportChoices {
  /** The corrections to the detected column mapping. */
  readonly columns?: FieldIdByColumnHeading | undefined;
  /** The rule for the cells of a cluster list that are not plain numbers, by their heading. */
  readonly cells?: Readonly<Record<string, string>> | undefined;
  /** The sheets of an Excel file to read. */
  readonly sheets?: readonly string[] | undefined;
  /** The encoding of a file that is not Unicode. */
  readonly encoding?: string | undefined;
}

export interface InventoryImportOptions extends ImportChoices {
  /** The current ISO date. A cluster list's earlier columns are not offered as targets. */
  readonly today?: string | undefined;
  /** Whether the user reviewed a cluster list's reading, so that the plan remembers it even without an edit. */
  readonly isConfirmed?: boolean;
  /** Looks up the places in a cluster list. Without it, only headings identify regions, and none is located. */
  readonly geography?: Geography | undefined;
  /** Whether a list only resizes a saved plan, whose growth stays. --classes does, as CI jobs need. */
  readonly resizesPlan?: boolean;
  /** Whether the scenario's regions have shares that the user wrote, which replace a cluster list's own split. */
  readonly keepsShares?: boolean;
  /** Whether the scenario's regions take precedence over those in a cluster list. */
  readonly keepsRegions?: boolean;
  /** Whether to leave the control plane type, and the provider and regions of Kubernetes objects, to CLI flags. */
  readonly suggestsFlags?: boolean;
  /**
   * The scenario that the file is imported into. It supplies the exchange rate, and determines whether clusters have
   * control plane machines.
   */
  readonly scenario?: ScenarioInput;
}

/** The detected file format of an imported table and the field that each column maps to, for the user to review. */
export interface DetectedFormatAndColumnMapping {
  readonly format: string;
  readonly columns: readonly (ColumnToFieldMapping & {readonly example: string})[];
}

/** A scenario value that was imported from a file, with notes that tell the user how the file was interpreted. */
export interface InventoryImportResult<T> {
  readonly value: T;
  readonly notes: string[];
  /** The list's totals, such as "4 clusters and 50 machines". */
  readonly totals: string;
  readonly layout: DetectedFormatAndColumnMapping;
}

/** One data row of an imported table. */
export interface ParsedInventoryRow extends RawImportedTableRow {
  readonly name: string;
  /** Returns a field's text, or "" if the table has no such column. */
  readonly cell: (field: string) => string;
  /** Returns the heading of a field's column, or "" if the table has none. */
  readonly getHeading: (field: string) => string;
  /** Parses a field as a number. Returns `undefined` if the table has no such column, and throws if it is invalid. */
  readonly number: (field: string, options: NumberParseOptions) => number | undefined;
  /** Parses the cell in any column as a number, even if the column is ignored. Throws if it is invalid. */
  readonly numberIn: (column: ColumnToFieldMapping, options: NumberParseOptions) => number;
}

/** The data rows of an imported table. */
export interface ParsedInventoryTable {
  readonly rows: ParsedInventoryRow[];
  /** Messages that tell the user which rows and columns were skipped. */
  readonly notes: string[];
  readonly has: (field: string) => boolean;
  /** Returns the heading of a field's column, or "" if the table has none. */
  readonly getHeading: (field: string) => string;
  readonly layout: DetectedFormatAndColumnMapping;
  readonly tool: InventoryToolOutputFormat | undefined;
  readonly source: RawImportedTable;
}

/**
 * Returns the options for parsing a cluster list, host list or vendor quote: the row limit, and a test that recognizes
 * the header row by its required columns.
 */
export function buildInventoryParseOptions(
  list: InventoryFileKind,
  tables: InventoryImportLookupTables,
  {columns, sheets, encoding, scenario}: InventoryImportOptions = {}
): TableParseOptions {
  const mapColumns = createHeadingToFieldMapper(list, tables.headings, columns);
  const findColumn = (names: readonly string[], id: string) =>
    mapColumns(names).columns.find(({field}) => field === id);
  return {
    columns: formatInventoryImportMessage(tables, `columns/${list}`),
    isHeader: (names) => mapColumns(names).hasRequiredFields,
    countKnownHeadings: list === "classes" ? countFleetHeadings : (names) => countMappedColumns(mapColumns(names)),
    maxRows: MAX_IMPORTED_LIST_ROWS + 1,
    sheets,
    encoding: encoding ?? (list === "classes" ? recallReading(scenario).encoding : undefined),
    keepsDollarSigns: list === "vmSizes",
    ...(list === "classes" && {mayBeHeader: (names) => countFleetHeadings(names) > 1, readsStruckRows: true}),
    ...(list === "milestones" && {findDateColumn: (names) => findColumn(names, "date")?.index}),
    ...(list === "ownHosts" && {findJoin: (names, others) => findUsageJoin(mapColumns(names), mapColumns(others))})
  };
}

/** Joins a sheet of usage per host, such as Live Optics exports, to a host list that has no memory usage. */
function findUsageJoin(hosts: HeaderRowFieldMapping, other: HeaderRowFieldMapping): SheetJoin | undefined {
  const isMemoryUsage = ({field}: ColumnToFieldMapping) => /^(?:used|free)/.test(field);
  const name = hosts.columns.find(({field}) => field === "name");
  const [first] = other.columns;
  if (!name || first?.field !== "name" || hosts.columns.some(isMemoryUsage) || !other.columns.some(isMemoryUsage))
    return undefined;

  const isNew = ({field}: ColumnToFieldMapping) => !hosts.columns.some((column) => column.field === field);
  const usage = other.columns.filter((column) => /^(?:used|free|cpu)/.test(column.field) && isNew(column));
  return {key: name.index, otherKey: first.index, columns: usage.map(({index}) => index)};
}

export interface RawTableWithColumnMapping extends MappedTable {
  readonly layout: DetectedFormatAndColumnMapping;
}

/**
 * Reads an imported table, detects its format (such as CSV or kubectl output), and maps its columns to fields. Required
 * columns may be missing, so that the user can still map them. Throws if the text is malformed.
 */
export function detectInventoryFormatAndColumns(
  contents: ListSource,
  list: InventoryFileKind,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): RawTableWithColumnMapping {
  const mapColumns = createHeadingToFieldMapper(list, tables.headings, options.columns);
  const source = typeof contents === "string" ? parseRawImportedTable(contents, list, mapColumns) : contents;
  return mapInventoryColumns(source, list, tables, options);
}

/** Maps a table's columns to fields, by their headings and their cells. */
export function mapInventoryColumns(
  table: RawImportedTable,
  list: InventoryFileKind,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): RawTableWithColumnMapping {
  const source = checkWidth(table);
  const mapColumns = (inferred?: FieldIdByColumnHeading) =>
    createHeadingToFieldMapper(list, tables.headings, options.columns, inferred)(source.headings);
  const byHeading = mapColumns().columns;
  const rows = findDataRows(source, byHeading, list).dataRows;
  return withLayout({...mapColumns(inferColumnsFromCells({...source, rows}, byHeading, list, tables)), source});
}

/** Adds what the user reviews: the format, and an example of each column. */
export function withLayout(table: MappedTable): RawTableWithColumnMapping {
  const {tool, source} = table;
  const format = tool ? `${tool.name} (${source.syntax})` : source.syntax;
  const columns = table.columns.map((column) => ({...column, example: source.rows[0]?.cells[column.index] ?? ""}));
  return {...table, layout: {format, columns}};
}

/**
 * Parses an imported list of hosts, sizes or milestones into rows. It skips total rows and the rows that
 * data/lists/headings.csv excludes, such as disconnected hosts, and reports them in `notes`.
 *
 * @throws Error if the table is invalid. The caller should prefix the message with the file name.
 */
export function parseInventoryTable(
  contents: ListSource,
  list: InventoryFileKind,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions = {}
): ParsedInventoryTable {
  if (typeof contents === "string" && isKubectlTopOutput(contents))
    throw new Error(formatInventoryImportMessage(tables, "kubectl-top"));
  const inventory = detectInventoryFormatAndColumns(contents, list, tables, options);
  if (!inventory.hasRequiredFields || lacksHostSizes(inventory))
    throw new Error(describeMissingColumns(inventory, list, tables));
  return readInventoryRows(inventory, list, tables);
}

/** Returns whether a tool printed its memory column without values, as some OpenStack clients do with a newer API. */
function lacksHostSizes({tool, columns, source}: MappedTable): boolean {
  const memory = tool?.commandWithCounts && columns.find(({field}) => field.startsWith("memory"));
  return memory ? !source.rows.some(({cells}) => /\d/.test(cells[memory.index] ?? "")) : false;
}

/** Reads the rows of a table whose columns are mapped. Throws if none is usable. */
export function readInventoryRows(
  inventory: RawTableWithColumnMapping,
  list: InventoryFileKind,
  tables: InventoryImportLookupTables
): ParsedInventoryTable {
  const {dataRows, notes: totalNotes} = findDataRows(inventory.source, inventory.columns, list);
  const {source, layout, tool} = inventory;
  const notes = [...source.notes, ...checkCompetingColumns(inventory, list, tables)];

  const mapped = inventory.columns.filter(({field}) => field !== IGNORE_COLUMN);
  const columns = new Map(mapped.map((column) => [toStandardUnitFieldId(list, column.field), column]));
  const nameColumn = findNameColumn(mapped);
  const getHeading = (field: string) => columns.get(field)?.heading ?? "";
  const parseCell = createCellParser({...source, rows: dataRows}, inventory, list);

  // A count column says how many hosts a row stands for, whatever its name.
  const named =
    list === "ownHosts" && nameColumn?.field === "name" && !columns.has("hosts")
      ? splitRowsByName(dataRows, nameColumn.index, "hosts", tables)
      : {rows: dataRows, notes: []};

  let rows = named.rows.map((row): ParsedInventoryRow => {
    const cell = (field: string) => row.cells[columns.get(field)?.index ?? -1] ?? "";
    const number = (field: string, constraints: NumberParseOptions) => {
      const column = columns.get(field);
      return column && parseCell(row, column, constraints);
    };
    const numberIn = (column: ColumnToFieldMapping, constraints: NumberParseOptions) =>
      parseCell(row, column, constraints);
    return {...row, name: cell("name") || row.place, cell, getHeading, number, numberIn};
  });

  notes.push(...totalNotes, ...named.notes);
  for (const column of mapped.filter(({field}) => inventoryFieldsByFileKind[list][field]?.type === "filter")) {
    const filtered = filterRows(rows, column, tables);
    rows = filtered.rows;
    notes.push(...filtered.notes);
  }
  if (!rows.length) throw new Error([formatInventoryImportMessage(tables, "empty"), ...notes].join("; "));
  notes.push(...mapped.flatMap((column) => describeAnnotatedCells(rows, column, list, tables)));
  notes.push(...describeIgnoredColumns({...inventory, source: {...source, rows}}, list, tables));

  return {rows, notes, has: (field) => columns.has(field), getHeading, layout, tool, source};
}

/** Returns a note on how a column's cells were read, if any has more than a number. */
export function describeAnnotatedCells(
  rows: readonly RawImportedTableRow[],
  {heading, index, field}: ColumnToFieldMapping,
  list: InventoryFileKind,
  tables: InventoryImportLookupTables
): string[] {
  const readings = [...new Set(rows.map(({cells}) => cells[index] ?? ""))].flatMap((cell) => {
    const number = readAnnotatedCell(cell, field, list);
    return number ? `${quoteForMessage(cell)} as ${number}` : [];
  });
  return readings.length ? [formatInventoryImportMessage(tables, "annotated", {heading, readings})] : [];
}

/**
 * Removes the rows that a filter column excludes, such as hosts whose "ConnectionState" is not connected. Throws if the
 * column has an unknown value.
 */
function filterRows(
  rows: readonly ParsedInventoryRow[],
  {heading, index, field}: ColumnToFieldMapping,
  tables: InventoryImportLookupTables
) {
  const {leftOutAt = [], keptAt = []} = tables.headings.find(({column}) => column === field) ?? {};
  const getValue = ({cells}: ParsedInventoryRow) => cells[index] ?? "";
  const excluded = new Set<string>();
  const notes: string[] = [];

  for (const [value, matching] of group(rows, getValue)) {
    const isAmong = (words: readonly string[]) =>
      words.map(normalizeColumnHeading).includes(normalizeColumnHeading(value));
    if (isAmong(leftOutAt)) {
      excluded.add(value);
      notes.push(
        formatInventoryImportMessage(tables, "left-out", {names: listQuotedRowNames(matching), heading, value})
      );
    } else if (keptAt.length && normalizeColumnHeading(value) && !isAmong(keptAt)) {
      const params = {
        place: matching[0]?.place,
        heading,
        value: quoteForMessage(value),
        kept: keptAt[0],
        skipped: leftOutAt[0]
      };
      throw new Error(formatInventoryImportMessage(tables, "unknown-value", params));
    }
  }
  return {rows: rows.filter((row) => !excluded.has(getValue(row))), notes};
}

const MAX_LISTED_COLUMNS = 40;

/** Describes a list's format, column mapping and ignored columns as lines for the terminal. */
export function describeInventoryFormatAndColumns({
  format,
  columns
}: {
  readonly format: string;
  readonly columns: readonly Pick<ColumnToFieldMapping, "heading" | "field">[];
}): string[] {
  const mapped = columns.flatMap(({heading, field}) => (field === IGNORE_COLUMN ? [] : `${heading}=${field}`));
  const ignored = columns.flatMap(({heading, field}) => (field === IGNORE_COLUMN ? {name: heading} : []));
  return [
    `format: ${format}`,
    `columns: ${shortenList(mapped, MAX_LISTED_COLUMNS).join(", ") || "none"} (change with --columns)`,
    ...(ignored.length ? [`ignored columns: ${shortenList(listQuotedRowNames(ignored)).join(", ")}`] : [])
  ];
}
