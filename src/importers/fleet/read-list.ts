// Reads a fleet list: what each row is, what each column holds, and what remains for the user to decide.

import {isKubectlTopOutput} from "../../lib/common/text/kubectl-top.js";
import type {MessageParams} from "../../lib/common/text/message-template.js";
import {withErrorPrefix} from "../../lib/common/text/parse.js";
import type {MessageKey} from "../../lib/inputs/catalog/messages.js";
import {isDateCell} from "../table/column-hints.js";
import {
  type ColumnToFieldMapping,
  checkWidth,
  createHeadingToFieldMapper,
  normalizeColumnHeading,
  toStandardUnitFieldId
} from "../table/column-mapping.js";
import {describeUnusableFile} from "../table/column-messages.js";
import {type FieldIdByColumnHeading, parseColumnMapping} from "../table/fields.js";
import {
  type InventoryImportOptions,
  type ParsedInventoryRow,
  type ParsedInventoryTable,
  type RawTableWithColumnMapping,
  readInventoryRows,
  withLayout
} from "../table/list.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables} from "../table/messages.js";
import type {ListSource, RawImportedTable, RawImportedTableRow} from "../table/raw-table.js";
import {parseRawImportedTable} from "../table/source.js";
import {findDataRows} from "../table/total-rows.js";
import {type Column, ColumnSet, describeColumn, namesControlPlane} from "./columns.js";
import {assignCounts, CONTROL_PLANE_FIELDS, findRegionHeadings, guessRoles, namesClusters} from "./count-columns.js";
import {checkTotals, describeOtherRegions, describeUnusedCounts, listUnexplainedCounts} from "./doubts.js";
import {countNodes, RowSizer, withDefaultSize} from "./reshape.js";
import {filterFleetRows} from "./row-filters.js";
import {assignClusterParts, correctKnownColumns, getRowKind, type RowKind} from "./row-kinds.js";
import {findScopes, type Scope} from "./scope.js";
import {crossesBorder, fillDown, flattenSheet, isMerged, lacksHeader} from "./sheet-layout.js";
import {assignTexts} from "./text-columns.js";

/** A fleet list whose columns have their fields. Its rows may still be invalid. */
export interface MappedList extends RawTableWithColumnMapping {
  readonly set: ColumnSet;
  readonly kind: RowKind;
  /** The user's column choices that apply to this list, including those that the plan remembers. */
  readonly choices: FieldIdByColumnHeading;
  /** The warnings about fields that only the cells suggest. */
  readonly guesses: readonly string[];
  /** Whether the known headings alone make it a list, as release 0.10.0 required. */
  readonly hasKnownHeadings: boolean;
}

/** Two readings of some columns. */
export interface Ambiguity {
  readonly topic: "scope" | "unit";
  readonly headings: readonly string[];
  readonly answers: readonly FieldIdByColumnHeading[];
  /** The index of the answer that the reading uses. It is `undefined` if the user must choose. */
  readonly chosen: number | undefined;
  /** Whether the answer was assumed, to keep the result of a released command. */
  readonly isAssumed: boolean;
}

/** The rows of a list as clusters, groups or pools, each with its size per cluster. */
export interface FleetTable extends ParsedInventoryTable {
  /** The rows that name a site, but count no clusters. */
  readonly emptySites: readonly ParsedInventoryRow[];
  readonly hasKnownHeadings?: boolean;
  readonly warnings: readonly string[];
  readonly ambiguity: Ambiguity | undefined;
}

const DEFAULT_MACHINES = 20;
const MAX_LISTED_HEADINGS = 40;
const DASH = /^[-–—]$/;
const NO_CONTROL_PLANE = /^(?:n\/?a|none|(?:\w+[ -])?(?<!self.)(?:managed|hosted)\b.*|[aeg]k[se])$/i;

/**
 * Parses a list and maps its columns.
 *
 * @throws Error if the text is malformed
 */
