// Decides whether a node count beside a cluster count is per cluster or covers its whole row. It never judges by magnitude.

import {sum} from "d3-array";
import {allowedControlPlaneReplicaCounts} from "../../lib/inputs/scenario/parse.js";
import type {RawImportedTableRow} from "../table/raw-table.js";
import {type Column, type ColumnSet, estimateNumber} from "./columns.js";
import {CONTROL_PLANE_FIELDS, listOwnSizes} from "./count-columns.js";
import {namesNodes} from "./headings.js";
import type {Scope} from "./reading.js";

export interface ScopeReading {
  /** The scope of each size column. It is "cluster" for those that are open. */
  readonly scopes: ReadonlyMap<Column, Scope>;
  /** The columns that have two meanings. */
  readonly open: readonly Column[];
}

/** A size column's numbers, with the number of clusters that each row has for it. */
interface SizeSeries {
  readonly column: Column;
  readonly rows: readonly {readonly size: number; readonly clusters: number}[];
}

const MAX_CONTROL_PLANE = 5;

/** Returns the numbers that the total rows give for a column, and the sum of the subtotals. */
export function listStatedTotals(totalRows: readonly RawImportedTableRow[], {index}: Column): number[] {
  const stated = totalRows.map(({cells}) => estimateNumber(cells[index] ?? "")).filter((value) => value > 0);
  return stated.length > 1 ? [...stated, sum(stated)] : stated;
}

export const isClose = (a: number, b: number): boolean => Math.abs(a - b) <= 0.5;

/** Counts the clusters of a row that a size column describes. */
export function sumSharing(size: Column, set: ColumnSet, read: (count: Column) => number | undefined): number {
  const sites = set.find("sites");
  const sharing = set.list("clusters").filter((count) => listOwnSizes(count, set).includes(size));
  return sum(sharing, read) * (sites ? (read(sites) ?? 0) : 1);
}

/** Lists the sizes whose scope matters. Beside the control plane and the workers, a total is only a check. */
function listSeries(set: ColumnSet): SizeSeries[] {
  const isCheck = set.find("workers") && set.find(...CONTROL_PLANE_FIELDS);
  const sizes = [
    ...set.list(...CONTROL_PLANE_FIELDS),
    ...set.list("workers"),
    ...(isCheck ? [] : set.list("machines"))
  ];
  return [...sizes, ...set.list("otherMachines")].map((column) => {
    const rows = column.values.flatMap((size, row) => {
      const clusters = sumSharing(column, set, ({values}) => values[row]);
      return clusters && column.cells[row] && size >= 0 ? {clusters, size} : [];
    });
    return {column, rows};
  });
}

/** Returns the scope of each size. The first evidence that applies decides. */
export function findScopes(
  set: ColumnSet,
  {totalRows, title}: {readonly totalRows: readonly RawImportedTableRow[]; readonly title: string}
): ScopeReading {
  const series = set.find("clusters") && !set.find("node") ? listSeries(set) : [];
  const isControlPlane = ({column}: SizeSeries) => set.list(...CONTROL_PLANE_FIELDS).includes(column);
  const controlPlanes = series.filter(isControlPlane);
  const nodes = series.filter((each) => !isControlPlane(each));
  const readStated = ({column}: SizeSeries) => readUnit(column, set);
  const readChosen = ({column}: SizeSeries): Scope | undefined => {
    const {field} = set.getMapping(column);
    return field.endsWith("InRow") ? "row" : field.endsWith("PerCluster") ? "cluster" : undefined;
  };

  // Any other column of nodes could be their product, which a total row would not show.
  const hasOthers = set
    .list("ignore", "machines")
    .some(
      (column) =>
        column.isNumeric && (column.isTotal || namesNodes(column)) && !nodes.some((each) => each.column === column)
    );
  const matchesTotal = ({column, rows}: SizeSeries, scope: Scope): Scope | undefined => {
    const total = sum(rows, ({size, clusters}) => (scope === "row" ? size : size * clusters));
    return listStatedTotals(totalRows, column).some((stated) => isClose(stated, total)) ? scope : undefined;
  };
  const prove = (each: SizeSeries): Scope | undefined =>
    (each.rows.every(({clusters}) => clusters <= 1) ? "cluster" : undefined) ??
    readStated(each) ??
    (isBelowCount(each) ? "cluster" : matchesTotal(each, "cluster")) ??
    (!each.column.isTotal && /\bper cluster\b/i.test(title) ? "cluster" : undefined) ??
    (each.column.isTotal
      ? undefined
      : controlPlanes.map((other) => readStated(other) ?? proveControlPlane(other)).find(Boolean)) ??
    (hasOthers ? undefined : matchesTotal(each, "row"));

  const scopes = new Map<Column, Scope>();
  const open: Column[] = [];
  for (const each of nodes) {
    const proven = prove(each);
    const chosen = readChosen(each);
    const suggested = each.column.isTotal ? "row" : undefined;
    const isMain = !set.list("otherMachines").includes(each.column);
    if (isMain && !(chosen ?? proven ?? suggested)) open.push(each.column);
    const main = nodes.flatMap(({column}) => scopes.get(column) ?? [])[0];
    scopes.set(each.column, chosen ?? proven ?? suggested ?? (isMain ? undefined : main) ?? "cluster");
  }

  for (const each of controlPlanes) {
    const follows = [...scopes.values()].includes("row") && fitsWholeRow(each) ? "row" : "cluster";
    scopes.set(each.column, readStated(each) ?? proveControlPlane(each) ?? follows);
  }
  return {scopes, open};
}

/** Returns the scope that a heading states with "per", "each" or "average". */
function readUnit({per}: Column, set: ColumnSet): Scope | undefined {
  if (!per || per === "cluster") return per ? "cluster" : undefined;
  const count = set.find("clusters");
  if (per === count?.per) return "site";
  // "Nodes per site" covers the row if the row is one site.
  const namesRow = set.all.some(({words, isNumeric}) => !isNumeric && words.replace(/ (?:name|id|code)$/, "") === per);
  return namesRow && count?.measure === "clusters" ? "row" : "cluster";
}

/** A cluster has at least one node, and only a mean is a fraction. */
const isBelowCount = ({rows}: SizeSeries): boolean =>
  rows.some(({size, clusters}) => clusters > 0 && size > 0 && (size < clusters || !Number.isInteger(size)));

const fitsWholeRow = ({rows}: SizeSeries): boolean =>
  rows.every(
    ({size, clusters}) => !clusters || allowedControlPlaneReplicaCounts.some((count) => size === count * clusters)
  );

/** A control plane has at most five machines, so its column usually shows its own scope. */
function proveControlPlane(series: SizeSeries): Scope | undefined {
  if (series.rows.some(({size}) => size > MAX_CONTROL_PLANE)) return "row";
  return fitsWholeRow(series) ? undefined : "cluster";
}
