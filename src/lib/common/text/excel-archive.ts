// Unzips an Excel file within the size limits, and rewrites its XML so that the XLSX library loses no information.

import {strFromU8, strToU8, type UnzipFileInfo, unzipSync, zipSync} from "fflate";
import readSheets, {type Sheet} from "read-excel-file/universal";
import {MAX_TABLE_CELLS} from "./delimited.js";
import {appendCurrencyToNumericCells, listCurrencyByCellStyle} from "./excel-currencies.js";
import {listStruckStyles} from "./excel-styles.js";
import {findFileTooLargeError} from "./files.js";
import {getErrorMessage} from "./parse.js";
import type {TableParseOptions} from "./tables.js";

/** Returns the path of a sheet of which only the first rows were loaded. */
export const findTruncatedPath = ({data}: Sheet): string | undefined =>
  String(data.at(-1)?.[0]).split(TRUNCATION_MARKER)[1];

type ExcelParts = Readonly<Record<string, Uint8Array>>;

const isXmlFile = ({name}: {readonly name: string}) => /\.(?:xml|rels)$/.test(name);

/** The number of leading bytes of each sheet's XML that are searched for the header. */
const SHEET_PREVIEW_BYTES = 200_000;
/** The limit on the combined size of the sheets that are searched. Only one is in memory at a time. */
const MAX_SEARCHED_BYTES = 1_000_000_000;
/**
 * Marks a worksheet of which only the first rows were loaded. An extra last row holds this marker and the sheet's path
 * in the archive, so that the whole sheet can be loaded if needed.
 */
const TRUNCATION_MARKER = "\ue000truncated:";

/**
 * Unzips the XML files of an Excel file, with only the first rows of each sheet. It checks their size first, because a
 * small archive can expand enormously. A sheet that exceeds the file size limit has no rows but its marker.
 */
export function unzipExcelFile(bytes: Uint8Array): {files: ExcelParts; sheetSizes: ReadonlyMap<string, number>} {
  const sheetSizes = new Map<string, number>();
  let retainedBytes = 0;
  let searchedBytes = 0;
  unzipFiles(bytes, ({name, originalSize}) => {
    if (isSheet(name)) sheetSizes.set(name, originalSize);
    if (isSheet(name) && !findFileTooLargeError(originalSize)) searchedBytes += originalSize;
    if (isXmlFile({name})) retainedBytes += isSheet(name) ? Math.min(originalSize, SHEET_PREVIEW_BYTES) : originalSize;
    return false;
  });
  rejectOversize(retainedBytes);
  rejectOversize(searchedBytes, MAX_SEARCHED_BYTES);

  const files = unzipFiles(bytes, (file) => isXmlFile(file) && (sheetSizes.get(file.name) ?? 0) <= SHEET_PREVIEW_BYTES);
  for (const [path, size] of sheetSizes) {
    if (size <= SHEET_PREVIEW_BYTES) continue;
    const sheet = findFileTooLargeError(size) ? undefined : unzipFiles(bytes, ({name}) => name === path)[path];
    files[path] = strToU8(truncateSheet(sheet ?? new Uint8Array(), path));
  }
  return {files, sheetSizes};
}

function truncateSheet(file: Uint8Array, path: string): string {
  const start = strFromU8(file.subarray(0, SHEET_PREVIEW_BYTES)).replace(/<(?:\w+:)?dimension\b[^>]*\/>/, "");
  const [rows = "<worksheet><sheetData>", prefix = ""] = /^.*<\/((?:\w+:)?)row>/s.exec(start) ?? [];
  const end = `<row><c t="str"><v>${TRUNCATION_MARKER}${path}</v></c></row></sheetData></worksheet>`;
  return rows + end.replace(/<\/?/g, `$&${prefix}`);
}

export function unzipFiles(bytes: Uint8Array, filter: (file: UnzipFileInfo) => boolean): Record<string, Uint8Array> {
  try {
    return unzipSync(bytes, {filter});
  } catch {
    throw new Error("is a damaged or incomplete Excel file. Save it again in Excel");
  }
}

export function rejectOversize(bytes: number, maxBytes?: number): void {
  const problem = findFileTooLargeError(bytes, maxBytes);
  if (problem)
    throw new Error(`is an Excel file whose uncompressed size ${problem}. Save the sheet that you need as CSV`);
}

/**
 * Reads the cells of all sheets. The files are rezipped uncompressed, so that the XLSX library starts no Web Worker.
 */
export async function readAllSheets(files: ExcelParts, {keepsDollarSigns}: TableParseOptions): Promise<Sheet[]> {
  const styles = strFromU8(files["xl/styles.xml"] ?? new Uint8Array());
  const currencies = listCurrencyByCellStyle(styles, keepsDollarSigns);
  const struckStyles = listStruckStyles(styles);
  const preprocess = (name: string, file: Uint8Array) =>
    isSheet(name)
      ? strToU8(appendCurrencyToNumericCells(normalizeSheetXml(file, struckStyles), currencies))
      : name === WORKBOOK_XML_PATH
        ? moveHiddenSheetsLast(file)
        : file;
  const entries = Object.entries(files).map(([name, file]) => [name, preprocess(name, file)] as const);
  try {
    return await readSheets(zipSync(Object.fromEntries(entries), {level: 0}).buffer as ArrayBuffer);
  } catch (error) {
    throw new Error(`is an Excel file that cannot be read: ${getErrorMessage(error)}`);
  }
}

