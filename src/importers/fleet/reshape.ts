// Rewrites the rows of a fleet list, whatever they stand for, as clusters or groups with sizes per cluster.

import {flatGroup, groups, sum} from "d3-array";
import type {NumberParseOptions} from "../../lib/common/text/numbers.js";
import {WHOLE_FLEET} from "../../lib/inputs/scenario/fleet/profiles.js";
import {allowedControlPlaneReplicaCounts, clusterProfileFieldMaximums} from "../../lib/inputs/scenario/parse.js";
import type {ColumnToFieldMapping} from "../table/column-mapping.js";
import type {ParsedInventoryRow} from "../table/list.js";
import {CONTROL_PLANE_FIELDS} from "./count-columns.js";
import type {ColumnReading} from "./reading.js";

export interface ReadColumn extends Omit<ColumnReading, "field">, ColumnToFieldMapping {
  /** Its field without a scope, such as "machines" for "machinesInRow". */
  readonly kind: string;
}

/** A row that counts, with numbers in place of the values that stand for one. */
export interface FleetRow extends ParsedInventoryRow {
  /** Its position in the table. */
  readonly index: number;
  /** Whether it is a node or pool of the control plane. */
  readonly isControlPlane: boolean;
  /** The roles that a cell such as "1 CP + 2 workers" gives. */
  readonly roles?: {readonly controlPlaneMachines?: number; readonly workers: number} | undefined;
  /** The rows of a cluster that has one for each node. */
  readonly nodes?: readonly FleetRow[];
}

/** The clusters that one column of a list counts, or all of them, with the columns that give their size. */
interface Segment {
  readonly count: ReadColumn | undefined;
  readonly sizes: readonly ReadColumn[];
  /** The heading that tells the segment from the others of a pivot table, or "". */
  readonly label: string;
}

type Row = FleetRow;
type Values = Record<string, number | undefined>;

const COUNT: NumberParseOptions = {integer: true, min: 0, max: clusterProfileFieldMaximums.clusters};
const MAX_CONTROL_PLANE = clusterProfileFieldMaximums.controlPlaneMachines;

/** Returns a row in which some fields have other values. */
export function withValues(row: Row, values: Readonly<Values>): Row {
  return {
    ...row,
    cell: (field) => (field in values ? String(values[field] ?? "") : row.cell(field)),
    number: (field, options) => (field in values ? values[field] : row.number(field, options))
  };
}

/** Groups the rows of each cluster. A name that repeats with the same part in several places is several clusters. */
export function groupByCluster(rows: readonly Row[], partField: string): Row[][] {
  const getName = ({cell, getHeading, name, section = 0}: Row) =>
    getHeading("name") ? cell("name") || name : `cluster ${section + 1}`;
  return flatGroup(rows, getName, ({sheet}) => sheet).flatMap(([name, , all]) => {
    const named = all.map((row) => ({...row, name}));
    const places = groups(named, ({cell}) => `${cell("region")}\n${cell("group")}`).map(([, local]) => local);
    const hasRepeatedParts = new Set(all.map(({cell}) => cell(partField) || cell("nodeRole"))).size < all.length;
    const hasOwnControlPlanes = places.every((local) => local.some((row) => row.isControlPlane));
    const isStretched = sum(all, (row) => Number(row.isControlPlane)) <= MAX_CONTROL_PLANE && partField === "node";
    if (hasRepeatedParts && partField === "nodePool") return places.flatMap(splitByOwner);
    return hasRepeatedParts || (hasOwnControlPlanes && !isStretched) ? places : [named];
  });
}

/** Splits pools whose names repeat by a column before the cluster's name, such as the account, that tells them apart. */
function splitByOwner(pools: Row[]): Row[][] {
  const isUnique = (rows: readonly Row[]) => new Set(rows.map(({cell}) => cell("nodePool"))).size === rows.length;
  const [first] = pools;
  if (!first?.cell("nodePool") || isUnique(pools)) return [pools];
  const splits = first.cells
    .slice(0, Math.max(0, first.cells.indexOf(first.cell("name"))))
    .map((_, index) => groups(pools, ({cells}) => cells[index]).map(([, own]) => own));
  // A column of row numbers would make each pool a cluster.
  return splits.find((owners) => owners.every(isUnique) && owners.length < pools.length) ?? [pools];
}

/** Turns the rows of each cluster's nodes into one row. */
export function countNodes(rows: readonly Row[]): Row[] {
  const hasControlPlanes = rows.some((row) => row.isControlPlane);
  return groupByCluster(rows, "node").map((nodes) => {
    const listed = sum(nodes, (node) => Number(node.isControlPlane));
    const controlPlaneMachines = hasControlPlanes ? Math.min(listed, MAX_CONTROL_PLANE) : undefined;
    const pools = new Set(nodes.flatMap((node) => (node.isControlPlane ? [] : node.cell("nodePool"))));
    return withValues(
      {...(nodes[0] as Row), nodes},
      {
        machines: nodes.length,
        controlPlaneMachines,
        machineDeployments: pools.size || 1
      }
    );
  });
}

