// Sizes management clusters from their shares of the fleet.

import {memoize} from "../../common/engine/memoize.js";
import {
  getModelValueCacheKey,
  isNumberEvaluatorActive,
  labelValueWithPlanSection,
  lazy,
  type ModelValue
} from "../../common/engine/value.js";
import {getSizingMethodTraits} from "../base/basis-traits.js";
import type {BomLineHardware} from "../base/bill.js";
import {countManagedMachines, type ManagementClusterFleetShare, type SizingContext} from "../base/context.js";
import {
  classifyFleetScaleTier,
  type ScalingGuideTierAndPosition,
  selectScalingGuideTierAndPosition
} from "../base/guide.js";
import {
  copyDemandToIdenticalCluster,
  estimateManagementClusterDemand,
  type TraceableManagementClusterDemand
} from "../demand/demand.js";
import {buildHostedControlPlaneBomLine} from "../demand/hosted-control-planes.js";
import {selectPerformanceTargets, type TraceablePerformanceTarget} from "../demand/targets.js";
import type {ClusterDemand} from "../design/demand.js";
import {upsizeControlPlaneForAddedWorkers} from "../nodes/hosted-node-load.js";
import {getAssumedManagementNodeCount} from "../nodes/node-groups.js";
import type {ManagementClusterPlacement} from "../placement/placement.js";
import {getSizingMethodImplementation} from "./basis.js";

/**
 * A management cluster, sized for the workload clusters that it manages. Its functions compute their results on first
 * use.
 */
export interface SizedManagementCluster {
  readonly fleetShare: ManagementClusterFleetShare;
  /** The sizing context of the environment or fleet that this management cluster belongs to. */
  readonly context: SizingContext;
  readonly table: ScalingGuideTierAndPosition;
  readonly demand: () => TraceableManagementClusterDemand;
  /**
   * Returns the estimated load, like `demand()` but faster. Identical management clusters share one result, so its ID
   * and region may be those of another cluster.
   */
  readonly sharedDemand: () => TraceableManagementClusterDemand;
  /** The demand that the node pools are evaluated against. */
  readonly clusterDemand: ClusterDemand;
  /** Returns the BOM lines under the sizing method that the scenario selects. */
  readonly rows: () => readonly BomLineHardware[];
  readonly targets: () => readonly TraceablePerformanceTarget[];
}

type LayoutSetting = Pick<ManagementClusterPlacement, "layout" | "shards">;

function sizeOneCluster(
  fleetShare: ManagementClusterFleetShare,
  {layout, shards}: LayoutSetting,
  context: SizingContext
): SizedManagementCluster {
  const basis = getSizingMethodImplementation(context);
  const table = selectScalingGuideTierAndPosition(fleetShare, classifyFleetScaleTier(context).id, context);
  const demand = lazy(() =>
    estimateManagementClusterDemand(fleetShare, getAssumedManagementNodeCount(context), context)
  );
  const hostingNodes = lazy(() => buildHostedControlPlaneBomLine(fleetShare, context) ?? undefined);

  const load = {table, demand};
  const rows = lazy(() => addHostingNodes(basis.rows(load, context), hostingNodes(), context));
  const targets = lazy(() =>
    basis.targets(selectPerformanceTargets(table.tier, fleetShare.clusters, context), load, context)
  );

  const clusterDemand: ClusterDemand = {
    layout,
    shards,
    context,
    counts: lazy(() => countManagedMachines(fleetShare, context)),
    load: demand,
    targets,
    prescribedPools: () => (getSizingMethodTraits(context.scenario).usesScaleTiers ? rows() : undefined),
    hostingNodes
  };
  return {fleetShare, context, table, demand, sharedDemand: demand, clusterDemand, rows, targets};
}

/**
 * Appends a BOM line for the workers that run hosted control planes, if any. It also enlarges the management cluster's
 * control plane to serve those workers, unless the plan is sized only from the NKP scaling guide.
 */
function addHostingNodes(
  rows: readonly BomLineHardware[],
  hosted: BomLineHardware | undefined,
  context: SizingContext
): readonly BomLineHardware[] {
  if (!hosted) return rows;
  const {hasPlatform} = getSizingMethodTraits(context.scenario);
  return [...(hasPlatform ? upsizeControlPlaneForAddedWorkers(rows, hosted, context) : rows), hosted];
}

/**
 * Sizes one management cluster for each entry of `fleetShares`. Entries with the same load are sized only once.
 */
