// Declares an imported list as headings and rows, before its columns are mapped to fields.

import type {ImportedTableRow} from "../../lib/common/text/tables.js";
import type {ControlPlaneType} from "../fleet/control-plane-types.js";

export interface RawImportedTableRow extends ImportedTableRow {
  /** The zero-based index of the row's table, if the text has several tables that repeat the same header row. */
  readonly section?: number;
  /** The name of the row's sheet, if the list has several. */
  readonly sheet?: string;
  readonly isStruck?: boolean;
  /** Whether something besides its provider shows that a cloud service runs the cluster's control plane. */
  readonly isManaged?: boolean;
  /** The type of a cluster's control plane, if its Kubernetes objects show that it is managed or hosted. */
  readonly controlPlaneType?: ControlPlaneType | undefined;
}

/** A row of a sheet that is no record, such as a title. */
export interface Aside {
  readonly number: number;
  readonly cells: readonly string[];
  /** Why it is skipped, or `undefined` for a header. */
  readonly reason: string | undefined;
}

/** A shell command that writes the whole fleet to a file, which can be imported instead. */
export interface RecountCommand {
  readonly command: string;
  readonly file: string;
}

export interface RawImportedTable {
  readonly syntax: string;
  readonly headings: readonly string[];
  readonly rows: readonly RawImportedTableRow[];
  /** The character between cells. It is " " for a space-aligned table, and "" for records such as JSON or YAML. */
  readonly separator: string;
  /** The text above the header. */
  readonly title: string;
  /** The cells of the row directly above the header, which can head a section or several columns. */
  readonly cellsAbove?: readonly string[] | undefined;
  /** The number of the header's row, or 0 if there is none. It is absent for records. */
  readonly headerRow?: number;
  readonly isTransposed?: boolean;
  readonly asides?: readonly Aside[];
  readonly notes: readonly string[];
  /** The notes that say that a cluster's size is assumed, or that it may not be in use. */
  readonly warnings?: readonly string[];
  /** The notes that say that clusters or machines were left out. */
  readonly omissions?: readonly string[];
  readonly recount?: RecountCommand | undefined;
  /** Whether the rows summarize Kubernetes objects. */
  readonly isFromObjects?: boolean;
}

/** The text of a list, or the table that was read from a folder. */
export type ListSource = string | RawImportedTable;
