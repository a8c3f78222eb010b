// Applies the plan's reading to the columns that a list still has, and says what did not carry over.

import {isSheetNamed} from "../../lib/common/text/sheets.js";
import {normalizeColumnHeading, toStandardUnitFieldId} from "../table/column-mapping.js";
import {IGNORE_COLUMN, inventoryFieldsByFileKind} from "../table/fields.js";
import type {InventoryImportOptions} from "../table/list.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables, quoteHeadings} from "../table/messages.js";
import {PLACEHOLDER} from "./columns.js";
import {SIZE_FIELDS} from "./count-columns.js";
import type {FleetFile} from "./fleet-file.js";
import {isStandard, type MappedList} from "./map-list.js";
import {type ColumnReading, editColumns, mergeReadings, type Reading} from "./reading.js";
import {formatReading} from "./remembered.js";
import type {OpenItem} from "./row-results.js";
import {nameColumn} from "./sheet-layout.js";
import {findRowFilter, RETIRED, toStatus} from "./status.js";
import type {FleetPart} from "./targets.js";

export interface CarriedReading {
  readonly file: FleetFile;
  /** The part of the plan's reading that applies, under the list's own spelling of the headings. */
  readonly recalled: Reading;
  /** The same, with the edits on top. */
  readonly chosen: Reading;
  /** The new headings. */
  readonly open: readonly OpenItem[];
  readonly lost: string[];
}

const COUNT_FIELDS: readonly string[] = ["clusters", ...SIZE_FIELDS];
const toKind = ({field = IGNORE_COLUMN}: ColumnReading): string => toStandardUnitFieldId("classes", field);

/** @param map Maps the file's columns under a reading. */
export function carryOver(
  remembered: Reading,
  edits: Reading,
  sheetNames: readonly string[],
  map: (reading: Reading) => FleetFile,
  tables: InventoryImportLookupTables
): CarriedReading {
  const lost: string[] = [];
  const hasSheets = remembered.sheets?.every((choice) => sheetNames.some((name) => isSheetNamed(name, choice)));
  if (remembered.sheets && !hasSheets && !edits.sheets)
    lost.push(
      formatInventoryImportMessage(tables, "carry/sheets", {names: remembered.sheets.map((name) => `"${name}"`)})
    );

  // The layout carries over if it shows the same headings.
  let recalled: Reading = {...remembered, sheets: hasSheets ? remembered.sheets : undefined};
  const listed = Object.entries(remembered.columns ?? {});
  const listHeadings = () => indexHeadings(map(combine(recalled, edits)));
  const listMissing = (headings = listHeadings()) =>
    listed.filter(([heading]) => !headings.has(normalizeColumnHeading(heading)));
  if (2 * listMissing().length > listed.length && (remembered.headerRows ?? remembered.isTransposed) !== undefined) {
    recalled = {...recalled, headerRows: undefined, isTransposed: undefined};
    lost.push(formatInventoryImportMessage(tables, "carry/layout"));
  }

  const headings = listHeadings();
  const missing = listMissing(headings).filter(([, column]) => column.field !== IGNORE_COLUMN);
  const first = map(combine(recalled, edits));
  const isOwnFormat = first.lists.every(({source, tool}) => source.isFromObjects || tool) && missing.length > 0;
  if (missing.length && !isOwnFormat)
    lost.push(
      formatInventoryImportMessage(tables, "carry/columns", {
        names: quoteHeadings(missing.map(([heading]) => ({heading})))
      })
    );

  // If a count is gone, a column of numbers that was ignored could have taken its place.
  const lacksCount = missing.some(([, column]) => COUNT_FIELDS.includes(toKind(column)));
  const numbers = first.lists.flatMap(({set}) =>
    set.all.filter(({isNumeric}) => isNumeric).map(({heading}) => heading)
  );
  const isReleased = ([heading, {field}]: [string, ColumnReading]) =>
    lacksCount && field === IGNORE_COLUMN && numbers.includes(heading);
  const matching = Object.entries(respell(remembered, headings).columns ?? {});
  const released = matching.filter(isReleased).map(([heading]) => heading);
  const isObjects = first.lists.some(({source}) => source.isFromObjects);
  const applies = !isOwnFormat && !(isObjects && remembered.isComplete);
  recalled = applies ? {...recalled, columns: Object.fromEntries(matching.filter((entry) => !isReleased(entry)))} : {};

  const chosen = combine(recalled, respell(edits, headings));
  const file = map(chosen);
  // A list that shares few headings with the last one is another list.
  const isSameList = remembered.isComplete && applies && 2 * matching.length >= Math.min(listed.length, headings.size);
  const isNew = ({heading}: {heading: string}) =>
    !chosen.columns?.[heading]?.field && (isSameList || (applies && released.includes(heading)));
  const added = file.lists.flatMap((list) => (isStandard(list) ? [] : list.columns.filter(isNew)));
  const open = [...new Map(added.map((column) => [column.heading, column])).values()].map(
    ({heading, field}): OpenItem => {
      const fields = new Set([field, ...missing.flatMap(([, column]) => column.field ?? []), IGNORE_COLUMN]);
      return {
        kind: "column",
        reason: formatInventoryImportMessage(tables, released.includes(heading) ? "open/released" : "open/new", {
          heading
        }),
        headings: [heading],
        answers: Array.from(fields, (id) => ({label: labelField(id), edit: editColumns([heading], {field: id})}))
      };
    }
  );
  return {file, recalled: {...recalled, isComplete: isSameList}, chosen, open, lost};
}

