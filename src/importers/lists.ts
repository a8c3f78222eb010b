// Fills a scenario field from an imported file of clusters, hosts, VM sizes or growth milestones.

import type {DecodedTableText} from "../lib/common/text/files.js";
import {type ScenarioInput, scenarioFields} from "../lib/inputs/scenario/fields.js";
import {validateFieldValue} from "../lib/inputs/scenario/parse.js";
import {expandRegionShorthands} from "../lib/inputs/scenario/region-counts.js";
import {findConflictBetweenScenarioFields} from "../lib/inputs/scenario/scenario.js";
import {joinLayouts, parseClusterList} from "./fleet/clusters.js";
import type {ImportedFleet} from "./fleet/imported-fleet.js";
import type {MappedList} from "./fleet/map-list.js";
import type {Question} from "./fleet/questions.js";
import {mapFleetFile} from "./fleet/workbook.js";
import {parseHostList} from "./hosts/hosts.js";
import {parseVmSizeList} from "./hosts/vm-sizes.js";
import {parseMilestoneList} from "./milestones/milestones.js";
import {
  type DetectedFormatAndColumnMapping,
  detectInventoryFormatAndColumns,
  type InventoryImportOptions,
  type InventoryImportResult
} from "./table/list.js";
import type {InventoryImportLookupTables} from "./table/messages.js";
import type {RawImportedTable} from "./table/raw-table.js";
import {type SelectedSheets, selectSheets} from "./table/sheets.js";
import {findDataRows} from "./table/total-rows.js";

/** The scenario fields that can be imported from a file. */
export type ImportableScenarioFieldKey = "classes" | keyof typeof readers;

type Contents = DecodedTableText | RawImportedTable;

const readers = {
  ownHosts: parseHostList,
  vmSizes: parseVmSizeList,
  milestones: parseMilestoneList
};

/**
 * The scenario settings that were read from an imported file, with notes for the user on how the file was interpreted.
 */
export interface ScenarioFieldImportResult extends Omit<InventoryImportResult<unknown>, "value"> {
  readonly input: ScenarioInput;
  /** It is present for a cluster list. */
  readonly fleet?: ImportedFleet;
  readonly zeroed?: readonly string[];
  readonly questions?: readonly Question[];
}

/**
 * Imports a scenario's cluster profiles, existing hosts, VM sizes or growth milestones from a file, and validates them.
 *
 * @throws Error if the text is invalid. The caller should prefix the message with the file name.
 */
export function importScenarioFieldFromFile(
  key: ImportableScenarioFieldKey,
  contents: Contents,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions = {}
): ScenarioFieldImportResult {
  const {value, settings, ...summary} = {settings: {}, ...readList(key, contents, tables, options)};

  const checked = validateFieldValue(scenarioFields[key], value);
  const input: ScenarioInput = {...settings, [key]: value};
  const {regions} = expandRegionShorthands(options.scenario ?? {});
  const withRegions = key === "ownHosts" && regions ? {regions, ...input} : input;
  const problem = "problem" in checked ? checked.problem : findConflictBetweenScenarioFields(withRegions)?.message;
  if (problem) throw new Error(problem);
  return {...summary, input};
}

function readList(
  key: ImportableScenarioFieldKey,
  contents: Contents,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): InventoryImportResult<unknown> {
  if (key === "classes") return parseClusterList(contents, tables, options);
  const {source, notes} = selectSource(key, contents, tables, options);
  const result = readers[key](source, tables, options);
  return {...result, notes: [...notes, ...result.notes]};
}

const selectSource = (
  key: ImportableScenarioFieldKey,
  contents: Contents,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): SelectedSheets =>
  "text" in contents ? selectSheets(contents, key, tables, options) : {source: contents, notes: [], sheets: []};

/** How a file is read up to its columns. It explains a refusal, and lets the user correct it. */
export interface ListInspection {
  readonly layout: DetectedFormatAndColumnMapping;
  readonly notes: readonly string[];
  /** The names of the sheets that are read, if the file has several. */
  readonly sheets: readonly string[];
  /** The tables of a cluster list. */
  readonly lists: readonly MappedList[];
}

/** @throws Error if the file is so malformed that it has no columns */
export function inspectList(
  key: ImportableScenarioFieldKey,
  contents: Contents,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): ListInspection {
  const listNotes = ({source, columns}: Pick<MappedList, "source" | "columns">) => [
    ...source.notes,
    ...findDataRows(source, columns, key).notes
  ];
  if (key === "classes") {
    const {lists, notes, sheets} = mapFleetFile(contents, tables, options);
    const layout = joinLayouts(lists.map((list) => list.layout));
    return {layout, notes: [...notes, ...lists.flatMap(listNotes)], sheets, lists};
  }

  const {source, notes, sheets} = selectSource(key, contents, tables, options);
  const table = detectInventoryFormatAndColumns(source, key, tables, options);
  return {layout: table.layout, notes: [...notes, ...listNotes(table)], sheets, lists: []};
}
