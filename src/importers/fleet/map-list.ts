// Decides what each row of a fleet list is, what each column holds, and which columns are open.

import {memoize} from "../../lib/common/engine/memoize.js";
import {isKubectlTopOutput} from "../../lib/common/text/kubectl-top.js";
import type {MessageParams} from "../../lib/common/text/message-template.js";
import type {MessageKey} from "../../lib/inputs/catalog/messages.js";
import {isDateCell} from "../table/column-hints.js";
import {
  checkWidth,
  createHeadingToFieldMapper,
  type HeaderRowFieldMapping,
  normalizeColumnHeading,
  toStandardUnitFieldId
} from "../table/column-mapping.js";
import {describeUnusableFile} from "../table/column-messages.js";
import {type FieldIdByColumnHeading, IGNORE_COLUMN, inventoryFieldsByFileKind} from "../table/fields.js";
import {type InventoryImportOptions, type RawTableWithColumnMapping, withLayout} from "../table/list.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables, quoteHeadings} from "../table/messages.js";
import type {ListSource, RawImportedTable, RawImportedTableRow} from "../table/raw-table.js";
import {parseRawImportedTable} from "../table/source.js";
import {findDataRows} from "../table/total-rows.js";
import {type Column, ColumnSet, describeColumn, namesControlPlane} from "./columns.js";
import {assignCounts, CONTROL_PLANE_FIELDS, namesClusters} from "./count-columns.js";
import {resolveDates} from "./dated-columns.js";
import {listUnexplainedCounts, listUnusedCounts, pairsNumbersWithNodes} from "./doubts.js";
import {NAME_HEADINGS, namesNodePool} from "./headings.js";
import {assignPlaces} from "./place-columns.js";
import {editColumns, mergeReadings, type Reading, type Scope} from "./reading.js";
import {assignClusterParts, assignRowName, getRowKind, type RowKind} from "./row-kinds.js";
import type {OpenItem} from "./row-results.js";
import {findScopes} from "./scope.js";
import {flattenSheet, getNumber, lacksHeader, nameColumn} from "./sheet-layout.js";
import {assignTexts} from "./text-columns.js";

/** A fleet list whose columns have their fields. Its rows may still be invalid. */
export interface MappedList extends RawTableWithColumnMapping {
  readonly set: ColumnSet;
  readonly kind: RowKind;
  readonly scopes: ReadonlyMap<Column, Scope>;
  readonly totalRows: ReadonlySet<RawImportedTableRow>;
  /** The other rows that are named like a total. They are open. */
  readonly likeTotals: ReadonlySet<RawImportedTableRow>;
  /** The notes on the rows that add up the others, but count. */
  readonly notes: readonly string[];
  readonly open: readonly OpenItem[];
  readonly isToolOutput: boolean;
  /** Whether its columns are those of a list of hosts or milestones. */
  readonly isOtherList: boolean;
}

/** Returns whether a list has a format of its own, so that there is nothing to confirm. */
export const isStandard = ({source, isToolOutput, set}: MappedList): boolean =>
  Boolean(source.isFromObjects) || isToolOutput || set.find("largestWorkers") !== undefined;

const MAX_LISTED_HEADINGS = 40;

/** The columns of the table that summarizes Kubernetes objects. */
const OBJECT_COLUMNS: FieldIdByColumnHeading = {
  name: "name",
  clusters: "clusters",
  machines: "machines",
  workers: "workers",
  "control plane machines": "controlPlaneMachines",
  "control plane replicas": "controlPlaneReplicas",
  "node pools": "machineDeployments",
  provider: "provider",
  region: "region"
};

/** A sheet, or the text of a file that has none. */
export interface SheetSource {
  readonly name: string;
  readonly contents: ListSource;
  readonly struckRows?: readonly number[] | undefined;
}

/**
 * Parses a sheet into one record per row.
 *
 * @throws Error if the text is malformed or too large
 */
export function parseFleetTable(
  {name, contents, struckRows}: SheetSource,
  {headerRows = {}, isTransposed}: Reading,
  tables: InventoryImportLookupTables,
  {columns}: InventoryImportOptions
): RawImportedTable {
  if (typeof contents !== "string") return contents;
  if (isKubectlTopOutput(contents)) throw new Error(formatInventoryImportMessage(tables, "kubectl-top"));
  const mapColumns = createHeadingToFieldMapper("classes", tables.headings, columns);
  const headerRow = Object.hasOwn(headerRows, name) ? headerRows[name] : undefined;
  const table = parseRawImportedTable(contents, "classes", mapColumns, headerRow);
  const struck = new Set(struckRows);
  const rows = table.rows.map((row) => (struck.has(getNumber(row)) ? {...row, isStruck: true} : row));
  return checkWidth(flattenSheet({...table, rows}, headerRow !== undefined, isTransposed));
}

