// Lists the numbers of management clusters that are worth trying above the automatic one.

import {bisector, greatest, range, sort} from "d3-array";
import {evaluateAsNumbers} from "../../../common/engine/value.js";
import {type Scenario, type ScenarioInput, scenarioFields} from "../../../inputs/scenario/fields.js";
import {createSizingContext} from "../../../model/base/context.js";
import {type MonthlyFleetSize, withFleetSize} from "../../../model/fleet/projection.js";
import {scaleScenarioToClusterCount} from "../../../model/placement/fleet-scaling.js";
import {estimateSingleClusterRecoveryMinutes} from "../../../model/placement/recovery-time.js";
import {meetsBlastRadius} from "../../failure/resilience.js";
import type {Fleet} from "../candidates/settings.js";

/** The most consecutive starting counts to try. A longer range is thinned out evenly. */
const MAX_COUNTS = 8;
/** Multiples of the largest count that are also tried, because a vendor's next smaller node size can be that far away. */
const LARGER_COUNT_FACTORS = [1.5, 2];

/** Lists the scale-out thresholds that keep a restore within the RTO, with and without rebuilding a cluster first. */
export function listThresholds(fleet: Fleet): Scenario["scaleOutAt"][] {
  const {rtoMinutes, regions} = fleet.scenario;
  if (rtoMinutes === "none") return ["none"];

  // Only a region failure can take every management cluster while workload clusters keep running.
  const survivorCounts = regions.length > 1 ? [1, 0] : [1];
  const thresholds = survivorCounts.map((survivors) => countRestorableClusters(rtoMinutes, survivors, fleet));
  const isUseful = (clusters: number) =>
    clusters < fleet.peak.clusters && clusters * scenarioFields.managementClusters.max > fleet.peak.clusters;
  return [...thresholds.filter(isUseful), "none"];
}

/** Returns the most workload clusters that can be restored within `minutes`, in the month with the largest clusters. */
function countRestorableClusters(minutes: number, survivors: number, {scenario, months, peak, catalog}: Fleet) {
  const densest = greatest(months, ({clusters, machines}) => machines / clusters) as MonthlyFleetSize;
  const template = withFleetSize(scenario, densest) as Scenario;
  const estimateMinutes = (clusters: number) =>
    evaluateAsNumbers(() => {
      const context = createSizingContext(scaleScenarioToClusterCount(template, clusters), catalog);
      return estimateSingleClusterRecoveryMinutes(context, survivors);
    }).likely;

  const fitting = bisector(estimateMinutes).right(range(1, peak.clusters + 2), minutes);
  return fitting - 1; // Regions round their clusters and machines separately, which can add up to one cluster's worth.
}

/** Lists a layout at the counts from one above today's to a few more than it needs at the peak. */
export function listHigherCounts(policy: ScenarioInput, fleet: Fleet): ScenarioInput[] {
  const {scenario} = fleet;
  const maxCount = Math.min(scenarioFields.managementClusters.max, scenario.clusters);
  const fewest = fleet.planToday(policy).management.clusters;

  const first = Math.max(fewest + 1, countForBlastRadius(policy, fewest, maxCount, fleet));
  const atPeak = Math.max(first - 1, fleet.planPeak(policy).management.clusters);
  const last = atPeak + Math.max(2, policy.layout === "multi" ? 0 : scenario.regions.length);
  const step = Math.max(1, (last - first) / (MAX_COUNTS - 1));

  const counts = [...range(first, last + step / 2, step), ...LARGER_COUNT_FACTORS.map((factor) => factor * last)];
  const distinct = sort(new Set(counts.map(Math.round))).filter((count) => count <= maxCount);
  return distinct.map((minManagementClusters) => ({...policy, minManagementClusters}));
}

/** Returns the fewest management clusters that meet the blast radius limit, or 0 if there is none or none do. */
function countForBlastRadius(policy: ScenarioInput, fewest: number, maxCount: number, fleet: Fleet): number {
  const {maxBlastRadius, clusters} = fleet.scenario;
  if (maxBlastRadius === "none") return 0;

  const isEnough = (minManagementClusters: number) =>
    [fleet.planToday, fleet.planPeak].every((planWith) =>
      meetsBlastRadius(planWith({...policy, minManagementClusters}), maxBlastRadius)
    );
  const evenCount = Math.ceil(clusters / Math.ceil((clusters * maxBlastRadius) / 100));
  return range(Math.max(fewest, evenCount), maxCount + 1).find(isEnough) ?? 0;
}