export function mapFleetList(
  contents: ListSource,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): MappedList {
  if (typeof contents === "string" && isKubectlTopOutput(contents))
    throw new Error(formatInventoryImportMessage(tables, "kubectl-top"));
  const createMapper = (columns?: FieldIdByColumnHeading) =>
    createHeadingToFieldMapper("classes", tables.headings, columns);
  const parsed =
    typeof contents === "string" ? parseRawImportedTable(contents, "classes", createMapper(options.columns)) : contents;
  const source = checkWidth(flattenSheet(parsed, tables, options));

  const headings = createMapper()(source.headings).columns.map(({heading}) => heading);
  const choices = findChoices(headings, options);
  const known = createMapper(choices)(source.headings);

  // Until the columns are known, any column of numbers can show that a row is a total.
  const name = known.columns.find(({field}) => field === "name" || field === "nodePool");
  const numeric = known.columns.filter((column) => column !== name && describeColumn(column, source.rows).isNumeric);
  const provisional = [...(name ? [name] : []), ...numeric.map((column) => ({...column, field: "machines"}))];
  const set = new ColumnSet(known.columns, findDataRows(source, provisional, "classes").dataRows);

  const isToolOutput = known.tool && (known.hasRequiredFields || ![",", ";"].includes(source.separator));
  if (!source.isFromObjects && !isToolOutput) {
    correctKnownColumns(set);
    assignCounts(set, source.title, options.geography);
    assignClusterParts(set);
  }
  const [controlPlane, workers] = source.isFromObjects || isToolOutput ? [] : guessRoles(set);
  const guesses = workers
    ? [
        formatInventoryImportMessage(tables, "clusters/guessed-roles", {
          controlPlane: controlPlane?.heading,
          workers: workers.heading
        })
      ]
    : [];
  if (!source.isFromObjects) assignTexts(set, tables, options);

  const isOtherList = !known.hasRequiredFields && !Object.keys(choices).length && findOtherKind(source, set, tables);
  const countsClusters = Boolean(known.tool?.countsClusters && set.find("name")) && !options.isLegacy;
  const hasRequiredFields = isToolOutput ? known.hasRequiredFields || countsClusters : isCountable(set) && !isOtherList;
  const mapped = withLayout({tool: known.tool, columns: set.mappings, hasRequiredFields, source});
  return {...mapped, set, kind: getRowKind(set), choices, guesses, hasKnownHeadings: known.hasRequiredFields};
}

/** Returns the choices for the headings of a list. The plan's choices apply if the list has all of their headings. */
function findChoices(
  headings: readonly string[],
  {columns = {}, scenario}: InventoryImportOptions
): FieldIdByColumnHeading {
  const text = scenario?.fleetColumns;
  const remembered = Object.entries(
    text ? withErrorPrefix("the plan's fleetColumns", () => parseColumnMapping(text)) : {}
  );
  const find = (heading: string) =>
    headings.find((other) => normalizeColumnHeading(other) === normalizeColumnHeading(heading));
  const entries = [...(remembered.every(([heading]) => find(heading)) ? remembered : []), ...Object.entries(columns)];
  return Object.fromEntries(entries.flatMap(([heading, field]) => (find(heading) ? [[find(heading), field]] : [])));
}

/** Returns whether the columns say how many clusters there are, and leave no doubt about where their sizes are. */
function isCountable(set: ColumnSet): boolean {
  if (set.find("machines", "workers", "node")) return true;
  if (set.list("clusters").length && set.list("clusters").every(({nodesEach}) => nodesEach)) return true;

  const unexplained = listUnexplainedCounts(set);
  const count = set.find("clusters");
  if (count) {
    // A bare "Count" beside the name of a cluster could be its nodes.
    const isUnclear = count.measure === "amount" && namesClusters(set) && !set.isFixed(count);
    return !isUnclear && !unexplained.some(({measure}) => measure === "machines" || measure === "workers");
  }

  const name = set.find("name");
  const isAboutClusters = namesClusters(set) || set.all.some(({words}) => /\b(?:kubernetes|k8s)\b/.test(words));
  return Boolean(name && !name.repeats && isAboutClusters && !unexplained.length && !set.find("nodePool"));
}

/**
 * Reads the rows of a mapped list.
 *
 * @throws Error if a cell is invalid, or if no column counts clusters or nodes
 */
