// Leaves out the rows of a fleet list that are not further clusters of today's fleet, and says why.

import {greatest, groups, least} from "d3-array";
import {parsePartialDate} from "../../lib/common/text/dates.js";
import type {MessageParams} from "../../lib/common/text/message-template.js";
import type {MessageKey} from "../../lib/inputs/catalog/messages.js";
import type {ParsedInventoryRow as Row} from "../table/list.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables, listQuotedRowNames} from "../table/messages.js";
import {type Column, type ColumnSet, PLACEHOLDER} from "./columns.js";
import {CONTROL_PLANE_FIELDS, namesClusters} from "./count-columns.js";
import {getRowKind} from "./row-kinds.js";

interface Filtered {
  readonly rows: readonly Row[];
  readonly notes: readonly {readonly id: MessageKey<"clusters">; readonly params: MessageParams}[];
}

const STATUS_HEADING = /^(?:(?:\S+ )?(?:status|lifecycle|phase)|state|estado|statut|etat|stato)$/;
const FLAG_HEADING = /^(?:(?:is |still )?active|aktiv|in (?:scope|use|service)|includ\S+(?: in .*)?|enabled)$/;
const IN_SERVICE =
  /^(?:active|live|running|ready|healthy|ok|up|updating|online|available|provisioned|succeeded|operational|installed|deployed|(?:in )?(?:production|prod|service|use|betrieb)|aktiv|acti[fv]o?|ativo|powered ?on|yes|y|true|ja|x)$/i;
const NO = /^(?:no|n|false|nein)$/i;
const RETIRED =
  /^(?:decommissioned|decomm?(?:'?e?d)?|retired|deleted|destroyed|terminated|removed|cancell?ed|closed|stillgelegt|abgebaut)\b/i;
const PLANNED =
  /^(?:planned|proposed|future|requested|pending|on order|not (?:yet )?built|to be built|geplant|pr[eé]v[iu]\w*|planificado)\b/i;
const MANAGEMENT = /^(?:management|mgmt|hub|local)(?: cluster)?(?: \(.*\))?$/i;
const WORKLOAD = /^(?:workload|spoke|downstream)(?: cluster)?(?: \(.*\))?$/i;

/** Returns whether a cell is a status or a flag, such as "Live" or "No". */
export const isStatusCell = (cell: string): boolean => IN_SERVICE.test(cell) || NO.test(cell);

/** Returns whether a text, such as the name of a sheet, marks clusters that are retired or not yet built. */
export const isOutOfService = (text: string): boolean =>
  RETIRED.test(text) || PLANNED.test(text) || text.toLowerCase().startsWith("archiv");

/** Returns the rows that count, with a note on those that do not, and on those that may not. */
export function filterFleetRows(
  all: readonly Row[],
  set: ColumnSet,
  tables: InventoryImportLookupTables
): {rows: readonly Row[]; notes: string[]} {
  let rows = all;
  const notes: string[] = [];
  for (const filter of [dropInactive, keepOneDate, dropRepeatedClusters, noteDoubtfulRows]) {
    const filtered = filter(rows, set);
    rows = filtered.rows;
    notes.push(...filtered.notes.map(({id, params}) => formatInventoryImportMessage(tables, `clusters/${id}`, params)));
  }
  return {rows, notes};
}

/** Lists the columns of words, apart from those that the user chose to ignore. */
const listWordColumns = (set: ColumnSet): Column[] =>
  set.all.filter((column) => !column.isNumeric && (!set.isFixed(column) || set.list("status").includes(column)));

/** Drops the retired clusters, those that are marked as management or out of scope, and planned ones that have no size yet. */
function dropInactive(all: readonly Row[], set: ColumnSet): Filtered {
  const sizes = set.list("machines", "workers");
  const lacksSize = ({cells}: Row) =>
    sizes.length > 0 && sizes.every(({index}) => cells[index] === "0" || PLACEHOLDER.test(cells[index] ?? ""));
  let rows = all;
  const notes = listWordColumns(set).flatMap(({heading, words, index, filled}) => {
    // The management clusters are what Headroom sizes, and not part of the fleet.
    const marksRoles = getRowKind(set) !== "node" && filled.some((cell) => WORKLOAD.test(cell));
    const isInactive = (row: Row) => {
      const cell = row.cells[index] ?? "";
      if (marksRoles) return MANAGEMENT.test(cell);
      if (FLAG_HEADING.test(words)) return NO.test(cell);
      return STATUS_HEADING.test(words) && (RETIRED.test(cell) || (PLANNED.test(cell) && lacksSize(row)));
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
function noteDoubtfulRows(rows: readonly Row[], set: ColumnSet): Filtered {
  const notes = (getRowKind(set) === "node" ? [] : listWordColumns(set)).flatMap(({heading, words, index}) => {
    const values = [...new Set(rows.map(({cells}) => cells[index] ?? ""))].filter(Boolean);
    const isStatus = STATUS_HEADING.test(words) && values.some((value) => IN_SERVICE.test(value));
    const isDoubtful = (value: string) =>
      isStatus ? !IN_SERVICE.test(value) : MANAGEMENT.test(value) || RETIRED.test(value);
    const doubtful = listQuotedRowNames(values.filter(isDoubtful).map((name) => ({name})));
    return doubtful.length ? [{id: "doubtful-rows" as const, params: {heading, values: doubtful}}] : [];
  });
  return {rows, notes};
}
