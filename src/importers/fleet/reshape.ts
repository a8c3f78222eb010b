// Rewrites the rows of a fleet list, whatever they stand for, as clusters or groups with sizes per cluster.

import {flatGroup, groups, sum} from "d3-array";
import type {NumberParseOptions} from "../../lib/common/text/numbers.js";
import {WHOLE_FLEET} from "../../lib/inputs/scenario/fleet/profiles.js";
import {allowedControlPlaneReplicaCounts, clusterProfileFieldMaximums} from "../../lib/inputs/scenario/parse.js";
import {toStandardUnitFieldId} from "../table/column-mapping.js";
import type {ParsedInventoryRow as Row} from "../table/list.js";
import {type Column, type ColumnSet, namesControlPlane} from "./columns.js";
import {CONTROL_PLANE_FIELDS, findPartCount} from "./count-columns.js";
import {toSingular} from "./headings.js";
import type {Scope, SizeSeries} from "./scope.js";

/** The clusters that one column of a list counts, or all of them, with the columns that give their size. */
interface Segment {
  readonly count: Column | undefined;
  readonly sizes: readonly Column[];
  /** The heading that tells the segment from the others of a pivot table, or "". */
  readonly label: string;
}

type Values = Record<string, number | undefined>;

const COUNT: NumberParseOptions = {integer: true, min: 0, max: clusterProfileFieldMaximums.clusters};
const MAX_CONTROL_PLANE = clusterProfileFieldMaximums.controlPlaneMachines;

/** Returns a row in which some fields have other values. */
function withValues(row: Row, values: Readonly<Values>): Row {
  return {
    ...row,
    cell: (field) => (field in values ? String(values[field] ?? "") : row.cell(field)),
    number: (field, options) => (field in values ? values[field] : row.number(field, options))
  };
}

/** Returns whether a row's role or name marks it as part of the control plane. k3s calls that role "server". */
export const isControlPlaneRow = ({cell}: Row, nameField: string): boolean =>
  cell("nodeRole")
    ? namesControlPlane(cell("nodeRole")) || /^servers?$/i.test(cell("nodeRole"))
    : namesControlPlane(cell(nameField));

