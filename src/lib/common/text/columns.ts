// Defines table columns once, for use on pages, in CSV files and in Excel files.

import {type CsvCell, formatCsv} from "./format.js";

type RangeCells = Readonly<Record<"low" | "plan" | "high", CsvCell>>;

/**
 * A table column: a function that returns a row's cell, with display options such as `title` as properties. If the cell
 * is a range `{low, plan, high}`, exported files contain only the planned value.
 */
export interface ColumnDefinition<Row> extends ColumnDisplayOptions<Row> {
  (row: Row): CsvCell | RangeCells;
}

interface ColumnDisplayOptions<Row> {
  /** The column heading on pages and in Excel files. A column without a title appears only in CSV files. */
  readonly title?: string;
  /**
   * Returns where a row's value is in the plan, such as `scenario.clusters`, so that the cell can link to its formula.
   */
  readonly path?: (row: Row) => string;
  /** Formats a numeric value for display. */
  readonly write?: (value: number) => string;
}

/** The columns of a table, keyed by their CSV header. */
export type ColumnDefinitions<Row> = Readonly<Record<string, ColumnDefinition<Row>>>;

/** Defines a table column from display options and a function that reads its cell from a row. */
export const defineColumn = <Row>(
  options: ColumnDisplayOptions<Row>,
  getCell: (row: Row) => CsvCell | RangeCells
): ColumnDefinition<Row> => Object.assign(getCell, options);

export const isLowPlanHighCell = (value: CsvCell | RangeCells): value is RangeCells =>
  typeof value === "object" && value !== null;

/**
 * Returns the planned value of a table cell that holds a range `{low, plan, high}`. Any other cell is returned as is.
 */
export const getPlannedCellValue = (value: CsvCell | RangeCells): CsvCell =>
  isLowPlanHighCell(value) ? value.plan : value;

/** Evaluates every column for one row and returns the cells by column name. */
export function rowToRecord<Row>(columns: ColumnDefinitions<Row>, row: Row): Record<string, CsvCell> {
  return Object.fromEntries(
    Object.entries(columns).map(([name, getCell]) => [name, getPlannedCellValue(getCell(row))])
  );
}

export function renderCsv<Row>(columns: ColumnDefinitions<Row>, rows: readonly Row[]): string {
  return formatCsv(
    Object.keys(columns),
    rows.map((row) => rowToRecord(columns, row))
  );
}

/** Returns the columns that have a title, keyed by that title. */
export function keyColumnsByTitle<Row>(columns: ColumnDefinitions<Row>): ColumnDefinitions<Row> {
  return Object.fromEntries(
    Object.values(columns).flatMap((definition) => (definition.title ? [[definition.title, definition]] : []))
  );
}

/** Selects columns by a space-separated list of names. The list fixes their order, which keeps CSV layouts stable. */
export function pickColumns<Row>(columns: ColumnDefinitions<Row>, names: string): ColumnDefinitions<Row> {
  return Object.fromEntries(names.split(/\s+/).map((name) => [name, columns[name] ?? throwUnknownColumn(name)]));
}

function throwUnknownColumn(name: string): never {
  throw new Error(`unknown column ${name}`);
}

/** Defines columns that have the same value in every row, such as the plan's URL. */
export function defineConstantValueColumns(cells: Readonly<Record<string, CsvCell>>): ColumnDefinitions<unknown> {
  return Object.fromEntries(Object.entries(cells).map(([name, cell]) => [name, () => cell]));
}

/** Defines one column per row property, named in snake case: `hostsEtcd` becomes the column `hosts_etcd`. */
export function defineColumnsFromPropertyNames<Key extends string>(
  ...keys: readonly Key[]
): ColumnDefinitions<{readonly [key in Key]?: CsvCell}> {
  const toSnakeCase = (key: Key) => key.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
  return Object.fromEntries(
    keys.map((key) => [toSnakeCase(key), (row: {readonly [key in Key]?: CsvCell}) => row[key]])
  );
}

/** Expands each range column into three columns, such as vcpu_total_low, vcpu_total_plan and vcpu_total_high. */
export function expandToLowPlanHighColumns<Row>(ranges: ColumnDefinitions<Row>): ColumnDefinitions<Row> {
  const selectBound = (value: CsvCell | RangeCells, bound: keyof RangeCells) =>
    isLowPlanHighCell(value) ? value[bound] : value;
  const columns = Object.entries(ranges).flatMap(([name, getCell]) =>
    (["low", "plan", "high"] as const).map(
      (bound) => [`${name}_${bound}`, (row: Row) => selectBound(getCell(row), bound)] as const
    )
  );
  return Object.fromEntries(columns);
}
