// Recognizes the design in which all hubs share a lost region. It borrows the placement by load, which must not go on
// to place other regions or other layouts.

import {isSameData} from "../../common/engine/memoize-by-value.js";
import type {ScenarioInput} from "./fields.js";
import {listRegionNames} from "./region-references.js";

/** Returns whether placing by load decides only who takes over, because every region manages itself. */
export function sharesLostRegion(input: ScenarioInput): boolean {
  const {placement, survive, layout, managementRegions = "auto", hubs = [], managedFrom = []} = input;
  const isRegional = layout === "regional" && managementRegions === "auto" && !hubs.length && !managedFrom.length;
  return placement === "balanced" && survive === "region" && isRegional && listRegionNames(input).length > 2;
}

/**
 * Returns whether an edit ends a shared failover, because it changes the layout, the regions or the round trips between
 * them. Approved and locked hardware keeps its reserve.
 */
export function endsSharing(before: ScenarioInput, after: ScenarioInput): boolean {
  if (!sharesLostRegion(before) || after.placement !== "balanced" || after.approved || after.lockHardware) return false;

  const describe = (input: ScenarioInput) => [
    listRegionNames(input).toSorted(),
    input.regionLocations?.toSorted() ?? [],
    input.regionRtt ?? {},
    input.residency ?? []
  ];
  return !sharesLostRegion(after) || !isSameData(describe(before), describe(after));
}
