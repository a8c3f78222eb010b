// Finds the fleet sizes at which the number of management clusters changes, for the marks on the sliders.

import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {completeScenario} from "../../inputs/scenario/scenario.js";
import type {SliderRange} from "../../inputs/scenario/slider-range.js";
import {findCountedFleet, findLargestFleet, opensRegionsEarly} from "../fleet/lookahead.js";
import {listRegionsAcrossEnvironments} from "../placement/placement.js";
import {findCapacity} from "./capacity.js";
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
  const lastStop = Math.round((max - min) / step) + 1;
  const getValue = (stop: number) => min + (Math.min(stop, lastStop) - 1) * step;
  const scale = (stop: number) => {
    const clusters = kind === "machines" ? input.clusters : getValue(stop);
    const linked = Math.round((clusters * input.machines) / input.clusters);
    const machines = kind === "machines" ? getValue(stop) : kind === "clusters" ? input.machines : linked;
    return completeScenario({...input, clusters, machines}, catalog);
  };

  const zones: ManagementClusterCountBreakpoint[] = [];
  for (let stop = 1; stop <= lastStop; ) {
    const planned = plan(scale(stop), catalog);
    const managementClusters = planned.management.clusters;
    if (managementClusters !== zones.at(-1)?.managementClusters) zones.push({from: getValue(stop), managementClusters});

    // The count follows the fleet that the plan is meant to last for.
    const canOpenRegion =
      opensRegionsEarly(planned.scenario) &&
      listRegionsAcrossEnvironments(planned.management).some((region) => !region.managementClusters);
    const grow = (other: number) =>
      canOpenRegion ? findLargestFleet("horizon", scale(other), catalog) : findCountedFleet(scale(other), catalog);
    stop = Math.max(stop, findCapacity(planned, {scale: grow, start: stop}).within(["management"]).clusters) + 1;
  }
  return zones;
}
