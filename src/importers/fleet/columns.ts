// Describes the columns of a fleet list by their headings and cells, and holds their fields while those are chosen.

import {sort, sum} from "d3-array";
import {readAnnotatedCell} from "../table/annotated-cells.js";
import {isNumericCell} from "../table/cell-numbers.js";
import {type ColumnToFieldMapping, toStandardUnitFieldId} from "../table/column-mapping.js";
import {IGNORE_COLUMN} from "../table/fields.js";
import type {RawImportedTableRow} from "../table/raw-table.js";
import {splitCell} from "./cell-parts.js";
import {type Heading, isDetail, namesIdentifier, readHeading, toWords} from "./headings.js";

export interface Column extends Heading {
  readonly heading: string;
  readonly index: number;
  /** The cell of each row. */
  readonly cells: readonly string[];
  /** The cells that are neither empty nor a placeholder such as "TBD". */
  readonly filled: readonly string[];
  /** The approximate number in each cell: 0 if it is not filled, and NaN if it is text. */
  readonly values: readonly number[];
  readonly isNumeric: boolean;
  readonly repeats: boolean;
  /** The index of the column that gives the same count for today, if this one gives it for another date. */
  readonly alternativeTo?: number;
}

/** Kubernetes supports 5,000 nodes, and few groups have more clusters. */
const MAX_SMALL_COUNT = 5_000;

export const PLACEHOLDER = /^(?:[-–—?]*|n\/?a|tb[acd]|unknown|none|null)$/i;

/** Returns whether the name of a node, a pool or a role stands for the control plane. */
export const namesControlPlane = (text: string): boolean =>
  /\b(?:control ?planes?|masters?|cp|ctrl)\d*\b|^(?:control|controller)$/.test(toWords(text));

