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

/**
 * Says that a record is absent or unreadable, or that an edit changed its count. Returns "" for an edit that did not,
 * and for a plan whose settings state its management clusters.
 */
export function describeLostRecord(
  {counts, isAbsent, isKept}: LostRecord,
  opened: ScenarioInput,
  catalog: Catalog
): string {
  const {scenario, management} = plan(opened, catalog);
  const current = management.clusters;
  if (isAbsent) {
    const {managementClusters, minManagementClusters, layout, approved} = scenario;
    const isStated =
      managementClusters !== "auto" ||
      Number(minManagementClusters) > 1 ||
      ["single", "sharded"].includes(layout) ||
      approved;
    if (isStated) return "";
    return `This plan recorded no result. It now has ${formatCount(current, "management clusters")}. If you built another number, enter it as "${scenarioFields.managementClusters.label}".`;
  }
  if (!counts)
    return `The saved result is unreadable, so the plan was recalculated. Check that you expect ${formatCount(current, "management clusters")}.`;

  const saved = sum(Object.values(counts));
  if (saved === current) {
    const ruled = {...opened, minManagementClusters: "none"} as const;
    return isKept && plan(ruled, catalog).management.clusters < saved ? describeKeptCount(ruled, opened) : "";
  }
  return `Saved with ${formatCount(saved, "management clusters")}, but edited since. It now has ${formatNumber(current)}.`;
}