/** Returns the fields that apply to some headings. Of two columns with a field such as "region", the later one keeps it. */
function matchFields(headings: readonly string[], columns: FieldIdByColumnHeading = {}): FieldIdByColumnHeading {
  const keys = new Set(headings.map(normalizeColumnHeading));
  const own = Object.entries(columns).filter(([heading]) => keys.has(normalizeColumnHeading(heading)));
  return Object.fromEntries(
    own.map(([heading, field], position) => {
      const {isRepeatable, type} = inventoryFieldsByFileKind.classes[field] ?? {};
      const isTaken =
        !isRepeatable && type !== "filter" && own.slice(position + 1).some(([, later]) => later === field);
      return [heading, isTaken ? IGNORE_COLUMN : field];
    })
  );
}

/** Maps the columns of a list. The user and a known tool choose first, and the cells decide the rest. */
export function mapFleetTable(
  source: RawImportedTable,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): MappedList {
  const {isFromObjects, separator} = source;
  // A column without a heading is read only if the user gives it a field.
  const isChosen = (heading: string) => (options.columns?.[heading] ?? IGNORE_COLUMN) !== IGNORE_COLUMN;
  const headings = source.headings.map(
    (heading, index) => heading || (isChosen(nameColumn(index)) ? nameColumn(index) : "")
  );
  const mapChosen = (columns?: FieldIdByColumnHeading) =>
    createHeadingToFieldMapper("classes", tables.headings, columns, isFromObjects ? OBJECT_COLUMNS : {})(headings);
  const fields = matchFields(
    mapChosen().columns.map(({heading}) => heading),
    options.columns
  );
  const chosen = mapChosen(fields);
  const dated = resolveDates(describeColumns(source, chosen), chosen.columns);
  const set = new ColumnSet(dated.columns, chosen.columns);

  const open: OpenItem[] = [];
  const leaveOpen = (
    id: MessageKey<"open">,
    columns: readonly Column[],
    answers: Readonly<Record<string, Reading>>
  ) => {
    const params: MessageParams = {names: quoteHeadings(columns), isOne: columns.length === 1};
    if (columns.length)
      open.push({
        kind: "column",
        reason: formatInventoryImportMessage(tables, `open/${id}`, params),
        headings: columns.map(({heading}) => heading),
        answers: Object.entries(answers).map(([label, edit]) => ({label, edit}))
      });
  };

  const {tool} = chosen;
  const hasToolSizes = Boolean(tool && set.find("machines", "workers"));
  const isToolOutput = hasToolSizes || Boolean(tool && !set.find("node") && ![",", ";"].includes(separator));
  if (!isFromObjects) {
    if (!isToolOutput) assignClusterParts(set);
    assignRowName(set);
    if (!hasToolSizes && !set.find("node")) assignCounts(set, source.title, options.geography);

    const dates = dated.rivals;
    const keepOnly = (own: readonly Column[]) =>
      giveField(IGNORE_COLUMN, dates.filter((other) => other !== own).flat());
    const ignored = set.list(IGNORE_COLUMN).map(({index}) => index);
    if (dates[0]?.some(({index}) => !ignored.includes(index)))
      leaveOpen(
        "current",
        dates.flat(),
        Object.fromEntries(dates.map((own) => [quoteHeadings(own).join(", "), keepOnly(own)]))
      );

    const places = assignPlaces(set, options);
    const toRegions = places.map((column) => [quoteHeadings([column]).join(), giveField("region", [column])]);
    if (!options.keepsRegions) leaveOpen("region", places, Object.fromEntries(toRegions));
    assignTexts(set, tables, options);
  }

  const isOtherList = !isFromObjects && !Object.keys(fields).length && findOtherKind(source, set, tables);
  const countsClusters = Boolean(tool?.countsClusters && set.find("name")) && !options.resizesPlan;
  const hasRequiredFields = isToolOutput
    ? Boolean(set.find("machines", "workers") && set.find("name", "nodePool", "group")) || countsClusters
    : isCountable(set) && !isOtherList;

  if (!hasRequiredFields && !tool && !lacksHeader(source) && !findOtherKind(source, set, tables)) {
    const columns = listUnitless(set);
    const others = giveField(namesClusters(set) ? "otherMachines" : "machines", columns);
    const startWith = (field: string) => mergeReadings(others, giveField(field, columns.slice(0, 1)));
    // Beside the control plane, several columns are kinds of workers, and one can be the workers or all nodes.
    const hasRoles = set.find(...CONTROL_PLANE_FIELDS) && namesClusters(set);
    leaveOpen("unit", columns, {
      ...(hasRoles && {Workers: startWith("workers")}),
      ...(!(hasRoles && columns.length > 1) && {[hasRoles ? "All nodes" : "Nodes"]: startWith("machines")}),
      Clusters: giveField("clusters", columns),
      ...(namesClusters(set) && {Neither: giveField(IGNORE_COLUMN, columns)})
    });
  }

  const {dataRows, notes, doubtful} = findDataRows(source, set.mappings, "classes");
  const isData = new Set(dataRows);
  const totalRows = new Set(source.rows.filter((row) => !isData.has(row)));
  const {scopes, open: unscoped} = findScopes(set, {totalRows: [...totalRows], title: source.title});
  if (hasRequiredFields && !isFromObjects && !open.length) {
    const withScope = (suffix: string): Reading => ({
      columns: Object.fromEntries(
        unscoped.map((column) => [
          column.heading,
          {field: toStandardUnitFieldId("classes", set.getMapping(column).field) + suffix}
        ])
      )
    });
    leaveOpen("scope", unscoped, {"Per cluster": withScope("PerCluster"), "For the whole row": withScope("InRow")});

    const size = set.find("workers", "machines");
    // A count gave way on purpose if the user chose another for the size.
    const settled = ["clusters", "sites", "amount", ...(size && set.isFixed(size) ? ["machines", "workers"] : [])];
    const isAboutNodes = ({measure, date}: Column) => !date && !settled.includes(measure ?? "");
    for (const column of isToolOutput ? [] : listUnusedCounts(set).filter(isAboutNodes))
      leaveOpen("unused", [column], {
        ...(size && {"Additional nodes": giveField("otherMachines", [column])}),
        ...(!size && set.find(...CONTROL_PLANE_FIELDS) && {Workers: giveField("workers", [column])}),
        ...(!(size && column.measure && column.qualifier) && {
          "All nodes": mergeReadings(
            giveField(IGNORE_COLUMN, set.list("workers", "machines")),
            giveField("machines", [column])
          )
        }),
        ...(!set.find(...CONTROL_PLANE_FIELDS) && {"Control plane": giveField("controlPlaneMachines", [column])}),
        "Ignore it": giveField(IGNORE_COLUMN, [column])
      });
  }

  // No size is assumed beside a column that may give it.
  if (hasRequiredFields && !isFromObjects && !open.length && !set.find("machines", "workers", "node"))
    for (const column of set.listSpare().filter(pairsNumbersWithNodes))
      leaveOpen("size", [column], {
        Nodes: giveField("machines", [column]),
        "Ignore it": giveField(IGNORE_COLUMN, [column])
      });

  // A tool's output and an exported fleet table have no totals to ask about.
  const asked = isToolOutput || set.find("largestWorkers") ? [] : [...doubtful];
  const answered = new Set(asked.map(([, note]) => note));
  return {
    ...withLayout({tool, columns: set.mappings, hasRequiredFields, source}),
    set,
    kind: getRowKind(set),
    scopes,
    totalRows,
    likeTotals: new Set(asked.map(([row]) => row)),
    notes: notes.filter((note) => !note.startsWith("skipped") && !answered.has(note)),
    open,
    isToolOutput,
    isOtherList: Boolean(isOtherList)
  };
}

