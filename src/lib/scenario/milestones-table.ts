import {formatList} from "../text/format.js";
import {columnName, numbersIn, readTextTable, type TableForm, type TableRow, withoutTotals} from "../text/tables.js";
import {fromDrafts, MOST_MILESTONES, milestoneColumns, type ReadMilestones} from "./milestones.js";

/** Machines follow the clusters where they are not given. */
const needed = ["date", "clusters"] as const;

export const milestonesForm: TableForm = {
  columns: formatList(milestoneColumns),
  isHeader: (names) => needed.every((column) => names.includes(column)),
  dates: "date",
  most: 2 * MOST_MILESTONES
};

/**
 * Reads a table as a spreadsheet copies it (tabs) or as CSV (commas or semicolons): date, clusters, machines. Where a line
 * has those names they may stand in any order, with other columns beside them and a title above, which are left out
 * like empty lines. Never throws.
 */
export function readMilestones(text: string): ReadMilestones {
  const {header, filled, separator, problem} = readTextTable(text, milestonesForm);
  if (problem) return {problem};
  const missing = header ? [] : missingOf(filled[0]);
  if (missing.length)
    return {
      problem: `${filled[0]?.place}: the header must include the columns ${formatList(needed)} (missing: ${missing.join(", ")})`
    };
  const names = header?.cells.map(columnName);
  const places = milestoneColumns.map((column) => names?.indexOf(column) ?? -1);
  const named = ({place, cells}: TableRow) => ({place, cells: places.map((at) => cells[at] ?? "")});
  const {parts, notes} = withoutTotals(names ? filled.map(named) : filled, 0, [1, 2]);
  const counts = parts.flatMap(({cells}) => cells.slice(1, milestoneColumns.length));
  const read = fromDrafts(parts, numbersIn(counts, separator));
  return notes.length ? {...read, notes} : read;
}

function missingOf(first: TableRow | undefined): string[] {
  const names = first?.cells.map((cell) => cell.toLowerCase()) ?? [];
  return milestoneColumns.some((column) => names.includes(column))
    ? needed.filter((column) => !names.includes(column))
    : [];
}
