// Defines a table for people to read. The site exports it as CSV, and `headroom bom` also prints it as text.

import {type CsvCell, formatCsv} from "../../common/text/format.js";
import type {Plan} from "../../model/plan/values.js";
import {listBlockers} from "../../notices/problems.js";

export interface ReadableTable {
  readonly title: string;
  readonly headings: readonly string[];
  /** The columns that only the CSV file has, after the others. */
  readonly csvHeadings: readonly string[];
  /** The cells of each row, by heading. */
  readonly rows: readonly Readonly<Record<string, CsvCell>>[];
  /** The columns that hold money. */
  readonly amounts: readonly string[];
  /** Why the plan cannot be built, unless the rows say so. The CSV file repeats it in every row. */
  readonly warning?: string;
  readonly terminal: TerminalLayout;
}

/** Divides a table's columns so that it fits a terminal. */
interface TerminalLayout {
  /** The columns that become subheadings. */
  readonly groups: readonly string[];
  /** The column that names a row. */
  readonly name: string;
  /** The columns that move to a second table. */
  readonly details: readonly string[];
}

export const formatTableCsv = ({headings, csvHeadings, rows, warning}: ReadableTable): string =>
  formatCsv(
    [...headings, ...csvHeadings, ...(warning ? ["Warning"] : [])],
    rows.map((row) => ({...row, Warning: warning}))
  );

/** Says why a plan cannot be built, or returns "". */
export function warnIfInfeasible(plan: Plan): string {
  const reasons = listBlockers(plan).map(({reason}) => reason);
  return reasons.length ? `This plan cannot be built. ${reasons.join(" ")}` : "";
}
