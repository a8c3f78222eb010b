// Finds the smallest number of management clusters that keeps every scale-out limit within its usable capacity.
// See docs/contributing/fleet-sizing.md.

import {greatest, group} from "d3-array";
import type {ManagementClusterLimitRow} from "../../catalog/demand-schemas.js";
import {
  branchOnModelValues,
  branchOnNestedModelValues,
  holdsForAllSamples,
  lazy,
  toNumberBranchingOnSamples,
  toNumberFromOneSample
} from "../../engine/value.js";
import {type Scenario, scenarioFields} from "../../scenario/fields.js";
import type {ManagementClusterFleetShare, SizingContext} from "../base/context.js";
import {listDistinctScaleTiers} from "../base/guide.js";
import {requiredManagementClustersFormula} from "../base/limits.js";
import {getSizingMethodImplementation} from "../cluster/basis.js";
import {
  type SizedManagementCluster,
  sizeFullyLoadedManagementCluster,
  sizeManagementClusters
} from "../cluster/size-cluster.js";
import {
  type ManagementClusterPlacement,
  placeManagementClusters,
  type SizedManagementClusterPlacement,
  splitFleetAmongManagementClusters
} from "../placement/placement.js";

/**
 * Returns a copy of `context` with `overrides` applied to its `scenario` property. The copy's `input()` function still
 * reads from the original scenario.
 */
export const withScenarioOverrides = (context: SizingContext, overrides: Partial<Scenario>): SizingContext => ({
  ...context,
  scenario: {...context.scenario, ...overrides}
});

/** Sizes a fleet or one of its environments with the fewest management clusters that satisfy the capacity limits. */
export function sizeWithFewestManagementClusters(context: SizingContext): SubfleetSizingResult {
  const standard = lazy(() => sizeFullyLoadedManagementCluster(context));
  return addManagementClustersToMeetLimits(sizeWithManagementClusterCount(standard, context), standard);
}

/**
 * Adds management clusters to an already sized fleet until it satisfies the capacity limits or no more can be added.
 */
export function addManagementClustersToMeetLimits(
  planned: SubfleetSizingResult,
  standard: () => SizedManagementCluster
): SubfleetSizingResult {
  const nextCount = nextClusterCount(planned);
  return nextCount === undefined
    ? planned
    : addManagementClustersToMeetLimits(sizeWithManagementClusterCount(standard, planned.context, nextCount), standard);
}

/**
 * The sized management clusters of a subfleet, which is the whole fleet or an environment that is managed separately.
 */
export interface SubfleetSizingResult {
  readonly management: SizedManagementClusterPlacement;
  /** The workload clusters and machines that each management cluster manages, in the same order as `sized`. */
  readonly parts: ManagementClusterFleetShare[];
  readonly sized: SizedManagementCluster[];
  readonly context: SizingContext;
}

/**
 * Places a given number of management clusters in regions and sizes them, even if they exceed capacity limits.
 * @param getStandard returns a management cluster at full capacity, whose node sizes large fleets adopt
 * @param solvedCount the number of management clusters. By default, the scenario and sizing method determine it.
 */
export function sizeWithManagementClusterCount(
  getStandard: () => SizedManagementCluster,
  context: SizingContext,
  solvedCount?: number
): SubfleetSizingResult {
  const basis = getSizingMethodImplementation(context);
  const placement = placeManagementClusters(context, basis.advice(context), solvedCount);
  const parts = splitFleetAmongManagementClusters(placement);

  const isStandardized = basis.scaleOutTriggers.includes("size") && isCountRequiredByLimits(placement, context);
  const sized = sizeManagementClusters(parts, placement, context, isStandardized ? getStandard : undefined);

  const management = {...placement, sizedAs: listDistinctScaleTiers(sized.map(({table}) => table))};
  return {management, parts, sized, context};
}

/**
 * Returns whether capacity limits require all of the planned management clusters. If the user fixed the count, it is
 * compared with the count that the planner would choose.
 */
function isCountRequiredByLimits({raised, clusters}: ManagementClusterPlacement, context: SizingContext): boolean {
  if (context.scenario.managementClusters === "auto") return raised;
  if (holdsForAllSamples((count) => count === 1, clusters)) return false;
  const solved = sizeWithFewestManagementClusters(
    withScenarioOverrides(context, {managementClusters: "auto"})
  ).management;
  return (
    solved.raised &&
    branchOnModelValues((fixedCount, requiredCount) => fixedCount <= requiredCount, clusters, solved.clusters)
  );
}

