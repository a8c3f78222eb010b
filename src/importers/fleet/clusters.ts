// Converts the counted rows of a fleet list to the plan's settings: cluster profiles, regions and growth.

import {groups, sort} from "d3-array";
import type {MessageParams} from "../../lib/common/text/message-template.js";
import {MAX_NAME_LENGTH, quoteForMessage} from "../../lib/common/text/parse.js";
import type {MessageKey} from "../../lib/inputs/catalog/messages.js";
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
import type {DetectedFormatAndColumnMapping, InventoryImportOptions, InventoryImportResult} from "../table/list.js";
import {describeAnnotatedCells} from "../table/list.js";
import {
  formatInventoryImportMessage,
  type InventoryImportLookupTables,
  listQuotedRowNames,
  quoteHeadings
} from "../table/messages.js";
import type {RawImportedTableRow} from "../table/raw-table.js";
import {DEFAULT_MACHINES} from "./apply-reading.js";
import {locateObjects, locateRows, markUnlisted} from "./cluster-regions.js";
import type {ImportedClusterProfile} from "./cluster-rows.js";
import {getSelfManagedControlPlaneMachines} from "./cluster-rows.js";
import type {Column} from "./columns.js";
import {formatControlPlaneType} from "./control-plane-types.js";
import {checkTotals, listUnusedCounts} from "./doubts.js";
import type {FleetFile} from "./fleet-file.js";
import type {ClusterEntry, ClusterList} from "./fleet-rows.js";
import {tabulateClusters} from "./fleet-rows.js";
import {describeImportedFleet, type ImportedFleet} from "./imported-fleet.js";
import {mergeSpellings, unescapeFormula} from "./region-spellings.js";
import type {FleetRow} from "./reshape.js";
import {placeClusters} from "./sites.js";
import {restoreSpreadRows} from "./spread-rows.js";
import {type FleetPart, readTargets} from "./targets.js";

export interface ClusterListResult extends InventoryImportResult<ClusterProfile[]> {
  readonly settings?: ScenarioInput;
  readonly fleet: ImportedFleet;
}

/** What is known about a list besides its rows. */
interface Remarks {
  readonly notes: readonly string[];
  readonly lost: readonly string[];
  /** The reading for the plan to remember. */
  readonly stored: string | undefined;
}

/** Lists the columns of several tables, with each heading once. */
function joinLayouts(layouts: readonly DetectedFormatAndColumnMapping[]): DetectedFormatAndColumnMapping {
  const byHeading = groups(
    layouts.flatMap(({columns}) => columns),
    ({heading}) => heading
  );
  return {
    format: layouts[0]?.format ?? "",
    columns: byHeading.flatMap(([, same]) => same.find(({field}) => field !== IGNORE_COLUMN) ?? same.slice(0, 1))
  };
}

/** Returns the notes on how a table's cells were read, and the warnings about its totals. */
function describePart(
  {list, reading, results, lacksSizes, notes}: FleetPart,
  tables: InventoryImportLookupTables
): {notes: string[]; warnings: string[]} {
  const {set, source, kind, totalRows, tool} = list;
  if (source.isFromObjects) return {notes: [], warnings: []};

  const describe = (id: MessageKey<"clusters">, params: MessageParams) =>
    formatInventoryImportMessage(tables, `clusters/${id}`, params);
  const usedRows = source.rows.filter((_, index) => results[index]?.state === "counted");
  const used = list.columns.filter(({field}) => field !== IGNORE_COLUMN);
  const merged = used.filter(({heading}) => reading.columns?.[heading]?.fillsDown);
  const numbers = used.flatMap(({heading, index}) => {
    const texts = new Set(usedRows.map(({cells}) => cells[index] ?? ""));
    const readings = Object.entries(reading.columns?.[heading]?.values ?? {}).flatMap(([text, meaning]) =>
      typeof meaning === "number" && texts.has(text) && (meaning || /\w/.test(text))
        ? `${quoteForMessage(text)} as ${meaning}`
        : []
    );
    return readings.length ? formatInventoryImportMessage(tables, "annotated", {heading, readings}) : [];
  });
  const unused = list.isToolOutput ? [] : listUnusedCounts(set);
  const hasRegions = set.find("region") ?? Object.values(reading.columns ?? {}).some(({region}) => region);
  return {
    notes: [
      ...notes,
      ...used.flatMap((column) => describeAnnotatedCells(usedRows, column, "classes", tables)),
      ...numbers,
      ...(kind === "node" ? [describe("nodes", {heading: set.find("name")?.heading})] : []),
      ...(merged.length ? [describe("merged-cells", {headings: quoteHeadings(merged)})] : []),
      ...(unused.length ? [describe("unused-count", {names: quoteHeadings(unused)})] : []),
      ...(hasRegions || list.isToolOutput || !set.listTexts().some(mayBeRegion)
        ? []
        : [describe("no-region-column", {})])
    ],
    warnings: [
      ...(lacksSizes ? [describe("no-sizes", {machines: DEFAULT_MACHINES, command: tool?.commandWithCounts})] : []),
      ...groups(totalRows, ({sheet}) => sheet).flatMap(([sheet, totals]) => {
        const isOwn = (row: RawImportedTableRow) => row.sheet === sheet && !totalRows.has(row);
        return checkTotals(
          set,
          {dataRows: source.rows.filter(isOwn), usedRows: usedRows.filter(isOwn), totalRows: totals},
          tables
        );
      })
    ]
  };
}

