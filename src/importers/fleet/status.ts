// Finds the columns of a fleet list that say whether a cluster runs, and which of their values are in doubt.

import {groupSort} from "d3-array";
import {IGNORE_COLUMN} from "../table/fields.js";
import {type Column, type ColumnSet, countValues, PLACEHOLDER} from "./columns.js";
import {isEnvironment, toWords} from "./headings.js";

const IN_SERVICE =
  /^(?:active|live|running|ready|healthy|ok|up|updating|online|available|provisioned|succeeded|operational|installed|deployed|(?:in )?(?:production|prod|service|use|betrieb)|aktiv|acti[fv]o?|ativo|powered ?on|yes|y|true|ja|x)$/i;
/** Matches a passing condition of a cluster that exists. */
const UNWELL =
  /^(?:(?:not ?|un)(?:ready|healthy|available|reachable|known)|degraded|error|failed|warning|offline|down|stopped|(?:in )?maintenance|(?:upgrad|provision|reconcil|scal|creat)ing)\b/i;
export const NO = /^(?:no|n|false|nein)$/i;
export const RETIRED =
  /^(?:decommissioned|decomm?(?:'?e?d)?|retired|deleted|destroyed|terminated|removed|cancell?ed|closed|stillgelegt|abgebaut)\b/i;
export const PLANNED =
  /^(?:planned|proposed|future|requested|pending|on order|not (?:yet )?built|to be built|geplant|pr[eé]v[iu]\w*|planificado)\b/i;

/** The rule that keeps the rows of every status. */
export const ALL = "all";
/** A column with more values holds remarks. */
const MAX_STATUSES = 10;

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
  if (set.isFixed(column)) return set.list("status").includes(column);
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

export interface StatusDoubt {
  readonly column: Column;
  /** The statuses of running clusters. If no word is known, that is the commonest. */
  readonly running: readonly string[];
  /** The others, apart from those that are known to be out of service. */
  readonly others: readonly string[];
}

/** Finds a status column that has values which may or may not count. */
export function findStatusDoubt(set: ColumnSet): StatusDoubt | undefined {
  const sizes = set.list("machines", "workers");
  const isUnbuilt = (cell: string, row: number) =>
    PLANNED.test(cell) && sizes.length > 0 && sizes.every(({values}) => !values[row]);

  for (const column of set.all.filter((each) => holdsStatus(each, set))) {
    const cells = column.cells
      .map((cell) => (PLACEHOLDER.test(cell) ? "" : toStatus(cell)))
      .filter((cell, row) => cell && !RETIRED.test(cell) && !isUnbuilt(cell, row));
    const statuses = groupSort(
      cells,
      ({length}) => -length,
      (cell) => cell
    );
    const known = statuses.filter((status) => isInService(status) || UNWELL.test(status));
    const guessed = known.some(isInService)
      ? []
      : statuses.filter((status) => !known.includes(status) && !PLANNED.test(status)).slice(0, 1);
    const running = [...guessed, ...known];
    const others = statuses.filter((status) => !running.includes(status));
    if (running.length && others.length && statuses.length <= MAX_STATUSES) return {column, running, others};
  }
  return undefined;
}
