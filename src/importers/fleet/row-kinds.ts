// Decides what one row of a fleet list is. The kind follows from the fields of the columns, so `--columns` can state it.

import {greatest, rollup} from "d3-array";
import {SHEET_HEADING} from "../table/sheets.js";
import {type Column, type ColumnSet, countValues, holdsCounts, namesControlPlane, rankColumns} from "./columns.js";
import {listCounting} from "./count-columns.js";
import {isForToday} from "./dated-columns.js";
import {isDetail, NAME_HEADINGS, namesIdentifier, namesNodePool, readHeading} from "./headings.js";
import {SECTION_HEADING} from "./sheet-layout.js";

export type RowKind = "cluster" | "group" | "pool" | "node" | "pivot";

export function getRowKind(set: ColumnSet): RowKind {
  if (set.find("node")) return "node";
  if (set.find("nodePool", "nodeRole")) return "pool";
  if (set.list("clusters").length > 1 || set.list("machines").length > 1) return "pivot";
  return set.find("clusters") ? "group" : "cluster";
}

const holdsRoles = (column: Column): boolean =>
  column.filled.some(namesControlPlane) ||
  (column.subject === "role" && [...new Set(column.filled)].some((cell) => readHeading(cell).measure === "workers"));

/** Finds the column that names the cluster of a node or a pool. */
function findClusterColumn(set: ColumnSet): Column | undefined {
  const name = set.find("name");
  if (name) return name;
  const columns = set
    .listSpare()
    .filter(({subject, words}) => subject === "cluster" && !/vsphere|vmware|esx|\bhost\b|management/.test(words));
  // An export of VMs also names the cluster of hosts that each runs on, and those are fewer.
  const texts = columns.filter((column) => !column.isNumeric);
  return (
    texts.find(({words}) => /\b(?:k8s|kubernetes|workload|guest)\b/.test(words)) ??
    greatest(texts, countValues) ??
    columns.find(namesIdentifier)
  );
}

/** Maps the column that names each row, if its heading says so. One that tells the rows apart is the likelier. */
export function assignRowName(set: ColumnSet): void {
  if (set.find("name", "node")) return;
  // In several languages, "Cluster" is also the plural.
  const isCount = (column: Column) =>
    column.words === "cluster" &&
    column.index > 0 &&
    holdsCounts(column) &&
    !column.values.every((value, row) => value === row + 1) &&
    !set.all.some(({words, isNumeric}) => isNumeric && words === "clusters");
  const named = set
    .listFree()
    .filter((column) => NAME_HEADINGS.includes(column.words) && !column.per && !isCount(column));
  const isGrouped = set.listNumbers().some(({measure, words}) => measure === "clusters" || words === "count");
  const [name] = rankColumns(
    named,
    (column) => (isGrouped ? column.filled.length > 0 : column.filled.length > 0 && !column.repeats),
    ({words}) => -NAME_HEADINGS.indexOf(words)
  );
  set.assign("name", name ?? (set.find("nodePool") ? undefined : findClusterColumn(set)));
}

/** Maps the columns of a list in which several rows make up one cluster: its node pools, its roles or its nodes. */
export function assignClusterParts(set: ColumnSet): void {
  const amount = findAmount(set);
  const sizes = [...set.list("machines", "workers"), ...listCounting(set, "machines"), ...listCounting(set, "workers")];
  const hasSizes = sizes.some((column) => column.isNumeric || column.subject !== "node");
  const node = set.find("node") ?? (hasSizes || amount ? undefined : findNodeColumn(set));
  if (node) assignNodes(set, node);
  else if (hasSizes || amount) assignPools(set, hasSizes ? undefined : amount);
}

function findNodeColumn(set: ColumnSet): Column | undefined {
  const cluster = findClusterColumn(set);
  const texts = set.listTexts().filter((column) => column !== cluster);
  const hasRoles = texts.some(holdsRoles);
  const node =
    rankColumns(
      texts.filter(({subject}) => subject === "node"),
      countValues,
      () => 0
    ).find((column) => !column.repeats || !texts.some(({subject, repeats}) => subject === "name" && !repeats)) ??
    texts.find(({subject, repeats}) => subject === "name" && (!repeats || hasRoles)) ??
    texts.find(({subject, repeats}) => !subject && !repeats && hasRoles && cluster?.repeats);
  const isGrouped = set.find("clusters") ?? listCounting(set, "clusters").find((column) => column !== cluster);
  return !isGrouped && (cluster?.repeats || hasRoles) ? node : undefined;
}

