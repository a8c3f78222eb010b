// Reads tables that users paste or upload: it detects the separator, finds the header and removes total rows.

import {
  alignTabPaddedCellsToHeadings,
  convertSpaceAlignedTableToTsv,
  findLongLineError,
  findSpaceAlignedHeadings,
  isTableBorderLine
} from "./aligned-tables.js";
import {type DelimitedRow, splitDelimitedRows} from "./delimited.js";
import {detectDecimalSeparator, type NumberParseOptions} from "./numbers.js";
import {joinWrappedRows} from "./wrapped-rows.js";

/** Describes the columns that an imported table must have, and how many rows to read. */
export interface TableParseOptions {
  /** The required columns as a phrase for error messages, such as "date and clusters". */
  readonly columns: string;
  /** Returns whether a row is the header. The cells have been normalized to lowercase names with underscores. */
  readonly isHeader: (names: readonly string[]) => boolean;
  /** Counts the known headings in a row. If no sheet of an Excel file has the header, the sheet with the most is read. */
  readonly countKnownHeadings?: (names: readonly string[]) => number;
  /** Returns whether a row could head a table without the required columns, so that its sheet is loaded in full. */
  readonly mayBeHeader?: (names: readonly string[]) => boolean;
  /** Returns the index of the date column in a header, if the table has one. */
  readonly findDateColumn?: (names: readonly string[]) => number | undefined;
  /** Returns how to add another sheet's columns to the table, given both headers, or `undefined` if it has none to add. */
  readonly findJoin?: (names: readonly string[], otherNames: readonly string[]) => SheetJoin | undefined;
  /** The sheets that the user chose. */
  readonly sheets?: readonly string[] | undefined;
  /** The encoding that the user chose for text that is not Unicode. */
  readonly encoding?: string | undefined;
  /** Whether an Excel file's numbers that are formatted as dollars get a dollar sign, as those in other currencies do. */
  readonly keepsDollarSigns?: boolean;
  /** Whether the caller accounts for an Excel file's struck-out rows, so that they need no note. */
  readonly readsStruckRows?: boolean;
  /**
   * The maximum number of rows to read. Set it above the limit on data rows, to leave room for rows such as "Total".
   */
  readonly maxRows?: number;
}

/** The column indexes by which the rows of two sheets are matched, and those of the other sheet's columns to add. */
export interface SheetJoin {
  readonly key: number;
  readonly otherKey: number;
  readonly columns: readonly number[];
}

/** A data row of an imported table. */
export interface ImportedTableRow {
  /** The row's location for error messages, such as "row 3". */
  readonly place: string;
  readonly cells: readonly string[];
}

