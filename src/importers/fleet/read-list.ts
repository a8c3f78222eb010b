// Reads the rows of a fleet list whose columns are mapped, as clusters, groups or pools with a size per cluster.

import {groups} from "d3-array";
import type {MessageParams} from "../../lib/common/text/message-template.js";
import type {MessageKey} from "../../lib/inputs/catalog/messages.js";
import {type ColumnToFieldMapping, toStandardUnitFieldId} from "../table/column-mapping.js";
import {
  type InventoryImportOptions,
  type ParsedInventoryRow,
  type ParsedInventoryTable,
  readInventoryRows
} from "../table/list.js";
import {
  formatInventoryImportMessage,
  type InventoryImportLookupTables,
  listQuotedRowNames,
  quoteHeadings
} from "../table/messages.js";
import type {RawImportedTableRow} from "../table/raw-table.js";
import {findDataRows} from "../table/total-rows.js";
import {type Column, PLACEHOLDER} from "./columns.js";
import {CONTROL_PLANE_FIELDS, findRegionHeadings} from "./count-columns.js";
import {checkTotals, describeOtherRegions, describeUnusedCounts} from "./doubts.js";
import {markManaged} from "./managed.js";
import type {MappedList} from "./map-list.js";
import type {Ambiguity} from "./questions.js";
import {countNodes, RowSizer, withDefaultSize} from "./reshape.js";
import {filterFleetRows} from "./row-filters.js";
import {findScopes, type Scope} from "./scope.js";
import {crossesBorder, fillDown, isMerged} from "./sheet-layout.js";

/** The rows of a list as clusters, groups or pools, each with its size per cluster. */
export interface FleetTable extends ParsedInventoryTable {
  /** The rows that name a site, but count no clusters. */
  readonly emptySites: readonly ParsedInventoryRow[];
  readonly warnings: readonly string[];
  /** The headings of the counts in which a cell such as "n/a" was read as 0. */
  readonly zeroed?: readonly string[];
  readonly scopes?: ReadonlyMap<Column, Scope>;
  readonly ambiguity: Ambiguity | undefined;
}