/** Finds a count without a unit, such as "Count" or "Desired", which a pool's row gives for its nodes. */
function findAmount(set: ColumnSet): Column | undefined {
  const amounts = set.listNumbers().filter((column) => column.measure === "amount" && isForToday(column));
  return amounts.find(({time}) => time === "current") ?? amounts.find(({isTotal}) => !isTotal);
}

function assignNodes(set: ColumnSet, node: Column | undefined): void {
  const roles = set.listSpare().filter((column) => column !== node && column.repeats && column.subject !== "cluster");
  const role = roles.find((column) => column.subject === "role" && holdsRoles(column)) ?? roles.find(holdsRoles);
  const cluster = checkControlPlanes(findClusterColumn(set), set, role ?? node) ?? findOwner(set, [node, role]);

  set.assign("node", node);
  set.assign("name", cluster);
  if (!set.find("nodeRole")) set.assign("nodeRole", role);
}

/**
 * Returns a column whose values each have the control plane of one cluster, if those of the named column have too many.
 * An export of VMs names the cluster of hosts, and has the Kubernetes cluster in a folder or a tag.
 */
function checkControlPlanes(named: Column | undefined, set: ColumnSet, roles: Column | undefined): Column | undefined {
  if (!named || !roles || set.isFixed(named)) return named;
  const rows = roles.cells.flatMap((cell, row) => (namesControlPlane(cell) ? row : []));
  const listSizes = ({cells}: Column) => [
    ...rollup(
      rows,
      ({length}) => length,
      (row) => cells[row]
    ).values()
  ];
  if (!listSizes(named).some((size) => size > 5)) return named;

  const fits = (column: Column) =>
    column.repeats &&
    (!column.subject || column.words.includes("cluster")) &&
    listSizes(column).length >= countValues(column) - 1 &&
    listSizes(column).every((size) => [1, 3, 5].includes(size));
  return (rows.length ? set.listTexts().find(fits) : undefined) ?? named;
}

/** Finds the column that tells the clusters apart if none is called so, such as the store that a node is in. */
function findOwner(set: ColumnSet, taken: readonly (Column | undefined)[]): Column | undefined {
  const isOwner = ({subject, measure}: Column) =>
    measure === "sites" || subject === "site" || subject === "name" || subject === "environment";
  const repeating = set.listSpare().filter((column) => column.repeats && !taken.includes(column));
  return (
    greatest(repeating.filter(isOwner), countValues) ??
    repeating.find(({heading}) => heading === SHEET_HEADING || heading === SECTION_HEADING) ??
    repeating.find(({index, subject, measure}) => index === 0 && !subject && !measure)
  );
}

/** @param amount The column that counts a pool's nodes, if no heading names them. */
function assignPools(set: ColumnSet, amount: Column | undefined): void {
  const named = findClusterColumn(set);
  const texts = set.listTexts().filter((column) => column !== named);
  const role =
    set.find("nodeRole") ??
    texts.find((column) => !isDetail(column) && column.subject !== "name" && holdsRoles(column));
  const namedPool = set.find("nodePool") ?? texts.find(namesNodePool) ?? texts.find(({subject}) => subject === "pool");
  const headed =
    namedPool && namesNodePool(namedPool) ? texts.find(({words}) => NAME_HEADINGS.includes(words)) : undefined;
  const cluster = named ?? findOwner(set, [role, namedPool]) ?? headed;

  // Without a column for pools, another column must tell the rows of a cluster apart.
  const isPart = ({subject}: Column) => subject === "role" || subject === "flavor" || (amount && subject === "name");
  const pool =
    namedPool ?? (named && !role ? texts.find((column) => isPart(column) && splitsClusters(column, named)) : undefined);
  const isPooled =
    set.find("nodePool", "nodeRole") ||
    (pool && namesNodePool(pool)) ||
    (cluster?.repeats && (pool ?? (role && splitsClusters(role, cluster))));
  if (!isPooled) return;

  set.assign("name", cluster);
  set.assign("nodePool", pool);
  if (role !== pool) set.assign("nodeRole", role);
  set.assign("machines", amount);
}

/** Returns whether a column has several values within a cluster, including the rows below a merged name. */
function splitsClusters(column: Column, {cells: names}: Column): boolean {
  const firstValues = new Map<string, string | undefined>();
  return names.some((name, row) => {
    if (!name) return row > 0 && column.cells[row] !== column.cells[row - 1];
    if (!firstValues.has(name)) firstValues.set(name, column.cells[row]);
    return firstValues.get(name) !== column.cells[row];
  });
}
