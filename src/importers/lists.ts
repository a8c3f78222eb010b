// Fills a scenario field from an imported file of clusters, hosts, VM sizes or growth milestones.

import type {DecodedTableText} from "../lib/common/text/files.js";
import {describeOpenRows, describeSkippedRows, readFleetList} from "./fleet/statement.js";
import {parseHostList} from "./hosts/hosts.js";
import {parseVmSizeList} from "./hosts/vm-sizes.js";
import {type ScenarioFieldImportResult, toScenarioField} from "./list-field.js";
import {parseMilestoneList} from "./milestones/milestones.js";
import {
  type DetectedFormatAndColumnMapping,
  detectInventoryFormatAndColumns,
  type InventoryImportOptions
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
  if (key === "classes") {
    const account = readFleetList(contents, tables, options);
    const problem = describeOpenRows(account, tables);
    if (problem) throw new Error(problem);
    const result = account.finish();
    return {...result, notes: [...describeSkippedRows(account), ...result.notes]};
  }

  const {source, notes} = selectSource(key, contents, tables, options);
  const result = readers[key](source, tables, options);
  return toScenarioField(key, {...result, notes: [...notes, ...result.notes]}, options);
}

const selectSource = (
  key: ImportableScenarioFieldKey,
  contents: Contents,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): SelectedSheets =>
  "text" in contents ? selectSheets(contents, key, tables, options) : {source: contents, notes: [], sheets: []};

/** How a list of hosts, VM sizes or milestones is read up to its columns. It explains a refusal, and lets the user correct it. */
export interface ListInspection {
  readonly layout: DetectedFormatAndColumnMapping;
  readonly notes: readonly string[];
  /** The names of the sheets that are read, if the file has several. */
  readonly sheets: readonly string[];
  readonly source: RawImportedTable;
}

/** @throws Error if the file is so malformed that it has no columns */
export function inspectList(
  key: keyof typeof readers,
  contents: Contents,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): ListInspection {
  const selected = selectSource(key, contents, tables, options);
  const {layout, source, columns} = detectInventoryFormatAndColumns(selected.source, key, tables, options);
  const notes = [...selected.notes, ...source.notes, ...findDataRows(source, columns, key).notes];
  return {layout, notes, sheets: selected.sheets, source};
}
