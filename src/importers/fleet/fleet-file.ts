// Decides which sheets of an Excel file list the fleet, and accounts for every other one.

import {sort, sum} from "d3-array";
import type {DecodedSheet, DecodedTableText} from "../../lib/common/text/files.js";
import {formatTruncatedList} from "../../lib/common/text/message-template.js";
import {describeSheets, findSheet} from "../../lib/common/text/sheets.js";
import type {MessageKey} from "../../lib/inputs/catalog/messages.js";
import type {InventoryImportOptions} from "../table/list.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables, listQuotedRowNames} from "../table/messages.js";
import type {ListSource, RawImportedTable} from "../table/raw-table.js";
import {getSheetText, identifyHeader, stackSheets} from "../table/sheets.js";
import type {Column} from "./columns.js";
import {namesClusters, SIZE_FIELDS} from "./count-columns.js";
import {namesIdentifier} from "./headings.js";
import {type MappedList, mapFleetTable, type SheetSource} from "./map-list.js";
import type {OpenItem} from "./row-results.js";
import {
  areParts,
  type Candidate,
  groupByHeader,
  isGrouped,
  listMissing,
  listsClusters,
  mayRepeat,
  rateDetail,
  type Series
} from "./sheet-comparison.js";
import {joinClusters, listJoinedColumns} from "./sheet-join.js";
import {isOutOfService} from "./status.js";

export type FleetSource = ListSource | DecodedTableText;

/** The tables of a file that list the fleet. An Excel file has several if its sheets have different headers. */
export interface FleetFile {
  readonly lists: readonly MappedList[];
  /** The sheets that are read, each with the list that has its rows. A sheet that only adds columns has none. */
  readonly sheets: readonly {
    readonly name: string;
    readonly table: RawImportedTable;
    readonly list: MappedList | undefined;
  }[];
  /** The notes on the encoding and the sheets. */
  readonly notes: readonly string[];
  readonly warnings?: readonly string[];
  readonly omissions?: readonly string[];
  readonly open?: OpenItem | undefined;
}

type SheetParser = (sheet: SheetSource) => RawImportedTable;

/**
 * Parses a file and maps the columns of its tables.
 *
 * @throws Error if the text is malformed, or a chosen sheet does not exist
 */
export function mapFleetFile(
  contents: FleetSource,
  parse: SheetParser,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): FleetFile {
  const decoded = typeof contents !== "string" && "text" in contents ? contents : undefined;
  if (decoded?.sheets) return mapSheets(decoded.sheets, parse, tables, options);

  const table = parse({name: "", contents: decoded?.text ?? (contents as ListSource), struckRows: decoded?.struckRows});
  const list = mapFleetTable(table, tables, options);
  return {lists: [list], sheets: [{name: "", table, list}], notes: decoded?.notes ?? []};
}

function mapSheets(
  all: readonly DecodedSheet[],
  parse: SheetParser,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): FleetFile {
  const reasons = new Map<DecodedSheet, string>();
  const leaveOut = (series: Series, id: MessageKey<"sheets">) => {
    for (const {sheet} of series) reasons.set(sheet, formatInventoryImportMessage(tables, `sheets/${id}`));
  };
  const read = (sheet: DecodedSheet) => {
    const table = parse({name: sheet.name, contents: getSheetText(sheet), struckRows: sheet.struckRows});
    return describeSheet(sheet, mapFleetTable(table, tables, options));
  };
  const named = options.sheets?.map((name) => findSheet(all, name));
  const chosen = named && all.filter((sheet) => named.includes(sheet));
  const {candidates, unreadable} = chosen
    ? {candidates: chosen.map(read), unreadable: []}
    : findCandidates(all, read, tables);

  const inService = candidates.filter(({sheet}) => chosen || !isOutOfService(sheet.name));
  if (inService.length)
    leaveOut(
      candidates.filter((candidate) => !inService.includes(candidate)),
      "inactive"
    );

  // The most detailed series is the fleet. Another can repeat it, or list further clusters.
  const [main = [], ...others] = sort(
    groupByHeader(inService.length ? inService : candidates),
    (series) => -rateDetail(series),
    (series) => -sum(series, ({table}) => table.rows.length)
  );
  const further: Series[] = [];
  const joined: Candidate[] = [];
  const warnings: string[] = [];
  for (const series of others) {
    const known = [...main, ...further.flat()];
    const missing = listMissing(series, known);
    if (
      !isGrouped(series) &&
      2 * missing.length <= sum(series, ({names}) => names.length) &&
      !areParts([...main, ...series], options)
    ) {
      leaveOut(series, "same");
      joined.push(...series.filter((candidate) => listJoinedColumns(candidate, main).length > 0));
      const params = {sheets: listNames(series), names: listQuotedRowNames(missing.map((name) => ({name})))};
      if (missing.length) warnings.push(formatInventoryImportMessage(tables, "sheets/unmatched", params));
    } else if (chosen || listsClusters(series) || areParts([...main, ...series], options)) further.push(series);
  }

  const versions = areParts(main, options) ? [] : main.filter((candidate) => mayRepeat(candidate, main));
  const parts = chosen ? [main, ...further] : [main];
  const used = sort([...parts.flat(), ...joined], ({sheet}) => all.indexOf(sheet));
  const stacked = parts.map((series) =>
    parts.flat().length > 1 ? stackSheets(series) : (series[0] as Candidate).table
  );
  const lists = stacked.map((table, position) => {
    const extended = position ? table : joined.reduce((own, other) => joinClusters(own, other, main), table);
    return mapFleetTable(extended, tables, options);
  });

  const places = further.filter((series) => areParts([...main, ...series], options));
  const readings = [
    [...main, ...joined],
    ...versions.map((version) => [version]),
    ...(places.length && places.length < further.length ? [[...main, ...joined, ...places.flat()]] : []),
    ...(further.length ? [[...main, ...joined, ...further.flat()]] : []),
    ...further
  ];
  const open: OpenItem = {
    kind: "sheets",
    reason: formatInventoryImportMessage(tables, "open/sheets"),
    headings: [],
    answers: readings.map((reading) => {
      const names = all.filter((sheet) => reading.some((candidate) => candidate.sheet === sheet));
      return {label: formatTruncatedList(listQuotedRowNames(names)), edit: {sheets: names.map(({name}) => name)}};
    })
  };
  return {
    lists,
    sheets: used.map((candidate) => ({
      name: candidate.sheet.name,
      table: candidate.table,
      list: lists[parts.findIndex((series) => series.includes(candidate))]
    })),
    notes: describeSheets(
      all,
      used.map(({sheet}) => sheet),
      reasons
    ),
    warnings,
    omissions: unreadable,
    open: !chosen && readings.length > 1 ? open : undefined
  };
}