const giveField = (field: string, columns: readonly Column[]): Reading =>
  editColumns(
    columns.map(({heading}) => heading),
    {field}
  );

/** A column is described once, however often its field changes. */
const describeOnce = memoize(describeColumn, ({heading, index}, rows) => [rows, index, heading]);

/** Describes the columns without the total rows. Until the fields are known, any column of numbers can reveal a total. */
function describeColumns(source: RawImportedTable, {columns}: HeaderRowFieldMapping): Column[] {
  const all = columns.map((column) => describeOnce(column, source.rows));
  const name =
    all.find((_, position) => ["name", "nodePool"].includes(columns[position]?.field ?? "")) ??
    all.find((column) => NAME_HEADINGS.includes(column.words) || namesNodePool(column));
  const provisional = all
    .filter((column) => column === name || column.isNumeric)
    .map((column) => ({...column, field: column === name ? "name" : "machines", isExplicit: false}));
  const {dataRows} = findDataRows(source, provisional, "classes");
  return dataRows.length === source.rows.length ? all : columns.map((column) => describeColumn(column, dataRows));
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

/** Lists the numbers of a list in which no heading says what they count. */
function listUnitless(set: ColumnSet): Column[] {
  const unexplained = listUnexplainedCounts(set).filter(
    ({isTotal, values}, _, all) => values.some(Boolean) && (!isTotal || all.length === 1)
  );
  const columns = [...set.list("clusters").filter(({measure}) => measure === "amount"), ...unexplained];
  return set.find("nodePool") ? [] : columns;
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
  const headings = quoteHeadings(list.columns.slice(0, MAX_LISTED_HEADINGS));
  const params = {headings: headings.join(", "), more: list.columns.length - headings.length};
  return (
    describeUnusableFile(list, "classes", tables) ??
    formatInventoryImportMessage(tables, `clusters/${kind ?? "no-counts"}`, params)
  );
}
