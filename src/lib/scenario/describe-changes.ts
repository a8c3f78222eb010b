/** Lists the differences between a baseline and a what-if scenario. */

import type {Catalog} from "../catalog/tables.js";
import {formatDelta} from "../text/format.js";
import {type FieldKey, fieldKeys, fields, type ScenarioInput} from "./fields.js";
import {fieldText, shownValue} from "./link.js";
import {changedFields, completeScenario} from "./scenario.js";

/** Returns the settings that differ between two scenarios. Values that merely follow another setting are left out. */
export function findChangedSettings(baseline: ScenarioInput, input: ScenarioInput, catalog: Catalog): FieldKey[] {
  const before = completeScenario(baseline, catalog);
  const after = completeScenario(input, catalog);
  const isSet = {...changedFields(baseline, catalog), ...changedFields(input, catalog)};
  return fieldKeys.filter((key) => (isSize(key) || key in isSet) && fieldText(key, before) !== fieldText(key, after));
}

/** Returns one phrase per changed setting, such as "+600 clusters" or "Provider: AWS". */
export function describeChanges(baseline: ScenarioInput, input: ScenarioInput, catalog: Catalog): string[] {
  const before = completeScenario(baseline, catalog);
  const after = completeScenario(input, catalog);
  const changed = findChangedSettings(baseline, input, catalog);

  const sizes = changed.filter(isSize).map((key) => {
    const change = after[key] - before[key];
    return `${formatDelta(change)} ${Math.abs(change) === 1 ? key.slice(0, -1) : key}`;
  });
  const settings = changed
    .filter((key) => !isSize(key))
    .map((key) => `${fields[key].label}: ${shownValue(key, after) || "none"}`);
  return [...sizes, ...settings];
}

function isSize(key: FieldKey): key is "clusters" | "machines" {
  return key === "clusters" || key === "machines";
}
