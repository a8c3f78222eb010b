// Compares the sheets of an Excel file: which share a header, and which repeat or add to the clusters of others.

import {greatest, groups, sum} from "d3-array";
import {normalizeColumnHeading} from "../table/column-mapping.js";
import {IGNORE_COLUMN} from "../table/fields.js";
import type {InventoryImportOptions} from "../table/list.js";
import {identifyHeader, type SheetTable} from "../table/sheets.js";
import type {Column} from "./columns.js";
import {namesClusters} from "./count-columns.js";
import {isPlace} from "./geography.js";
import {isEnvironment, namesIdentifier, readHeading} from "./headings.js";
import type {MappedList} from "./map-list.js";

/** A sheet with a rough reading, by which it is compared with the others. */
export interface Candidate extends SheetTable {
  readonly list: MappedList;
  /** What identifies each cluster or group. */
  readonly names: readonly string[];
  readonly clusters: number;
  readonly nodes: number;
}

/** Sheets with one header. */
export type Series = readonly Candidate[];

/** Groups the sheets that have the same headings, apart from those that are ignored. */
export function groupByHeader(candidates: readonly Candidate[]): Series[] {
  const identifyUsed = ({list}: Candidate) =>
    list.columns
      .flatMap(({heading, field}) => ([IGNORE_COLUMN, "status"].includes(field) ? [] : normalizeColumnHeading(heading)))
      .sort()
      .join();
  const identical = groups(candidates, ({table}) => identifyHeader(table)).map(([, same]) => same);
  return groups(identical, ([first]) => identifyUsed(first as Candidate)).map(([, same]) => same.flat());
}

export const isGrouped = (series: Series): boolean =>
  series.some(({list}) => list.set.find("clusters") || !list.set.find("name"));

export const listsClusters = (series: Series): boolean =>
  series.some(({list}) => list.set.find("clusters") || namesClusters(list.set));

/** Sizes matter most. Of two lists with sizes, that of single clusters is the likelier source of the other. */
export function rateDetail(series: Series): number {
  const hasSizes = series.some(({list}) => list.set.find("machines", "workers", "node"));
  const isPerCluster = series.some(({list}) => list.kind === "cluster");
  return 8 * Number(listsClusters(series)) + 4 * Number(hasSizes) + (isGrouped(series) ? 0 : 2 + Number(isPerCluster));
}

const indexNames = (series: Series): Set<string> =>
  new Set(series.flatMap(({names}) => names.map(normalizeColumnHeading)));

/** Finds the column by which a sheet refers to the clusters of others. It can be an ID beside its own names. */
export function findKey({list: {set}}: Candidate, others: Series): Column | undefined {
  const known = indexNames(others);
  const countKnown = ({filled}: Column) => filled.filter((cell) => known.has(normalizeColumnHeading(cell))).length;
  const keys = set.all.filter((column) => column.subject === "cluster" && namesIdentifier(column));
  return set.find("clusters") ? undefined : greatest([...set.list("name"), ...keys], countKnown);
}

/** Lists the names in some sheets that other sheets do not have. */
export function listMissing(series: Series, others: Series): string[] {
  const known = indexNames(others);
  const names = series.flatMap((candidate) => [...new Set(findKey(candidate, others)?.filled ?? candidate.names)]);
  return names.filter((name) => !known.has(normalizeColumnHeading(name)));
}

/** Returns whether the sheets are named for places or environments, each of which can have a cluster of the same name. */
export const areParts = (series: Series, {geography}: InventoryImportOptions): boolean =>
  series.every(({sheet: {name}}) => isEnvironment(name) || (geography && isPlace(name, geography)));

/** Returns whether a sheet could be a copy, a summary or another date of the others with its header. */
export function mayRepeat(candidate: Candidate, series: Series): boolean {
  const rest = series.filter((other) => other !== candidate);
  const {measure, qualifier, time} = readHeading(candidate.sheet.name);
  const namesVersion = time !== "unstated" || (measure === "clusters" && !qualifier);
  const isSum = rest.length > 1 && candidate.nodes === sum(rest, ({nodes}) => nodes);
  return rest.length > 0 && (namesVersion || isSum || listMissing([candidate], rest).length < candidate.names.length);
}