/** Returns the function that gives a row for each cluster count, with its sizes per cluster. */
export function createRowSizer(columns: readonly ReadColumn[]): (row: Row) => Row[] {
  const list = (...kinds: string[]) => columns.filter(({kind}) => kinds.includes(kind));
  const find = (heading: string | undefined) => columns.filter((column) => column.heading === heading);
  const counts = list("clusters");
  const totals = list("machines");
  const segments: Segment[] = counts.length
    ? counts.map((count) => ({
        count,
        sizes: count.sizes?.flatMap(find) ?? [],
        label: counts.length > 1 ? count.heading : ""
      }))
    : totals.length > 1
      ? totals.map((size) => ({count: undefined, sizes: [size], label: size.heading}))
      : [{count: undefined, sizes: list(...CONTROL_PLANE_FIELDS, "workers", "machines", "otherMachines"), label: ""}];
  const main = list("workers").length ? "workers" : "machines";
  // Beside the control plane and the workers, a total is only a check.
  const hasRoles = main === "workers" && list(...CONTROL_PLANE_FIELDS).length > 0;
  const factors = new Map(columns.map((column) => [column, find(column.times)[0]]));

  const countClusters = (row: Row, count: ReadColumn | undefined) =>
    count ? row.numberIn(count, COUNT) * (row.number("sites", COUNT) ?? 1) : 1;
  const countSharing = (row: Row, size: ReadColumn) =>
    sum(segments, ({count, sizes}) => (sizes.includes(size) ? countClusters(row, count) : 0));

  const resize = (row: Row, {count, sizes, label}: Segment): Row[] => {
    const clusters = countClusters(row, count);
    if (!clusters) return [];

    const values: Values = count ? {clusters} : {};
    let added = 0;
    for (const column of sizes) {
      const {kind, scope = "cluster"} = column;
      const factor = factors.get(column);
      // Other cells stay as they are, because an empty one can follow from the rest of the row.
      const isAlone = kind !== "otherMachines" && !sizes.some((other) => other !== column && other.kind === kind);
      const isPlain = scope === "cluster" && !factor && !label && !(count && kind === "machines") && !column.isMean;
      if ((hasRoles && kind === "machines") || (isPlain && isAlone)) continue;

      const sites = scope === "site" ? (row.number("sites", COUNT) ?? 1) : 1;
      const divisor = scope === "cluster" ? 1 : countSharing(row, column) / sites;
      const min = kind === "machines" && scope !== "cluster" ? divisor : 0;
      const listed = row.numberIn(column, {min, integer: !(scope === "cluster" && (count ?? column.isMean))});
      // The mean of a single cluster is one over time.
      const size = ((count ? listed : Math.round(listed)) * (factor ? row.numberIn(factor, COUNT) : 1)) / divisor;
      if (kind === "otherMachines") added += size;
      else values[kind] = (values[kind] ?? 0) + size;
    }
    if (!count && label && !values.machines) return [];
    if (count?.nodesEach && !sizes.length) values.machines = count.nodesEach;

    const {roles} = row;
    const size = sizes.find(({kind}) => kind === main);
    const hasOwnRoles = roles && size && !label && !factors.get(size) && size.scope !== "site";
    if (hasOwnRoles) {
      const divisor = size.scope === "row" ? clusters : 1;
      Object.assign(values, {machines: undefined, workers: roles.workers / divisor});
      if (roles.controlPlaneMachines) values.controlPlaneMachines = roles.controlPlaneMachines / divisor;
    }

    // A mean control plane, such as 2.5, becomes the next lower valid one, and the rest count as workers.
    const controlField = CONTROL_PLANE_FIELDS.find((field) => values[field] !== undefined);
    const mean = controlField ? (values[controlField] ?? 0) : 0;
    const valid = allowedControlPlaneReplicaCounts.findLast((allowed) => allowed <= mean) ?? 0;
    if (controlField) values[controlField] = valid;

    const field = hasOwnRoles ? "workers" : main;
    if (field === "workers") added += mean - valid;
    if (added) values[field] = (values[field] ?? row.number(field, {min: 0, integer: !count}) ?? 0) + added;

    const region = (count ?? sizes[0])?.region;
    if (!count && !label && !Object.keys(values).length && row.cell("name") === row.name) return [row];

    const sized = withValues(row, values);
    const name =
      [row.cell("name"), region ? "" : label].join(" ").trim() ||
      (count ? WHOLE_FLEET : (region ?? row.cell("region")) || row.name);
    return [{...sized, name, cell: (id) => (id === "region" && region) || sized.cell(id)}];
  };

  return (row) => {
    const sized = segments.flatMap((segment) => resize(row, segment));
    // A site without clusters gives a row with none.
    return sized.length ? sized : [withValues(row, {clusters: 0})];
  };
}