export function describeColumn({heading, index}: ColumnToFieldMapping, rows: readonly RawImportedTableRow[]): Column {
  const cells = rows.map((row) => row.cells[index] ?? "");
  const filled = cells.filter((cell) => !PLACEHOLDER.test(cell));
  const meaning = readHeading(heading);
  // Below a heading that counts something, a cell that cannot be read is still a count. Its row will be open.
  const isCount =
    meaning.measure && !isDetail(meaning) && !/^(?:cluster|node|machine|server|host|vm)(?: name)?$/.test(meaning.words);
  const estimate = (cell: string) => {
    const number = estimateNumber(cell);
    return Number.isNaN(number) && isCount ? estimateUnclearCount(cell, meaning) : number;
  };
  const numbers = new Map(Array.from(new Set(cells), (cell) => [cell, estimate(cell)]));
  const namesUnit =
    filled.length > 0 &&
    filled.every((cell) => /(?:^|\()(?:\d+(?: ?x)?|single)[ -](?:nodes?|masters?|cp|control)\b/i.test(cell));
  return {
    ...meaning,
    // A size such as "12 nodes" is that of one cluster.
    ...(namesUnit &&
      (meaning.measure ?? "amount") === "amount" &&
      !isDetail(meaning) && {
        measure: "machines",
        qualifier: "",
        per: meaning.isTotal ? undefined : "cluster"
      }),
    heading,
    index,
    cells,
    filled,
    values: cells.map((cell) => numbers.get(cell) ?? 0),
    isNumeric: 2 * filled.filter((cell) => !Number.isNaN(numbers.get(cell))).length > filled.length,
    repeats: new Set(filled).size < cells.length
  };
}

/** Reads a number well enough to compare columns. The import itself parses cells in the list's number format. */
export function estimateNumber(cell: string): number {
  if (PLACEHOLDER.test(cell)) return 0;
  const text = isNumericCell(cell)
    ? cell
    : (readAnnotatedCell(cell, "machines", "classes") ?? readAnnotatedCell(cell, "clusters", "classes"));
  return Number(text?.replace(/^[~≈] ?| ?%$|^\d+ ?\/ ?|[.,'\s](?=\d{3}\b)/g, "").replace(",", "."));
}

/** Matches "50+", "ca. 50", ">50", "50-60" and "5.0E+01", but not a name, a date, a version or an address. */
const UNCLEAR_COUNT = /^(?:[^\p{L}\d]{0,3}|\p{L}{2,6}\. )(\d{1,5})(?:\.\d+E\+\d+|-\d{1,5})?(?:$|[x+*?]| )/iu;

function estimateUnclearCount(cell: string, {measure, words}: Heading): number {
  // "Site" and "Role" name things, and "Sites" and "Workers" count them.
  if (measure === "sites" || measure === "amount" ? !/^(?:count|qty|\S+s)$/.test(words) : /\bname$/.test(words))
    return Number.NaN;
  const parts = splitCell(cell);
  if (parts?.some(({label}) => readHeading(label).isOtherQuantity)) return Number.NaN;
  return parts ? sum(parts, ({count}) => count) : Number(UNCLEAR_COUNT.exec(cell)?.[1]);
}

/** Returns whether a column's cells could be counts: small whole numbers that are not years or serial numbers. */
export function holdsCounts({isNumeric, values, filled, index, repeats, words, measure}: Column): boolean {
  const numbers = values.filter((value) => value > 0);
  const follows = (value: number, row: number) =>
    measure === "amount" ? value === row + 1 : value > (values[row - 1] ?? -1);
  const isSerial = numbers.length > 2 && !repeats && values.every(follows);
  return (
    isNumeric &&
    numbers.length > 0 &&
    numbers.every((value) => Number.isInteger(value) && value <= MAX_SMALL_COUNT) &&
    !numbers.every((value) => value >= 1_990 && value <= 2_100) &&
    !filled.some((cell) => /^0\d/.test(cell)) &&
    !(index === 0 && (isSerial || !words || (words.length < 3 && namesIdentifier({words}))))
  );
}

/** Returns whether a column equals the sum of others in every row. */
export const isSumOf = (total: Column, parts: readonly Column[]): boolean =>
  parts.length > 1 && total.values.every((value, row) => value === sum(parts, ({values}) => values[row]));

/** Orders the candidates for a role by how well their cells fit it. Their headings break a tie. */
export const rankColumns = (
  columns: readonly Column[],
  rateCells: (column: Column) => number | boolean,
  rateHeading: (column: Column) => number | boolean
): Column[] =>
  sort(
    columns,
    (column) => -rateCells(column),
    (column) => -rateHeading(column)
  );

export const countValues = ({filled}: Column): number => new Set(filled).size;

/** Returns whether the value in one column determines that in another, as a city does its country. */
export const liesWithin = (inner: Column, outer: Column): boolean =>
  new Set(inner.cells).size === new Set(inner.cells.map((cell, row) => `${cell}\n${outer.cells[row]}`)).size;

/** The columns of a list with their fields so far. A column gets a field once, and keeps it. */
export class ColumnSet {
  readonly all: readonly Column[];
  readonly #mappings: Map<Column, ColumnToFieldMapping>;

  /** @param mappings The fields that the user or a known tool chose, in the order of the columns. */
  constructor(columns: readonly Column[], mappings: readonly ColumnToFieldMapping[]) {
    this.#mappings = new Map(columns.map((column, position) => [column, mappings[position] as ColumnToFieldMapping]));
    this.all = columns;
  }

  get mappings(): ColumnToFieldMapping[] {
    return [...this.#mappings.values()];
  }

  getMapping(column: Column): ColumnToFieldMapping {
    return this.#mappings.get(column) as ColumnToFieldMapping;
  }

  /** Lists the columns of some fields. A field such as "machinesInRow" counts as "machines". */
  list(...fields: readonly string[]): Column[] {
    return this.all.filter((column) =>
      fields.includes(toStandardUnitFieldId("classes", this.getMapping(column).field))
    );
  }

  find(...fields: readonly string[]): Column | undefined {
    return this.list(...fields)[0];
  }

  isFixed(column: Column): boolean {
    return this.getMapping(column).isExplicit;
  }

  /** Lists the columns that have no field, that nobody chose to ignore, and that are not for another date. */
  listFree(): Column[] {
    return this.list(IGNORE_COLUMN).filter((column) => !this.isFixed(column) && column.alternativeTo === undefined);
  }

  /** Lists the free columns that have cells. */
  listSpare(): Column[] {
    return this.listFree().filter(({filled}) => filled.length > 0);
  }

  listNumbers(): Column[] {
    return this.listSpare().filter(({isNumeric}) => isNumeric);
  }

  listTexts(): Column[] {
    return this.listSpare().filter(({isNumeric}) => !isNumeric);
  }

  assign(field: string, ...columns: readonly (Column | undefined)[]): void {
    for (const column of columns)
      if (column && !this.isFixed(column) && this.getMapping(column).field === IGNORE_COLUMN)
        this.#mappings.set(column, {heading: column.heading, index: column.index, field, isExplicit: false});
  }
}
