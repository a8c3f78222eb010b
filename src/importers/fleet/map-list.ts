// Decides what each row of a fleet list is, what each column holds, and what remains for the user to decide.

import {isKubectlTopOutput} from "../../lib/common/text/kubectl-top.js";
import {isDateCell} from "../table/column-hints.js";
import {checkWidth, createHeadingToFieldMapper, type HeaderRowFieldMapping} from "../table/column-mapping.js";
import {describeUnusableFile} from "../table/column-messages.js";
import {type FieldIdByColumnHeading, IGNORE_COLUMN} from "../table/fields.js";
import {type InventoryImportOptions, type RawTableWithColumnMapping, withLayout} from "../table/list.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables, quoteHeadings} from "../table/messages.js";
import type {ListSource, RawImportedTable} from "../table/raw-table.js";
import {parseRawImportedTable} from "../table/source.js";
import {findDataRows} from "../table/total-rows.js";
import {correctCells} from "./cell-rules.js";
import {type ColumnChoices, findChoices} from "./choices.js";
import {askCells, askCurrent, askRegion, askStatus} from "./column-questions.js";
import {type Column, ColumnSet, describeColumn, namesControlPlane} from "./columns.js";
import {assignCounts, findTwins, guessRoles, namesClusters} from "./count-columns.js";
import {resolveDates} from "./dated-columns.js";
import {listUnexplainedCounts} from "./doubts.js";
import {NAME_HEADINGS, namesNodePool} from "./headings.js";
import {assignPlaces} from "./place-columns.js";
import {type Ambiguity, mapHeadings} from "./questions.js";
import {assignClusterParts, assignRowName, getRowKind, type RowKind} from "./row-kinds.js";
import {flattenSheet, lacksHeader} from "./sheet-layout.js";
import {assignTexts} from "./text-columns.js";

/** A fleet list whose columns have their fields. Its rows may still be invalid. */
export interface MappedList extends RawTableWithColumnMapping {
  readonly set: ColumnSet;
  readonly kind: RowKind;
  /** The user's choices that apply to this list, including those that the plan remembers. */
  readonly choices: ColumnChoices;
  /** The warnings about fields that only the cells suggest. */
  readonly guesses: readonly string[];
  /** The doubts about its columns. The fields are those of one answer to each. */
  readonly ambiguities: readonly Ambiguity[];
  readonly isToolOutput: boolean;
  /** Whether its columns are those of a list of hosts or milestones. */
  readonly isOtherList: boolean;
}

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

/**
 * Parses a list into one record per row.
 *
 * @throws Error if the text is malformed or too large
 */
export function parseFleetTable(
  contents: ListSource,
  tables: InventoryImportLookupTables,
  {columns}: InventoryImportOptions
): RawImportedTable {
  if (typeof contents !== "string") return contents;
  if (isKubectlTopOutput(contents)) throw new Error(formatInventoryImportMessage(tables, "kubectl-top"));
  const mapColumns = createHeadingToFieldMapper("classes", tables.headings, columns);
  return checkWidth(flattenSheet(parseRawImportedTable(contents, "classes", mapColumns), tables));
}

/**
 * Maps the columns of a list. The user and a known tool choose first, and the cells decide the rest.
 *
 * @param otherHeadings The headings of the file's other tables, to which some choices may apply.
 */