export function sizeManagementClusters(
  fleetShares: readonly ManagementClusterFleetShare[],
  {layout, shards}: LayoutSetting,
  context: SizingContext
): SizedManagementCluster[] {
  const setting = {layout, shards};
  if (fleetShares.length === 1) return fleetShares.map((fleetShare) => sizeOneCluster(fleetShare, setting, context)); // This is the common case.

  const result = new Array<SizedManagementCluster>(fleetShares.length);
  for (const {first, indexes} of groupEqualShares(fleetShares)) {
    const sized = sizeOneClusterCached(labelAsRepresentative(first, indexes.length), setting, context);

    for (const index of indexes) {
      const fleetShare = fleetShares[index] as ManagementClusterFleetShare;
      const demand = lazy(() => copyDemandToIdenticalCluster(sized.demand(), fleetShare));
      result[index] = {...sized, fleetShare, context, demand};
    }
  }
  return result;
}

/** Management clusters that get the same size, because their loads are equal. */
interface EqualShares {
  readonly first: ManagementClusterFleetShare;

  readonly indexes: number[];
}

function groupEqualShares(fleetShares: readonly ManagementClusterFleetShare[]): EqualShares[] {
  const isEqual = (a: ModelValue, b: ModelValue) => getModelValueCacheKey(a) === getModelValueCacheKey(b);
  const groups: EqualShares[] = [];
  fleetShares.forEach((share, index) => {
    const equal = groups.findLast(
      ({first}) => isEqual(first.clusters, share.clusters) && isEqual(first.machines, share.machines)
    );
    if (equal) equal.indexes.push(index);
    else groups.push({first: share, indexes: [index]});
  });
  return groups;
}

/** Returns the first of each set of management clusters that were sized together because their loads are equal. */
export function listDistinctlyLoadedClusters(sized: readonly SizedManagementCluster[]): SizedManagementCluster[] {
  const seen = new Set<SizedManagementCluster["rows"]>();
  return sized.filter(({rows}) => !seen.has(rows) && seen.add(rows));
}

/** The maximum number of distinct scenario settings for which sized management clusters are cached. */
const MAX_CACHED_SETTINGS = 16;
/** The maximum number of sized management clusters that are cached for each distinct set of scenario settings. */
const MAX_CACHED_SHARES = 500;

/**
 * Sizes one management cluster, reusing the result of an earlier plan with the same load and settings. The caller must
 * overwrite `fleetShare` and `context` in the result, because they may belong to that earlier plan.
 */
function sizeOneClusterCached(
  fleetShare: ManagementClusterFleetShare,
  setting: LayoutSetting,
  context: SizingContext
): SizedManagementCluster {
  // Forecasts, capacity searches and layout comparisons plan many fleets that split into the same loads. Only plain
  // numbers are reused, because explanations and samples belong to one plan.
  return (isNumberEvaluatorActive() ? getCachedSizer(context) : sizeOneCluster)(fleetShare, setting, context);
}

/** Returns a function that sizes one management cluster. Contexts with the same settings share its cached results. */
const getCachedSizer = memoize((context: SizingContext) =>
  createCachedSizer(context.catalog, serializeClusterSettings(context))
);

const createCachedSizer = memoize(
  (_catalog: SizingContext["catalog"], _settings: string) =>
    memoize(
      sizeOneCluster,
      ({clusters, machines}, {layout, shards}) => [`${clusters}/${machines}/${layout === "sharded"}/${shards}`],
      MAX_CACHED_SHARES
    ),
  undefined,
  MAX_CACHED_SETTINGS
);

/** Returns a cache key for the scenario settings that affect a management cluster's size, other than its own load. */
const serializeClusterSettings = memoize((context: SizingContext): string => {
  // The layout and regions only decide how the fleet is divided. The fleet size matters only through its scale tier,
  // and as the total of the cluster profiles.
  const {scenario} = context;
  const fleetSize = !scenario.classes.length && {clusters: 0, machines: 0};
  const settings = {...scenario, ...fleetSize, layout: 0, managementClusters: 0, regions: 0};
  return JSON.stringify([classifyFleetScaleTier(context).id, context.ignoresMachineBenchmark, settings]);
});

/** Labels a management cluster's counts "one of N identical management clusters" if it stands for several. */
function labelAsRepresentative(first: ManagementClusterFleetShare, count: number): ManagementClusterFleetShare {
  if (count === 1) return first;
  const place = `one of ${count} identical management clusters`;
  return {
    ...first,
    clusters: labelValueWithPlanSection(place, first.clusters),
    machines: labelValueWithPlanSection(place, first.machines)
  };
}
