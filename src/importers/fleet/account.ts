// Declares the account of a fleet list: the user's own grid, with what became of each row.

import type {ScenarioFieldImportResult} from "../list-field.js";
import type {Meaning, Reading} from "./reading.js";
import type {RowKind} from "./row-kinds.js";
import type {OpenItem, RowResult, Totals} from "./row-results.js";

export type * from "./row-results.js";

export interface GridColumn {
  /** The column's key in a reading. It is unique, and "Column 3" if the sheet has none. */
  readonly heading: string;
  readonly field: string;
  readonly fillsDown: boolean;
  readonly values: Readonly<Record<string, Meaning>>;
  readonly isOpen: boolean;
}

export interface GridRow {
  /** The row's key in a reading. It is `undefined` for a row that cannot count, such as a title. */
  readonly key: string | undefined;
  /** The number that a spreadsheet shows. In a transposed sheet, it is that of the column. */
  readonly number: number;
  /** The cells as they are written, in the order of the columns. */
  readonly cells: readonly string[];
  readonly isStruck: boolean;
  readonly result: RowResult;
}

export interface Grid {
  /** It is "" unless the file has several sheets. */
  readonly name: string;
  /** It is 0 if the sheet has no header, and `undefined` for records such as JSON, whose header cannot be moved. */
  readonly headerRow: number | undefined;
  readonly columns: readonly GridColumn[];
  readonly rows: readonly GridRow[];
}

export interface Account {
  /** The complete reading: the edits, on top of what the plan remembers, on top of the proposal. */
  readonly reading: Reading & {readonly sheets: readonly string[]};
  readonly format: string;
  readonly rowKind: RowKind;
  /** The sheets that are read. */
  readonly grids: readonly Grid[];
  readonly open: readonly OpenItem[];
  /** Why the list cannot be counted at all, such as that no column has a count. */
  readonly problem: string | undefined;
  /** The counted rows by region, which is "" for rows without one. A region can have no clusters. */
  readonly regions: readonly (Totals & {readonly region: string})[];
  readonly totals: Totals;
  /** What did not carry over from the plan's reading. */
  readonly lost: readonly string[];
  /** The notes on how the file was read. `finish()` repeats them. */
  readonly notes: readonly string[];
  /**
   * Builds the plan's settings, which include the reading.
   *
   * @throws Error if anything is open, or the fleet is invalid
   */
  readonly finish: () => ScenarioFieldImportResult;
}
