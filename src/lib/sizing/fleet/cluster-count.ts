import {group, sum} from "d3-array";
import {branchOn, branchOnFields, holdsForAllSamples, lazy, numberOf} from "../../engine/value.js";
import {fields, type Scenario} from "../../scenario/fields.js";
import type {SizingContext} from "../base/context.js";
import {tablesOf} from "../base/guide.js";
import {wholeParts} from "../base/limits.js";
import {basisOf} from "../cluster/basis.js";
import {objectsAgainstRun} from "../cluster/limit-usage.js";
import {
  type SizedManagementCluster,
  sizeManagementClusters,
  standardManagementCluster
} from "../cluster/size-cluster.js";
import {type Placement, placeManagementClusters, splitFleet} from "../placement/placement.js";

export const withFields = (context: SizingContext, set: Partial<Scenario>): SizingContext => ({
  ...context,
  scenario: {...context.scenario, ...set}
});

/** As many management clusters as it takes, until no limit asks for more. */
export function solveClusterCount(context: SizingContext): SizedSubfleet {
  const standard = lazy(() => standardManagementCluster(context));
  return addClustersUntilWithinLimits(sizeAtClusterCount(standard, context), standard);
}

export function addClustersUntilWithinLimits(
  planned: SizedSubfleet,
  standard: () => SizedManagementCluster
): SizedSubfleet {
  const more = nextClusterCount(planned);
  return more === undefined
    ? planned
    : addClustersUntilWithinLimits(sizeAtClusterCount(standard, planned.context, more), standard);
}

export type SizedSubfleet = ReturnType<typeof sizeAtClusterCount>;

export function sizeAtClusterCount(one: () => SizedManagementCluster, context: SizingContext, raise?: number) {
  const basis = basisOf(context);
  const placement = placeManagementClusters(context, basis.advice(context), raise);
  const parts = splitFleet(placement);
  const applies = basis.raisedBy.includes("size") && areAskedFor(placement, context);
  const standard = applies || isRaisedBy("size", context) ? {one, applies} : undefined;
  const sized = sizeManagementClusters(parts, placement, context, standard);
  const management = {...placement, sizedAs: tablesOf(sized.map(({table}) => table))};
  return {management, parts, sized, context};
}

/** Whether limits ask for as many management clusters as there are, be their number found or set. */
function areAskedFor({raised, clusters}: Placement, context: SizingContext): boolean {
  if (context.scenario.managementClusters === "auto") return raised;
  if (holdsForAllSamples((count) => count === 1, clusters)) return false;
  const found = solveClusterCount(withFields(context, {managementClusters: "auto"})).management;
  return found.raised && branchOn((set, most) => set <= most, clusters, found.clusters);
}

/** Nothing adds management clusters where the scenario or its layout says how many there are. */
export function isRaisedBy(reason: "limits" | "size", context: SizingContext): boolean {
  const {managementClusters, layout} = context.scenario;
  const isSet = managementClusters !== "auto" || layout === "single" || layout === "sharded";
  return !isSet && basisOf(context).raisedBy.includes(reason);
}

/**
 * The number of management clusters to plan with next: as many as the limits ask for of which more than may be used is
 * used, and one in each region where there are several. Undefined where none asks for more, and where their number is
 * set. What the limits need at one number is never more than at a larger one, so that who goes on until all is kept
 * free passes by no number that would do.
 */
function nextClusterCount({management, sized, context}: SizedSubfleet): number | undefined {
  const {scenario} = context;
  const count = numberOf(management.clusters);
  const most = Math.min(fields.managementClusters.max, scenario.clusters);
  if (!isRaisedBy("limits", context) || count >= most) return undefined;
  const hasMostSize = isRaisedBy("size", context);
  const regions = scenario.regions.length;
  const areTooFew = scenario.layout !== "multi" && regions <= most && count < regions;
  const isTooLarge = ({grown}: SizedManagementCluster) => branchOn((filled) => !isWithin(filled), grown);
  if (areTooFew && hasMostSize && sized.some(isTooLarge)) return Math.min(most, leastBySize(management, context));
  const parts = sized.map(({part: {region}, mendable, grown}) => {
    const uses = mendable().map(({row, filled}) => ({id: row.id, filled}));
    return {region, uses: hasMostSize ? [...uses, {id: "size", filled: grown}] : uses};
  });
  return branchOnFields(parts, (all) => {
    const over = all.filter(({uses}) => !uses.every(({filled}) => isWithin(filled)));
    if (!over.length) return undefined;
    const regionsOver = new Set(over.map(({region}) => region)).size;
    return areTooFew ? regions : Math.min(most, Math.max(count + regionsOver, mostAskedFor(all)));
  });
}

interface UsesInRegion {
  readonly region: string;
  readonly uses: readonly {readonly id: string; readonly filled: number}[];
}

/** Management clusters by the limit that asks for most. One of them serves one region: each is rounded up by itself. */
function mostAskedFor(parts: readonly UsesInRegion[]): number {
  const asked = new Map<string, number>();
  for (const inRegion of group(parts, ({region}) => region).values()) {
    const filled = new Map<string, number>();
    for (const {uses} of inRegion) for (const use of uses) filled.set(use.id, (filled.get(use.id) ?? 0) + use.filled);
    for (const [id, sum] of filled) asked.set(id, (asked.get(id) ?? 0) + wholeParts.apply(sum));
  }
  return Math.max(...asked.values());
}

/** One in each region, or as many as its clusters or its Machine objects fill: limits never ask for fewer. */
function leastBySize({regions}: Placement, context: SizingContext): number {
  const areObjects = context.scenario.workersIn === "machine-deployments";
  const inEach = regions.map(({workloadClusters: clusters, machines}) => ({
    clusters,
    filled: (areObjects && objectsAgainstRun("machine", machines, "", context)?.filled) || 0
  }));
  return branchOnFields({inEach, hub: context.rule("hub-clusters")}, ({inEach, hub}) =>
    sum(inEach, ({clusters, filled}) => Math.max(1, Math.ceil(Math.max(clusters / hub, filled) - 1e-9)))
  );
}

/** Whether no more is used than may be used, by a ratio of both; errors of rounding are forgiven. */
export const isWithin = (filled: number) => filled <= 1 + 1e-9;