const labelField = (id: string): string => inventoryFieldsByFileKind.classes[id]?.label ?? "Ignore it";

const indexHeadings = ({lists}: FleetFile): Map<string, string> =>
  new Map(
    lists
      .flatMap(({columns, source}) => [
        ...source.headings.flatMap((heading, index) => (heading ? [] : nameColumn(index))),
        ...columns.map(({heading}) => heading)
      ])
      .map((heading) => [normalizeColumnHeading(heading), heading])
  );

/** Keeps the columns of a reading that a list has, as the list spells them. */
function respell(reading: Reading, headings: ReadonlyMap<string, string>): Reading {
  const columns = Object.entries(reading.columns ?? {}).flatMap(([heading, column]) => {
    const own = headings.get(normalizeColumnHeading(heading));
    return own === undefined ? [] : [[own, column]];
  });
  return {...reading, columns: Object.fromEntries(columns)};
}

/** Puts edits on top of the plan's reading. A column gives up its field if it had it alone, and an edit moves it. */
function combine(recalled: Reading, edits: Reading): Reading {
  const edited = Object.entries(edits.columns ?? {}).filter(([, {field}]) => field);
  const columns = Object.entries(recalled.columns ?? {}).map(([heading, column], _, all): [string, ColumnReading] => {
    const kind = toKind(column);
    const isAlone = all.filter(([, other]) => toKind(other) === kind).length === 1;
    const isMoved = edited.some(([other, edit]) => other !== heading && toKind(edit) === kind);
    const isShared = ["otherMachines", "status", "target"].includes(kind);
    // A new rule replaces the meanings that the last one gave.
    const values = edits.columns?.[heading]?.rule ? undefined : column.values;
    return [heading, {...column, values, field: isAlone && isMoved && !isShared ? IGNORE_COLUMN : column.field}];
  });
  return mergeReadings({...recalled, columns: Object.fromEntries(columns)}, edits);
}

/** Lists the columns whose statuses are remembered. Dates, flags and remarks are not. */
const listStatuses = (list: MappedList): string[] =>
  isStandard(list)
    ? []
    : list.set
        .list("status")
        .flatMap((column) => (findRowFilter(column, list.set) || column.subject === "detail" ? [] : column.heading));

/** Leaves open each status that the plan's reading does not know, unless a rule was just given for its column. */
export function openNewValues(proposed: Reading, list: MappedList, recalled: Reading, edits: Reading): Reading {
  const hasRule = (heading: string) =>
    Object.entries(edits.columns ?? {}).some(
      ([other, {rule}]) => rule && normalizeColumnHeading(other) === normalizeColumnHeading(heading)
    );
  const columns = listStatuses(list).flatMap((heading) => {
    const {values, rule, field} = recalled.columns?.[heading] ?? {};
    if (hasRule(heading) || rule === "all" || !(rule ?? (field && recalled.isComplete))) return [];

    // Before 1.0, a plan had only the statuses that count.
    const kept = rule?.split("+").map(toStatus) ?? [];
    const known = new Map(Object.entries(values ?? {}).map(([text, meaning]) => [toStatus(text) || text, meaning]));
    const meanings = Object.keys(proposed.columns?.[heading]?.values ?? {})
      .filter((text) => !PLACEHOLDER.test(text))
      .map((text) => [
        text,
        known.get(toStatus(text) || text) ??
          (kept.includes(toStatus(text)) ? "count" : rule && RETIRED.test(toStatus(text)) ? "skip" : "open")
      ]);
    return [[heading, {values: Object.fromEntries(meanings)}]];
  });
  return mergeReadings(proposed, {columns: Object.fromEntries(columns)});
}

/** Returns the reading for the plan to store, or `undefined` if nobody chose or confirmed anything. */
export function toRemembered(
  parts: readonly FleetPart[],
  chosen: Reading,
  edits: Reading,
  {isConfirmed}: InventoryImportOptions
): string | undefined {
  const isComplete = !parts.some(({list}) => isStandard(list));
  if (!formatReading(edits) && !(isComplete && (isConfirmed || formatReading({...chosen, isComplete: undefined}))))
    return undefined;

  const columns = parts.flatMap(({list, reading}) =>
    list.columns.map(({heading, field}): [string, ColumnReading] => {
      const own = chosen.columns?.[heading] ?? {};
      if (!listStatuses(list).includes(heading)) return [heading, isComplete ? {...own, field} : own];
      const {values = {}} = reading.columns?.[heading] ?? {};
      const texts = new Set([
        ...Object.keys(own.values ?? {}),
        ...(list.set.all.find((column) => column.heading === heading)?.filled ?? [])
      ]);
      const meanings = Array.from(texts, (text) => [text, Object.hasOwn(values, text) ? values[text] : "count"]);
      return [
        heading,
        {
          ...own,
          field,
          rule: undefined,
          values: Object.fromEntries(meanings.filter(([, meaning]) => meaning !== "open"))
        }
      ];
    })
  );
  const keys = new Set(parts.flatMap(({list}) => list.keys));
  return formatReading({
    ...chosen,
    isComplete: isComplete || undefined,
    columns: Object.fromEntries(columns),
    rows: Object.fromEntries(Object.entries(chosen.rows ?? {}).filter(([key]) => keys.has(key)))
  });
}
