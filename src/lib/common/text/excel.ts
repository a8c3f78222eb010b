// Converts the sheets of an Excel file to CSV. This module is imported only when a user opens an Excel file.

import {greatest, max} from "d3-array";
import {csvFormatRows} from "d3-dsv";
import {strFromU8} from "fflate";
import type {Sheet} from "read-excel-file/universal";
import {
  findTruncatedPath,
  listHiddenSheets,
  ROW_MARKERS,
  readAllSheets,
  readSheetName,
  rejectOversize,
  unzipExcelFile,
  unzipFiles,
  uses1904DateSystem,
  WORKBOOK_XML_PATH
} from "./excel-archive.js";
import {findSheetLink, joinSheets} from "./excel-join.js";
import {type DecodedSheet, type DecodedTableText, findFileTooLargeError} from "./files.js";
import {truncateErrorMessageList} from "./format.js";
import {describeSheets, findSheet} from "./sheets.js";
import {normalizeColumnName, type TableParseOptions} from "./tables.js";

/**
 * Converts an Excel file to CSV. Its text is that of the chosen sheet, the sheet that has the required columns, or
 * else the likeliest sheet. Row numbers are preserved, and the notes list any hidden rows and the other sheets.
 *
 * @throws Error if no sheet matches or the Excel file cannot be read
 */
export async function convertExcelToCsv(bytes: Uint8Array, spec: TableParseOptions): Promise<DecodedTableText> {
  // Choose the sheets by their first rows, so that large unrelated sheets are never parsed in full.
  const {files, sheetSizes} = unzipExcelFile(bytes);
  const previews = (await readAllSheets(files, spec)).filter(({data}) => data?.length); // Chart sheets have no data.
  const getSize = (preview: Sheet) => sheetSizes.get(findTruncatedPath(preview) ?? "") ?? 0;
  const readable = previews.filter((preview) => !findFileTooLargeError(getSize(preview)));
  const named = previews.map((preview) => ({name: preview.sheet, preview}));
  const chosen = spec.sheets?.map((name) => findSheet(named, name).preview) ?? [];

  let main: Sheet | undefined = chosen[0] ?? readable.find((candidate) => findHeader(candidate, spec));
  if (!main && readable.length !== 1) rejectOversize(Math.max(0, ...sheetSizes.values()));
  main ??= findLikeliestSheet(readable, spec);
  if (!main) {
    const names = previews.map((candidate) => JSON.stringify(candidate.sheet)).join(", ");
    throw new Error(`must have a sheet with the columns ${spec.columns} (sheets found: ${names || "none"})`);
  }

  let loadedBytes = 0;
  const readCompletely = async (start: Sheet) => {
    const path = findTruncatedPath(start);
    loadedBytes += getSize(start);
    rejectOversize(loadedBytes);
    const complete = path ? await readAllSheets({...files, ...unzipFiles(bytes, ({name}) => name === path)}, spec) : [];
    return complete.find((candidate) => candidate.sheet === start.sheet) ?? start;
  };
  const epoch = uses1904DateSystem(files) ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, 30);
  const convert = async (preview: Sheet) => formatSheet(await readCompletely(preview), spec, epoch);

  const table = await convert(main);
  const header = findHeader(main, spec);
  const joined = new Set<Sheet>();
  for (const other of readable.filter((candidate) => candidate !== main)) {
    const link = header && !joined.size && findSheetLink(header, formatSheet(other, spec, epoch).rows, spec);
    if (!link) continue;
    const rows = joinSheets(table.rows, (await convert(other)).rows, link, spec);
    const name = JSON.stringify(other.sheet);
    if (rows) joined.add(other);
    table.rows = rows ?? table.rows;
    table.notes.push(
      rows
        ? `added the usage from the sheet ${name}`
        : `ignored the usage in the sheet ${name}, because it does not list every row exactly once`
    );
  }
  const text = csvFormatRows(table.rows);
  if (previews.length === 1) return {text, notes: table.notes, struckRows: table.struckRows};

  // The importer decides which sheets belong to the list, so it gets each one that could.
  const mayBeList = (preview: Sheet) =>
    listNames(preview).some((names) => spec.isHeader(names) || spec.mayBeHeader?.(names));
  const hiddenNames = new Set(
    listHiddenSheets(strFromU8(files[WORKBOOK_XML_PATH] ?? new Uint8Array())).map(readSheetName)
  );
  const sheets: DecodedSheet[] = [];
  for (const preview of previews) {
    const isWanted = !getSize(preview) || chosen.includes(preview) || (!chosen.length && mayBeList(preview));
    const bytesAfter = getSize(preview) + (isWanted && !chosen.length ? loadedBytes : 0);
    const isOversize = findFileTooLargeError(bytesAfter) !== undefined;
    const converted =
      preview === main ? table : isWanted && (!isOversize || chosen.length) ? await convert(preview) : undefined;
    sheets.push({
      name: preview.sheet,
      text: converted && csvFormatRows(converted.rows),
      notes: converted?.notes ?? [],
      struckRows: converted?.struckRows,
      isHidden: hiddenNames.has(preview.sheet),
      status: preview === main ? "likeliest" : joined.has(preview) ? "joined" : isOversize ? "oversize" : "other"
    });
  }
  const used = sheets.filter(({status}) => status === "likeliest");
  return {text, notes: describeSheets(sheets, used), sheets};
}

