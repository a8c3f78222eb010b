// Finds the smallest number of management clusters that keeps every scale-out limit within its usable capacity.
// See docs/contributing/fleet-sizing.md.

import {group, sum} from "d3-array";
import {branchOn, branchOnFields, holdsForAllSamples, lazy, toConcreteNumber} from "../../engine/value.js";
import {fields, type Scenario} from "../../scenario/fields.js";
import type {FleetShare, SizingContext} from "../base/context.js";
import {listUsedGuideTables} from "../base/guide.js";
import {requiredClustersFormula} from "../base/limits.js";
import {getSizingStrategy} from "../cluster/basis.js";
import {compareObjectCountWithBenchmark} from "../cluster/limit-usage.js";
import {
  type SizedManagementCluster,
  sizeManagementClusters,
  sizeStandardManagementCluster
} from "../cluster/size-cluster.js";
import {
  type ManagementPlacement,
  type ManagementTopology,
  placeManagementClusters,
  splitFleet
} from "../placement/placement.js";

/** Returns a copy of a context with some scenario fields replaced. Its `input()` still returns the original values. */
export const withScenarioOverrides = (context: SizingContext, overrides: Partial<Scenario>): SizingContext => ({
  ...context,
  scenario: {...context.scenario, ...overrides}
});

/** Sizes a subfleet, adding management clusters until no limit requires more. */
export function solveClusterCount(context: SizingContext): SizedSubfleet {
  const standard = lazy(() => sizeStandardManagementCluster(context));
  return addClustersUntilWithinLimits(sizeAtClusterCount(standard, context), standard);
}

/** Resizes a subfleet with more management clusters until it is within its limits or no more can be added. */
export function addClustersUntilWithinLimits(
  planned: SizedSubfleet,
  standard: () => SizedManagementCluster
): SizedSubfleet {
  const nextCount = nextClusterCount(planned);
  return nextCount === undefined
    ? planned
    : addClustersUntilWithinLimits(sizeAtClusterCount(standard, planned.context, nextCount), standard);
}

/** A subfleet sized at one management cluster count. */
export interface SizedSubfleet {
  readonly management: ManagementTopology;
  /** Each management cluster's share of the subfleet, in the same order as `sized`. */
  readonly parts: FleetShare[];
  readonly sized: SizedManagementCluster[];
  readonly context: SizingContext;
}

/** Places and sizes a subfleet at `solvedCount` management clusters, or at the initial count if that is omitted. */
export function sizeAtClusterCount(
  getStandard: () => SizedManagementCluster,
  context: SizingContext,
  solvedCount?: number
): SizedSubfleet {
  const basis = getSizingStrategy(context);
  const placement = placeManagementClusters(context, basis.advice(context), solvedCount);
  const parts = splitFleet(placement);

  const applies = basis.scaleOutTriggers.includes("size") && isCountRequiredByLimits(placement, context);
  const standard = applies || canScaleOutFor("size", context) ? {getCluster: getStandard, applies} : undefined;
  const sized = sizeManagementClusters(parts, placement, context, standard);

  const management = {...placement, sizedAs: listUsedGuideTables(sized.map(({table}) => table))};
  return {management, parts, sized, context};
}

/** Returns whether limits require at least the placed number of management clusters, whether it is solved or fixed. */
function isCountRequiredByLimits({raised, clusters}: ManagementPlacement, context: SizingContext): boolean {
  if (context.scenario.managementClusters === "auto") return raised;
  if (holdsForAllSamples((count) => count === 1, clusters)) return false;
  const solved = solveClusterCount(withScenarioOverrides(context, {managementClusters: "auto"})).management;
  return (
    solved.raised && branchOn((fixedCount, requiredCount) => fixedCount <= requiredCount, clusters, solved.clusters)
  );
}

/** Returns whether `reason` may add management clusters. It never may if the scenario or its layout fixes the count. */
export function canScaleOutFor(reason: "limits" | "size", context: SizingContext): boolean {
  const {managementClusters, layout} = context.scenario;
  const isFixed = managementClusters !== "auto" || layout === "single" || layout === "sharded";
  return !isFixed && getSizingStrategy(context).scaleOutTriggers.includes(reason);
}

