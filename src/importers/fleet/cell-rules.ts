// Applies the user's corrections to the cells of a fleet list, for one row or for a whole column.

import {sum} from "d3-array";
import {readAnnotatedCell} from "../table/annotated-cells.js";
import {type ColumnToFieldMapping, toStandardUnitFieldId} from "../table/column-mapping.js";
import type {InventoryImportOptions} from "../table/list.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables, toOneLine} from "../table/messages.js";
import type {RawImportedTable, RawImportedTableRow as Row} from "../table/raw-table.js";
import {findDataRows} from "../table/total-rows.js";
import {estimateNumber, PLACEHOLDER} from "./columns.js";
import {readHeading} from "./headings.js";
import {ALL, toStatus} from "./status.js";

/** The rule that adds up the numbers in each cell. */
export const SUM = "sum";
/** The rule that leaves out the rows that have no number. */
export const SKIP = "skip";

type CellRules = Readonly<Record<string, string>>;

/** A column whose cells have several numbers, each with a word, as in "healthy: 5, danger: 1". */
export interface WordedColumn extends Pick<ColumnToFieldMapping, "heading" | "index"> {
  /** The words that have a number above 0 in some row. */
  readonly labels: readonly string[];
  /** Those that do in most rows, so that one alone could be the count. */
  readonly usual: readonly string[];
}

const LABELED = /^(?:(\d+) (\p{L}[\p{L} -]*)|(\p{L}[\p{L} -]*?)(?: ?[:=] ?| )(\d+))$/u;

/** Returns the number for each word of a cell, or `undefined` if the cell has anything else. */
function readParts(cell: string): [label: string, count: number][] | undefined {
  const parts = cell.length > 200 ? [] : cell.split(/[,;|/]/).map((part) => LABELED.exec(part.trim()));
  if (!parts.length || parts.includes(null) || readAnnotatedCell(cell, "machines", "classes")) return undefined;
  return parts.map((part) => [(part?.[2] ?? part?.[3] ?? "").toLowerCase(), Number(part?.[1] ?? part?.[4])]);
}

function findWords({rows}: RawImportedTable, {heading, index, field}: ColumnToFieldMapping): WordedColumn | undefined {
  const {measure = toStandardUnitFieldId("classes", field)} = readHeading(heading);
  if (!["machines", "workers", "controlPlane", "otherRole"].includes(measure)) return undefined;

  const cells = [...new Set(rows.map(({cells}) => cells[index] ?? ""))].filter(readParts);
  const parts = cells.flatMap((cell) => readParts(cell) ?? []);
  const isWorded = parts.length > cells.length || cells.some((cell) => cell.includes(":"));
  const labels = [...new Set(parts.flatMap(([label, count]) => (count ? label : [])))];
  const usual = labels.filter(
    (label) => 2 * parts.filter(([word, count]) => word === label && count).length > cells.length
  );
  return isWorded && !labels.some((label) => readHeading(label).isOtherQuantity)
    ? {heading, index, labels, usual}
    : undefined;
}

/**
 * Returns a table with the user's edits and rules applied, its worded columns and the rules that fit. Without a rule, those are added up.
 *
 * @throws Error if a rule names a word that its column does not have
 */
export function correctCells(
  source: RawImportedTable,
  columns: readonly ColumnToFieldMapping[],
  rules: CellRules,
  tables: InventoryImportLookupTables,
  {edits = {}, cells: given = {}}: InventoryImportOptions
): {table: RawImportedTable; worded: WordedColumn[]; rules: CellRules} {
  const applied = {...rules};
  const notes = [...source.notes];
  const skipped = new Set(source.rows.flatMap(({place}) => (edits[place]?.isSkipped ? place : [])));
  const withCells = (row: Row, cells: Readonly<Record<number, string>> | undefined): Row =>
    cells ? {...row, cells: source.headings.map((_, index) => cells[index] ?? row.cells[index] ?? "")} : row;
  let rows = source.rows.map((row) => withCells(row, edits[row.place]?.cells));

  const worded = columns.flatMap((column) => findWords({...source, rows}, column) ?? []);
  for (const {heading, index} of columns) {
    const rule = rules[heading] ?? SUM;
    const {labels} = worded.find((column) => column.index === index) ?? {};
    const fillsGaps = rule === SKIP || Number(rule) >= 0;
    let label = fillsGaps || rule === SUM ? undefined : rule;
    const statuses = label && !labels ? rows.map(({cells}) => toStatus(cells[index] ?? "")) : [];
    // The rule for a column of words chooses rows, which happens once the totals are checked.
    if (label && !labels && (label === ALL || label.split("+").some((status) => statuses.includes(toStatus(status)))))
      continue;
    if (label && !labels?.includes(label)) {
      if (Object.values(given).includes(rule))
        throw new Error(formatInventoryImportMessage(tables, "clusters/unknown-rule", {heading, rule, labels}));
      // The plan remembers the rule from a list that had other words.
      delete applied[heading];
      label = undefined;
    }

    const getCell = ({cells}: Row) => cells[index] ?? "";
    if (labels) {
      rows = rows.map((row) => {
        const counted = readParts(getCell(row))?.filter(([word]) => word === (label ?? word));
        return withCells(row, counted && {[index]: String(sum(counted, ([, count]) => count))});
      });
      const params = {heading: toOneLine(heading), labels: (label ? [label] : labels).map((word) => `"${word}"`)};
      notes.push(formatInventoryImportMessage(tables, "clusters/worded", params));
    }
    if (!fillsGaps) continue;

    const gaps = new Set(
      findDataRows({...source, rows}, [], "classes").dataRows.filter(
        (row) => PLACEHOLDER.test(getCell(row)) || Number.isNaN(estimateNumber(getCell(row)))
      )
    );
    const places = Array.from(gaps, ({place}) => place);
    if (rule === SKIP) for (const place of places) skipped.add(place);
    else if (places.length) {
      rows = rows.map((row) => withCells(row, gaps.has(row) ? {[index]: rule} : undefined));
      notes.push(formatInventoryImportMessage(tables, "clusters/filled", {heading: toOneLine(heading), rule, places}));
    }
  }

  if (skipped.size) notes.push(formatInventoryImportMessage(tables, "clusters/skipped", {places: [...skipped]}));
  return {table: {...source, rows: rows.filter(({place}) => !skipped.has(place)), notes}, worded, rules: applied};
}