const mayBeRegion = ({subject, repeats}: Column): boolean => repeats && !subject;

function describeTotals(clusters: readonly ImportedClusterProfile[], tables: InventoryImportLookupTables): string {
  const listed = clusters.map(({profile}) => profile).filter((row) => !isEmpty(row));
  if (!listed.length) throw new Error(formatInventoryImportMessage(tables, "clusters/no-machines"));
  return formatInventoryImportMessage(tables, "clusters/totals", {...sumClustersAndMachinesInProfiles(listed)});
}

/** @throws Error if the fleet is empty or invalid */
export function convertParts(
  parts: readonly FleetPart[],
  file: FleetFile,
  {notes: fileNotes, lost, stored}: Remarks,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): ClusterListResult {
  const {scenario = {}} = options;
  const layout = joinLayouts(parts.map(({list}) => list.layout));
  const described = parts.map((part) => describePart(part, tables));
  const table = {
    source: {...(parts[0] as FleetPart).list.source, omissions: parts.flatMap(({list}) => list.source.omissions ?? [])},
    has: (field: string) =>
      parts.some(
        ({list, clusters}) =>
          list.set.find(field) ?? (field === "provider" && clusters.some(({row}) => row.cell(field)))
      )
  };
  const later = readTargets(parts, tables, options);
  const notes = [...fileNotes, ...new Set(described.flatMap(({notes}) => notes))];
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

  const emptySites = parts.flatMap((part) => part.emptySites);
  const positions = new Map(parts.flatMap(({list}) => list.source.rows).map(({place}, position) => [place, position]));
  const inListOrder = sort([...nonEmpty, ...emptySites], ({row}) => positions.get(row.place));
  const sites = placeClusters(
    markUnlisted(inListOrder, Boolean(table.source.isFromObjects), scenario),
    tables,
    options
  );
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
    isGroupChosen: parts.some(({list: {set}}) => set.list("group").some((column) => set.isFixed(column))),
    keepsShares: options.keepsShares ?? false
  };
  const fleet: ImportedFleet = {
    ...describeImportedFleet(
      placed,
      table.source,
      {omissions, warnings: [...lost, ...(file.warnings ?? []), ...described.flatMap(({warnings}) => warnings)]},
      tables
    ),
    targets: later.targets,
    tabulate: (plan) => tabulateClusters(clusterList, plan, tables).settings
  };
  notes.push(...sites.notes, ...location.notes, ...fleet.warnings.filter((warning) => !notes.includes(warning)));

  const type = options.suggestsFlags ? undefined : fleet.controlPlaneType;
  const changesType = type && type !== (scenario.hostedControlPlanes ?? "managed");
  const isStorable = stored !== undefined && stored.length <= scenarioFields.fleetReading.maxLength;
  if (stored && !isStorable) notes.push(formatInventoryImportMessage(tables, "clusters/not-remembered"));
  const settings: ScenarioInput = {
    ...location.settings,
    ...(spread && {regions: spread.regions}),
    ...(changesType && {hostedControlPlanes: type}),
    ...addLocations(sites.locations, location.settings, scenario),
    ...readFleetGrowth(nonEmpty, layout.columns, scenario),
    ...later.settings,
    ...(stored !== undefined && {fleetReading: isStorable ? stored : ""})
  };
  if (changesType)
    notes.push(formatInventoryImportMessage(tables, "clusters/type", {type: formatControlPlaneType(type)}));

  const rows = tabulateClusters(clusterList, {...scenario, ...settings}, tables);
  const {classes, ...others} = {...settings, ...rows.settings};
  // A table's region column applies without setting the regions, if the plan has them already.
  if (location.unapplied && !hasRegionalProfiles({classes})) notes.push(location.unapplied);
  const isCut = ({name}: ClusterProfile) =>
    name.length > MAX_NAME_LENGTH && classes.some((row) => row.name === name.slice(0, MAX_NAME_LENGTH).trim());
  const cut = listQuotedRowNames(allRows.filter(isCut));
  if (cut.length)
    notes.push(formatInventoryImportMessage(tables, "clusters/long-names", {names: cut, max: MAX_NAME_LENGTH}));
  notes.push(...later.notes, ...rows.notes, ...listRowChanges(scenario.classes ?? [], classes));
  return {
    value: [...classes],
    notes,
    totals,
    layout,
    fleet,
    ...(Object.keys(others).length > 0 && {settings: others})
  };
}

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
  const read = (row: FleetRow) => unescapeFormula(row.cell("fleetGrowth"));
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
