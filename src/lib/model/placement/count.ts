// Counts the management clusters that the layout and the requirements call for, before any limit applies.

import {max, range, sum} from "d3-array";
import {apportionByWeight, apportionToMinimizePeakLoad} from "../../common/engine/apportion.js";
import type {Formula} from "../../common/engine/formula.js";
import {
  branchOnModelValues,
  createValueCitingScenarioField,
  figure,
  holdsForAllSamples,
  type ModelValue
} from "../../common/engine/value.js";
import {upperFirst} from "../../common/text/format.js";
import {scenarioFields} from "../../inputs/scenario/fields.js";
import {getSizingMethodTraits} from "../base/basis-traits.js";
import type {SizingContext} from "../base/context.js";
import type {ScalingGuideRecommendedLayout} from "../base/guide.js";
import {countByRegion} from "../base/region-loads.js";
import {resolveFailoverReserve} from "./failover-policy.js";
import {listRegionsRequiredByResidency, listRequiredRegions, needsClusterPerRegion} from "./hubs.js";
import {needsRedundantManagementClusters} from "./layout.js";
import {isSingleRegionLayout, type ManagementClusterLayoutId} from "./placement.js";
import {countAllowedHubs, findHubs, weighRegions} from "./rule.js";

/**
 * Creates a formula that always returns `count`, the fewest management clusters that satisfy the limits. The number
 * comes from a search, so the formula only supplies the text that explains it to the user.
 *
 * @param withFleet whether the fleet's clusters and machines follow the initial count as operands
 */
export function createManagementClusterCountFormula(count: number, withFleet = false): Formula {
  return {
    prose: "searched",
    names: withFleet ? ["initial count", "clusters", "machines"] : ["initial count"],
    format: (initialCount, ...sizes) =>
      `smallest count (at least ${initialCount})${sizes.length ? ` for ${sizes.join(" and ")}` : ""} that preserves headroom on every limit that scaling out relieves`,
    apply: () => count
  };
}

export function countManagementClusters(
  layout: ManagementClusterLayoutId,
  advice: ScalingGuideRecommendedLayout | undefined,
  context: SizingContext
): ModelValue {
  const {input} = context;
  if (layout === "single" || layout === "sharded")
    return createValueCitingScenarioField(
      "layout",
      `One management cluster (${upperFirst(layout)} layout)`,
      "clusters",
      1
    );
  const initialCount = computeInitialCount(layout, advice, context);
  if (holdsForAllSamples((count, clusters) => count <= clusters, initialCount, input("clusters"))) return initialCount;
  return figure("Management clusters, capped at the workload cluster count", "clusters")`
    min(${initialCount}, ${input("clusters")})`;
}

function computeInitialCount(
  layout: ManagementClusterLayoutId,
  advice: ScalingGuideRecommendedLayout | undefined,
  context: SizingContext
): ModelValue {
  const {managementClusters} = context.scenario;
  if (managementClusters !== "auto")
    return createValueCitingScenarioField(
      "managementClusters",
      "Management clusters (your setting)",
      "clusters",
      managementClusters
    );

  const minimumCount = computeMinimumCount(layout, advice !== undefined, context);
  const initialCount = figure("Management clusters", "clusters");
  const count = advice
    ? initialCount`max(${minimumCount}, ${roundUpPerRegion(advice, layout, context)}, ${advice.counts[1]})`
    : initialCount`${minimumCount}`;
  return applyGrowthPolicy(count, layout, context);
}

/**
 * Returns the guide's count for the fleet's clusters, raised until no region exceeds the guide's maximum. A plan without
 * lookahead, such as one that was saved before 0.8.0, keeps the count for the fleet as a whole.
 */
function roundUpPerRegion(
  {counts: [forFleet], maxClusters}: ScalingGuideRecommendedLayout,
  layout: ManagementClusterLayoutId,
  context: SizingContext
): ModelValue {
  const {scenario, input} = context;
  if (scenario.basis !== "guide" || scenario.lookahead === "none" || scenario.regions.length < 2) return forFleet;

  const count = branchOnModelValues(
    (clusters, max) => countForThreshold(clusters, max, layout, context),
    input("clusters"),
    maxClusters
  );
  if (holdsForAllSamples((even) => even >= count, forFleet)) return forFleet;
  return createValueCitingScenarioField("regions", "Management clusters, rounded up in each region", "clusters", count);
}

/** Raises a management cluster count for the scale-out threshold, the failover reserve and the user's minimum. */
function applyGrowthPolicy(minimum: ModelValue, layout: ManagementClusterLayoutId, context: SizingContext): ModelValue {
  const {scenario, input} = context;
  const {minManagementClusters, scaleOutAt} = scenario;
  const reserve = resolveFailoverReserve(scenario);
  const cite = createValueCitingScenarioField;
  let count = minimum;
  const raiseTo = (other: ModelValue) => {
    count = figure("Management clusters", "clusters")`max(${count}, ${other})`;
  };

  if (scaleOutAt !== "none") {
    const needed = branchOnModelValues(
      (clusters) => countForThreshold(clusters, scaleOutAt, layout, context),
      input("clusters")
    );
    raiseTo(
      cite("scaleOutAt", `Management clusters with at most ${scaleOutAt} workload clusters each`, "clusters", needed)
    );
  }
  if (reserve === "standby") count = figure("Management clusters, including the standby", "clusters")`${count} + 1`;
  if (reserve === "spread")
    raiseTo(
      cite("survive", "Management clusters required for failover", "clusters", countForFailover(layout, context))
    );
  if (minManagementClusters !== "none") {
    const [field, label] = context.countRule
      ? countRuleLabels[context.countRule]
      : (["minManagementClusters", "Minimum management clusters"] as const);
    raiseTo(cite(field, label, "clusters", minManagementClusters));
  }

  return count;
}

