// Reads growth milestones from a pasted or uploaded table.

import {formatList} from "../../common/text/format.js";
import {
  detectNumberFormat,
  type ImportedTableRow,
  normalizeColumnName,
  readTextTable,
  removeTotalRows,
  type TableParseOptions
} from "../../common/text/tables.js";
import {MAX_MILESTONES, type MilestonesParseResult, milestoneColumns, parseMilestoneRows} from "./milestones.js";

/** The columns that a milestones table must have. The machine count is optional, because it can be derived. */
const requiredColumns = ["date", "clusters"] as const;

/** Takes a "year" column as the dates, unless another column says when in the year a milestone falls. */
function renameYearColumn(names: readonly string[]): readonly string[] {
  const isOnlyDate = !names.some((name) => ["date", "month", "quarter"].includes(name));
  return isOnlyDate ? names.map((name) => (name === "year" ? "date" : name)) : names;
}

export const milestonesImportRules: TableParseOptions = {
  columns: formatList(milestoneColumns),
  isHeader: (names) => requiredColumns.every((column) => renameYearColumn(names).includes(column)),
  dates: "date",
  maxRows: 2 * MAX_MILESTONES
};

/**
 * Parses a CSV or tab-separated table with the columns date, clusters and machines, and never throws. If the table has
 * a header, the columns may be in any order, and other columns and any title above the header are ignored.
 */
export function parseMilestonesTable(text: string): MilestonesParseResult {
  const {header, bodyRows, separator, problem} = readTextTable(text, milestonesImportRules);
  if (problem) return {problem};

  const missing = header ? [] : findMissingColumns(bodyRows[0]);
  if (missing.length)
    return {
      problem: `${bodyRows[0]?.place}: the header must include the columns ${formatList(requiredColumns)} (missing: ${missing.join(", ")})`
    };

  const names = header && renameYearColumn(header.cells.map(normalizeColumnName));
  const columnIndexes = milestoneColumns.map((column) => names?.indexOf(column) ?? -1);
  const reorderCells = ({place, cells}: ImportedTableRow) => ({
    place,
    cells: columnIndexes.map((index) => cells[index] ?? "")
  });
  const {dataRows, notes} = removeTotalRows<ImportedTableRow>(names ? bodyRows.map(reorderCells) : bodyRows, 0, [1, 2]);

  const counts = dataRows.flatMap(({cells}) => cells.slice(1, milestoneColumns.length));
  const parsed = parseMilestoneRows(dataRows, detectNumberFormat(counts, separator));
  return notes.length && "milestones" in parsed ? {...parsed, notes: [...notes, ...(parsed.notes ?? [])]} : parsed;
}

function findMissingColumns(first: ImportedTableRow | undefined): string[] {
  const names = first?.cells.map((cell) => cell.toLowerCase()) ?? [];
  return milestoneColumns.some((column) => names.includes(column))
    ? requiredColumns.filter((column) => !names.includes(column))
    : [];
}