/** Groups the rows of each cluster. A name that repeats with the same part in several places is several clusters. */
export function groupByCluster(rows: readonly Row[], partField: string): Row[][] {
  const getName = ({cell, getHeading, name, section = 0}: Row) =>
    getHeading("name") ? cell("name") || name : `cluster ${section + 1}`;
  return flatGroup(rows, getName, ({sheet}) => sheet).flatMap(([name, , all]) => {
    const named = all.map((row) => ({...row, name}));
    const places = groups(named, ({cell}) => `${cell("region")}\n${cell("group")}`).map(([, local]) => local);
    const hasRepeatedParts = new Set(all.map(({cell}) => cell(partField) || cell("nodeRole"))).size < all.length;
    const hasOwnControlPlanes = places.every((local) => local.some((row) => isControlPlaneRow(row, partField)));
    const isStretched =
      sum(all, (row) => Number(isControlPlaneRow(row, partField))) <= MAX_CONTROL_PLANE && partField === "node";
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
  const hasControlPlanes = rows.some((row) => isControlPlaneRow(row, "node"));
  return groupByCluster(rows, "node").map((nodes) => {
    const listed = sum(nodes, (node) => Number(isControlPlaneRow(node, "node")));
    const controlPlaneMachines = hasControlPlanes ? Math.min(listed, MAX_CONTROL_PLANE) : undefined;
    const pools = new Set(nodes.flatMap((node) => (isControlPlaneRow(node, "node") ? [] : node.cell("nodePool"))));
    return withValues(nodes[0] as Row, {
      machines: nodes.length,
      controlPlaneMachines,
      machineDeployments: pools.size || 1
    });
  });
}

/** Finds the only size that is per the unit of a count, as "Nodes per store" is for "Stores". */
function findByUnit(sizes: readonly Column[], {words}: Column): Column | undefined {
  const [size, rival] = sizes.filter(({per = ""}) => words.split(" ").map(toSingular).includes(per));
  return rival ? undefined : size;
}

function listSegments(set: ColumnSet): Segment[] {
  const counts = set.list("clusters");
  const families = [set.list(...CONTROL_PLANE_FIELDS), set.list("workers"), set.list("machines")];
  const others = set.list("otherMachines");
  if (!counts.length) {
    const sizes = set.list("machines");
    if (sizes.length < 2) return [{count: undefined, sizes: [...families.flat(), ...others], label: ""}];
    return sizes.map((size) => ({count: undefined, sizes: [size], label: size.heading}));
  }

  return counts.map((count, position) => {
    const pick = (family: readonly Column[]) => {
      if (family.length < 2 || counts.length < 2) return family;
      const match =
        family.find(({qualifier}) => qualifier && qualifier === count.qualifier) ??
        findByUnit(family, count) ??
        family[position];
      if (!match)
        throw new Error(
          `has no node count for the column "${count.heading}". Give each cluster count its own, or use one for all`
        );
      return [match];
    };
    return {count, sizes: [...families.flatMap(pick), ...others], label: counts.length > 1 ? count.heading : ""};
  });
}

/** Reads the counts and sizes of a list's rows. */
export class RowSizer {
  readonly #set: ColumnSet;
  readonly #segments: readonly Segment[];
  readonly #regions: ReadonlyMap<Column | undefined, string>;

  /** @param regions The region of each count, in a pivot table whose headings are places. */
  constructor(set: ColumnSet, regions: ReadonlyMap<Column, string>) {
    this.#regions = regions;
    this.#set = set;
    this.#segments = listSegments(set);
  }

  /** Lists the sizes whose scope matters. Beside the control plane and the workers, a total is only a check. */
  listSeries(rows: readonly Row[]): SizeSeries[] {
    const set = this.#set;
    const sizes = [...new Set(this.#segments.flatMap(({sizes}) => sizes))];
    const main = sizes.filter((column) => !this.#isCheck(column) && !set.list("otherMachines").includes(column));
    return [...main, ...set.list("otherMachines")].map((column) => ({
      column,
      rows: rows.flatMap((row) => {
        const clusters = this.#countSharing(row, column);
        return clusters && row.cells[column.index] ? {clusters, size: this.#read(row, column, {min: 0})} : [];
      })
    }));
  }

  /** Returns a row for each cluster count, with its sizes per cluster. A site without clusters gives one with none. */
  resize(rows: readonly Row[], scopes: ReadonlyMap<Column, Scope>): Row[] {
    return rows.flatMap((row) => {
      const sized = this.#segments.flatMap((segment) => this.#resizeSegment(row, segment, scopes));
      return sized.length ? sized : withValues(row, {clusters: 0});
    });
  }

  #isCheck(column: Column): boolean {
    const set = this.#set;
    return set.list("machines").includes(column) && Boolean(set.find("workers") && set.find(...CONTROL_PLANE_FIELDS));
  }

  #read(row: Row, column: Column, options: NumberParseOptions): number {
    return row.numberIn(this.#set.getMapping(column), options);
  }

  #countClusters(row: Row, count: Column | undefined): number {
    return count ? this.#read(row, count, COUNT) * (row.number("sites", COUNT) ?? 1) : 1;
  }

  /** Counts the clusters of a row that a size column describes. */
  #countSharing(row: Row, size: Column): number {
    const sharing = this.#segments.filter(({sizes}) => sizes.includes(size));
    return sum(sharing, ({count}) => this.#countClusters(row, count));
  }

  #resizeSegment(row: Row, {count, sizes, label}: Segment, scopes: ReadonlyMap<Column, Scope>): Row[] {
    const set = this.#set;
    const clusters = this.#countClusters(row, count);
    if (!clusters) return [];

    const values: Values = count ? {clusters} : {};
    let added = 0;
    for (const column of sizes) {
      const field = toStandardUnitFieldId("classes", set.getMapping(column).field);
      const parts = findPartCount(column, set);
      const scope = scopes.get(column) ?? "cluster";
      // Other cells stay as they are, because an empty one can follow from the rest of the row.
      const isPlain =
        scope === "cluster" && !parts && !label && !(count && field === "machines") && column.per !== "cluster";
      if (this.#isCheck(column) || (isPlain && field !== "otherMachines")) continue;

      const sites = scope === "site" ? (row.number("sites", COUNT) ?? 1) : 1;
      const divisor = scope === "cluster" ? 1 : this.#countSharing(row, column) / sites;
      const min = field === "machines" && scope !== "cluster" ? divisor : 0;
      const isMean = scope === "cluster" && (Boolean(count) || column.per === "cluster");
      const listed = this.#read(row, column, {min, integer: !isMean});
      // The mean of a single cluster is one over time.
      const size = (count ? listed : Math.round(listed)) * (parts ? this.#read(row, parts, COUNT) : 1);
      if (field === "otherMachines") added += size / divisor;
      else values[field] = size / divisor;
    }
    if (!count && label && !values.machines) return [];
    if (count?.nodesEach && !sizes.length) values.machines = count.nodesEach;

    // A mean control plane, such as 2.5, becomes the next lower valid one, and the rest count as workers.
    const controlField = CONTROL_PLANE_FIELDS.find((field) => values[field] !== undefined);
    const mean = controlField ? (values[controlField] ?? 0) : 0;
    const valid = allowedControlPlaneReplicaCounts.findLast((allowed) => allowed <= mean) ?? 0;
    if (controlField) values[controlField] = valid;

    const field = set.find("workers") ? "workers" : "machines";
    if (field === "workers") added += mean - valid;
    if (added) values[field] = (values[field] ?? row.number(field, {min: 0, integer: !count}) ?? 0) + added;

    const region = this.#regions.get(count ?? sizes[0]);
    const sized = withValues(row, values);
    const name =
      [row.cell("name"), region ? "" : label].join(" ").trim() ||
      (count ? WHOLE_FLEET : (region ?? row.cell("region")) || row.name);
    return [{...sized, name, cell: (id) => (id === "region" && region) || sized.cell(id)}];
  }
}

/** Gives the rows that have no size a default one. */
export const withDefaultSize = (rows: readonly Row[], machines: number): Row[] =>
  rows.map((row) => (row.cell("machines") ? row : withValues(row, {machines})));
