// Checks a reading against the list's cells: its total row, and the unused columns that could be a count.

import {max, sum} from "d3-array";
import {formatInventoryImportMessage, type InventoryImportLookupTables} from "../table/messages.js";
import type {RawImportedTableRow as Row} from "../table/raw-table.js";
import {type Column, type ColumnSet, estimateNumber, holdsCounts, isSumOf} from "./columns.js";
import {CONTROL_PLANE_FIELDS, isProductOf, SIZE_FIELDS} from "./count-columns.js";
import {isForToday} from "./dated-columns.js";
import type {Measure} from "./headings.js";
import {isDetail, readHeading} from "./headings.js";
import {getRowKind} from "./row-kinds.js";
import {isClose, listStatedTotals, sumSharing} from "./scope.js";

/** Lists the unused columns that could count clusters or nodes, and that the used ones do not add up to. */
export function listUnexplainedCounts(set: ColumnSet): Column[] {
  const counts = set.list("clusters");
  const sizes = set.list(...SIZE_FIELDS);
  const roles = set.find("workers") ? sizes.filter((column) => !set.list("machines").includes(column)) : sizes;
  const spare = set.listNumbers().filter((column) => !column.isOtherQuantity);
  const candidates = spare.filter((column) =>
    column.measure && column.measure !== "amount" ? !isDetail(column) : holdsCounts(column) || column.isTotal
  );
  const used = [...counts, ...sizes];

  const isExplained = (column: Column) => {
    const size = {values: column.values.map((_, row) => sum(roles, ({values}) => values[row]))};
    const peers = candidates.filter((other) => other !== column && !other.isTotal);
    return (
      (used.length > 0 && (column.time === "bound" || (!isForToday(column) && column.measure !== undefined))) ||
      [counts, roles].some((parts) => isSumOf(column, parts)) ||
      used.some(
        (total) => isSumOf(total, [column, ...peers]) || (column.measure && total.cells.join() === column.cells.join())
      ) ||
      (counts.length > 0 &&
        sizes.length > 0 &&
        (isProductOf(column, size, counts) || sizes.some((total) => isProductOf(total, column, counts))))
    );
  };
  return candidates.filter((column) => !isExplained(column));
}

/**
 * Returns whether a column whose heading says nothing could be a further role. Such a column is next to the other
 * roles, and has a standard size or is missing from some clusters. A score or a price is neither.
 */
function mayBeRole({index, values}: Column, set: ColumnSet): boolean {
  const isBeside = (...fields: string[]) => set.list(...fields).some((size) => Math.abs(size.index - index) === 1);
  if (!set.find(...CONTROL_PLANE_FIELDS) && values.includes(3) && values.every((value) => [0, 1, 3, 5].includes(value)))
    return isBeside("workers", "machines");
  const hasStandardSize = values.includes(0) || new Set(values).size === 1;
  return (
    Boolean(set.find("workers")) && hasStandardSize && isBeside("workers", "otherMachines", ...CONTROL_PLANE_FIELDS)
  );
}

/** Lists the unused columns that could count further nodes or clusters. */
export function listUnusedCounts(set: ColumnSet): Column[] {
  const counts = getRowKind(set) === "node" ? [] : listUnexplainedCounts(set);
  return counts.filter((column) =>
    column.measure || !set.find("machines", "workers") ? column.values.some(Boolean) : mayBeRole(column, set)
  );
}

const NODE_MEASURES: readonly (Measure | undefined)[] = ["machines", "workers", "controlPlane", "otherRole"];

/** Returns whether a column has numbers beside a word for nodes, in its heading or in its cells. */
export function pairsNumbersWithNodes(column: Column): boolean {
  const cells = [...new Set(column.filled)].slice(0, SAMPLED_CELLS);
  const isHeaded = NODE_MEASURES.includes(column.measure) && !isDetail(column) && column.time !== "bound";
  const countsNodes = (cell: string) =>
    [...cell.slice(0, 200).matchAll(/(?<![\w.-])\d+ ?[x×]? ?(\p{L}[\p{L} -]*)|(\p{L}[\p{L} -]*)[:=] ?\d/gu)].some(
      ([, after, before]) => NODE_MEASURES.includes(readHeading(after ?? before ?? "").measure)
    );
  return cells.some((cell) => (isHeaded && /^[~≈<>]? ?[1-9]\d{0,3}(?![\w.-])/.test(cell)) || countsNodes(cell));
}

const SAMPLED_CELLS = 200;

/**
 * Returns a warning for each count that differs from the list's total. A total can add up a size as it is or times its
 * clusters, include the retired clusters, or give a mean.
 */
export function checkTotals(
  set: ColumnSet,
  {dataRows, usedRows, totalRows}: Readonly<Record<"dataRows" | "usedRows" | "totalRows", readonly Row[]>>,
  tables: InventoryImportLookupTables
): string[] {
  const counts = set.list("clusters");
  const countClusters = ({cells}: Row, size: Column) =>
    sumSharing(size, set, ({index}) => estimateNumber(cells[index] ?? ""));
  return set.list("clusters", "sites", ...SIZE_FIELDS).flatMap((column) => {
    const stated = listStatedTotals(totalRows, column);
    const read = ({cells}: Row) => estimateNumber(cells[column.index] ?? "");
    const found = sum(usedRows, read);
    const multiplied = sum(
      counts.length && !counts.includes(column) ? usedRows : [],
      (row) => read(row) * countClusters(row, column)
    );
    const isMean = (value: number) =>
      set.find("clusters") && !set.list("clusters").includes(column) && value <= (max(dataRows, read) ?? 0);
    const agrees = (value: number) =>
      [found, sum(dataRows, read), multiplied].some((total) => isClose(total, value)) ||
      isMean(value) ||
      (column.per !== undefined && !multiplied);
    // Subtotals alone need not cover the list.
    const isWhole = totalRows.length === 1 || stated.some((value) => 2 * value === stated.at(-1));
    if (!stated.length || !isWhole || stated.some(agrees)) return [];
    const params = {heading: column.heading, stated: max(totalRows, read), found};
    return formatInventoryImportMessage(tables, "clusters/other-total", params);
  });
}
