// Parses the numeric cells of an imported table, using the rest of the table to tell 1,900 from 1.9.

import {
  detectDecimalSeparator,
  inferDecimalSeparatorFromSizes,
  type NumberParseOptions,
  parseLocalizedNumber
} from "../../lib/common/text/numbers.js";
import {quoteForMessage} from "../../lib/common/text/parse.js";
import {detectNumberFormat} from "../../lib/common/text/tables.js";
import {findCurrencyMentions, stripCurrencyCodesAndSymbols} from "../quotes/quote-currency.js";
import {readAnnotatedCell} from "./annotated-cells.js";
import type {ColumnToFieldMapping, HeaderRowFieldMapping} from "./column-mapping.js";
import {IGNORE_COLUMN, type InventoryFileKind, inventoryFieldsByFileKind} from "./fields.js";
import type {RawImportedTable, RawImportedTableRow} from "./raw-table.js";

/** Parses one cell, with memory in GiB and disk space in TB. Throws an error that names the row and column. */
export type CellParser = (
  row: RawImportedTableRow,
  column: ColumnToFieldMapping,
  constraints: NumberParseOptions
) => number;

/** The error for one invalid cell. */
export class CellError extends Error {
  readonly row: RawImportedTableRow;
  readonly column: Pick<ColumnToFieldMapping, "heading" | "index" | "field">;
  readonly problem: string;

  constructor(row: RawImportedTableRow, column: CellError["column"], problem: string) {
    super(`${row.place}, column ${column.heading}: ${problem}`);
    this.row = row;
    this.column = column;
    this.problem = problem;
  }
}

const MEMORY_UNIT = /(?<=[\d\s])([KMGT])i?B?$/i;
const PART_OF_TOTAL = /^([\d.,]+) ?([KMGT]i?B?)? ?(?:\/|of) ?[\d.,]+ ?([KMGT]i?B?)?$/i;
/** Matches the period after a price, as in "$110/mo". */
const PRICE_PERIOD = /(?<=[\d\s])(?:\/|per |a )\s*(?:hour|hr|h|month|mo|m)\.?$/i;

/** Matches text such as "192.0.2.1", "1.33.2" and "5m", but not "1.048.576". */
const IP_ADDRESS_OR_AGE = /^(?!\d{1,3}(?:\.\d{3})+$)\d+(?:\.\d+){2,}$|^\d+m$/;

/** Returns the size in TB of a disk unit such as "GB", "GiB" or "Bytes". */
const toTB = (unit: string): number =>
  (/i/i.test(unit) ? 1024 : 1000) ** "BKMGT".indexOf(unit.charAt(0).toUpperCase()) / 1e12;

/** Returns a price without its currency and period. Accountants write a negative amount in parentheses. */
const toPlainAmount = (text: string): string =>
  stripCurrencyCodesAndSymbols(text)
    .replace(PRICE_PERIOD, "")
    .replace(/(?<=\d)[.,]-+$/, "")
    .replace(/^\((.*)\)$/, "-$1")
    .trim();