export function readFleetTable(
  list: MappedList,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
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
  const isToolOutput = list.tool && list.hasKnownHeadings;
  const kept = isToolOutput ? {rows: listed.rows, notes: []} : filterFleetRows(listed.rows, set, tables);
  const table = {...listed, rows: kept.rows, notes: [...listed.notes, ...kept.notes]};

  const regionHeadings = findRegionHeadings(set, source.title, options.geography);
  const sizer = new RowSizer(set, regionHeadings);
  const series = kind !== "node" && set.find("clusters") ? sizer.listSeries(table.rows) : [];
  const keepsPerCluster = Boolean(options.isLegacy) && list.hasKnownHeadings;
  const {scopes, doubtful, isOpen} = findScopes(series, set, {totalRows, title: source.title}, keepsPerCluster);
  const all = kind === "node" ? countNodes(table.rows) : sizer.resize(table.rows, scopes);
  const isEmptySite = ({cell}: ParsedInventoryRow) => cell("clusters") === "0";
  const rows = all.filter((row) => !isEmptySite(row));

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
  const [first] = doubtful;
  const isAssumed = isOpen && keepsPerCluster;

  return {
    ...table,
    rows: lacksSizes ? withDefaultSize(rows, DEFAULT_MACHINES) : rows,
    emptySites: all.filter(isEmptySite),
    hasKnownHeadings: list.hasKnownHeadings,
    notes: [
      ...table.notes,
      ...(kind === "node" ? [describe("nodes", {heading: set.find("name")?.heading})] : []),
      ...(merged.length ? [describe("merged-cells", {headings: merged.map(({heading}) => `"${heading}"`)})] : []),
      ...(isToolOutput ? [] : describeUnusedCounts(set, tables)),
      ...(isToolOutput || regionHeadings.size ? [] : describeOtherRegions(set, tables, options))
    ],
    warnings: [
      ...list.guesses,
      ...(lacksSizes
        ? [describe("no-sizes", {machines: DEFAULT_MACHINES, command: list.tool?.commandWithCounts})]
        : []),
      ...checkTotals(set, {dataRows, usedRows: table.rows, totalRows}, series, tables)
    ],
    layout: {
      ...table.layout,
      columns: table.layout.columns.map((column) => showScope(column, isOpen && !isAssumed ? new Map() : scopes))
    },
    ambiguity: first && {
      topic: "scope",
      headings: doubtful.map(({heading}) => heading),
      answers: [answer("PerCluster"), answer("InRow")],
      chosen: isOpen && !isAssumed ? undefined : Number(scopes.get(first) === "row"),
      isAssumed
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

/** Returns the two readings of a list whose numbers have no unit, or `undefined` if it has no such numbers. */
export function findUnitAmbiguity(
  {set, tool, source}: MappedList,
  tables: InventoryImportLookupTables
): Ambiguity | undefined {
  if (findOtherKind(source, set, tables) || lacksHeader(source)) return undefined;
  const unexplained = listUnexplainedCounts(set).filter(({isTotal}, _, all) => !isTotal || all.length === 1);
  const columns = [...set.list("clusters").filter(({measure}) => measure === "amount"), ...unexplained];
  const isBare = columns.every(({measure}) => !measure || measure === "amount" || measure === "sites");
  if (tool || !columns.length || !isBare || set.find("nodePool")) return undefined;

  const headings = columns.map(({heading}) => heading);
  const map = (getField: (position: number) => string) =>
    Object.fromEntries(headings.map((heading, position) => [heading, getField(position)]));
  const asNodes = map((position) => (position && namesClusters(set) ? "otherMachines" : "machines"));
  return {topic: "unit", headings, answers: [asNodes, map(() => "clusters")], chosen: undefined, isAssumed: false};
}

/** Returns the kind of a list of hosts or milestones, whose columns can also look like those of a fleet. */
function findOtherKind(
  source: RawImportedTable,
  set: ColumnSet,
  {headings}: InventoryImportLookupTables
): "hosts" | "milestones" | undefined {
  const {tool, hasRequiredFields} = createHeadingToFieldMapper("ownHosts", headings)(source.headings);
  const namesHosts = set.all.some(({subject, isNumeric, repeats}) => subject === "node" && !isNumeric && !repeats);
  const hasRoles = set.find("nodeRole") ?? set.find("node")?.filled.some(namesControlPlane);
  if (tool || (hasRequiredFields && namesHosts && !hasRoles)) return "hosts";

  const [first] = set.all;
  const isTimeline =
    set.find("clusters") &&
    [undefined, first].includes(set.find("name")) &&
    !set.find("region") &&
    first?.filled.length &&
    first.filled.every(isDateCell);
  return isTimeline ? "milestones" : undefined;
}

/** Says why a list cannot be counted. */
export function describeUncountable(list: MappedList, tables: InventoryImportLookupTables): string {
  const kind = lacksHeader(list.source) ? "no-header" : findOtherKind(list.source, list.set, tables);
  const headings = list.columns.slice(0, MAX_LISTED_HEADINGS).map(({heading}) => `"${heading.replace(/\s+/g, " ")}"`);
  const params = {headings: headings.join(", "), more: list.columns.length - headings.length};
  return (
    describeUnusableFile(list, "classes", tables) ??
    formatInventoryImportMessage(tables, `clusters/${kind ?? "no-counts"}`, params)
  );
}