/** Returns the cells of a sheet as text, with a note on each hidden or struck-out row. */
function formatSheet(
  sheet: Sheet,
  spec: TableParseOptions,
  epoch: number
): {rows: string[][]; notes: string[]; struckRows: number[]} {
  const header = spec.findDateColumn && findHeader(sheet, spec);
  const dateColumn = spec.findDateColumn && (header ? spec.findDateColumn(header) : 0);
  const rows = sheet.data.map((cells) =>
    cells.map((cell, index) =>
      ROW_MARKERS.has(cell) ? "" : formatSheetCell(index === dateColumn ? convertSerialDate(cell, epoch) : cell)
    )
  );
  const marked = rows.flatMap((cells, index) => {
    const kind = sheet.data[index]?.map((cell) => ROW_MARKERS.get(cell)).find(Boolean);
    return kind && cells.some(Boolean) ? {kind, number: index + 1} : [];
  });
  const struckRows = marked.flatMap(({kind, number}) => (kind === "hidden" ? [] : number));
  const noted = marked.filter(({kind}) => kind === "hidden" || !spec.readsStruckRows);
  const notes = noted.map(({kind, number}) => `included ${kind} row ${number}`);
  return {rows, notes: [...truncateErrorMessageList(notes)], struckRows};
}

const listNames = ({data}: Sheet) =>
  data.map((cells) => cells.map((cell) => normalizeColumnName(formatSheetCell(cell))));

function findHeader(sheet: Sheet, {isHeader}: TableParseOptions): string[] | undefined {
  return listNames(sheet).find(isHeader);
}

/** Returns the sheet with the most known headings in one row, and then the largest, so that its columns can be mapped. */
function findLikeliestSheet(sheets: readonly Sheet[], {countKnownHeadings}: TableParseOptions): Sheet | undefined {
  if (!countKnownHeadings) return sheets.length === 1 ? sheets[0] : undefined;
  const scored = sheets.map((sheet) => ({
    sheet,
    known: max(listNames(sheet), countKnownHeadings) ?? 0,
    cells: sheet.data.flat().length
  }));
  return greatest(scored, (a, b) => a.known - b.known || a.cells - b.cells)?.sheet;
}

type SheetCell = Sheet["data"][number][number] | Date;
const DAY_MS = 86_400_000;
/**
 * A number in a date column must exceed this to be read as an Excel serial date (days since 1900). It falls in 1995.
 */
const MIN_SERIAL_DATE = 35_000;
const MAX_SERIAL_DATE = 110_000;

/** Converts an Excel serial date, which is a date cell without a date format, to a `Date`. Other cells stay as is. */
function convertSerialDate(cell: SheetCell, epoch: number): SheetCell {
  const isSerialDate = typeof cell === "number" && cell > MIN_SERIAL_DATE && cell < MAX_SERIAL_DATE;
  return isSerialDate ? new Date(epoch + Math.floor(cell) * DAY_MS) : cell;
}

/** Formats a cell unambiguously. 43.125 becomes "43.1250", because its period could be a thousands separator. */
function formatSheetCell(cell: SheetCell): string {
  if (cell instanceof Date) return cell.toISOString().slice(0, 10);
  if (typeof cell !== "number") return String(cell ?? "");
  return /^-?\d{1,3}\.\d{3}$/.test(String(cell)) ? `${cell}0` : String(cell);
}
