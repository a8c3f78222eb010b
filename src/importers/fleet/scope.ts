// Decides whether a node count beside a cluster count is per cluster or covers its whole row. It never judges by magnitude.

import {sum} from "d3-array";
import {allowedControlPlaneReplicaCounts} from "../../lib/inputs/scenario/parse.js";
import type {RawImportedTableRow} from "../table/raw-table.js";
import {type Column, type ColumnSet, estimateNumber} from "./columns.js";
import {CONTROL_PLANE_FIELDS, isProductOf} from "./count-columns.js";

/** What a count covers. A `site` has several clusters, and a row can stand for several sites. */
export type Scope = "cluster" | "site" | "row";

export interface ScopeReading {
  /** The scope of each size column. It is "cluster" for those that are undecided. */
  readonly scopes: ReadonlyMap<Column, Scope>;
  /** The columns that have two meanings, or would have without the user's choice. */
  readonly doubtful: readonly Column[];
  /** Whether a doubtful column has neither a choice nor a heading that suggests one. */
  readonly isOpen: boolean;
}

/** A size column's numbers, with the number of clusters that each row has for it. */
export interface SizeSeries {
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

/** Returns the scope of each size. The first evidence that applies decides. */
export function findScopes(
  series: readonly SizeSeries[],
  set: ColumnSet,
  {totalRows, title}: {readonly totalRows: readonly RawImportedTableRow[]; readonly title: string}
): ScopeReading {
  const isControlPlane = ({column}: SizeSeries) => set.list(...CONTROL_PLANE_FIELDS).includes(column);
  const controlPlanes = series.filter(isControlPlane);
  const nodes = series.filter((each) => !isControlPlane(each));
  const readStated = ({column}: SizeSeries) => readUnit(column, set);
  const readChosen = ({column}: SizeSeries): Scope | undefined => {
    const {field} = set.getMapping(column);
    return field.endsWith("InRow") ? "row" : field.endsWith("PerCluster") ? "cluster" : undefined;
  };

  // Columns whose headings say nothing have the same scope, so the evidence of one holds for all.
  const unstated = nodes.filter((each) => !readStated(each) && !each.column.isTotal);
  const findShared = (read: (each: SizeSeries) => Scope | undefined, own: SizeSeries) =>
    read(own) ?? (unstated.includes(own) ? unstated.map(read).find(Boolean) : undefined);
  const matchesTotal = ({column, rows}: SizeSeries, scope: Scope): Scope | undefined => {
    const total = sum(rows, ({size, clusters}) => (scope === "row" ? size : size * clusters));
    return listStatedTotals(totalRows, column).some((stated) => isClose(stated, total)) ? scope : undefined;
  };
  const prove = (each: SizeSeries): Scope | undefined =>
    (each.rows.every(({clusters}) => clusters <= 1) ? "cluster" : undefined) ??
    readStated(each) ??
    findShared((other) => (isBelowCount(other) ? "cluster" : matchesTotal(other, "cluster")), each) ??
    compareWithOtherSizes(each.column, set) ??
    (!each.column.isTotal && /\bper cluster\b/i.test(title) ? "cluster" : undefined) ??
    (each.column.isTotal
      ? undefined
      : controlPlanes.map((other) => readStated(other) ?? proveControlPlane(other)).find(Boolean)) ??
    findShared((other) => matchesTotal(other, "row"), each);

  const scopes = new Map<Column, Scope>();
  const doubtful: Column[] = [];
  let isOpen = false;
  for (const each of nodes) {
    const proven = prove(each);
    const chosen = findShared(readChosen, each);
    const suggested = each.column.isTotal ? "row" : undefined;
    const isMain = !set.list("otherMachines").includes(each.column);
    if (!proven && isMain) doubtful.push(each.column);
    isOpen ||= isMain && !(chosen ?? proven ?? suggested);
    const main = nodes.flatMap(({column}) => scopes.get(column) ?? [])[0];
    scopes.set(each.column, chosen ?? proven ?? suggested ?? (isMain ? undefined : main) ?? "cluster");
  }

  for (const each of controlPlanes) {
    const follows = [...scopes.values()].includes("row") && fitsWholeRow(each) ? "row" : "cluster";
    scopes.set(each.column, readStated(each) ?? proveControlPlane(each) ?? follows);
  }
  return {scopes, doubtful, isOpen};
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

/** Returns the scope that the list's other columns prove, because one of them is the product of the rest. */
function compareWithOtherSizes(column: Column, set: ColumnSet): Scope | undefined {
  const counts = set.list("clusters");
  const sizes = set.all.filter(
    ({measure, isNumeric, isTotal}) =>
      isNumeric && (measure === "machines" || measure === "workers" || (isTotal && measure === "amount"))
  );
  const others = sizes.filter((other) => other !== column);
  const roles = set.list("workers", "otherMachines", ...CONTROL_PLANE_FIELDS);
  const whole = {values: column.values.map((_, row) => sum(roles, ({values}) => values[row]))};

  if (
    others.some(
      (total) => isProductOf(total, column, counts) || (roles.includes(column) && isProductOf(total, whole, counts))
    )
  )
    return "cluster";
  if (others.some((mean) => isProductOf(column, mean, counts))) return "row";

  // A total beside the workers can include a control plane that has no column.
  const workers = set.find("workers");
  const total = set.find("machines");
  if (!workers || !total) return undefined;
  const isPerCluster = (control: number) =>
    isProductOf(total, {values: workers.values.map((value) => value + control)}, counts);
  if (allowedControlPlaneReplicaCounts.some(isPerCluster)) return column === total ? "row" : "cluster";

  // The total includes a control plane for each cluster, so the workers cover the row.
  const controlPlane = set.find(...CONTROL_PLANE_FIELDS);
  const rest = {...total, values: total.values.map((value, row) => value - (workers.values[row] ?? 0))};
  return controlPlane && isProductOf(rest, controlPlane, counts) ? "row" : undefined;
}
