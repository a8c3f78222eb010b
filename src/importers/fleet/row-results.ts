// Declares what can become of a row of a fleet list: it is counted, skipped with a reason, or open.

import type {Reading} from "./reading.js";

export interface Totals {
  readonly clusters: number;
  readonly machines: number;
}

/** What a row adds to the fleet. The first row of a cluster's pools or nodes adds the cluster. */
export interface CountedRow extends Totals {
  readonly state: "counted";
  readonly name: string;
  readonly region: string;
  /** The control plane machines among its machines. */
  readonly controlPlane: number;
}

export type RowResult =
  | CountedRow
  | {readonly state: "header"}
  /** The reason is a clause that follows "because". */
  | {readonly state: "skipped"; readonly reason: string}
  | {readonly state: "open"; readonly item: OpenItem};

/** Something that only the user can decide. It blocks the import. */
export interface OpenItem {
  /** A `number`, `status` or `role` is a value of a column. */
  readonly kind: "sheets" | "column" | "row" | "number" | "status" | "role";
  /** One sentence without flags or a final period. */
  readonly reason: string;
  /** What is wrong with a value, as a clause whose subject is its column. */
  readonly detail?: string | undefined;
  readonly headings: readonly string[];
  /** The value to give a meaning, which is a cell or a word in one. */
  readonly text?: string | undefined;
  /** The edits that would settle it. A `number` is also settled by any number. */
  readonly answers: readonly {readonly label: string; readonly edit: Reading}[];
}