/** Matches a first line such as "sep=;", which tells spreadsheets the separator and which they do not display. */
const SEPARATOR_LINE = /^\ufeff?"?sep=([;,|\t])"?\r?(?:\n|$)/i;
/** Matches the Markdown code fences and ANSI color codes that come along when a table is copied. */
const COPY_ARTIFACTS = /^```.*$|\p{Cc}\[[\d;]*m/gmu;

/** A table that has been split into rows and cells. */
export interface ParsedTextTable {
  /** Every nonempty row, including the header. Reading stops one row after the row limit. */
  readonly rows: readonly DelimitedRow[];
  /** The row that names the columns, or `undefined` if there is none. */
  readonly header: DelimitedRow | undefined;
  /** The nonempty rows below the header. */
  readonly bodyRows: readonly (ImportedTableRow & DelimitedRow)[];
  readonly separator: string;
  /** The number of wrapped lines that were joined with the row above. */
  readonly joinedLines: number;
  /** Whether reading stopped at the row limit. */
  readonly isTruncated: boolean;
  /** The error message if the table cannot be read completely. */
  readonly problem: string | undefined;
}

/** Splits delimited, bordered or space-aligned text into rows, detecting the separator and the header row. */
export function readTextTable(
  text: string,
  {isHeader, maxRows}: Pick<TableParseOptions, "isHeader" | "maxRows">
): ParsedTextTable {
  const [separatorLine = "", declaredSeparator] = SEPARATOR_LINE.exec(text) ?? [];
  const plainText = text
    .slice(separatorLine.length)
    .replace(/^\ufeff/, "")
    .replace(COPY_ARTIFACTS, "")
    .replace(/[│┃║]/g, "|")
    // Jira and Confluence double the bars of a header.
    .replace(/^\|\|[^|\n].*\|\|[ \r]*$/m, (header) => header.replaceAll("||", "|"));
  const {text: table, joinedLines} = joinWrappedRows(plainText);

  // Detect the separator from the header if possible, because the first line may be a title that has none.
  const lines = table.split(/\r\n?|\n/, MAX_HEADER_SEARCH_LINES).map((line) => line.slice(0, MAX_HEADER_LENGTH));
  const isHeaderRow = (cells: readonly string[]) => isHeader(cells.map(normalizeColumnName));
  const delimitedHeader = lines.find((line) => isHeaderRow(line.split(/[;,|\t]+/)));
  let alignedHeader: ReturnType<typeof findSpaceAlignedHeadings>;
  if (delimitedHeader === undefined)
    for (const [index, line] of lines.entries())
      alignedHeader ??= findSpaceAlignedHeadings(line, lines[index + 1] ?? "", isHeaderRow);
  const separator = alignedHeader
    ? " "
    : (declaredSeparator ?? detectSeparator(delimitedHeader ?? lines.find((line) => line.trim()) ?? ""));

  const {rows, problem, unclosedRow} = alignedHeader
    ? splitDelimitedRows(convertSpaceAlignedTableToTsv(table, alignedHeader, maxRows), "\t", maxRows)
    : splitDelimitedRows(table, separator, maxRows);
  const headerIndex = rows.findIndex(({cells}) => isHeaderRow(cells));
  const header = rows[headerIndex];
  const dataRows = rows.slice(headerIndex + 1).filter(({cells}) => !isTableBorderLine(cells.join(" ")));
  const alignedRows = header && separator === "\t" ? alignTabPaddedCellsToHeadings(dataRows, header.cells) : dataRows;
  const bodyRows = alignedRows.map((row) => ({...row, place: `row ${row.number}`}));
  return {
    rows,
    header,
    bodyRows,
    separator,
    joinedLines,
    isTruncated: maxRows !== undefined && rows.length > maxRows,
    problem:
      problem ??
      (alignedHeader && findLongLineError(table)) ??
      (header && unclosedRow
        ? `row ${unclosedRow}: a quotation mark is never closed. Close it or remove it`
        : undefined)
  };
}

/** The number of leading lines that are searched for the header when detecting the separator. */
const MAX_HEADER_SEARCH_LINES = 1_000;

/** The number of leading characters in a line that are searched for column names and separators. */
const MAX_HEADER_LENGTH = 10_000;

function detectSeparator(line: string): string {
  if (line.split("|").length > line.split(/[,;\t]/).length) return "|";
  return ["\t", ";"].find((separator) => line.includes(separator)) ?? ",";
}

/** Normalizes a heading for lookup, so that "Memory GiB" becomes "memory_gib". */
export function normalizeColumnName(cell: string): string {
  return cell
    .replace(/^\s*"|"\s*$/g, "")
    .trim()
    .toLowerCase()
    .replace(/[\s-]+/g, "_");
}

/**
 * Infers a table's decimal separator from its cells, and whether a program wrote its numbers. A comma-separated table
 * is assumed to come from a program.
 */
export function detectNumberFormat(
  cells: Iterable<string>,
  separator: string
): Pick<NumberParseOptions, "decimal" | "written"> {
  return {decimal: detectDecimalSeparator(cells), written: separator === "," ? "program" : "typed"};
}
