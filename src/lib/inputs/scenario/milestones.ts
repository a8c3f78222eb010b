// Parses, validates and formats growth milestones, each of which is a date with a fleet size.

import {
  createDateColumnParser,
  DATE_FORMAT_DESCRIPTION,
  type DateParseResult,
  expandToFullDate,
  omitDayIfFirstOfMonth,
  parsePartialDate
} from "../../common/text/dates.js";
import {type NumberParseOptions, parseLocalizedNumber} from "../../common/text/numbers.js";
import {isObject} from "../../common/text/parse.js";
import type {ImportedTableRow} from "../../common/text/tables.js";
import type {FleetSizeMilestone} from "./field-kinds.js";
import {scenarioFields} from "./fields.js";

/** Parsed milestones with any notes about their table, or an error message such as "row 2: date must be ...". */
export type MilestonesParseResult =
  {readonly milestones: readonly FleetSizeMilestone[]; readonly notes?: readonly string[]} | {readonly problem: string};

const MAX_MILESTONES = scenarioFields.milestones.maxItems;

export const milestoneColumns = ["date", "clusters", "machines"] as const;

/** Parses milestones as they are written in a URL or flag, such as "2027-01:300:6000,2027-07-15:400:8000". */
export function parseMilestones(text: string): MilestonesParseResult {
  if (text === "") return {milestones: []};
  return parseMilestoneRows(
    text
      .split(",")
      .map((entry, index) => ({place: `entry ${index + 1}`, cells: entry.split(":").map((cell) => cell.trim())}))
  );
}

export function validateMilestones(value: unknown): MilestonesParseResult {
  if (!Array.isArray(value))
    return {problem: "must be a list of milestones with the fields date, clusters and machines"};
  const rows = value.map((row: unknown, index): ImportedTableRow => {
    const record = isObject(row) ? row : {};
    const cells = milestoneColumns.map((column) => String(record[column] ?? ""));
    const unknownKeys = Object.keys(record).filter((key) => !milestoneColumns.some((column) => column === key));
    return {place: `entry ${index + 1}`, cells: [...cells, ...unknownKeys]};
  });
  return parseMilestoneRows(rows);
}

export function formatMilestones(milestones: readonly FleetSizeMilestone[]): string {
  return milestones
    .map(({date, clusters, machines}) => [omitDayIfFirstOfMonth(date), clusters, machines].join(":"))
    .join(",");
}

/** Parses and validates rows of date, clusters and machines cells. It returns the first error instead of throwing. */
export function parseMilestoneRows(
  rows: readonly ImportedTableRow[],
  numbers: Pick<NumberParseOptions, "decimal" | "written"> = {written: "program"}
): MilestonesParseResult {
  const excessRow = rows[MAX_MILESTONES];
  if (excessRow)
    return {problem: `must have at most ${MAX_MILESTONES} milestones (${excessRow.place} exceeds the limit)`};

  const dateTexts = rows.map(({cells: [dateText = ""]}) => dateText);
  const formats: CellFormats = {
    numbers,
    parseDateCell: createDateColumnParser(dateTexts, {requirement: `must be ${DATE_FORMAT_DESCRIPTION}`})
  };

  const milestones: FleetSizeMilestone[] = [];
  for (const [index, row] of rows.entries()) {
    const parsed = parseMilestoneRow(row, formats, milestones.at(-1), rows[index - 1]?.place ?? "");
    if (typeof parsed === "string") return {problem: `${row.place}: ${parsed}`};
    milestones.push(parsed);
  }
  return dateTexts.some(parseYear)
    ? {milestones, notes: ["read each year as January 1. For year-end counts, write months such as 2027-12"]}
    : {milestones};
}

/** Returns the year that a text consists of, or `undefined`. Data frames write a year as "2027.0". */
function parseYear(text: string): string | undefined {
  const parsed = parsePartialDate(text.trim().replace(/\.0$/, ""));
  return "date" in parsed && parsed.date.length === 4 ? parsed.date : undefined;
}

/** The number and date conventions that were detected for a table of milestones. */
interface CellFormats {
  readonly numbers: NumberParseOptions;
  readonly parseDateCell: (text: string) => DateParseResult;
}

/** Parses one row into a milestone, or returns an error message. */
function parseMilestoneRow(
  {cells}: ImportedTableRow,
  formats: CellFormats,
  previous: FleetSizeMilestone | undefined,
  previousLocation: string
): FleetSizeMilestone | string {
  const [dateText = "", clustersText = "", machinesText = "", ...extraCells] = cells;
  const surplus = extraCells.find(Boolean)?.slice(0, 40);
  if (surplus !== undefined)
    return `must contain only date, clusters and machines, got the extra value ${JSON.stringify(surplus)}`;
  const year = parseYear(dateText);
  const parsed = expandToFullDate(year ? {date: `${year}-01`} : formats.parseDateCell(dateText), dateText);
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
  const {min, max, unit} = scenarioFields[key];
  if (!text) return `${key} must be a whole number from ${min} to ${max}, got an empty value`;
  const parsed = parseLocalizedNumber(text, {integer: true, min, max, unit, ...numbers});
  return "value" in parsed ? parsed.value : `${key} ${parsed.problem}`;
}