/**
 * Returns the next management cluster count to try.
 *
 * If any cluster exceeds the usable share of a limit, the count rises to what the most demanding limit requires.
 * A multi-region fleet first gets one management cluster per region.
 *
 * The required count never falls as clusters are added, so calling this repeatedly cannot skip a smaller count that
 * would have been enough.
 *
 * @returns `undefined` if every limit is met, the scenario fixes the count, or the maximum is reached
 */
function nextClusterCount({management, sized, context}: SizedSubfleet): number | undefined {
  const {scenario} = context;
  const count = toConcreteNumber(management.clusters);
  const maxCount = Math.min(fields.managementClusters.max, scenario.clusters);
  if (!canScaleOutFor("limits", context) || count >= maxCount) return undefined;

  const hasMaxSize = canScaleOutFor("size", context);
  const regions = scenario.regions.length;
  const lacksClusterPerRegion = scenario.layout !== "multi" && regions <= maxCount && count < regions;
  const isTooLarge = ({sizeRatio}: SizedManagementCluster) =>
    branchOn((ratio) => !isWithinUsableCapacity(ratio), sizeRatio);
  if (lacksClusterPerRegion && hasMaxSize && sized.some(isTooLarge))
    return Math.min(maxCount, computeMinCountBySize(management, context));

  const parts = sized.map(({fleetShare: {region}, scaleOutUsages, sizeRatio}) => {
    const uses = scaleOutUsages().map(({row, usableShare}) => ({id: row.id, usableShare}));
    return {region, uses: hasMaxSize ? [...uses, {id: "size", usableShare: sizeRatio}] : uses};
  });
  return branchOnFields(parts, (clusterUsages) => {
    const over = clusterUsages.filter(({uses}) => !uses.every(({usableShare}) => isWithinUsableCapacity(usableShare)));
    if (!over.length) return undefined;
    const regionsOver = new Set(over.map(({region}) => region)).size;
    return lacksClusterPerRegion
      ? regions
      : Math.min(maxCount, Math.max(count + regionsOver, computeRequiredCount(clusterUsages)));
  });
}

interface UsesInRegion {
  readonly region: string;
  readonly uses: readonly {readonly id: string; readonly usableShare: number}[];
}

/** Returns the management clusters that the most demanding limit requires, rounding up each region separately. */
function computeRequiredCount(parts: readonly UsesInRegion[]): number {
  const requiredByLimit = new Map<string, number>();
  for (const inRegion of group(parts, ({region}) => region).values()) {
    const totalByLimit = new Map<string, number>();
    for (const {uses} of inRegion)
      for (const use of uses) totalByLimit.set(use.id, (totalByLimit.get(use.id) ?? 0) + use.usableShare);
    for (const [id, sum] of totalByLimit)
      requiredByLimit.set(id, (requiredByLimit.get(id) ?? 0) + requiredClustersFormula.apply(sum));
  }
  return Math.max(...requiredByLimit.values());
}

/** Returns a lower bound on the count: per region, one cluster or as many as its clusters or Machine objects fill. */
function computeMinCountBySize({regions}: ManagementPlacement, context: SizingContext): number {
  const hasMachineObjects = context.scenario.workersIn === "machine-deployments";
  const regionLoads = regions.map(({workloadClusters: clusters, machines}) => ({
    clusters,
    usableShare:
      (hasMachineObjects && compareObjectCountWithBenchmark("machine", machines, "", context)?.usableShare) || 0
  }));
  return branchOnFields(
    {inEach: regionLoads, hub: context.rule("hub-clusters")},
    ({inEach: regionLoads, hub: maxHubClusters}) =>
      sum(regionLoads, ({clusters, usableShare}) =>
        Math.max(1, Math.ceil(Math.max(clusters / maxHubClusters, usableShare) - 1e-9))
      )
  );
}

/** Returns whether a ratio of demand to usable capacity is at most 1, allowing for floating-point error. */
export const isWithinUsableCapacity = (usableShare: number): boolean => usableShare <= 1 + 1e-9;
