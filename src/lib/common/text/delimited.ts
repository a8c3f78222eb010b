// Splits CSV and similar text into rows, using memory in proportion to the nonempty cells. CSV libraries build every
// empty row and cell, so a 30 MB file of line breaks or commas would need gigabytes.

/** A row of CSV or similar delimited text that has at least one nonempty cell. */
export interface DelimitedRow {
  /** The row number that a spreadsheet shows, starting at 1. Empty rows count. */
  readonly number: number;
  /** The trimmed cells, up to the last nonempty one. A line break inside a cell becomes a space. */
  readonly cells: readonly string[];
  /** The number of cells in the text, including trailing empty ones. */
  readonly width: number;
}

export interface DelimitedTextParseResult {
  readonly rows: readonly DelimitedRow[];
  /** The error message if the text has too many cells. `rows` is then empty. */
  readonly problem?: string;
  /** The row with a quote that is never closed, if its cell swallowed the lines below it. */
  readonly unclosedRow?: number;
}

/** The maximum number of cells in an imported table. Empty rows and empty cells at the end of a row do not count. */
export const MAX_TABLE_CELLS = 5_000_000;

const LINE_FEED = 10;
const CARRIAGE_RETURN = 13;
const QUOTE = 34;

/** Splits delimited text into its nonempty rows. It stops after `maxRows + 1` rows, so callers can detect too many. */
export function splitDelimitedRows(
  text: string,
  separator: string,
  maxRows = Number.POSITIVE_INFINITY
): DelimitedTextParseResult {
  const separatorCode = separator.charCodeAt(0);
  const rows: DelimitedRow[] = [];
  let storedCells = 0;
  let cells: string[] = [];
  let number = 1;
  let width = 0;
  let unclosedRow: number | undefined;

  for (let start = 0; start <= text.length && rows.length <= maxRows;) {
    const isQuoted = text.charCodeAt(start) === QUOTE;
    const end = isQuoted ? findQuotedCellEnd(text, start) : findUnquotedCellEnd(text, start, separatorCode);
    const cell = end === start ? "" : readCellText(text, start, end, isQuoted);
    width++;
    if (end > text.length && /[\r\n]/.test(text.slice(start).trimEnd())) unclosedRow = number;

    if (cell) {
      if (storedCells + width > MAX_TABLE_CELLS) return {rows: [], problem: formatCellLimitError(number)};
      while (cells.length < width - 1) cells.push("");
      cells.push(cell);
    }

    const next = text.charCodeAt(end);
    start = end + (next === CARRIAGE_RETURN && text.charCodeAt(end + 1) === LINE_FEED ? 2 : 1);
    const isRowEnd = end >= text.length || next === LINE_FEED || next === CARRIAGE_RETURN;
    if (!isRowEnd) continue;

    if (cells.length) {
      rows.push({number, cells, width});
      storedCells += cells.length;
      cells = [];
    }
    number++;
    width = 0;
  }
  return unclosedRow ? {rows, unclosedRow} : {rows};
}

function findUnquotedCellEnd(text: string, start: number, separatorCode: number): number {
  for (let index = start; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code === separatorCode || code === LINE_FEED || code === CARRIAGE_RETURN) return index;
  }
  return text.length;
}

/** Returns the index after the closing quote of a quoted CSV cell. An unclosed quote runs to the end of the text. */
function findQuotedCellEnd(text: string, start: number): number {
  let quote = text.indexOf('"', start + 1);
  while (quote >= 0 && text.charCodeAt(quote + 1) === QUOTE) quote = text.indexOf('"', quote + 2);
  return (quote < 0 ? text.length : quote) + 1;
}

function readCellText(text: string, start: number, end: number, isQuoted: boolean): string {
  if (!isQuoted) return text.slice(start, end).trim();
  const unquoted = text.slice(start + 1, end - 1).replaceAll('""', '"');
  return unquoted.trim().replace(/\s+/g, (space) => (space.includes("\n") ? " " : space));
}

function formatCellLimitError(row: number): string {
  const limit = MAX_TABLE_CELLS.toLocaleString("en-US");
  return `row ${row}: the table exceeds ${limit} cells. Delete unused columns and stray cells`;
}
