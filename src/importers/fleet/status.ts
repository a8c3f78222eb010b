// Finds the columns of a fleet list that say whether a cluster runs.

import {parsePartialDate} from "../../lib/common/text/dates.js";
import {IGNORE_COLUMN} from "../table/fields.js";
import {type Column, type ColumnSet, countValues} from "./columns.js";
import {isEnvironment, toWords} from "./headings.js";

const IN_SERVICE =
  /^(?:active|live|running|ready|healthy|ok|up|updating|online|available|provisioned|succeeded|operational|installed|deployed|(?:in )?(?:production|prod|service|use|betrieb)|aktiv|acti[fv]o?|ativo|powered ?on|yes|y|true|ja|x)$/i;
const NO = /^(?:no|n|false|nein)$/i;
export const RETIRED =
  /^(?:decommissioned|decomm?(?:'?e?d)?|retired|deleted|destroyed|terminated|removed|cancell?ed|closed|abgebaut)\b/i;
export const PLANNED =
  /^(?:planned|proposed|future|requested|pending|on order|not (?:yet )?built|to be built|geplant|pr[eé]v[iu]\w*)\b/i;

/** Returns whether a cell of any column marks its row, as "web-1 (retired)", "web_2_decom" and "Leeds (planned)" do. */
export function mayBeOutOfService(cell: string): boolean {
  const words = cell.split(/[^\p{L}']+/u);
  // A name such as "preview" or a note on planned work does not say that the cluster itself is planned.
  const remarks = cell.split(/[([]/).slice(1);
  return words.some((word) => RETIRED.test(word)) || remarks.some((remark) => PLANNED.test(remark));
}

/** A column with more values holds remarks. */
export const MAX_STATUSES = 10;

/** Returns a status without its number, icon or remark: "5 - Live" gives "live". It can be written in a rule. */
export const toStatus = (cell: string): string =>
  cell
    .toLowerCase()
    .replace(/^\(.\)| \(.*\)$|[^\p{L}\p{M}\d']+|^\d+\b(?=.*\p{L})/gu, " ")
    .trim();

export const isInService = (cell: string): boolean => IN_SERVICE.test(toStatus(cell)) || isEnvironment(cell);

/** Returns whether a cell is a status or a flag, such as "Live" or "No". */
export const isStatusCell = (cell: string): boolean => IN_SERVICE.test(cell) || NO.test(cell);

/** Returns whether a text, such as the name of a sheet, marks clusters that are retired or not yet built. */
export const isOutOfService = (text: string): boolean =>
  RETIRED.test(text) || PLANNED.test(text) || toWords(text).startsWith("archiv");

/** Returns whether a column's heading or its cells show that it holds a status. */
export function holdsStatus(column: Column, set: ColumnSet): boolean {
  if (set.isFixed(column)) return set.list("status").includes(column) && column.subject !== "detail";
  if (column.isNumeric || !set.list(IGNORE_COLUMN, "status").includes(column)) return false;

  const values = countValues(column) > MAX_STATUSES ? [] : [...new Set(column.filled)];
  const hasLive = values.some(
    (value) => toStatus(value).length > 3 && IN_SERVICE.test(toStatus(value)) && !isEnvironment(value)
  );
  // "Upgrade status" is about something else. The words beside a status in another script are unknown.
  const isOwn = !column.qualifier.includes(" ") || [...column.qualifier].some((letter) => letter > "z");
  if (column.subject === "status") return isOwn ? values.length > 0 : hasLive;
  // "State" and "Stage" have other meanings too.
  return hasLive && (column.subject === "state" || (column.subject === "environment" && !values.some(isEnvironment)));
}

const FLAG_HEADING = /^(?:(?:is |still )?active|aktiv|in (?:scope|use|service)|includ\S+(?: in .*)?|enabled)$/;
export const MANAGEMENT = /^(?:management|mgmt|hub|local)(?: cluster)?(?: \(.*\))?$/i;
const WORKLOAD = /^(?:workload|spoke|downstream)(?: cluster)?(?: \(.*\))?$/i;

/** Returns whether a cell is a date up to today, or any date if today's is unknown. */
export function hasPassed(cell: string, today: string | undefined): boolean {
  const parsed = parsePartialDate(cell.slice(0, 10));
  return "date" in parsed && (!today || parsed.date <= today);
}

/** Returns the test for the cells that leave a row out, if a column is a flag, a date of retirement or a cluster's role. */
export function findRowFilter(
  {words, filled, isNumeric}: Column,
  set: ColumnSet,
  today?: string
): ((cell: string) => boolean) | undefined {
  if (isNumeric) return undefined;
  if (RETIRED.test(words) && !words.includes("date")) return (cell) => isInService(cell) || hasPassed(cell, today);
  if (set.find("node") && words === "template") return (cell) => cell.toLowerCase() === "true";
  // The management clusters are what Headroom sizes, and not part of the fleet.
  if (!set.find("node") && filled.some((cell) => WORKLOAD.test(cell))) return (cell) => MANAGEMENT.test(cell);
  return FLAG_HEADING.test(words) ? (cell) => NO.test(cell) : undefined;
}
