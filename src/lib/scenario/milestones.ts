import {DATE_FORM, dateReader, firstDay, type ReadDate, shortDate} from "../text/dates.js";
import {type NumberOptions, readNumber} from "../text/numbers.js";
import {isObject} from "../text/parse.js";
import type {TableRow} from "../text/tables.js";
import type {Milestone} from "./field-kinds.js";
import {fields} from "./fields.js";

/** Milestones, with what to say of the table, or what is wrong with it: "row 2: date must be ...". */
export type ReadMilestones =
  | {readonly milestones: readonly Milestone[]; readonly notes?: readonly string[]}
  | {readonly problem: string};

export const MOST_MILESTONES = fields.milestones.most;

export const milestoneColumns = ["date", "clusters", "machines"] as const;

/** Reads milestones of a link: 2027-01:300:6000,2027-07-15:400:8000. */
export function parseMilestones(text: string): ReadMilestones {
  if (text === "") return {milestones: []};
  return fromDrafts(
    text.split(",").map((part, index) => ({place: `entry ${index + 1}`, cells: part.split(":").map((c) => c.trim())}))
  );
}

export function checkMilestones(value: unknown): ReadMilestones {
  if (!Array.isArray(value))
    return {problem: "must be a list of milestones with the fields date, clusters and machines"};
  const drafts = value.map((row: unknown, index): TableRow => {
    const record = isObject(row) ? row : {};
    const cells = milestoneColumns.map((column) => String(record[column] ?? ""));
    const unknownKeys = Object.keys(record).filter((key) => !milestoneColumns.some((column) => column === key));
    return {place: `entry ${index + 1}`, cells: [...cells, ...unknownKeys]};
  });
  return fromDrafts(drafts);
}

export function formatMilestones(milestones: readonly Milestone[]): string {
  return milestones.map(({date, clusters, machines}) => [shortDate(date), clusters, machines].join(":")).join(",");
}

/** Checks milestones whose cells may be anything; never throws. */
export function fromDrafts(
  drafts: readonly TableRow[],
  numbers: Pick<NumberOptions, "decimal" | "written"> = {written: "program"}
): ReadMilestones {
  const tooMany = drafts[MOST_MILESTONES];
  if (tooMany) return {problem: `must have at most ${MOST_MILESTONES} milestones (${tooMany.place} exceeds the limit)`};
  const days = drafts.map(({cells: [day = ""]}) => day);
  const written: Written = {numbers, dateOf: dateReader(days, {takes: `must be ${DATE_FORM}`})};
  const milestones: Milestone[] = [];
  for (const [index, draft] of drafts.entries()) {
    const read = fromDraft(draft, written, milestones.at(-1), drafts[index - 1]?.place ?? "");
    if (typeof read === "string") return {problem: `${draft.place}: ${read}`};
    milestones.push(read);
  }
  return {milestones};
}

type Written = {readonly numbers: NumberOptions; readonly dateOf: (text: string) => ReadDate};

function fromDraft({cells}: TableRow, written: Written, before: Milestone | undefined, placeBefore: string) {
  const [day = "", clustersText = "", machinesText = "", ...more] = cells;
  const surplus = more.find(Boolean)?.slice(0, 40);
  if (surplus !== undefined)
    return `must contain only date, clusters and machines, got the extra value ${JSON.stringify(surplus)}`;
  const read = firstDay(written.dateOf(day), day);
  if ("problem" in read) return `date ${read.problem}`;
  const {date} = read;
  if (before && date <= before.date) return `date must be later than ${before.date} (${placeBefore}), got ${date}`;
  const clusters = countOf(clustersText, "clusters", written);
  if (typeof clusters === "string") return clusters;
  const machines = machinesText ? countOf(machinesText, "machines", written) : undefined;
  if (typeof machines === "string") return machines;
  if (machines !== undefined && machines < clusters)
    return `machines must be at least the number of clusters (${clusters}), got ${machines}`;
  return {date, clusters, machines};
}

function countOf(text: string, key: "clusters" | "machines", {numbers}: Written): number | string {
  const {min, max, unit} = fields[key];
  if (!text) return `${key} must be a whole number from ${min} to ${max}, got an empty value`;
  const read = readNumber(text, {whole: true, min, max, unit, ...numbers});
  return "value" in read ? read.value : `${key} ${read.problem}`;
}

export function milestonesTable(milestones: readonly Milestone[]): string {
  const rows = milestones.map(({date, clusters, machines}) => [date, clusters, machines]);
  return [milestoneColumns, ...rows].map((row) => row.join("\t")).join("\n");
}