const listNames = (series: Series): string[] => listQuotedRowNames(series.map(({sheet}) => sheet));

function describeSheet(sheet: DecodedSheet, list: MappedList): Candidate {
  const {set, kind, source: table} = list;
  const total = (columns: readonly Column[]) => sum(columns, ({values}) => sum(values));
  const labels =
    set.find("clusters") || !set.find("name") ? set.all.filter(({isNumeric}) => !isNumeric) : set.list("name");
  const keys = set.all[0]?.cells.map((_, row) => labels.map(({cells}) => cells[row]).join(" ")) ?? [];
  const names = [...new Set(keys)].filter((name) => name.trim());
  const sizes = set.find("machines") ? set.list("machines") : set.list(...SIZE_FIELDS);
  const clusters = set.find("clusters") ? total(set.list("clusters")) : kind === "cluster" ? keys.length : names.length;
  return {sheet, table, list, names, clusters, nodes: kind === "node" ? keys.length : total(sizes)};
}

/** Returns the visible sheets that are lists, or else the likeliest sheet, and a note on each that cannot be read. */
function findCandidates(
  all: readonly DecodedSheet[],
  readSheet: (sheet: DecodedSheet) => Candidate,
  tables: InventoryImportLookupTables
): {candidates: Candidate[]; unreadable: string[]} {
  const unreadable: string[] = [];
  const read = all.flatMap((sheet) => {
    if (sheet.status !== "likeliest" && (sheet.isHidden || (!sheet.text && sheet.status !== "oversize"))) return [];
    try {
      return readSheet(sheet);
    } catch (error) {
      if (sheet.status === "likeliest") throw error;
      const problem = sheet.text ? (error as Error).message : "is too large. Save it as CSV";
      unreadable.push(formatInventoryImportMessage(tables, "sheets/unreadable", {name: sheet.name, problem}));
      return [];
    }
  });

  // In an inventory of hosts, the other sheets are about the hosts and their clusters too.
  const hasHosts = read.some(({list}) => list.isOtherList);
  const isAboutHosts = ({set}: MappedList) =>
    hasHosts &&
    !set.find("nodeRole") &&
    !(set.find("machines", "workers") && (set.find("clusters") || namesClusters(set)));
  const lists = read.filter(
    ({list, clusters}) => (list.hasRequiredFields || listsIds(list)) && clusters > 0 && !isAboutHosts(list)
  );
  const leaders = lists.length
    ? lists
    : read.filter(({sheet, list}) => (hasHosts ? list.isOtherList : sheet.status === "likeliest"));
  const headers = leaders.map(({table}) => identifyHeader(table));
  const matching = read.filter(
    (candidate) =>
      leaders.includes(candidate) || (candidate.table.rows.length && headers.includes(identifyHeader(candidate.table)))
  );
  const visible = matching.filter(({sheet}) => !sheet.isHidden);
  return {candidates: visible.length ? visible : matching, unreadable};
}

/** Returns whether a sheet has a row for each cluster ID, by which another sheet can give the sizes. */
const listsIds = ({set}: MappedList): boolean =>
  set.all.some((column) => column.subject === "cluster" && namesIdentifier(column) && !column.repeats);
