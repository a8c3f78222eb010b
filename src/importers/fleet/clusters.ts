// Imports the user's list of workload clusters and converts it to cluster profiles.

import {groups, sort} from "d3-array";
import {quoteForMessage} from "../../lib/common/text/parse.js";
import type {ClusterProfile} from "../../lib/inputs/scenario/field-kinds.js";
import {type ScenarioInput, scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {listRowChanges} from "../../lib/inputs/scenario/fleet/describe-edits.js";
import {parseFleetGrowth, resetFleetGrowth} from "../../lib/inputs/scenario/fleet/fleet-growth.js";
import {PROFILE_GROWTH_REQUIREMENT, parseProfileGrowth} from "../../lib/inputs/scenario/fleet/profile-growth.js";
import {hasRegionalProfiles, withRegion, withWorkers} from "../../lib/inputs/scenario/fleet/profiles.js";
import {parseLocations} from "../../lib/inputs/scenario/locations.js";
import {sumClustersAndMachinesInProfiles} from "../../lib/inputs/scenario/parse.js";
import {CellError} from "../table/cell-numbers.js";
import type {ColumnToFieldMapping} from "../table/column-mapping.js";
import {IGNORE_COLUMN} from "../table/fields.js";
import type {
  DetectedFormatAndColumnMapping,
  ImportChoices,
  InventoryImportOptions,
  InventoryImportResult,
  ParsedInventoryRow
} from "../table/list.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables, listQuotedRowNames} from "../table/messages.js";
import {rememberChoices} from "./choices.js";
import {locateObjects, locateRows} from "./cluster-regions.js";
import type {ImportedClusterProfile} from "./cluster-rows.js";
import {convertRowsToClusterProfiles, getSelfManagedControlPlaneMachines} from "./cluster-rows.js";
import {formatControlPlaneType} from "./control-plane-types.js";
import type {ClusterEntry, ClusterList} from "./fleet-rows.js";
import {tabulateClusters} from "./fleet-rows.js";
import {describeImportedFleet, type ImportedFleet} from "./imported-fleet.js";
import {describeUncountable} from "./map-list.js";
import {type Ambiguity, createQuestion, mergeChoices, OpenQuestionError, type Question} from "./questions.js";
import {type FleetTable, readFleetTable} from "./read-list.js";
import {mergeSpellings, unescapeFormula} from "./region-spellings.js";
import {placeClusters} from "./sites.js";
import {restoreSpreadRows} from "./spread-rows.js";
import {type FleetPart, readTargets} from "./targets.js";
import {type FleetFile, type FleetSource, mapFleetFile} from "./workbook.js";

export interface ClusterListResult extends InventoryImportResult<ClusterProfile[]> {
  readonly settings?: ScenarioInput;
  readonly fleet: ImportedFleet;
  /** The questions that the list raises, each with the answer that was used. */
  readonly questions: readonly Question[];
  /** The headings of the counts in which a cell such as "n/a" was read as 0. */
  readonly zeroed: readonly string[];
}

/**
 * Parses a list of clusters, groups, node pools or nodes into cluster profiles, with notes on how it was read.
 *
 * @throws OpenQuestionError if the list has two meanings, or Error if it is invalid. The caller should prefix the message
 *   with the file name.
 */
export function parseClusterList(
  contents: FleetSource,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions = {}
): ClusterListResult {
  const count = (choices: ImportChoices) => {
    const answered = mergeChoices(options, choices);
    const parts = readParts(mapFleetFile(contents, tables, answered), tables, answered);
    return describeTotals(
      parts.flatMap(({clusters}) => clusters),
      tables
    );
  };
  const questions: Question[] = [];
  const ask = (ambiguity: Ambiguity | undefined) => {
    if (!ambiguity) return;
    const question = createQuestion(ambiguity, count);
    if (ambiguity.chosen === undefined) throw new OpenQuestionError(question, tables);
    questions.push(question);
  };

  const file = mapFleetFile(contents, tables, options);
  for (const ambiguity of [file.ambiguity, ...file.lists.flatMap(({ambiguities}) => ambiguities)]) ask(ambiguity);
  const parts = readParts(file, tables, options);
  for (const {table} of parts) ask(table.ambiguity);

  const isDecoded = typeof contents !== "string" && "encoding" in contents;
  const choices = file.lists.reduce<ImportChoices>((all, list) => mergeChoices(all, list.choices), {
    sheets: file.isChosen ? file.sheets : undefined,
    encoding: isDecoded ? options.encoding : undefined
  });
  const converted = convertParts(parts, file, choices, tables, options);
  return {...converted, questions: [...questions, ...converted.questions]};
}

/** @throws Error if a table has no counts, or an invalid cell */
function readParts(
  {lists}: FleetFile,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): FleetPart[] {
  return lists.map((list) => {
    if (!list.hasRequiredFields) throw new Error(describeUncountable(list, tables));
    const table = readFleetTable(list, tables, options);
    return {list, table, clusters: convertRowsToClusterProfiles(table, options.scenario ?? {})};
  });
}

/** Lists the columns of several tables, with each heading once. */
export function joinLayouts(layouts: readonly DetectedFormatAndColumnMapping[]): DetectedFormatAndColumnMapping {
  const byHeading = groups(
    layouts.flatMap(({columns}) => columns),
    ({heading}) => heading
  );
  return {
    format: layouts[0]?.format ?? "",
    columns: byHeading.flatMap(([, same]) => same.find(({field}) => field !== IGNORE_COLUMN) ?? same.slice(0, 1))
  };
}

function joinTables(parts: readonly FleetPart[]): FleetTable {
  const all = parts.map(({table}) => table);
  return {
    ...(all[0] as FleetTable),
    source: {...(all[0] as FleetTable).source, omissions: all.flatMap(({source}) => source.omissions ?? [])},
    has: (field) => all.some(({has}) => has(field)),
    layout: joinLayouts(all.map(({layout}) => layout)),
    emptySites: all.flatMap(({emptySites}) => emptySites),
    notes: [...new Set(all.flatMap(({notes}) => notes))],
    warnings: all.flatMap(({warnings}) => warnings)
  };
}

function describeTotals(clusters: readonly ImportedClusterProfile[], tables: InventoryImportLookupTables): string {
  const listed = clusters.map(({profile}) => profile).filter((row) => !isEmpty(row));
  if (!listed.length) throw new Error(formatInventoryImportMessage(tables, "clusters/no-machines"));
  return formatInventoryImportMessage(tables, "clusters/totals", {...sumClustersAndMachinesInProfiles(listed)});
}

function convertParts(
  parts: readonly FleetPart[],
  file: FleetFile,
  choices: ImportChoices,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): ClusterListResult {
  const {scenario = {}} = options;
  const table = joinTables(parts);
  const {layout} = table;
  const later = readTargets(parts, tables, options);
  const notes = [...file.notes, ...table.notes];
  const interpreted = parts.flatMap(({clusters}) => clusters);
  const allRows = interpreted.map(({profile}) => profile);
  const totals = describeTotals(interpreted, tables);
  for (const [assumption, clusters] of groups(interpreted, (cluster) => cluster.assumption)) {
    const names = clusters.length < interpreted.length && listQuotedRowNames(clusters.map(({profile}) => profile));
    const machines = getSelfManagedControlPlaneMachines(scenario);
    if (assumption) notes.push(formatInventoryImportMessage(tables, `clusters/${assumption}`, {names, machines}));
  }

  const empty = allRows.filter(isEmpty);
  const omissions = empty.length
    ? [formatInventoryImportMessage(tables, "clusters/empty", {names: listQuotedRowNames(empty)})]
    : [];
  notes.push(...omissions);
  omissions.push(...(file.omissions ?? []));

  const nonEmpty = interpreted.filter(({profile}) => !isEmpty(profile));
  const duplicates = parts.flatMap(({list: {set, kind}, clusters}) => {
    const name = set.find("name");
    return groups(
      name ? clusters.filter(({profile}) => !isEmpty(profile)) : [],
      ({profile, row}) => `${profile.name}:${kind === "cluster" ? "" : `${row.cell("region")}:${row.sheet}`}`
    ).flatMap(([, same]) => same[1]?.profile ?? []);
  });
  for (const [id, profiles] of [
    ["even", allRows.filter(hasEvenControlPlane)],
    ["twice", duplicates]
  ] as const)
    if (profiles.length)
      notes.push(formatInventoryImportMessage(tables, `clusters/${id}`, {names: listQuotedRowNames(profiles)}));

  const emptySites = table.emptySites.filter(({cell}) => cell("region")).map(toEmptySite);
  const positions = new Map(parts.flatMap(({list}) => list.source.rows).map(({place}, position) => [place, position]));
  const inListOrder = sort([...nonEmpty, ...emptySites], ({row}) => positions.get(row.place));
  const sites = placeClusters(inListOrder, tables, options);
  const placed = sites.clusters.filter(({profile}) => profile.clusters > 0);
  const locate = table.source.isFromObjects ? locateObjects : locateRows;
  const location = locate(sites.clusters, table, tables, options);
  omissions.push(...sites.omissions);
  if (location.hasTooManyRegions)
    omissions.push(
      formatInventoryImportMessage(tables, "clusters/many-regions", {max: scenarioFields.regions.maxItems})
    );

  const listed = nonEmpty.map((cluster) => ({
    ...toClusterEntry(cluster, location.regionOf?.get(cluster.profile), layout.columns),
    ...(later.growth && {growth: later.growth.get(cluster.profile)})
  }));
  const spread = restoreSpreadRows(listed, sites.clusters, location.settings?.regions);
  const entries = spread?.rows ?? listed;
  const groupNames = mergeSpellings(
    entries.map(({group = ""}) => group),
    scenario.classes?.map(({name}) => name) ?? [],
    undefined
  );
  const clusterList: ClusterList = {
    clusters: entries.map((entry) => ({...entry, group: groupNames.get(entry.group ?? "")})),
    hasCounts: table.has("clusters") && !table.source.isFromObjects,
    hasGrowth: table.has("growth") || later.growth !== undefined,
    isGroupChosen: Object.values(choices.columns ?? {}).includes("group"),
    keepsShares: options.keepsShares ?? false
  };
  const fleet: ImportedFleet = {
    ...describeImportedFleet(
      placed,
      table.source,
      {omissions, warnings: [...(file.warnings ?? []), ...table.warnings]},
      tables
    ),
    targets: later.targets,
    tabulate: (plan) => tabulateClusters(clusterList, plan, tables).settings
  };
  notes.push(...sites.notes, ...location.notes, ...fleet.warnings.filter((warning) => !notes.includes(warning)));

  const type = options.suggestsFlags ? undefined : fleet.controlPlaneType;
  const changesType = type && type !== (scenario.hostedControlPlanes ?? "managed");
  const remembered = rememberChoices(table.source.isFromObjects ? {} : choices, scenario);
  if (!remembered.isComplete) notes.push(formatInventoryImportMessage(tables, "clusters/not-remembered"));
  const settings: ScenarioInput = {
    ...location.settings,
    ...(spread && {regions: spread.regions}),
    ...(changesType && {hostedControlPlanes: type}),
    ...addLocations(sites.locations, location.settings, scenario),
    ...readFleetGrowth(nonEmpty, layout.columns, scenario),
    ...later.settings,
    ...remembered.settings
  };
  if (changesType)
    notes.push(formatInventoryImportMessage(tables, "clusters/type", {type: formatControlPlaneType(type)}));

  const rows = tabulateClusters(clusterList, {...scenario, ...settings}, tables);
  const {classes, ...others} = {...settings, ...rows.settings};
  // A table's region column applies without setting the regions, if the plan has them already.
  if (location.unapplied && !hasRegionalProfiles({classes})) notes.push(location.unapplied);
  notes.push(...later.notes, ...rows.notes, ...listRowChanges(scenario.classes ?? [], classes));
  const questions = later.question ? [later.question] : [];
  return {
    value: [...classes],
    notes,
    totals,
    layout,
    fleet,
    questions,
    zeroed: parts.flatMap((part) => part.table.zeroed ?? []),
    ...(Object.keys(others).length > 0 && {settings: others})
  };
}

const toEmptySite = (row: ParsedInventoryRow): ImportedClusterProfile => ({
  profile: {name: row.name, clusters: 0, controlPlaneMachines: 0, workers: 0, machineDeployments: 0},
  row,
  assumption: undefined
});

/** Returns the locations of the imported regions. Those that the plan has already stay. */
function addLocations(
  listed: readonly string[],
  {regions = []}: ScenarioInput = {},
  {regionLocations = []}: ScenarioInput
): ScenarioInput {
  const getRegion = (entry: string) => entry.slice(0, entry.indexOf(":"));
  const isImported = (entry: string) => regions.some(({name}) => name === getRegion(entry));
  const added = listed.filter((entry) => isImported(entry) && !parseLocations(regionLocations).has(getRegion(entry)));
  return added.length && regions.length > 1 ? {regionLocations: [...regionLocations.filter(isImported), ...added]} : {};
}

function toClusterEntry(
  {profile, row}: ImportedClusterProfile,
  region: string | undefined,
  columns: readonly ColumnToFieldMapping[]
): ClusterEntry {
  const text = unescapeFormula(row.cell("growth"));
  const growth = parseProfileGrowth(text);
  if (text && !growth) {
    const column = columns.find(({field}) => field === "growth") as ColumnToFieldMapping;
    throw new CellError(row, column, `must be ${PROFILE_GROWTH_REQUIREMENT}, got ${quoteForMessage(text)}`);
  }

  const largest = row.cell("largestWorkers") ? row.number("largestWorkers", {integer: true}) : 0;
  const odd = withOddControlPlane(profile);
  const sized = withRegion(withWorkers(odd, odd.workers, largest), region);
  return {...sized, name: cleanName(profile.name), group: cleanName(row.cell("group")), growth};
}

/** Reads the fleet's growth from an exported table, in which every row repeats it. */
function readFleetGrowth(
  clusters: readonly ImportedClusterProfile[],
  columns: readonly ColumnToFieldMapping[],
  scenario: ScenarioInput
): ScenarioInput | undefined {
  const read = (row: ParsedInventoryRow) => unescapeFormula(row.cell("fleetGrowth"));
  const [first, ...others] = clusters.map(({row}) => row).filter(read);
  if (!first) return undefined;

  const column = columns.find(({field}) => field === "fleetGrowth") as ColumnToFieldMapping;
  const growth = parseFleetGrowth(read(first));
  if (!growth)
    throw new CellError(first, column, `must be ${PROFILE_GROWTH_REQUIREMENT}, got ${quoteForMessage(read(first))}`);
  const other = others.find((row) => read(row) !== read(first));
  if (other)
    throw new CellError(other, column, `must be ${quoteForMessage(read(first))} as in the rows above, or empty`);
  return {...resetFleetGrowth(scenario), ...growth};
}

/** Removes commas and colons, which are separators in a link. */
const cleanName = (name: string): string =>
  unescapeFormula(name)
    .replace(/[\s,:\p{Cc}]+/gu, " ")
    .trim();

const isEmpty = (row: ClusterProfile) => row.controlPlaneMachines + row.workers === 0;
const hasEvenControlPlane = (row: ClusterProfile) => [2, 4].includes(row.controlPlaneMachines);

const withOddControlPlane = (row: ClusterProfile) =>
  hasEvenControlPlane(row)
    ? {...row, controlPlaneMachines: row.controlPlaneMachines - 1, workers: row.workers + 1}
    : row;