export const WORKBOOK_XML_PATH = "xl/workbook.xml";

/** Returns the tags of an Excel file's hidden sheets. */
export const listHiddenSheets = (xml: string): string[] =>
  xml.match(/<(?:\w+:)?sheet\b[^>]*\bstate="(?:h|veryH)idden"[^>]*\/>/g) ?? [];

const XML_ENTITIES: Readonly<Record<string, string>> = {amp: "&", lt: "<", gt: ">", quot: '"', apos: "'"};

export const readSheetName = (tag: string): string =>
  (/\bname="([^"]*)"/.exec(tag)?.[1] ?? "").replace(/&(\w+);/g, (entity, name) => XML_ENTITIES[name] ?? entity);

/** Moves hidden sheets to the end of the sheet list, so that a visible sheet wins if two sheets match. */
function moveHiddenSheetsLast(file: Uint8Array): Uint8Array {
  const xml = strFromU8(file);
  const hidden = listHiddenSheets(xml);
  const visible = hidden.reduce((text, sheet) => text.replace(sheet, ""), xml);
  return strToU8(visible.replace(/<\/(?:\w+:)?sheets>/, (end) => hidden.join("") + end));
}

const isSheet = (name: string) => /\/worksheets\/[^/]+\.xml$/.test(name);
const UNCALCULATED_FORMULA_TEXT = "uncalculated formula: open and save the file in Excel";
/** The text that is appended to each hidden row as an extra cell, so that the row can be recognized after parsing. */
const HIDDEN_ROW_MARKER = "\ue000hidden";
const STRUCK_ROW_MARKER = "\ue000struck";
export const ROW_MARKERS = new Map<unknown, string>([
  [HIDDEN_ROW_MARKER, "hidden"],
  [STRUCK_ROW_MARKER, "struck-out"]
]);

/**
 * Rewrites a sheet's XML so that the XLSX library loses no information. It adds the cell references that some programs
 * omit, and marks the rows that are hidden or start with a struck-out cell. It also converts errors such as #REF! and uncalculated formulas to text, because they
 * would otherwise be read as empty cells.
 *
 * @throws Error if a stray cell makes the sheet too large to hold in memory
 */
function normalizeSheetXml(file: Uint8Array, struckStyles: ReadonlySet<number>): string {
  let row = 0;
  let column = 0;
  let rows = 0;
  let columns = 0;
  let marker = "";

  const rewriteTag = (tag: string, closingSlash: string, prefix: string, name: string, attributes: string) => {
    const formatCellTag = (index: number, rest: string) =>
      `<${prefix}c r="${formatColumnLetters(index)}${row}"${rest}>`;
    if (closingSlash && marker && name === "row" && rows === row)
      return `${formatCellTag(column + 1, ' t="str"')}<${prefix}v>${marker}</${prefix}v></${prefix}c>${tag}`;
    if (closingSlash) return tag;

    const [, letters = "", number] = /\sr="([A-Z]*)(\d+)"/.exec(attributes) ?? [];
    if (name === "row") {
      row = Number(number ?? row + 1);
      column = 0;
      marker = /\shidden="(?:1|true)"/.test(attributes) ? HIDDEN_ROW_MARKER : "";
      return tag;
    }

    row = Number(number ?? row);
    column = parseColumnLetters(letters) || column + 1;
    const isEmptyCell = attributes.endsWith("/");
    if (!isEmptyCell) {
      const isFirst = rows < row && struckStyles.size > 0;
      if (isFirst && struckStyles.has(Number(/\ss="(\d+)"/.exec(attributes)?.[1]))) marker ||= STRUCK_ROW_MARKER;
      rows = Math.max(rows, row);
      columns = Math.max(columns, column);
    }
    return number ? tag : formatCellTag(column, attributes);
  };

  const xml = strFromU8(file).replace(/<(\/?)((?:\w+:)?)(row|c)\b([^>]*)>/g, rewriteTag);
  if (rows * columns > MAX_TABLE_CELLS)
    throw new Error(
      `has a sheet that is too large (${rows} rows by ${columns} columns). Delete stray cells outside the table`
    );

  return xml
    .replace(/(<(?:\w+:)?c\b[^>]*\bt=")e"/g, '$1str"')
    .replace(
      /<c\b(?![^>]*\bt=")([^>]*)><f\b(?:[^>]*\/>|[^>]*>[^<]*<\/f>)(?:<v ?\/>|<v><\/v>)?<\/c>/g,
      `<c$1 t="str"><v>${UNCALCULATED_FORMULA_TEXT}</v></c>`
    );
}

const parseColumnLetters = (letters: string) =>
  [...letters].reduce((sum, letter) => 26 * sum + letter.charCodeAt(0) - 64, 0);
const formatColumnLetters = (column: number): string =>
  column ? formatColumnLetters(Math.floor((column - 1) / 26)) + String.fromCharCode(65 + ((column - 1) % 26)) : "";

export function uses1904DateSystem(files: ExcelParts): boolean {
  const book = files[WORKBOOK_XML_PATH];
  return book !== undefined && /\bdate1904="(?:1|true)"/.test(strFromU8(book));
}