const DEFAULT_MACHINES = 20;
const DASH = /^[-–—]$/;
const NO_CONTROL_PLANE = /^(?:n\/?a(?: \(.*)?|none|(?:\w+[ -])?(?<!self.)(?:managed|hosted)\b.*|[aeg]k[se])$/i;

/**
 * Reads the rows of a mapped list.
 *
 * @param knownScopes The scopes of an earlier reading of the same columns.
 * @throws Error if a cell is invalid
 */
export function readFleetTable(
  list: MappedList,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions,
  knownScopes?: ReadonlyMap<Column, Scope>
): FleetTable {
  const {set, kind, source} = list;
  if (source.isFromObjects)
    return {...readInventoryRows(list, "classes", tables), emptySites: [], warnings: [], ambiguity: undefined};

  const {dataRows, notes: totalNotes} = findDataRows(source, list.columns, "classes");
  const isData = new Set(dataRows);
  const totalRows = source.rows.filter((row) => !isData.has(row));
  const merged = listMergedColumns(list);
  const filled = fillDown(
    dataRows,
    merged.map(({index}) => index)
  ).map((row) => fillCounts(row, list));
  const listed = readInventoryRows(list, "classes", tables, {dataRows: filled, notes: totalNotes});
  const kept = list.isToolOutput
    ? {rows: listed.rows, notes: []}
    : filterFleetRows(listed.rows, set, list.choices.cells, tables, options.today);
  const table = {...listed, rows: kept.rows, notes: [...listed.notes, ...kept.notes]};

  const regionHeadings = findRegionHeadings(set, source.title, options.geography);
  const sizer = new RowSizer(set, regionHeadings);
  const series = kind !== "node" && set.find("clusters") ? sizer.listSeries(table.rows) : [];
  const {scopes, doubtful, isOpen} = findScopes(series, set, {totalRows, title: source.title});
  const all = kind === "node" ? countNodes(table.rows) : sizer.resize(table.rows, knownScopes ?? scopes);
  const isEmptySite = ({cell}: ParsedInventoryRow) => cell("clusters") === "0";
  const rows = markManaged(
    all.filter((row) => !isEmptySite(row)),
    list,
    options
  );

  const lacksSizes = !set.find("workers") && !set.find("machines") && rows.some(({cell}) => !cell("machines"));
  const describe = (id: MessageKey<"clusters">, params: MessageParams) =>
    formatInventoryImportMessage(tables, `clusters/${id}`, params);
  const answer = (suffix: string) =>
    Object.fromEntries(
      doubtful.map((column) => [
        column.heading,
        toStandardUnitFieldId("classes", set.getMapping(column).field) + suffix
      ])
    );
  const zeros = describeZeros(rows, list, tables);
  const [first] = doubtful;

  return {
    ...table,
    rows: lacksSizes ? withDefaultSize(rows, DEFAULT_MACHINES) : rows,
    has: (field) => table.has(field) || (field === "provider" && rows.some(({cell}) => cell(field))),
    emptySites: all.filter(isEmptySite),
    scopes,
    zeroed: zeros.map(({heading}) => heading),
    notes: [
      ...table.notes,
      ...(kind === "node" ? [describe("nodes", {heading: set.find("name")?.heading})] : []),
      ...(merged.length ? [describe("merged-cells", {headings: quoteHeadings(merged)})] : []),
      ...zeros.map(({note}) => note),
      ...(list.isToolOutput ? [] : describeUnusedCounts(set, tables)),
      ...(list.isToolOutput || regionHeadings.size ? [] : describeOtherRegions(set, tables, options))
    ],
    warnings: [
      ...list.guesses,
      ...(lacksSizes
        ? [describe("no-sizes", {machines: DEFAULT_MACHINES, command: list.tool?.commandWithCounts})]
        : []),
      ...groups(totalRows, ({sheet}) => sheet).flatMap(([sheet, totals]) => {
        const isOwn = (row: RawImportedTableRow) => row.sheet === sheet;
        const usedRows = table.rows.filter(isOwn);
        const sizes = series.length ? sizer.listSeries(usedRows) : [];
        return checkTotals(set, {dataRows: dataRows.filter(isOwn), usedRows, totalRows: totals}, sizes, tables);
      })
    ],
    layout: {
      ...table.layout,
      columns: table.layout.columns.map((column) => showScope(column, isOpen ? new Map() : scopes))
    },
    ambiguity: first && {
      text: describe("ask-scope", {names: quoteHeadings(doubtful), isOne: doubtful.length === 1}),
      answers: [
        {label: "Per cluster", choices: {columns: answer("PerCluster")}},
        {label: "For the whole row", choices: {columns: answer("InRow")}}
      ],
      chosen: isOpen ? undefined : Number(scopes.get(first) === "row")
    }
  };
}

/** Gives a size the field that states the scope in which it was read, unless the user mapped it. */
function showScope<Mapping extends ColumnToFieldMapping>(column: Mapping, scopes: ReadonlyMap<Column, Scope>): Mapping {
  const scope = [...scopes].find(([{index}]) => index === column.index)?.[1];
  if (!scope || scope === "site" || column.isExplicit || !["machines", "workers"].includes(column.field)) return column;
  return {...column, field: column.field + (scope === "row" ? "InRow" : "PerCluster")};
}

function listMergedColumns({set, source, kind}: MappedList): Column[] {
  const name = set.find("name");
  const hasParts = kind === "pool" || kind === "node";
  const isTable = source.separator !== "" && source.separator !== " " && !set.find("largestWorkers");
  const labels = set.list(
    "region",
    "city",
    "state",
    "country",
    "group",
    "provider",
    ...(kind === "cluster" ? [] : ["name"]),
    ...(hasParts ? ["clusters", "status"] : [])
  );
  return labels.filter((column) => {
    const continuesCluster =
      hasParts && name?.cells.includes("") && column.cells.every((cell, row) => !cell === !name.cells[row]);
    const isContinued = isMerged(column, name?.index ?? 0) && !crossesBorder(column, set.find("country"));
    return isTable && (continuesCluster || isContinued);
  });
}

/** Writes 0 where a list means it: for a dash, a gap in a pivot table, or a control plane that is managed. */
function fillCounts(row: RawImportedTableRow, {set, kind}: MappedList): RawImportedTableRow {
  const cells = [...row.cells];
  for (const {field, index} of set.mappings) {
    const cell = cells[index] ?? "";
    const id = toStandardUnitFieldId("classes", field);
    const isControlPlane = CONTROL_PLANE_FIELDS.some((other) => other === id);
    const isOptional =
      id === "otherMachines" ||
      (kind === "pivot" && (id === "clusters" || (id === "machines" && !set.find("clusters"))));
    const isCount = isOptional || isControlPlane || id === "clusters" || id === "workers";
    if (
      (isCount && DASH.test(cell)) ||
      (isOptional && /^(?:n\/?a|none)?$/i.test(cell)) ||
      (isControlPlane && NO_CONTROL_PLANE.test(cell))
    )
      cells[index] = "0";
  }
  return {...row, cells};
}

/** Returns a note for each count in which a cell such as "n/a" became 0, unless the cluster's control plane is managed. */
function describeZeros(
  rows: readonly ParsedInventoryRow[],
  {set, source}: MappedList,
  tables: InventoryImportLookupTables
): {heading: string; note: string}[] {
  const written = new Map(source.rows.map(({place, cells}) => [place, cells]));
  return set.list("clusters", "machines", "workers", "otherMachines", ...CONTROL_PLANE_FIELDS).flatMap((column) => {
    const isControlPlane = set.list(...CONTROL_PLANE_FIELDS).includes(column);
    const getText = ({place}: ParsedInventoryRow) => written.get(place)?.[column.index] ?? "";
    // A dash is the usual way to write that a cluster has no nodes of a role, but every cluster has a control plane.
    const isGap = (row: ParsedInventoryRow) =>
      getText(row) && PLACEHOLDER.test(getText(row)) && (isControlPlane ? !row.isManaged : !DASH.test(getText(row)));
    const gaps = rows.filter((row) => row.cells[column.index] === "0" && isGap(row));
    if (!gaps.length || !column.values.some(Boolean)) return [];
    const note = formatInventoryImportMessage(tables, "clusters/zeros", {
      heading: column.heading,
      values: listQuotedRowNames([...new Set(gaps.map(getText))].map((name) => ({name}))),
      names: [...new Set(listQuotedRowNames(gaps))]
    });
    return {heading: column.heading, note};
  });
}
