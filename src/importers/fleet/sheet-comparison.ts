// Compares the sheets of a workbook: which share a header, and which repeat, sum up or add to the clusters of others.

import {greatest, groups, sort, sum} from "d3-array";
import type {MessageKey} from "../../lib/inputs/catalog/messages.js";
import {normalizeColumnHeading} from "../table/column-mapping.js";
import {IGNORE_COLUMN} from "../table/fields.js";
import type {InventoryImportOptions} from "../table/list.js";
import {identifyHeader, type SheetTable} from "../table/sheets.js";
import type {Column} from "./columns.js";
import {namesClusters, SIZE_FIELDS} from "./count-columns.js";
import {TIMES} from "./dated-columns.js";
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

/** Returns whether a sheet has a name such as "Clusters" or "Current", beside which another sheet is something else. */
function namesWholeFleet({sheet}: Candidate): boolean {
  const {measure, qualifier, time} = readHeading(sheet.name);
  return !qualifier && (measure === "clusters" || time === "current");
}

/** Returns whether some sheets of counts add up to the clusters or the nodes of others. */
export function sumsUp(series: Series, parts: Series): boolean {
  const matches = (key: "clusters" | "nodes") =>
    sum(parts, (part) => part[key]) > 0 && sum(series, (own) => own[key]) === sum(parts, (part) => part[key]);
  return (isGrouped(series) || !listsClusters(series)) && (matches("clusters") || matches("nodes"));
}

/**
 * Returns the sheets with one header that list different clusters.
 *
 * @param versions Receives the sheets that could be either another version of the fleet or a further part of it.
 */
export function dropRepeats(
  series: Series,
  versions: Candidate[],
  leaveOut: (series: Series, id: MessageKey<"sheets">) => void,
  options: InventoryImportOptions
): Series {
  if (areParts(series, options)) return series;
  const summary = series.find((candidate) => {
    const rest = series.filter((other) => other !== candidate);
    const matches = (key: "clusters" | "nodes") => candidate[key] === sum(rest, (other) => other[key]);
    const isWhole = isGrouped([candidate]) || !listMissing([candidate], rest).length;
    return rest.length > 1 && isWhole && matches("clusters") && matches("nodes");
  });
  if (summary) leaveOut([summary], "summary");

  const getTime = ({sheet}: Candidate) => TIMES.indexOf(readHeading(sheet.name).time);
  const listRecords = ({list: {set}}: Candidate) =>
    set.all[0]?.cells.map((_, row) =>
      set
        .list("name", "region", "clusters", ...SIZE_FIELDS)
        .map(({cells}) => cells[row])
        .sort()
        .join()
    ) ?? [];
  const kept: Candidate[] = [];
  for (const candidate of sort(
    series.filter((other) => other !== summary),
    getTime,
    ({clusters}) => -clusters
  )) {
    const records = new Set(kept.flatMap(listRecords));
    const missing = listMissing([candidate], kept).length;
    const isNew =
      missing === candidate.names.length &&
      !namesWholeFleet(candidate) &&
      !kept.some(namesWholeFleet) &&
      getTime(candidate) <= TIMES.indexOf("unstated");
    if (!kept.length || isNew || areParts([...kept, candidate], options)) kept.push(candidate);
    else if (listRecords(candidate).every((record) => records.has(record))) leaveOut([candidate], "same");
    else if (2 * missing <= candidate.names.length && getTime(candidate) > getTime(kept[0] as Candidate))
      leaveOut([candidate], "dated");
    else versions.push(candidate);
  }
  return series.filter((candidate) => kept.includes(candidate));
}
