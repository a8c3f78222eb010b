// Imports a cluster list without the CLI.

import type {FleetSource} from "../../src/importers/fleet/fleet-file.js";
import type {ImportedFleet} from "../../src/importers/fleet/imported-fleet.js";
import type {ScenarioFieldImportResult} from "../../src/importers/list-field.js";
import {importScenarioFieldFromFile} from "../../src/importers/lists.js";
import type {InventoryImportOptions} from "../../src/importers/table/list.js";
import type {InventoryImportLookupTables} from "../../src/importers/table/messages.js";
import type {ClusterProfile} from "../../src/lib/inputs/scenario/field-kinds.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";

interface ClusterList extends Omit<ScenarioFieldImportResult, "input"> {
  readonly value: ClusterProfile[];
  /** The settings besides the cluster profiles, if there are any. */
  readonly settings?: ScenarioInput;
  readonly fleet: ImportedFleet;
}

export function parseClusterList(
  source: FleetSource,
  tables: InventoryImportLookupTables,
  options?: InventoryImportOptions
): ClusterList {
  const contents = typeof source === "string" ? {text: source, notes: []} : source;
  const {input, fleet, ...result} = importScenarioFieldFromFile("classes", contents, tables, options);
  const {classes = [], ...settings} = input;
  return {
    ...result,
    fleet: fleet as ImportedFleet,
    value: [...classes],
    ...(Object.keys(settings).length && {settings})
  };
}
