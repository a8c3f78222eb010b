// Reads growth milestones from a pasted or uploaded table.

import {formatList} from "../text/format.js";
import {columnName, numbersIn, readTextTable, type TableForm, type TableRow, withoutTotals} from "../text/tables.js";
import {fromDrafts, MOST_MILESTONES, milestoneColumns, type ReadMilestones} from "./milestones.js";

/** The machines column is optional, because the machine count can be derived from the cluster count. */
const requiredColumns = ["date", "clusters"] as const;

export const milestonesForm: TableForm = {
  columns: formatList(milestoneColumns),
  isHeader: (names) => requiredColumns.every((column) => names.includes(column)),
  dates: "date",
  most: 2 * MOST_MILESTONES
};

/**
 * Parses a CSV or tab-separated table with the columns date, clusters and machines, and never throws. If the table has
 * a header, the columns may be in any order, and other columns and any title above the header are ignored.
 */
export function readMilestones(text: string): ReadMilestones {
  const {header, filled: bodyRows, separator, problem} = readTextTable(text, milestonesForm);
  if (problem) return {problem};

  const missing = header ? [] : findMissingColumns(bodyRows[0]);
  if (missing.length)
    return {
      problem: `${bodyRows[0]?.place}: the header must include the columns ${formatList(requiredColumns)} (missing: ${missing.join(", ")})`
    };

  const names = header?.cells.map(columnName);
  const columnIndexes = milestoneColumns.map((column) => names?.indexOf(column) ?? -1);
  const reorderCells = ({place, cells}: TableRow) => ({place, cells: columnIndexes.map((index) => cells[index] ?? "")});
  const {parts: dataRows, notes} = withoutTotals(names ? bodyRows.map(reorderCells) : bodyRows, 0, [1, 2]);

  const counts = dataRows.flatMap(({cells}) => cells.slice(1, milestoneColumns.length));
  const parsed = fromDrafts(dataRows, numbersIn(counts, separator));
  return notes.length ? {...parsed, notes} : parsed;
}

function findMissingColumns(first: TableRow | undefined): string[] {
  const names = first?.cells.map((cell) => cell.toLowerCase()) ?? [];
  return milestoneColumns.some((column) => names.includes(column))
    ? requiredColumns.filter((column) => !names.includes(column))
    : [];
}
