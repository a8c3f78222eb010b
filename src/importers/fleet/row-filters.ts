// Leaves out the rows of a fleet list that are not further clusters of today's fleet, and says why.

import {greatest, groups, least} from "d3-array";
import {parsePartialDate} from "../../lib/common/text/dates.js";
import type {MessageParams} from "../../lib/common/text/message-template.js";
import type {MessageKey} from "../../lib/inputs/catalog/messages.js";
import type {ParsedInventoryRow as Row} from "../table/list.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables, listQuotedRowNames} from "../table/messages.js";
import {type Column, type ColumnSet, PLACEHOLDER} from "./columns.js";
import {CONTROL_PLANE_FIELDS, namesClusters} from "./count-columns.js";
import {readHeading} from "./headings.js";
import {getRowKind} from "./row-kinds.js";
import {ALL, holdsStatus, isInService, NO, PLANNED, RETIRED, toStatus} from "./status.js";

/** The user's rule for each heading. For a status, it lists the values that count. */
type Rules = Readonly<Record<string, string>>;

interface Filtered {
  readonly rows: readonly Row[];
  readonly notes: readonly {readonly id: MessageKey<"clusters">; readonly params: MessageParams}[];
}

const FLAG_HEADING = /^(?:(?:is |still )?active|aktiv|in (?:scope|use|service)|includ\S+(?: in .*)?|enabled)$/;
const MANAGEMENT = /^(?:management|mgmt|hub|local)(?: cluster)?(?: \(.*\))?$/i;
const WORKLOAD = /^(?:workload|spoke|downstream)(?: cluster)?(?: \(.*\))?$/i;

/** Returns the rows that count, with a note on those that do not, and on those that may not. */
export function filterFleetRows(
  all: readonly Row[],
  set: ColumnSet,
  rules: Rules,
  tables: InventoryImportLookupTables,
  today = ""
): {rows: readonly Row[]; notes: string[]} {
  let rows = all;
  const notes: string[] = [];
  for (const filter of [dropInactive, dropUnbuilt, keepOneDate, dropRepeatedClusters, noteDoubtfulRows]) {
    const filtered = filter(rows, set, rules, today);
    rows = filtered.rows;
    notes.push(...filtered.notes.map(({id, params}) => formatInventoryImportMessage(tables, `clusters/${id}`, params)));
  }
  return {rows, notes};
}

/** Lists the columns of words, apart from those that the user chose to ignore. */
const listWordColumns = (set: ColumnSet): Column[] =>
  set.all.filter((column) => !column.isNumeric && (!set.isFixed(column) || set.list("status").includes(column)));

function hasPassed(cell: string, today: string): boolean {
  const parsed = parsePartialDate(cell.slice(0, 10));
  return "date" in parsed && (!today || parsed.date <= today);
}

/** Drops the retired clusters, those that are marked as management or out of scope, and planned ones that have no size yet. */
function dropInactive(all: readonly Row[], set: ColumnSet, rules: Rules, today: string): Filtered {
  const sizes = set.list("machines", "workers");
  const lacksSize = ({cells}: Row) =>
    sizes.length > 0 && sizes.every(({index}) => cells[index] === "0" || PLACEHOLDER.test(cells[index] ?? ""));
  let rows = all;
  const notes = listWordColumns(set).flatMap((column) => {
    const {heading, words, index, filled} = column;
    const isStatus = holdsStatus(column, set);
    const kept = rules[heading] && rules[heading] !== ALL ? rules[heading].split("+").map(toStatus) : undefined;
    // The management clusters are what Headroom sizes, and not part of the fleet.
    const marksRoles = getRowKind(set) !== "node" && filled.some((cell) => WORKLOAD.test(cell));
    const isInactive = (row: Row) => {
      const cell = row.cells[index] ?? "";
      if (kept) return !PLACEHOLDER.test(cell) && !kept.includes(toStatus(cell));
      // A column such as "Deleted at" marks its rows by a date. One that has not come yet is in a plan.
      if (RETIRED.test(words) && !words.includes("date")) return isInService(cell) || hasPassed(cell, today);
      if (words === "template" && getRowKind(set) === "node") return cell.toLowerCase() === "true";
      if (marksRoles) return MANAGEMENT.test(cell);
      if (FLAG_HEADING.test(words)) return NO.test(cell);
      const status = isStatus || column.subject === "state" || column.subject === "status" ? toStatus(cell) : "";
      return RETIRED.test(status) || (PLANNED.test(status) && lacksSize(row));
    };
    const inactive = rows.filter(isInactive);
    rows = rows.filter((row) => !isInactive(row));
    const values = [...new Set(inactive.map(({cells}) => cells[index] ?? ""))];
    return inactive.length
      ? [{id: "inactive" as const, params: {names: listQuotedRowNames(inactive), heading, values}}]
      : [];
  });
  return {rows, notes};
}

