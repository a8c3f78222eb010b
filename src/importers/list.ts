// Reads the lists that users export from other tools: cluster lists, host lists and vendor quotes. It maps their
// columns to fields, and skips total rows and rows that should not count.

import {group} from "d3-array";
import {isKubectlTopOutput} from "../lib/common/text/kubectl-top.js";
import type {MessageParams} from "../lib/common/text/message-template.js";
import {type NumberParseOptions, parseLocalizedNumber} from "../lib/common/text/numbers.js";
import {quoteForMessage} from "../lib/common/text/parse.js";
import {detectNumberFormat, removeTotalRows, type TableParseOptions} from "../lib/common/text/tables.js";
import {formatMessage} from "../lib/inputs/catalog/messages.js";
import type {MessageId} from "../lib/inputs/catalog/names.js";
import type {OperationsTables} from "../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {
  type ColumnToFieldMapping,
  createHeadingToFieldMapper,
  type HeaderRowFieldMapping,
  normalizeColumnHeading,
  toStandardUnitFieldId
} from "./column-mapping.js";
import {
  type FieldIdByColumnHeading,
  IGNORE_COLUMN,
  type InventoryFileKind,
  inventoryFieldsByFileKind
} from "./fields.js";
import {stripCurrencyCodesAndSymbols} from "./quote-currency.js";
import {
  MAX_IMPORTED_LIST_ROWS,
  parseRawImportedTable,
  type RawImportedTable,
  type RawImportedTableRow
} from "./source.js";
import type {InventoryToolOutputFormat} from "./tool-formats.js";

/**
 * The lookup tables for importing cluster lists, host lists and vendor quotes, such as known column headings. They come
 * from data/lists, and are loaded only when the user imports a file.
 */
export type InventoryImportLookupTables = Pick<OperationsTables, "headings" | "quoted" | "listSentences">;

export interface InventoryImportOptions {
  /** The user's corrections to the detected column mapping. */
  readonly columns?: FieldIdByColumnHeading | undefined;
  /** Whether the scenario's regions take precedence over those in a cluster list. */
  readonly keepsRegions?: boolean;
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
  readonly layout?: DetectedFormatAndColumnMapping;
}

