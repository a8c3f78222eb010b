// Declares the reading of a fleet list, which is everything that is decided about it, and the edits that change one.

/** What a value says about its row, or the number that it stands for. An `open` value blocks the import. */
export type Meaning = "count" | "skip" | "controlPlane" | "worker" | "open" | number;

/** What a size covers. A `site` has several clusters, and a row can stand for several sites. */
export type Scope = "cluster" | "site" | "row";

export interface ColumnReading {
  /** The ID of a field, such as "workers", or "ignore". */
  readonly field?: string | undefined;
  /** The meaning of some cells, by their text. A word beside a number, as in "1 CP + 2 workers", is a value too. */
  readonly values?: Readonly<Record<string, Meaning>> | undefined;
  /** The rule of `--cells` for the values that have no meaning of their own. */
  readonly rule?: string | undefined;
  /** Whether an empty cell continues the cell above. */
  readonly fillsDown?: boolean | undefined;
  readonly scope?: Scope | undefined;
  /** The heading of the column by which a size is multiplied, such as "Zones" for "Nodes per zone". */
  readonly times?: string | undefined;
  /** Whether a size is an average, which can be a fraction. */
  readonly isMean?: boolean | undefined;
  /** The headings of the sizes that belong to a count of a pivot table. */
  readonly sizes?: readonly string[] | undefined;
  /** The region of a pivot table's column. */
  readonly region?: string | undefined;
  /** The role of each number in a cell such as "3 / 40", if the heading names them. */
  readonly roles?: readonly Meaning[] | undefined;
  /** The size that a count's heading gives its clusters, as in "Small (3 nodes)". */
  readonly nodesEach?: number | undefined;
}

export interface RowReading {
  readonly meaning?: "count" | "skip" | "open" | undefined;
  /** Why the row was proposed as skipped or open, such as "it is a total". */
  readonly reason?: string | undefined;
  /** The corrected cells, by heading. A correction applies only while the cell has its original text. */
  readonly cells?: Readonly<Record<string, readonly [original: string, corrected: string]>> | undefined;
}

/** Plain data that can be shown, edited, stored and replayed. What it leaves out is proposed. */
export interface Reading {
  /** The encoding of a file that is not Unicode. */
  readonly encoding?: string | undefined;
  readonly sheets?: readonly string[] | undefined;
  /** The number of the header's row by sheet, or 0 for none. The only sheet of a file is named "". */
  readonly headerRows?: Readonly<Record<string, number>> | undefined;
  /** Whether the clusters run across the page. */
  readonly isTransposed?: boolean | undefined;
  readonly columns?: Readonly<Record<string, ColumnReading>> | undefined;
  /** The rows by their key, which is their ID, or else their name and region. */
  readonly rows?: Readonly<Record<string, RowReading>> | undefined;
  /** Whether it lists every column of its list, so that any other heading is new. */
  readonly isComplete?: boolean | undefined;
}

/** The reason of a total, whose cells do not continue below it. */
export const TOTAL_ROW = "it is a total";
export const LIKE_TOTAL_ROW = "it is named like a total";
/** The reason of a planned cluster, which can count at a later date. */
export const UNBUILT_ROW = "it is planned, and has no size yet";

function mergeRecords<Item>(
  earlier: Readonly<Record<string, Item>> = {},
  later: Readonly<Record<string, Item>> = {},
  merge: (earlier: Item, later: Item) => Item
): Record<string, Item> {
  const merged = Object.entries(later).map(([key, item]) => [
    key,
    Object.hasOwn(earlier, key) ? merge(earlier[key] as Item, item) : item
  ]);
  return {...earlier, ...Object.fromEntries(merged)};
}

/** Returns a reading with an edit on top. */
export const mergeReadings = (reading: Reading, edit: Reading): Reading => ({
  ...reading,
  ...edit,
  headerRows: {...reading.headerRows, ...edit.headerRows},
  columns: mergeRecords(reading.columns, edit.columns, (a, b) => ({...a, ...b, values: {...a.values, ...b.values}})),
  rows: mergeRecords(reading.rows, edit.rows, (a, b) => ({...a, ...b, cells: {...a.cells, ...b.cells}}))
});

/** Returns the edit that changes several columns in the same way. */
export const editColumns = (headings: readonly string[], column: ColumnReading): Reading => ({
  columns: Object.fromEntries(headings.map((heading) => [heading, column]))
});

/** Gives a column a field. It moves to the end, because the latest column to get a field such as "region" keeps it. */
export function setField(reading: Reading, heading: string, field: string): Reading {
  const {[heading]: column, ...others} = reading.columns ?? {};
  return {...reading, columns: {...others, [heading]: {...column, field}}};
}

export const setMeaning = (reading: Reading, heading: string, text: string, meaning: Meaning): Reading =>
  mergeReadings(reading, editColumns([heading], {values: {[text]: meaning}}));

export const setFillsDown = (reading: Reading, heading: string, fillsDown: boolean): Reading =>
  mergeReadings(reading, editColumns([heading], {fillsDown}));

export const setHeaderRow = (reading: Reading, sheet: string, number: number): Reading =>
  mergeReadings(reading, {headerRows: {[sheet]: number}});

export const setSheets = (reading: Reading, sheets: readonly string[]): Reading => ({...reading, sheets});

export const setTransposed = (reading: Reading, isTransposed: boolean): Reading => ({...reading, isTransposed});

export const setRowCounted = (reading: Reading, key: string, isCounted: boolean): Reading =>
  mergeReadings(reading, {rows: {[key]: {meaning: isCounted ? "count" : "skip", reason: undefined}}});

export const setCell = (reading: Reading, key: string, heading: string, original: string, text: string): Reading =>
  mergeReadings(reading, {rows: {[key]: {cells: {[heading]: [original, text]}}}});