/** The setting and the label that explain each rule's count. */
const countRuleLabels = {
  "first-period": ["lookahead", "Management clusters that the first purchase period needs"],
  regions: ["lookahead", "Management clusters for the first period, plus one per region that needs its first later"],
  nodes: ["lookahead", "Management clusters that are built early, so that none needs larger nodes in the meantime"],
  failover: ["survive", "Management clusters at the planning horizon, for region failover on new servers"]
} as const;

/** Returns the fewest management clusters among which none manages more than `threshold` workload clusters. */
function countForThreshold(
  clusters: number,
  threshold: number,
  layout: ManagementClusterLayoutId,
  context: SizingContext
): number {
  const maxCount = scenarioFields.managementClusters.max - 1; // One is left for a standby.
  const evenCount = Math.min(maxCount, Math.ceil(clusters / threshold));
  if (isSingleRegionLayout(layout)) return evenCount;

  const {weights, first, ties, assign} = weighRegions(context);
  const loads = apportionByWeight(
    clusters,
    countByRegion(context.fleet).map((region) => region.clusters)
  );
  const findPeakLoad = (count: number) => {
    const counts = apportionToMinimizePeakLoad(count, weights, first, ties);
    const managers = assign(counts);
    const sumManaged = (index: number) => sum(loads, (load, other) => (managers[other] === index ? load : 0));
    return max(counts, (inRegion, index) => inRegion && sumManaged(index) / inRegion) ?? 0;
  };

  return range(evenCount, maxCount).find((count) => findPeakLoad(count) <= threshold) ?? maxCount;
}

/** Returns the fewest management clusters with which each of them, or each region, has another that can take over. */
function countForFailover(layout: ManagementClusterLayoutId, context: SizingContext): number {
  if (isSingleRegionLayout(layout)) return 2;

  const {scenario} = context;
  const required = listRequiredRegions(scenario);
  const requiredRegions = new Set(required).size;
  const needed = Math.max(findHubs(context).needed, scenario.survive === "region" ? 2 : 1);
  const everyRegion = scenario.layout !== "auto" || needsClusterPerRegion(scenario);
  const regions = Math.min(countAllowedHubs(context), everyRegion ? Infinity : needed);
  return Math.max(2, required.length + Math.max(0, regions - requiredRegions));
}

/**
 * Returns the fewest management clusters that the scenario's requirements and layout allow, before any limit applies.
 */
function computeMinimumCount(
  layout: ManagementClusterLayoutId,
  followsGuide: boolean,
  context: SizingContext
): ModelValue {
  const {scenario} = context;
  const regions = countAllowedHubs(context);
  const isRegional = scenario.layout !== "auto" || needsClusterPerRegion(scenario);
  const matchesRegions = layout === "multi" ? scenario.matchRegionCount : isRegional;
  if (regions > 1 && (followsGuide || matchesRegions))
    return findHubs(context).isLimited
      ? createValueCitingScenarioField(
          scenario.hubs.length ? "hubs" : "managementRegions",
          "Management regions",
          "regions",
          regions
        )
      : createValueCitingScenarioField("regions", "Number of regions", "regions", regions);

  const required = layout === "multi" ? 0 : listRegionsRequiredByResidency(scenario).length;
  const {needed, reason} = findHubs(context);
  if (layout !== "multi" && needed > Math.max(1, required))
    return createValueCitingScenarioField(reason, "Regions that need a management cluster", "regions", needed);
  if (required)
    return createValueCitingScenarioField(
      "residency",
      "The first region and regions with data residency",
      "regions",
      required
    );

  if (!needsRedundantManagementClusters(context))
    return createValueCitingScenarioField("layout", "No requirement for a second management cluster", "clusters", 1);
  const field = scenario.upgradeFirst === "part" ? "upgradeFirst" : "outageMinutes";
  return createValueCitingScenarioField(field, "At least two management clusters required", "clusters", 2);
}

/**
 * Returns whether the planner may add management clusters for `reason`: an exceeded capacity limit ("limits"), or more
 * workload clusters than one has been benchmarked with ("size"). It is false if the scenario or layout fixes the count.
 */
export function canAddManagementClusters(reason: "limits" | "size", context: SizingContext): boolean {
  const {managementClusters, layout} = context.scenario;
  const isFixed = managementClusters !== "auto" || layout === "single" || layout === "sharded";
  return !isFixed && getSizingMethodTraits(context.scenario).scaleOutTriggers.includes(reason);
}