/** One data row of an imported table. */
export interface ParsedInventoryRow extends RawImportedTableRow {
  readonly name: string;
  /** Returns a field's text, or "" if the table has no such column. */
  readonly cell: (field: string) => string;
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

/** Formats a note or error about an imported cluster list, host list or vendor quote, given its message ID. */
export const formatInventoryImportMessage = (
  {listSentences}: InventoryImportLookupTables,
  id: MessageId,
  params?: MessageParams
): string => formatMessage({sentences: listSentences}, id, params);

/**
 * Returns the options for parsing a cluster list, host list or vendor quote: the row limit, and a test that recognizes
 * the header row by its required columns.
 */
export function buildInventoryParseOptions(
  list: InventoryFileKind,
  tables: InventoryImportLookupTables,
  {columns}: InventoryImportOptions = {}
): TableParseOptions {
  const mapColumns = createHeadingToFieldMapper(list, tables.headings, columns);
  return {
    columns: formatInventoryImportMessage(tables, `columns/${list}`),
    isHeader: (names) => mapColumns(names).hasRequiredFields,
    maxRows: MAX_IMPORTED_LIST_ROWS + 1
  };
}

export interface RawTableWithColumnMapping extends HeaderRowFieldMapping {
  readonly source: RawImportedTable;
  readonly layout: DetectedFormatAndColumnMapping;
}

/**
 * Reads an imported table, detects its format (such as CSV or kubectl output), and maps its columns to fields. Required
 * columns may be missing, so that the user can still map them. Throws if the text is malformed.
 */
export function detectInventoryFormatAndColumns(
  text: string,
  list: InventoryFileKind,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): RawTableWithColumnMapping {
  const mapColumns = createHeadingToFieldMapper(list, tables.headings, options.columns);
  return mapInventoryColumns(parseRawImportedTable(text, list, mapColumns), mapColumns);
}

export function mapInventoryColumns(
  source: RawImportedTable,
  mapColumns: (cells: readonly string[]) => HeaderRowFieldMapping
): RawTableWithColumnMapping {
  const header = mapColumns(source.headings);
  const format = header.tool ? `${header.tool.name} (${source.syntax})` : source.syntax;
  const columns = header.columns.map((column) => ({...column, example: source.rows[0]?.cells[column.index] ?? ""}));
  return {...header, source, layout: {format, columns}};
}

/**
 * Parses an imported cluster list, host list or vendor quote into rows. It skips total rows and the rows that
 * data/lists/headings.csv excludes, such as disconnected hosts, and reports them in `notes`.
 *
 * @throws Error if the table is invalid. The caller should prefix the message with the file name.
 */
export function parseInventoryTable(
  text: string,
  list: InventoryFileKind,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions = {}
): ParsedInventoryTable {
  if (isKubectlTopOutput(text)) throw new Error(formatInventoryImportMessage(tables, "kubectl-top"));
  const inventory = detectInventoryFormatAndColumns(text, list, tables, options);
  if (!inventory.hasRequiredFields) throw new Error(describeMissingColumns(inventory, list, tables));
  return readInventoryRows(inventory, list, tables);
}

/** Reads the rows of a table whose columns are mapped. Throws if none is usable. */
export function readInventoryRows(
  inventory: RawTableWithColumnMapping,
  list: InventoryFileKind,
  tables: InventoryImportLookupTables
): ParsedInventoryTable {
  const {source, layout, tool} = inventory;
  const notes = [...source.notes, ...checkCompetingColumns(inventory, list, tables)];

  const mapped = inventory.columns.filter(({field}) => field !== IGNORE_COLUMN);
  const columns = new Map(mapped.map((column) => [toStandardUnitFieldId(list, column.field), column]));
  const numberIndexes = mapped.flatMap(({field, index}) => (inventoryFieldsByFileKind[list][field]?.type ? [] : index));
  const nameColumn = columns.get("name") ?? columns.get("nodePool");
  const {dataRows, notes: totalNotes} = removeTotalRows(source.rows, nameColumn?.index ?? 0, numberIndexes);
  const parseCell = createNumberParser(inventory, list, numberIndexes);

  let rows = dataRows.map((row): ParsedInventoryRow => {
    const cell = (field: string) => row.cells[columns.get(field)?.index ?? -1] ?? "";
    const number = (field: string, constraints: NumberParseOptions) => {
      const column = columns.get(field);
      return column && parseCell(row, column, constraints);
    };
    const numberIn = (column: ColumnToFieldMapping, constraints: NumberParseOptions) =>
      parseCell(row, column, constraints);
    return {...row, name: cell("name") || row.place, cell, number, numberIn};
  });

  notes.push(...totalNotes);
  for (const column of mapped.filter(({field}) => inventoryFieldsByFileKind[list][field]?.type === "filter")) {
    const filtered = filterRows(rows, column, tables);
    rows = filtered.rows;
    notes.push(...filtered.notes);
  }
  if (!rows.length) throw new Error([formatInventoryImportMessage(tables, "empty"), ...notes].join("; "));

  const getHeading = (field: string) => columns.get(field)?.heading ?? "";
  return {rows, notes, has: (field) => columns.has(field), getHeading, layout, tool, source};
}

function describeMissingColumns(
  {tool, columns, source}: RawTableWithColumnMapping,
  list: InventoryFileKind,
  tables: InventoryImportLookupTables
): string {
  if (!columns.length)
    return formatInventoryImportMessage(tables, source.separator ? "nothing" : "no-records", {syntax: source.syntax});
  if (tool?.commandWithCounts)
    return formatInventoryImportMessage(tables, "no-counts", {tool: tool.name, command: tool.commandWithCounts});
  return formatInventoryImportMessage(tables, `unnamed/${list}`, {
    columns: formatInventoryImportMessage(tables, `columns/${list}`),
    got: quoteForMessage(columns.map(({heading}) => heading.replace(/\s+/g, " ")).join(", "), 200)
  });
}

/**
 * Returns a note for each column that is ignored because another column, with different values, matches the same field
 * better. Throws if the two columns match equally well.
 */
function checkCompetingColumns(
  {columns, source}: RawTableWithColumnMapping,
  list: InventoryFileKind,
  tables: InventoryImportLookupTables
): string[] {
  return columns.flatMap(({heading, index, supersededBy: used}) => {
    if (!used || source.rows.every(({cells}) => cells[index] === cells[used.index])) return [];
    const field = columns.find((column) => column.index === used.index)?.field ?? "";
    const params = {used: used.heading, other: heading, field};
    if (used.isTie) throw new Error(formatInventoryImportMessage(tables, "tied-columns", params));
    return inventoryFieldsByFileKind[list][field]?.type
      ? []
      : formatInventoryImportMessage(tables, "competing-columns", params);
  });
}

const MEMORY_UNIT = /(?<=[\d\s])([KMGT])i?B?$/i;

/**
 * Creates a parser for the numeric cells of an imported table. It infers the decimal separator from the columns at
 * `numberIndexes`, and converts memory sizes to GiB.
 */
function createNumberParser(
  {source, tool}: RawTableWithColumnMapping,
  list: InventoryFileKind,
  numberIndexes: readonly number[]
) {
  const numbers = source.rows.flatMap(({cells}) => numberIndexes.map((index) => cells[index] ?? ""));
  const numberFormat = detectNumberFormat(numbers, source.separator || ",");
  const omitsZero = tool?.omitsZero || source.separator === " ";

  return (
    {place, cells}: RawImportedTableRow,
    {heading, index, field}: ColumnToFieldMapping,
    constraints: NumberParseOptions
  ) => {
    const createError = (problem: string) => new Error(`${place}, column ${heading}: ${problem}`);
    let text = cells[index] ?? "";
    if (list === "quote") text = stripCurrencyCodesAndSymbols(text).replace(/^\((.*)\)$/, "-$1");
    // "2/3" machines means that three are desired. CLIs print zero as an empty cell or "<none>".
    if (list === "classes") text = text.replace(/^\d+ ?\/ ?|^<none>$/i, "") || (omitsZero ? "0" : "");
    if (/^[\d.,]+\w? ?\/ ?\d/.test(text))
      throw createError(`${quoteForMessage(text)} is ambiguous. Enter a single number`);

    // A unit in the cell takes precedence over the column's unit.
    const {unitGiB} = inventoryFieldsByFileKind[list][field] ?? {};
    const prefix = unitGiB && MEMORY_UNIT.exec(text)?.[1]?.toUpperCase();
    const scale = prefix ? 1024 ** ("KMGT".indexOf(prefix) - 2) : (unitGiB ?? 1);
    const hasDecimals = tool?.hasDecimalMemory && unitGiB && /^\d+[.,]\d+$/.test(text);
    const parsed = parseLocalizedNumber(prefix ? text.replace(MEMORY_UNIT, "") : text, {
      ...numberFormat,
      ...constraints,
      min: (constraints.min ?? 0) / scale,
      ...(constraints.max && {max: constraints.max / scale}),
      ...(scale < 1 && /^\d{1,3}[.,]\d{3}(?!\d|[.,])/.test(text) && {integer: true}),
      ...(hasDecimals && {decimal: text.includes(",") ? "," : "."})
    });
    if ("problem" in parsed) throw createError(parsed.problem);
    return parsed.value * scale;
  };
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

const MAX_LISTED_NAMES = 20;

/**
 * Returns the quoted names of the first few rows for use in a message, followed by an item such as "3 more" if needed.
 */
export function listQuotedRowNames(rows: readonly {readonly name: string}[]): string[] {
  const names = rows.slice(0, MAX_LISTED_NAMES).map(({name}) => quoteForMessage(name));
  return rows.length > names.length ? [...names, `${rows.length - names.length} more`] : names;
}

/** Describes a list's format, column mapping and ignored columns as lines for the terminal. */
export function describeInventoryFormatAndColumns({format, columns}: DetectedFormatAndColumnMapping): string[] {
  const mapped = columns.flatMap(({heading, field}) => (field === IGNORE_COLUMN ? [] : `${heading}=${field}`));
  const ignored = columns.flatMap(({heading, field}) => (field === IGNORE_COLUMN ? {name: heading} : []));
  return [
    `format: ${format}`,
    `columns: ${mapped.join(", ")} (change with --columns)`,
    ...(ignored.length ? [`ignored columns: ${listQuotedRowNames(ignored).join(", ")}`] : [])
  ];
}
