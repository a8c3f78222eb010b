/** Lists the differences between a baseline and a what-if scenario. */

import type {Catalog} from "../catalog/tables.js";
import {formatDelta} from "../text/format.js";
import {type FieldKey, fieldKeys, fields, type ScenarioInput} from "./fields.js";
import {fieldText, shownValue} from "./link.js";
import {changedFields, completeScenario} from "./scenario.js";

/** Returns one phrase per changed setting, such as "+600 clusters" or "Provider: AWS". Values that merely follow another setting are left out. */
export function describeChanges(baseline: ScenarioInput, input: ScenarioInput, catalog: Catalog): string[] {
  const before = completeScenario(baseline, catalog);
  const after = completeScenario(input, catalog);
  const isSet = {...changedFields(baseline, catalog), ...changedFields(input, catalog)};

  const sizes = (["clusters", "machines"] as const).flatMap((key) => {
    const change = after[key] - before[key];
    return change ? `${formatDelta(change)} ${Math.abs(change) === 1 ? key.slice(0, -1) : key}` : [];
  });
  const isChanged = (key: FieldKey) =>
    key in isSet && key !== "clusters" && key !== "machines" && fieldText(key, before) !== fieldText(key, after);
  const settings = fieldKeys
    .filter(isChanged)
    .map((key) => `${fields[key].label}: ${shownValue(key, after) || "none"}`);
  return [...sizes, ...settings];
}