/** Drops the rows that have a count for a later date, but none for today. */
function dropUnbuilt(rows: readonly Row[], set: ColumnSet): Filtered {
  const used = set.list("clusters", "machines", "workers", ...CONTROL_PLANE_FIELDS).map(({index}) => index);
  const later = set.all.filter(({alternativeTo = -1}) => used.includes(alternativeTo));
  const isUnbuilt = ({cells}: Row) =>
    used.every((index) => !cells[index]) && later.some(({index}) => Number(cells[index]) > 0);
  const names = listQuotedRowNames(rows.filter(isUnbuilt));
  return {rows: rows.filter((row) => !isUnbuilt(row)), notes: names.length ? [{id: "unbuilt", params: {names}}] : []};
}

/** Keeps one date of a report that repeats the fleet: the last month of a history, or the first year of a plan. */
function keepOneDate(rows: readonly Row[], set: ColumnSet): Filtered {
  const toDate = (cell = "") => {
    const parsed = parsePartialDate(cell);
    return "date" in parsed && parsed.date.startsWith("20") ? parsed.date : undefined;
  };
  const identify = ({cell}: Row) => ["name", "region", "group", "nodePool", "nodeRole", "node"].map(cell).join("\n");
  const isUnique = (same: readonly Row[]) => new Set(same.map(identify)).size === same.length;

  for (const {index, heading, words, filled, repeats} of set.listSpare()) {
    if (!repeats || !filled.every(toDate) || /creat|renew|expir|go live|install|refresh/.test(words)) continue;
    const dates = groups(rows, ({cells}) => cells[index] ?? "");
    const isRepeated = 3 * new Set(rows.map(identify)).size <= 2 * rows.length;
    if (dates.length < 2 || !isRepeated || !dates.every(([, same]) => isUnique(same)) || !set.find("name")) continue;

    const [date, kept = rows] =
      (/year|plan/.test(words) ? least : greatest)(dates, ([cell]: [string, Row[]]) => toDate(cell)) ?? [];
    return {rows: kept, notes: [{id: "one-date", params: {heading, date, dates: dates.length}}]};
  }
  return {rows, notes: []};
}

/** Keeps one row for each cluster in a list of something else, such as applications, that repeats its size and place. */
function dropRepeatedClusters(rows: readonly Row[], set: ColumnSet): Filtered {
  const isOtherThing = ({words, index, subject}: Column) =>
    /^(?:app|application|service|workload)\b/.test(words) || (index === 0 && (!subject || words === "namespace"));
  const isAboutOthers = getRowKind(set) === "cluster" && namesClusters(set) && set.listTexts().some(isOtherThing);
  const describe = ({cell}: Row) => ["region", "machines", "workers", ...CONTROL_PLANE_FIELDS].map(cell).join();
  const clusters = groups(rows, ({name}) => name).map(([, same]) => same);
  const repeated = clusters.filter(({length}) => length > 1);
  if (!isAboutOthers || repeated.length < 2 || repeated.some((same) => new Set(same.map(describe)).size > 1))
    return {rows, notes: []};
  return {rows: clusters.map(([row]) => row as Row), notes: [{id: "repeated", params: {rows: rows.length}}]};
}

/** Notes each status that may mean that a cluster does not run, and the rows that may be management clusters. */
function noteDoubtfulRows(rows: readonly Row[], set: ColumnSet, rules: Rules): Filtered {
  const columns = getRowKind(set) === "node" ? set.list("nodeRole") : listWordColumns(set);
  const notes = columns.flatMap((column) => {
    const {heading, index} = column;
    const values = rules[heading] ? [] : [...new Set(rows.map(({cells}) => cells[index] ?? ""))].filter(Boolean);
    const isStatus = holdsStatus(column, set) && values.some(isInService);
    const isDoubtful = (value: string) => {
      if (getRowKind(set) === "node")
        return (
          value !== "<none>" && !readHeading(value).measure && readHeading(`${value} nodes`).measure === "machines"
        );
      return isStatus ? !isInService(value) : MANAGEMENT.test(value) || RETIRED.test(value);
    };
    const doubtful = listQuotedRowNames(values.filter(isDoubtful).map((name) => ({name})));
    return doubtful.length
      ? [{id: "doubtful-rows" as const, params: {heading, values: doubtful, isNodes: getRowKind(set) === "node"}}]
      : [];
  });
  return {rows, notes};
}
