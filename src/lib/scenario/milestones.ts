// Parses, validates and formats growth milestones, each of which is a date with a fleet size.

import {DATE_FORM, dateReader, firstDay, type ReadDate, shortDate} from "../text/dates.js";
import {type NumberOptions, readNumber} from "../text/numbers.js";
import {isObject} from "../text/parse.js";
import type {TableRow} from "../text/tables.js";
import type {Milestone} from "./field-kinds.js";
import {fields} from "./fields.js";

/** Parsed milestones with any notes about their table, or an error message such as "row 2: date must be ...". */
export type ReadMilestones =
  | {readonly milestones: readonly Milestone[]; readonly notes?: readonly string[]}
  | {readonly problem: string};

export const MOST_MILESTONES = fields.milestones.most;

export const milestoneColumns = ["date", "clusters", "machines"] as const;

/** Parses milestones in link syntax, such as "2027-01:300:6000,2027-07-15:400:8000". */
export function parseMilestones(text: string): ReadMilestones {
  if (text === "") return {milestones: []};
  return fromDrafts(
    text
      .split(",")
      .map((entry, index) => ({place: `entry ${index + 1}`, cells: entry.split(":").map((cell) => cell.trim())}))
  );
}

export function checkMilestones(value: unknown): ReadMilestones {
  if (!Array.isArray(value))
    return {problem: "must be a list of milestones with the fields date, clusters and machines"};
  const rows = value.map((row: unknown, index): TableRow => {
    const record = isObject(row) ? row : {};
    const cells = milestoneColumns.map((column) => String(record[column] ?? ""));
    const unknownKeys = Object.keys(record).filter((key) => !milestoneColumns.some((column) => column === key));
    return {place: `entry ${index + 1}`, cells: [...cells, ...unknownKeys]};
  });
  return fromDrafts(rows);
}

export function formatMilestones(milestones: readonly Milestone[]): string {
  return milestones.map(({date, clusters, machines}) => [shortDate(date), clusters, machines].join(":")).join(",");
}

/** Parses and validates rows of date, clusters and machines cells. It returns the first error instead of throwing. */
export function fromDrafts(
  rows: readonly TableRow[],
  numbers: Pick<NumberOptions, "decimal" | "written"> = {written: "program"}
): ReadMilestones {
  const excessRow = rows[MOST_MILESTONES];
  if (excessRow)
    return {problem: `must have at most ${MOST_MILESTONES} milestones (${excessRow.place} exceeds the limit)`};

  const dateTexts = rows.map(({cells: [dateText = ""]}) => dateText);
  const formats: CellFormats = {numbers, parseDateCell: dateReader(dateTexts, {takes: `must be ${DATE_FORM}`})};

  const milestones: Milestone[] = [];
  for (const [index, row] of rows.entries()) {
    const parsed = parseMilestoneRow(row, formats, milestones.at(-1), rows[index - 1]?.place ?? "");
    if (typeof parsed === "string") return {problem: `${row.place}: ${parsed}`};
    milestones.push(parsed);
  }
  return {milestones};
}

/** The number and date conventions that were detected for a table of milestones. */
interface CellFormats {
  readonly numbers: NumberOptions;
  readonly parseDateCell: (text: string) => ReadDate;
}

/** Parses one row into a milestone, or returns an error message. */
function parseMilestoneRow(
  {cells}: TableRow,
  formats: CellFormats,
  previous: Milestone | undefined,
  previousLocation: string
): Milestone | string {
  const [dateText = "", clustersText = "", machinesText = "", ...extraCells] = cells;
  const surplus = extraCells.find(Boolean)?.slice(0, 40);
  if (surplus !== undefined)
    return `must contain only date, clusters and machines, got the extra value ${JSON.stringify(surplus)}`;
  const parsed = firstDay(formats.parseDateCell(dateText), dateText);
  if ("problem" in parsed) return `date ${parsed.problem}`;
  const {date} = parsed;
  if (previous && date <= previous.date)
    return `date must be later than ${previous.date} (${previousLocation}), got ${date}`;

  const clusters = parseCount(clustersText, "clusters", formats);
  if (typeof clusters === "string") return clusters;
  const machines = machinesText ? parseCount(machinesText, "machines", formats) : undefined;
  if (typeof machines === "string") return machines;
  if (machines !== undefined && machines < clusters)
    return `machines must be at least the number of clusters (${clusters}), got ${machines}`;
  return {date, clusters, machines};
}

function parseCount(text: string, key: "clusters" | "machines", {numbers}: CellFormats): number | string {
  const {min, max, unit} = fields[key];
  if (!text) return `${key} must be a whole number from ${min} to ${max}, got an empty value`;
  const parsed = readNumber(text, {whole: true, min, max, unit, ...numbers});
  return "value" in parsed ? parsed.value : `${key} ${parsed.problem}`;
}

/** Formats milestones as a tab-separated table with a header row. */
export function milestonesTable(milestones: readonly Milestone[]): string {
  const rows = milestones.map(({date, clusters, machines}) => [date, clusters, machines]);
  return [milestoneColumns, ...rows].map((row) => row.join("\t")).join("\n");
}