/**
 * Returns whether the planner may add management clusters for `reason`: an exceeded capacity limit ("limits"), or more
 * workload clusters than one has been benchmarked with ("size"). It is false if the scenario or layout fixes the count.
 */
export function canAddManagementClusters(reason: "limits" | "size", context: SizingContext): boolean {
  const {managementClusters, layout} = context.scenario;
  const isFixed = managementClusters !== "auto" || layout === "single" || layout === "sharded";
  return !isFixed && getSizingMethodImplementation(context).scaleOutTriggers.includes(reason);
}

/**
 * Returns the next management cluster count to try when a capacity limit is exceeded. It jumps to the count that the
 * tightest limit requires. That cannot overshoot, because the required count never falls as clusters are added.
 * @returns `undefined` if every limit is met, the scenario fixes the count, or the maximum is reached
 */
function nextClusterCount({management, sized, context}: SubfleetSizingResult): number | undefined {
  const {scenario} = context;
  const count = toNumberBranchingOnSamples(management.clusters);
  const maxCount = Math.min(scenarioFields.managementClusters.max, scenario.clusters);
  if (!canAddManagementClusters("limits", context) || count >= maxCount) return undefined;

  const hasMaxSize = canAddManagementClusters("size", context);
  // A new management cluster in another region takes over whole regions, which changes the load in every region.
  const canAddRegion = scenario.layout !== "multi" && count < scenario.regions.length;

  const parts = sized.map(({fleetShare: {region}, scaleOutUsages, sizeRatio}) => {
    const uses = scaleOutUsages().map(({row, usableShare}) => ({id: row.id, usableShare}));
    return {region, uses: hasMaxSize ? [...uses, {id: "size", usableShare: sizeRatio}] : uses};
  });
  return branchOnNestedModelValues(parts, (clusterUsages) => {
    const over = clusterUsages.filter(({uses}) => !uses.every(({usableShare}) => isWithinUsableCapacity(usableShare)));
    if (!over.length) return undefined;

    if (canAddRegion) {
      const required = computeRequiredCount(clusterUsages.map(({uses}) => ({region: "", uses})));
      return Math.min(maxCount, Math.max(count + 1, required));
    }
    const regionsOver = new Set(over.map(({region}) => region)).size;
    return Math.min(maxCount, Math.max(count + regionsOver, computeRequiredCount(clusterUsages)));
  });
}

interface UsesInRegion {
  readonly region: string;
  readonly uses: readonly {readonly id: string; readonly usableShare: number}[];
}

/** Returns the number of management clusters that the tightest capacity limit requires, rounded up per region. */
function computeRequiredCount(parts: readonly UsesInRegion[]): number {
  const requiredByLimit = new Map<string, number>();
  for (const inRegion of group(parts, ({region}) => region).values()) {
    const totalByLimit = new Map<string, number>();
    for (const {uses} of inRegion)
      for (const use of uses) totalByLimit.set(use.id, (totalByLimit.get(use.id) ?? 0) + use.usableShare);
    for (const [id, sum] of totalByLimit)
      requiredByLimit.set(id, (requiredByLimit.get(id) ?? 0) + requiredManagementClustersFormula.apply(sum));
  }
  return Math.max(...requiredByLimit.values());
}

/**
 * Returns the most utilized of the capacity limits that make the planner add management clusters. Returns `undefined`
 * if it added none, or added them to stay within the largest benchmarked number of workload clusters.
 */
export function findLimitForcingMoreManagementClusters({
  subfleets
}: {
  readonly subfleets: readonly SubfleetSizingResult[];
}): ManagementClusterLimitRow | undefined {
  const raised = subfleets.filter(({management}) => management.raised).flatMap(({sized}) => sized);
  const causes = raised.flatMap(({scaleOutUsages, sizeRatio, context}) => [
    ...scaleOutUsages(),
    ...(canAddManagementClusters("size", context) ? [{row: undefined, usableShare: sizeRatio}] : [])
  ]);
  return greatest(causes, ({usableShare}) => toNumberFromOneSample(usableShare))?.row;
}

/** Returns whether a ratio of demand to usable capacity is at most 1, allowing for floating-point error. */
export const isWithinUsableCapacity = (usableShare: number): boolean => usableShare <= 1 + 1e-9;
