// Declares what the parts of a cluster list's preview draw, and the commands that they give.

import type {Account, Grid, OpenItem} from "../../importers/fleet/account.js";
import type {ImportedFleet} from "../../importers/fleet/imported-fleet.js";
import type {Reading} from "../../importers/fleet/reading.js";

export type RowFilter = "all" | "counted" | "skipped" | "open";

export interface FinishedFleet {
  /** It differs from the first account if the list changes the plan's provider. */
  readonly account: Account;
  readonly fleet: ImportedFleet | undefined;
  readonly notes: readonly string[];
  readonly apply: () => void;
}

export interface FleetView {
  readonly account: Account;
  /** The name of the sheet on screen. */
  readonly sheet: string;
  readonly filter: RowFilter;
  /** The open item that the user asked for last. It is listed even if its column has many. */
  readonly chosen: OpenItem | undefined;
  /** Changes the user's edits, and reads the list again. */
  readonly edit: (change: (edits: Reading) => Reading) => void;
  readonly show: (sheet: string, filter: RowFilter) => void;
  /** Scrolls to the first row that an item keeps open. */
  readonly reveal: (item: OpenItem) => void;
  /** Moves the focus to the field menu of a column. */
  readonly revealColumn: (heading: string) => void;
  /** Moves the focus to the answers of an item. */
  readonly answer: (item: OpenItem) => void;
  /** Opens the values of a column beside an element. `row` is the index in the grid of a cell's row. */
  readonly openValues: (grid: Grid, heading: string, anchor: Element, row?: number) => void;
}