/** Returns whether a cell holds one number, with or without a currency or unit. */
export const isNumericCell = (text: string): boolean =>
  text.length < 40 &&
  /^[-+~≈]? ?\d[\d.,'\s]*(?:\/ ?\d+|%|[KMGT]i?B?)?$/i.test(toPlainAmount(text)) &&
  !IP_ADDRESS_OR_AGE.test(text);

/** Creates the parser for the numeric cells of a table. */
export function createCellParser(
  source: RawImportedTable,
  {columns, tool}: HeaderRowFieldMapping,
  list: InventoryFileKind
): CellParser {
  const fields = inventoryFieldsByFileKind[list];
  const readColumn = (index: number) => source.rows.map(({cells}) => cells[index] ?? "");
  const toNumberText = (text: string) => toPlainAmount(text).replace(MEMORY_UNIT, "");

  // Of the ignored columns, only prices show the number format. Line numbers and versions have periods in any locale.
  const numbers = columns.flatMap(({field, index, supersededBy}) => {
    if (field !== IGNORE_COLUMN) return fields[field]?.type ? [] : readColumn(index);
    if (list !== "quote" && list !== "vmSizes") return [];
    return readColumn(index).filter(
      (cell) => isNumericCell(cell) && (supersededBy || findCurrencyMentions(cell).length)
    );
  });
  const numberFormat = detectNumberFormat(numbers.map(toNumberText), source.separator || ",");
  const omitsZero = tool?.omitsZero || source.separator === " ";

  const marksBySize = new Map<number, NumberParseOptions["decimal"]>();
  const inferMarkBySize = (index: number) => {
    if (!marksBySize.has(index))
      marksBySize.set(index, inferDecimalSeparatorFromSizes(readColumn(index).map(toNumberText)));
    return marksBySize.get(index);
  };

  return (row, column, constraints) => {
    const {cells} = row;
    const {index, field} = column;
    const createError = (problem: string) => new CellError(row, column, problem);
    const cell = readAnnotatedCell(cells[index] ?? "", field, list) ?? cells[index] ?? "";
    const {unitGiB, diskUnit, isPrice} = fields[field] ?? {};
    const isAmount = list === "quote" || isPrice;

    let text = (isAmount ? toPlainAmount(cell) : cell).replace(/^[~≈] ?/, "");
    // "2/3" machines means that three are desired. CLIs print zero as an empty cell or "<none>".
    if (list === "classes") text = text.replace(/^\d+ ?\/ ?|^<none>$/i, "") || (omitsZero ? "0" : "");
    // "480/512 GB" is the used or free part of the total.
    if (unitGiB && !field.startsWith("memory"))
      text = text.replace(PART_OF_TOTAL, (_, part, unit, totalUnit) => `${part} ${unit ?? totalUnit ?? ""}`.trim());
    if (/^[\d.,]+\w? ?\/ ?\d/.test(text))
      throw createError(`${quoteForMessage(text)} is ambiguous. Enter a single number`);

    // A unit in the cell takes precedence over the column's unit.
    const [unit, prefix] = ((unitGiB || diskUnit) && MEMORY_UNIT.exec(text)) || [];
    const memoryScale = prefix ? 1024 ** ("KMGT".indexOf(prefix.toUpperCase()) - 2) : (unitGiB ?? 1);
    const scale = diskUnit ? toTB(unit ?? diskUnit) : memoryScale;
    const hasDecimals = tool?.hasDecimalMemory && unitGiB && /^\d+[.,]\d+$/.test(text);
    const decimal = hasDecimals
      ? findMark(text)
      : (numberFormat.decimal ?? (isAmount ? inferMarkOfPrice(cell, list) : undefined));

    const parse = (mark: NumberParseOptions["decimal"]) =>
      parseLocalizedNumber(prefix ? text.replace(MEMORY_UNIT, "") : text, {
        ...numberFormat,
        ...constraints,
        decimal: mark,
        min: (constraints.min ?? 0) / scale,
        ...(constraints.max && {max: constraints.max / scale}),
        ...(!diskUnit && scale < 1 && /^\d{1,3}[.,]\d{3}(?!\d|[.,])/.test(text) && {integer: true})
      });
    const first = parse(decimal);
    // Memory comes in multiples of 64 GiB, so 1,024 is not a fraction.
    const isWholeMemory = unitGiB && scale === 1 && /^\d[.,]/.test(text) && Number(text.replace(/\D/g, "")) % 64 === 0;
    const guessMark = () => inferMarkBySize(index) ?? (isWholeMemory ? findOtherMark(text) : undefined);
    const parsed = "problem" in first && !decimal ? parse(guessMark()) : first;
    if ("problem" in parsed) throw createError(parsed.problem);
    return parsed.value * scale;
  };
}

const findMark = (text: string) => (text.includes(",") ? "," : ".");
const findOtherMark = (text: string) => (text.includes(",") ? "." : ",");

/**
 * Returns the decimal separator of a price such as "$1,900" in a file that shows none. Dollars and pounds are grouped
 * with commas, and no hardware is quoted to a tenth of a cent.
 */
function inferMarkOfPrice(cell: string, list: InventoryFileKind): NumberParseOptions["decimal"] {
  const own = detectDecimalSeparator([toPlainAmount(cell)]);
  if (own) return own;
  if (/[$£]/.test(cell)) return cell.includes(",") ? "." : undefined;
  if (list !== "quote") return undefined;
  return findOtherMark(toPlainAmount(cell));
}
