import {branchOnModelValues} from "../../common/engine/value.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {usesHybridHub} from "../../inputs/scenario/region-providers.js";
import type {SizingContext} from "../base/context.js";
import type {ScalingGuideRecommendedLayout} from "../base/guide.js";
import {resolveFailoverReserve} from "./failover-policy.js";
import {hasResidencyOutsideFirstRegion, needsClusterPerRegion} from "./hubs.js";
import {isSingleRegionLayout, type ManagementClusterLayoutId} from "./placement.js";
import {isRestoreSlowerThanMaxOutage} from "./recovery-time.js";
import {countAllowedHubs, findHubs, followsGeography} from "./rule.js";

/**
 * Resolves the "auto" layout. The result is "single" unless the NKP scaling guide, the management cluster count or a
 * requirement such as data residency calls for several management clusters.
 */
export function resolveLayout(
  context: SizingContext,
  count: Scenario["managementClusters"],
  advice: ScalingGuideRecommendedLayout | undefined
): ManagementClusterLayoutId {
  const layout = resolveUnrestrictedLayout(context, count, advice);
  // A hub stays on the provider of the first region.
  return usesHybridHub(context.scenario) && !isSingleRegionLayout(layout) ? "multi" : layout;
}

function resolveUnrestrictedLayout(
  context: SizingContext,
  count: Scenario["managementClusters"],
  advice: ScalingGuideRecommendedLayout | undefined
): ManagementClusterLayoutId {
  const {scenario} = context;
  if (scenario.layout !== "auto") return scenario.layout;
  if (advice?.isHierarchical) return "hierarchical";
  const needsSeveral =
    count === "auto"
      ? needsClusterPerRegion(scenario) ||
        needsRedundantManagementClusters(context) ||
        asksForSeveral(context) ||
        findHubs(context).needed > 1
      : count > 1;
  if (!(advice || needsSeveral || hasResidencyOutsideFirstRegion(scenario))) return "single";
  const hasOneHub = (followsGeography(context) || scenario.hubs.length > 0) && countAllowedHubs(context) === 1;
  return scenario.regions.length > 1 && !hasOneHub ? "regional" : "multi";
}

/** Returns whether the growth policy or the failover reserve calls for more than one management cluster. */
function asksForSeveral({scenario, input}: SizingContext): boolean {
  const {minManagementClusters, scaleOutAt} = scenario;
  return (
    resolveFailoverReserve(scenario) !== "none" ||
    (minManagementClusters !== "none" && minManagementClusters > 1) ||
    (scaleOutAt !== "none" && branchOnModelValues((clusters) => clusters > scaleOutAt, input("clusters")))
  );
}

/**
 * Returns whether at least two management clusters are needed, for staged upgrades or to recover within the maximum
 * outage time.
 */
export const needsRedundantManagementClusters = (context: SizingContext): boolean =>
  context.scenario.upgradeFirst === "part" || isRestoreSlowerThanMaxOutage(context);
