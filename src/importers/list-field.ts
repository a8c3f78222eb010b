// Turns an imported list into validated scenario settings.

import {type ScenarioInput, scenarioFields} from "../lib/inputs/scenario/fields.js";
import {validateFieldValue} from "../lib/inputs/scenario/parse.js";
import {expandRegionShorthands} from "../lib/inputs/scenario/region-counts.js";
import {findConflictBetweenScenarioFields} from "../lib/inputs/scenario/scenario.js";
import type {ImportedFleet} from "./fleet/imported-fleet.js";
import type {InventoryFileKind} from "./table/fields.js";
import type {InventoryImportOptions, InventoryImportResult} from "./table/list.js";

/** The scenario settings that were read from an imported file, with notes on how it was read. */
export interface ScenarioFieldImportResult extends Omit<InventoryImportResult<unknown>, "value"> {
  readonly input: ScenarioInput;
  /** It is present for a cluster list. */
  readonly fleet?: ImportedFleet;
}

/** @throws Error if the value is invalid */
export function toScenarioField(
  key: Exclude<InventoryFileKind, "quote">,
  {value, settings, ...summary}: InventoryImportResult<unknown> & {readonly settings?: ScenarioInput},
  {scenario = {}}: InventoryImportOptions
): ScenarioFieldImportResult {
  const checked = validateFieldValue(scenarioFields[key], value);
  const input: ScenarioInput = {...settings, [key]: value};
  const {regions} = expandRegionShorthands(scenario);
  const withRegions = key === "ownHosts" && regions ? {regions, ...input} : input;
  const problem = "problem" in checked ? checked.problem : findConflictBetweenScenarioFields(withRegions)?.message;
  if (problem) throw new Error(problem);
  return {...summary, input};
}
