// Checks a reading against the list's cells: its total row, and the unused columns that could be a count or a region.

import {max, sum} from "d3-array";
import {isNumericCell} from "../table/cell-numbers.js";
import type {InventoryImportOptions} from "../table/list.js";
import {
  formatInventoryImportMessage,
  type InventoryImportLookupTables,
  quoteHeadings,
  toOneLine
} from "../table/messages.js";
import type {RawImportedTableRow as Row} from "../table/raw-table.js";
import {type Column, type ColumnSet, countValues, estimateNumber, holdsCounts, isSumOf, liesWithin} from "./columns.js";
import {CONTROL_PLANE_FIELDS, isProductOf, SIZE_FIELDS} from "./count-columns.js";
import {isForToday} from "./dated-columns.js";
import {isDetail, isEnvironment} from "./headings.js";
import {holdsPlaces, PLACE_SUBJECTS} from "./place-columns.js";
import {recognizeProvider} from "./provider-names.js";
import {getRowKind} from "./row-kinds.js";
import {isClose, listStatedTotals, type SizeSeries} from "./scope.js";
import {isStatusCell} from "./status.js";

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
      /\bof which\b/.test(column.words) ||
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

/** Returns the field that an unused count most likely has, if its heading suggests one. */
function suggestField({measure, qualifier}: Column, set: ColumnSet): string | undefined {
  if (measure === "controlPlane" && !set.find(...CONTROL_PLANE_FIELDS)) return "controlPlaneMachines";
  if (measure === "clusters" || measure === "amount" || measure === "sites")
    return set.find("clusters") ? undefined : "clusters";
  return measure && !qualifier ? undefined : "otherMachines";
}

/**
 * Returns whether a column whose heading says nothing could be a further role. Such a column is next to the other
 * roles, and either has a standard size or is missing from some clusters. A score or a price is neither.
 */
function mayBeRole({index, values}: Column, set: ColumnSet): boolean {
  const roles = set.find("workers") ? set.list("workers", "otherMachines", ...CONTROL_PLANE_FIELDS) : [];
  return roles.some((role) => Math.abs(role.index - index) === 1) && (values.includes(0) || new Set(values).size === 1);
}

/** Returns a note on each unused column that could be a count. Its advice states when it applies. */
export function describeUnusedCounts(set: ColumnSet, tables: InventoryImportLookupTables): string[] {
  const counts = getRowKind(set) === "node" ? [] : listUnexplainedCounts(set);
  return counts
    .filter((column) => (column.measure ? column.values.some(Boolean) : mayBeRole(column, set)))
    .map((column) => {
      const field = suggestField(column, set);
      return formatInventoryImportMessage(tables, "clusters/unused-count", {
        heading: toOneLine(column.heading),
        isNodes: field === "otherMachines",
        isControlPlane: field === "controlPlaneMachines",
        isClusters: field === "clusters"
      });
    });
}

const dividesDifferently = (a: Column, b: Column): boolean => !liesWithin(a, b) || !liesWithin(b, a);

const namesPlace = ({subject}: Column): boolean => subject !== "state" && PLACE_SUBJECTS.includes(subject);

/** Returns a note on the unused columns that could hold the regions. */
export function describeOtherRegions(
  set: ColumnSet,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): string[] {
  const mayBePlace = (column: Column) => {
    if (namesPlace(column)) return true;
    const isKnown =
      column.subject ||
      column.filled.every((cell) => isNumericCell(cell) || isStatusCell(cell)) ||
      column.filled.some((cell) => isEnvironment(cell) || recognizeProvider(cell));
    return (
      !isKnown &&
      new Set(column.filled).size > 1 &&
      (new Set(column.filled).size < column.filled.length || holdsPlaces(column, options))
    );
  };
  const label = set
    .list("name")
    .filter(
      (column) => set.find("clusters") && !set.isFixed(column) && (!column.subject || holdsPlaces(column, options))
    );
  const region = set.find("region");
  const isRival = (column: Column) =>
    namesPlace(column) &&
    (column.words !== "zone" || holdsPlaces(column, options)) &&
    countValues(column) > 1 &&
    (column.repeats || Boolean(set.find("clusters")));
  const rivals = [...set.listTexts(), ...set.list("city", "country")].filter(
    (column) => region && isRival(column) && dividesDifferently(column, region)
  );
  const places = options.keepsRegions ? [] : region ? rivals : [...set.listTexts().filter(mayBePlace), ...label];
  const headings = places.map(({heading}) => toOneLine(heading));
  if (!headings.length) return [];
  const params = {
    headings: quoteHeadings(places),
    heading: headings.length > 1 ? "HEADING" : headings[0]
  };
  return [
    formatInventoryImportMessage(tables, region ? "clusters/other-region-column" : "clusters/no-region-column", {
      ...params,
      used: region?.heading
    })
  ];
}

/**
 * Returns a warning for each count that differs from the list's total. A total can add up a size as it is or times its
 * clusters, include the retired clusters, or give a mean.
 */
export function checkTotals(
  set: ColumnSet,
  {dataRows, usedRows, totalRows}: Readonly<Record<"dataRows" | "usedRows" | "totalRows", readonly Row[]>>,
  series: readonly SizeSeries[],
  tables: InventoryImportLookupTables
): string[] {
  return set.list("clusters", "sites", ...SIZE_FIELDS).flatMap((column) => {
    const stated = listStatedTotals(totalRows, column);
    const read = ({cells}: Row) => estimateNumber(cells[column.index] ?? "");
    const found = sum(usedRows, read);
    const multiplied = sum(
      series.find((each) => each.column === column)?.rows ?? [],
      ({size, clusters}) => size * clusters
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
