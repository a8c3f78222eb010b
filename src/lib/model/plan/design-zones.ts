// Finds the fleet sizes at which the number of management clusters changes, for the marks on the sliders.

import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import type {SliderRange} from "../../inputs/scenario/slider-range.js";
import {plan} from "./plan.js";

/**
 * A range of fleet sizes on a slider that all need the same number of management clusters. It runs from `from` to the
 * start of the next range.
 */
export interface ManagementClusterCountBreakpoint {
  readonly from: number;
  readonly managementClusters: number;
}

/**
 * The quantity that a slider changes. "linked-clusters" changes the cluster count and holds the number of machines per
 * cluster constant.
 */
export type FleetSizeSliderMode = "clusters" | "linked-clusters" | "machines";

/** Divides a fleet size slider into ranges that each need the same number of management clusters. */
export function findManagementClusterCountBreakpoints(
  input: ScenarioInput & {readonly clusters: number; readonly machines: number},
  kind: FleetSizeSliderMode,
  {min, max, step}: SliderRange,
  catalog: Catalog
): ManagementClusterCountBreakpoint[] {
  // The bisection assumes that a larger fleet never needs fewer management clusters.
  const zoneAt = (stop: number): ManagementClusterCountBreakpoint => {
    const from = min + stop * step;
    const clusters = kind === "machines" ? input.clusters : from;
    const linked = Math.round((clusters * input.machines) / input.clusters);
    const machines = kind === "machines" ? from : kind === "clusters" ? input.machines : linked;
    return {from, managementClusters: plan({...input, clusters, machines}, catalog).management.clusters};
  };

  const findChanges = (
    low: number,
    high: number,
    atLow: ManagementClusterCountBreakpoint,
    atHigh: ManagementClusterCountBreakpoint
  ): ManagementClusterCountBreakpoint[] => {
    if (atLow.managementClusters === atHigh.managementClusters) return [];
    if (high - low === 1) return [atHigh];
    const middle = Math.floor((low + high) / 2);
    const atMiddle = zoneAt(middle);
    return [...findChanges(low, middle, atLow, atMiddle), ...findChanges(middle, high, atMiddle, atHigh)];
  };

  const lastStop = Math.round((max - min) / step);
  const first = zoneAt(0);
  return [first, ...findChanges(0, lastStop, first, zoneAt(lastStop))];
}
