// Tells the user what became of the management clusters that a link or file was saved with.

import {sum} from "d3-array";
import {formatCount, formatNumber} from "../../common/text/format.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {FieldKey, ScenarioInput} from "../../inputs/scenario/fields.js";
import {scenarioFields} from "../../inputs/scenario/fields.js";
import type {LostRecord} from "../../inputs/scenario/saved-result.js";
import {plan} from "../../model/plan/plan.js";

/** Names the settings that `keepClusters()` added, or returns "" if it added none. */
export function describeKeptCount(saved: ScenarioInput, opened: ScenarioInput): string {
  const findAdded = (...keys: FieldKey[]) => keys.find((key) => `${saved[key]}` !== `${opened[key]}`);
  const count = findAdded("minManagementClusters", "managementClusters");
  const placement = findAdded("keptPlacement", "placement");
  return [
    count &&
      `Saved with ${formatCount(Number(opened[count]), "management clusters")}. The setting "${scenarioFields[count].label}" keeps that number.`,
    placement &&
      `A new plan would have other hubs or assignments. The setting "${scenarioFields[placement].label}" keeps the saved ones.`
  ]
    .filter(Boolean)
    .join(" ");
}

/** Says that a record is unreadable, or that an edit changed its count. Returns "" for an edit that did not. */
export function describeLostRecord({counts}: LostRecord, opened: ScenarioInput, catalog: Catalog): string {
  const current = plan(opened, catalog).management.clusters;
  if (!counts)
    return `The saved result is unreadable, so the plan was recalculated. Check that you expect ${formatCount(current, "management clusters")}.`;

  const saved = sum(Object.values(counts));
  if (saved === current) return "";
  return `Saved with ${formatCount(saved, "management clusters")}, but edited since. It now has ${formatNumber(current)}.`;
}