export function mapFleetTable(
  parsed: RawImportedTable,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions,
  otherHeadings: readonly string[] = []
): MappedList {
  const {isFromObjects, separator} = parsed;
  const mapChosen = (columns?: FieldIdByColumnHeading) =>
    createHeadingToFieldMapper(
      "classes",
      tables.headings,
      columns,
      isFromObjects ? OBJECT_COLUMNS : {}
    )(parsed.headings);
  const headings = mapChosen().columns.map(({heading}) => heading);
  const {columns, cells} = findChoices(headings, otherHeadings, options);
  const chosen = mapChosen(columns);
  const {table: source, worded, rules} = correctCells(parsed, chosen.columns, cells, tables, options);
  const choices = {columns, cells: rules};
  const dated = resolveDates(describeColumns(source, chosen), chosen.columns);
  const set = new ColumnSet(dated.columns, chosen.columns);

  const {tool} = chosen;
  const hasToolSizes = Boolean(tool && set.find("machines", "workers"));
  const isToolOutput = hasToolSizes || Boolean(tool && !set.find("node") && ![",", ";"].includes(separator));
  const guesses: string[] = [];
  const ambiguities: (Ambiguity | undefined)[] = [];
  if (!isFromObjects) {
    if (!isToolOutput) assignClusterParts(set);
    assignRowName(set);
    if (!hasToolSizes && !set.find("node")) assignCounts(set, source.title, options.geography);

    const [controlPlane, workers] = isToolOutput ? [] : guessRoles(set);
    const params = {controlPlane: controlPlane?.heading, workers: workers?.heading};
    if (workers) guesses.push(formatInventoryImportMessage(tables, "clusters/guessed-roles", params));
    ambiguities.push(
      askCurrent(dated.rivals.length ? dated.rivals : findTwins(set).map((column) => [column]), set, tables),
      askCells(worded, set, choices, tables),
      askRegion(assignPlaces(set, options), tables, options)
    );
    assignTexts(set, tables, options);
    if (!isToolOutput && !set.find("node")) ambiguities.push(askStatus(set, choices, tables));
  }

  const isOtherList = !isFromObjects && !Object.keys(choices.columns).length && findOtherKind(source, set, tables);
  const countsClusters = Boolean(tool?.countsClusters && set.find("name")) && !options.resizesPlan;
  const hasRequiredFields = isToolOutput
    ? Boolean(set.find("machines", "workers") && set.find("name", "nodePool", "group")) || countsClusters
    : isCountable(set) && !isOtherList;
  const list = {...withLayout({tool, columns: set.mappings, hasRequiredFields, source}), set};
  if (!hasRequiredFields) ambiguities.push(askUnit(list, tables));
  return {
    ...list,
    kind: getRowKind(set),
    choices,
    guesses,
    ambiguities: ambiguities.flatMap((ambiguity) => ambiguity ?? []),
    isToolOutput,
    isOtherList: Boolean(isOtherList)
  };
}

/** Describes the columns without the total rows. Until the fields are known, any column of numbers can reveal a total. */
function describeColumns(source: RawImportedTable, {columns}: HeaderRowFieldMapping): Column[] {
  const all = columns.map((column) => describeColumn(column, source.rows));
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

/** Asks what the numbers of a list count, if no heading says so. */
function askUnit(
  {set, tool, source}: Pick<MappedList, "set" | "tool" | "source">,
  tables: InventoryImportLookupTables
): Ambiguity | undefined {
  if (findOtherKind(source, set, tables) || lacksHeader(source)) return undefined;
  const unexplained = listUnexplainedCounts(set).filter(
    ({isTotal, values}, _, all) => values.some(Boolean) && (!isTotal || all.length === 1)
  );
  const columns = [...set.list("clusters").filter(({measure}) => measure === "amount"), ...unexplained];
  const isBare = columns.every(({measure}) => !measure || measure === "amount" || measure === "sites");
  if (tool || !columns.length || !isBare || set.find("nodePool")) return undefined;

  const asNodes = {
    ...mapHeadings(namesClusters(set) ? "otherMachines" : "machines", columns),
    ...mapHeadings("machines", columns.slice(0, 1))
  };
  return {
    text: formatInventoryImportMessage(tables, "clusters/ask-unit", {
      names: quoteHeadings(columns),
      isOne: columns.length === 1
    }),
    answers: [
      {label: "Nodes", choices: {columns: asNodes}},
      {label: "Clusters", choices: {columns: mapHeadings("clusters", columns)}},
      {label: "Neither", choices: {columns: mapHeadings(IGNORE_COLUMN, columns)}}
    ]
  };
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
