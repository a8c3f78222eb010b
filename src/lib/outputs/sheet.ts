// Renders a table definition as CSV or as the rows of an Excel sheet, with consistent number formats.

import {sum} from "d3-array";
import type {Feature, FileContent, Row} from "write-excel-file/universal";
import {type ColumnDefinitions, getPlannedCellValue} from "../common/text/columns.js";
import {type CsvCell, formatCsv} from "../common/text/format.js";

/** The CSV precision and Excel format of each kind of number. Only `usd` keeps its trailing zeros in CSV. */
const numberFormats = {
  whole: {decimals: 0, format: "#,##0"},
  tenths: {decimals: 1, format: "#,##0.0"},
  rate: {decimals: 3, format: "#,##0.0##"},
  count: {decimals: 6, format: "General"},
  price: {decimals: 6, format: "#,##0.00####"},
  share: {decimals: 6, format: "#,##0.00"},
  usd: {decimals: 2, format: "#,##0.00"}
} as const;

/** The columns and number formats of a table that is exported as CSV or Excel. */
export interface SpreadsheetTableDefinition<Row> {
  readonly columns: ColumnDefinitions<Row>;
  /** The number format of each numeric column, by heading. */
  readonly numberFormats: Readonly<Record<string, keyof typeof numberFormats>>;
  /**
   * The columns that Excel calculates by multiplying two others, such as `{Total: ["Quantity", "Unit price"]}`.
   * Products are rounded to the cent.
   */
  readonly products?: Readonly<Record<string, readonly [string, string]>>;
  /** The columns that Excel adds up in a final row. */
  readonly sums?: readonly string[];
}

/** Formats rows as CSV, rounding each numeric column as the sheet definition specifies. */
export function formatSheetCsv<Row>(sheet: SpreadsheetTableDefinition<Row>, rows: readonly Row[]): string {
  return formatCsv(Object.keys(sheet.columns), toSheetRecords(sheet, rows));
}

/** Returns each row's cells by heading, rounded as the sheet definition specifies. */
export function toSheetRecords<Row>(
  {columns, numberFormats: formats}: SpreadsheetTableDefinition<Row>,
  rows: readonly Row[]
): Record<string, CsvCell>[] {
  const roundCell = (name: string, value: CsvCell): CsvCell => {
    const format = formats[name];
    if (typeof value !== "number" || !format) return value;
    const {decimals} = numberFormats[format];
    // Negative text would be escaped as a possible formula, so a negative amount stays a number.
    return decimals === 2 && value >= 0 ? value.toFixed(2) : Number(value.toFixed(decimals));
  };

  return rows.map((row) =>
    Object.fromEntries(
      Object.entries(columns).map(([name, column]) => [name, roundCell(name, getPlannedCellValue(column(row)))])
    )
  );
}

/**
 * Converts rows to styled Excel cells below a bold header. If the sheet defines formulas, the Excel file must be
 * written with `excelFormulaResultCachePlugin`.
 */
export function buildExcelRows<Item>(
  {columns, numberFormats: formats, products, sums = []}: SpreadsheetTableDefinition<Item>,
  rows: readonly Item[]
): Row[] {
  const bold = {fontWeight: "bold"} as const;
  const cellAddress = (name: string, row: number) =>
    `${String.fromCharCode(65 + Object.keys(columns).indexOf(name))}${row}`;

  const cells = rows.map((row, index) =>
    Object.entries(columns).map(([name, column]) => {
      const value = getPlannedCellValue(column(row));
      if (value === undefined || value === null || value === "") return null;

      const format = formats[name];
      const style = {
        ...(format ? {format: numberFormats[format].format} : {wrap: true}),
        alignVertical: "top" as const
      };
      const factors = products?.[name];
      if (!factors) return {value, ...style};

      // Excel counts rows from 1 and the header is the first, so this row's number is index + 2.
      const formula = `ROUND(${factors.map((factor) => cellAddress(factor, index + 2)).join("*")},2)`;
      return {type: "Formula" as const, value: `${formula}|${value}`, ...style};
    })
  );
  const totals = Object.entries(columns).map(([name, column], index) => {
    if (!sums.includes(name)) return index ? null : {value: "Total", ...bold};

    const total = sum(rows, (row) => Number(getPlannedCellValue(column(row))));
    const formula = `SUM(${cellAddress(name, 2)}:${cellAddress(name, rows.length + 1)})`;
    const {format} = numberFormats[formats[name] ?? "count"];
    return {type: "Formula" as const, value: `${formula}|${Number(total.toFixed(2))}`, format, ...bold};
  });

  const header = Object.keys(columns).map((value) => ({value, wrap: true, ...bold}));
  return [header, ...cells, ...(sums.length && rows.length ? [totals] : [])];
}

/**
 * A write-excel-file plugin that splits each "formula|result" cell into a formula and its cached result. File previews
 * and Excel's Protected View need the cached result, because they do not calculate formulas.
 */
export const excelFormulaResultCachePlugin: Feature<FileContent | string> = {
  files: {
    transform: {"xl/worksheets/sheet{id}.xml": {transform: (xml) => xml.replace(/\|([^<|]*)<\/f>/g, "</f><v>$1</v>")}}
  }
};
