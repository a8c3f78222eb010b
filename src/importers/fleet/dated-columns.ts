// Finds the columns of a fleet list that give one count for several dates, and chooses today's.

import {greatest, groups, least} from "d3-array";
import type {ColumnToFieldMapping} from "../table/column-mapping.js";
import {IGNORE_COLUMN} from "../table/fields.js";
import type {Column} from "./columns.js";
import {isDetail, isPlainCount} from "./headings.js";

/** The times that a heading can state, from the one that is most surely today. */
export const TIMES: readonly Column["time"][] = ["current", "unstated", "desired", "dated", "other"];

export const isForToday = ({time}: Column): boolean => time !== "bound" && time !== "dated" && time !== "other";

export interface DatedColumns {
  /** The columns, in which today's state no time and the others have `alternativeTo`. */
  readonly columns: readonly Column[];
  /** The columns of each date, if nothing shows which date is today's. The first is assumed. */
  readonly rivals: readonly (readonly Column[])[];
}

/** A column such as "Forecast 2028" says when, but not what. */
const isBare = ({measure, qualifier}: Column): boolean => !qualifier && (measure ?? "amount") === "amount";

/** Resolves the columns that differ only by date. They are alternatives, and are never added up. */
export function resolveDates(columns: readonly Column[], mappings: readonly ColumnToFieldMapping[]): DatedColumns {
  const getMapping = (column: Column) => mappings[columns.indexOf(column)] as ColumnToFieldMapping;
  // Today's column stays today's if its cells are invalid, so that they are reported.
  const isCount = (column: Column) => column.isNumeric || isPlainCount({...column, time: "unstated"});
  const counts = columns.filter(
    (column) => isCount(column) && column.time !== "bound" && !column.isOtherQuantity && !isDetail(column)
  );
  const main = counts.filter(
    (column) =>
      isForToday(column) && !column.per && !isBare(column) && column.measure && column.measure !== "controlPlane"
  );
  const hasOwnToday = counts.some((column) => isBare(column) && column.time === "current");
  const identify = (column: Column): string =>
    isBare(column) && !isForToday(column) && !hasOwnToday && main.length === 1
      ? identify(main[0] as Column)
      : [isBare(column) ? "" : column.measure, column.per, column.qualifier].join();

  // The words beside a date can be unknown, as in "Workers previstos 2027". Today's is then the only undated count.
  const findFamily = (column: Column): string => {
    const undated = counts.filter(
      (other) => isForToday(other) && other.measure === column.measure && other.per === column.per
    );
    const [only, rival] = column.measure && column.date && !isForToday(column) ? undated : [];
    return identify(only && !rival ? only : column);
  };

  const todays = new Map<Column, Column>();
  const tied: Column[] = [];
  for (const [, family] of groups(counts, findFamily)) {
    if (family.length < 2 || family.every((column) => isForToday(column) && !column.date)) continue;
    const chosen = family.find((column) => ![IGNORE_COLUMN, "target"].includes(getMapping(column).field));
    const free = family.filter((column) => !getMapping(column).isExplicit);
    const time = least(free, (column) => TIMES.indexOf(column.time))?.time;
    const nearest = free.filter((column) => column.time === time);
    const today = chosen ?? (time === "current" ? greatest(nearest, ({date = "9999"}) => date) : nearest[0]);
    if (!today) continue;

    if (!chosen && nearest.length > 1 && !isForToday(today)) tied.push(...nearest);
    for (const column of family) if (column === today || column.date || !isForToday(column)) todays.set(column, today);
  }

  const dates = new Set(Array.from(todays.values(), ({date}) => date));
  const resolve = (column: Column): Column => {
    const today = todays.get(column);
    const isMapped = ![IGNORE_COLUMN, "target"].includes(getMapping(column).field);
    if (today && today !== column && !isMapped) return {...column, time: "other", alternativeTo: today.index};
    return today || (column.date && dates.has(column.date) && counts.includes(column))
      ? {...column, time: "unstated"}
      : column;
  };
  // Columns without a year, such as "Nodes Q1" and "Nodes Q2", are matched by their order.
  const position = (column: Column) => tied.filter((other) => todays.get(other) === todays.get(column)).indexOf(column);
  const rivals = groups(tied, position).map(([, same]) => same);
  return {columns: columns.map(resolve), rivals};
}
