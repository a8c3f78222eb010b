// Sizes management clusters from their shares of the fleet. Where a region has many, their nodes all have one
// standard size.

import {memoize} from "../../engine/memoize.js";
import {
  createValueCitingScenarioField,
  figure,
  getActiveEvaluator,
  getModelValueCacheKey,
  holdsForAllSamples,
  isNumberEvaluatorActive,
  labelValueWithPlanSection,
  lazy,
  type ModelValue,
  toLowPlanHigh
} from "../../engine/value.js";
import type {BomLineHardware} from "../../model/bill.js";
import {scenarioFields} from "../../scenario/fields.js";
import {getSizingMethodTraits} from "../base/basis-traits.js";
import type {ClusterAndMachineCounts, ManagementClusterFleetShare, SizingContext} from "../base/context.js";
import {countManagedMachines} from "../base/context.js";
import {
  classifyFleetScaleTier,
  type ScalingGuideTierAndPosition,
  selectScalingGuideTierAndPosition
} from "../base/guide.js";
import {type CapacityLimitUsage, selectByMaxValue, utilizationFormula} from "../base/limits.js";
import {
  copyDemandToIdenticalCluster,
  estimateManagementClusterDemand,
  type TraceableManagementClusterDemand
} from "../demand/demand.js";
import {buildHostedControlPlaneBomLine} from "../demand/hosted-control-planes.js";
import {selectPerformanceTargets, type TraceablePerformanceTarget} from "../demand/targets.js";
import {decideWhichTiersGetDedicatedNodes} from "../nodes/dedicated-nodes.js";
import {upsizeControlPlaneForAddedWorkers} from "../nodes/hosted-node-load.js";
import {
  getAssumedManagementNodeCount,
  mergeBomLinesKeepingLargerSizes,
  sizeNodeGroupsForEstimatedLoad
} from "../nodes/node-groups.js";
import type {ManagementClusterPlacement} from "../placement/placement.js";
import {getSizingMethodImplementation} from "./basis.js";
import {createDiskWriteEstimator, type DiskWriteRequirements} from "./disk-writes.js";
import {
  checkAllCapacityLimits,
  checkCountLimits,
  checkLimitsRelievedByScaleOut,
  checkUntunableLimits
} from "./limit-usage.js";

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
  /** Returns the BOM lines under calculated sizing, whichever sizing method the scenario selects. */
  readonly calculatedRows: () => readonly BomLineHardware[];
  /** Returns the BOM lines under the sizing method that the scenario selects. */
  readonly rows: () => readonly BomLineHardware[];
  readonly rowsWithDisks: () => readonly (BomLineHardware & DiskWriteRequirements)[];
  readonly targets: () => readonly TraceablePerformanceTarget[];
  readonly limitUsages: () => readonly CapacityLimitUsage[];
  /** Returns the utilization of the capacity limits that controller flags cannot raise. */
  readonly untunableUsages: () => readonly CapacityLimitUsage[];
  /** Returns the utilization of the capacity limits that can be relieved by adding management clusters. */
  readonly scaleOutUsages: () => readonly CapacityLimitUsage[];
  /** Returns the subset of `scaleOutUsages()` that needs neither a load estimate nor node sizes. */
  readonly countUsages: () => readonly CapacityLimitUsage[];
  /**
   * The number of workload clusters managed, divided by the most that one management cluster has been benchmarked with.
   * Above 1, the planner adds management clusters.
   */
  readonly sizeRatio: ModelValue;
  /** Whether the nodes have the size of those in a fully loaded management cluster. */
  readonly isStandard: boolean;
}

type LayoutSetting = Pick<ManagementClusterPlacement, "layout" | "shards">;

/** Sizes one management cluster. Pass already computed results in `known` to skip computing them again. */
function sizeOneCluster(
  fleetShare: ManagementClusterFleetShare,
  setting: LayoutSetting,
  context: SizingContext,
  known: Partial<Pick<SizedManagementCluster, "table" | "demand" | "calculatedRows">> = {}
): SizedManagementCluster {
  const basis = getSizingMethodImplementation(context);
  const fleetTier = classifyFleetScaleTier(context).id;
  const table = known.table ?? selectScalingGuideTierAndPosition(fleetShare, fleetTier, context);
  const {
    demand = lazy(() => estimateManagementClusterDemand(fleetShare, getAssumedManagementNodeCount(context), context))
  } = known;
  const {calculatedRows = lazy(() => sizeNodeGroupsForEstimatedLoad(demand(), context))} = known;
  const load = {table, demand, calculatedRows};

  const rows = lazy(() => addHostingNodes(basis.rows(load, context), fleetShare, context));
  const targets = lazy(() =>
    basis.targets(selectPerformanceTargets(table.tier, fleetShare.clusters, context), load, context)
  );
  const rowsWithDisks = lazy(() => {
    const disks = createDiskWriteEstimator(rows(), demand(), targets, context);
    return rows().map((row) => Object.assign({}, row, disks(row)));
  });

  const {layout, shards} = setting;
  const limitInput = () => ({layout, shards, demand: demand(), rows: rows(), fleetTier, context});
  const countUsages = lazy(() =>
    checkCountLimits({layout, shards, demand: countManagedMachines(fleetShare, context), fleetTier, context})
  );
  const scaleOutUsages = lazy(() => checkLimitsRelievedByScaleOut(limitInput(), countUsages()));
  const untunableUsages = lazy(() => checkUntunableLimits(limitInput(), scaleOutUsages()));
  const limitUsages = lazy(() => checkAllCapacityLimits(limitInput(), untunableUsages()));

  const sizeLabel = "Workload clusters relative to the largest benchmarked hub";
  const sizeRatio = figure(sizeLabel, "ratio", utilizationFormula, fleetShare.clusters, context.rule("hub-clusters"));
  return {
    fleetShare,
    context,
    table,
    demand,
    sharedDemand: demand,
    calculatedRows,
    rows,
    rowsWithDisks,
    targets,
    limitUsages,
    untunableUsages,
    scaleOutUsages,
    countUsages,
    sizeRatio,
    isStandard: false
  };
}

/**
 * Appends a BOM line for the workers that run hosted control planes, if any. It also enlarges the management cluster's
 * control plane to serve those workers, unless the plan is sized only from the NKP scaling guide.
 */
function addHostingNodes(
  rows: readonly BomLineHardware[],
  load: ClusterAndMachineCounts,
  context: SizingContext
): readonly BomLineHardware[] {
  const hosted = buildHostedControlPlaneBomLine(load, context);
  if (!hosted) return rows;
  const {hasPlatform} = getSizingMethodTraits(context.scenario);
  return [...(hasPlatform ? upsizeControlPlaneForAddedWorkers(rows, hosted, context) : rows), hosted];
}

/**
 * From this many management clusters in a region, all of them get nodes sized for full load. With only two, that would
 * nearly double the cost.
 */
const MIN_STANDARDIZED_CLUSTERS = 3;

/**
 * Sizes one management cluster for each entry of `fleetShares`. Entries with the same load are sized only once.
 * @param getFullyLoaded returns a management cluster at full capacity. Regions with three or more management clusters
 *   adopt its node sizes. Without one, each cluster is sized for its own load.
 */
export function sizeManagementClusters(
  fleetShares: readonly ManagementClusterFleetShare[],
  {layout, shards}: LayoutSetting,
  context: SizingContext,
  getFullyLoaded?: () => SizedManagementCluster | undefined
): SizedManagementCluster[] {
  const setting = {layout, shards};
  if (fleetShares.length === 1) return fleetShares.map((fleetShare) => sizeOneCluster(fleetShare, setting, context)); // This is the common case.

  const result = new Array<SizedManagementCluster>(fleetShares.length);
  for (const {first, countInRegion, indexes} of groupEqualShares(fleetShares)) {
    const actual = sizeOneClusterCached(labelAsRepresentative(first, indexes.length), setting, context);
    const fullyLoaded = countInRegion >= MIN_STANDARDIZED_CLUSTERS && getFullyLoaded?.();
    const sized = fullyLoaded
      ? enlargeToStandardSizeCached(actual, fullyLoaded, countInRegion, setting, context)
      : actual;

    for (const index of indexes) {
      const fleetShare = fleetShares[index] as ManagementClusterFleetShare;
      const demand = lazy(() => copyDemandToIdenticalCluster(sized.demand(), fleetShare));
      result[index] = {...sized, fleetShare, context, demand};
    }
  }
  return result;
}

/** Management clusters that get the same size, because their loads and regional cluster counts are equal. */
interface EqualShares {
  readonly first: ManagementClusterFleetShare;
  readonly countInRegion: number;
  readonly indexes: number[];
}

function groupEqualShares(fleetShares: readonly ManagementClusterFleetShare[]): EqualShares[] {
  const countsByRegion = new Map<string, number>();
  for (const {region} of fleetShares) countsByRegion.set(region, (countsByRegion.get(region) ?? 0) + 1);

  const isEqual = (a: ModelValue, b: ModelValue) => getModelValueCacheKey(a) === getModelValueCacheKey(b);
  const groups: EqualShares[] = [];
  fleetShares.forEach((share, index) => {
    const count = countsByRegion.get(share.region) ?? 1;
    const equal = groups.findLast(
      ({first, countInRegion}) =>
        countInRegion === count && isEqual(first.clusters, share.clusters) && isEqual(first.machines, share.machines)
    );
    if (equal) equal.indexes.push(index);
    else groups.push({first: share, countInRegion: count, indexes: [index]});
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
  return JSON.stringify([classifyFleetScaleTier(context).id, settings]);
});

/**
 * Gives the management cluster `actual` the node sizes of a fully loaded one, and caches the result. The layout and
 * scenario are not in the cache key, because `actual` already reflects them.
 */
const enlargeToStandardSizeCached = memoize(enlargeToStandardSize, (actual, fullyLoaded, countInRegion) => [
  actual,
  fullyLoaded,
  countInRegion
]);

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

/**
 * Gives the management cluster `actual` the node pools and node sizes of `fullyLoaded`. Node counts follow the actual
 * load, with a minimum so that adding a management cluster never lowers the region's total node count.
 */
function enlargeToStandardSize(
  actual: SizedManagementCluster,
  fullyLoaded: SizedManagementCluster,
  countInRegion: number,
  setting: LayoutSetting,
  context: SizingContext
): SizedManagementCluster {
  const {fleetShare, table, demand} = actual;
  const calculatedRows = lazy(() => buildStandardSizeRows(actual, fullyLoaded, countInRegion, context));
  return {...sizeOneCluster(fleetShare, setting, context, {table, demand, calculatedRows}), isStandard: true};
}

function buildStandardSizeRows(
  actual: SizedManagementCluster,
  fullyLoaded: SizedManagementCluster,
  countInRegion: number,
  context: SizingContext
): BomLineHardware[] {
  const {demand} = actual;
  const dedicated = decideWhichTiersGetDedicatedNodes(fullyLoaded.demand(), context);
  const listRoles = ({calculatedRows}: SizedManagementCluster) =>
    calculatedRows()
      .map(({role}) => role)
      .join();
  const ownRows =
    listRoles(actual) === listRoles(fullyLoaded)
      ? actual.calculatedRows()
      : sizeNodeGroupsForEstimatedLoad(demand(), context, dedicated);

  // Extra headroom lowers the full load, but must not shrink the nodes.
  const atDefaultHeadroom = withDefaultHeadroom(context);
  const largerRows = atDefaultHeadroom
    ? sizeNodeGroupsForEstimatedLoad(
        sizeFullyLoadedManagementCluster(atDefaultHeadroom).demand(),
        atDefaultHeadroom,
        dedicated
      )
    : [];

  const count = createValueCitingScenarioField(
    "managementClusters",
    "Management clusters in the region",
    "clusters",
    countInRegion
  );
  return ownRows.map((row) => {
    const findPool = (lines: readonly BomLineHardware[]) => lines.filter(({role}) => role === row.role);
    const minimums = [
      ...findPool(fullyLoaded.calculatedRows()).map((line) => spreadNodesOverRegion(line, count)),
      ...findPool(largerRows).map((line) => ({...line, nodes: row.nodes}))
    ];
    return minimums.reduce((merged, minimum) => mergeBomLinesKeepingLargerSizes(merged, minimum), row);
  });
}

/**
 * Returns a copy of a sizing context with its headroom percentage lowered to the default. Returns `undefined` if the
 * percentage is already at or below the default.
 */
function withDefaultHeadroom(context: SizingContext): SizingContext | undefined {
  const headroomPercent = scenarioFields.headroomPercent.default;
  if (context.scenario.headroomPercent <= headroomPercent) return undefined;

  const value = createValueCitingScenarioField("headroomPercent", "Default headroom", "%", headroomPercent);
  return {
    ...context,
    scenario: {...context.scenario, headroomPercent},
    input: (key) => (key === "headroomPercent" ? value : context.input(key))
  };
}

/**
 * Spreads the nodes of `count` − 1 fully loaded management clusters over `count` clusters, rounding up, so that adding
 * a cluster never removes nodes from a region. For example, a line with 6 nodes gets 4 if `count` is 3.
 */
function spreadNodesOverRegion(line: BomLineHardware, count: ModelValue): BomLineHardware {
  const nodes = toLowPlanHigh(figure(`${line.component}: nodes`, "nodes")`
    ceil({nodes at full load}${line.nodes} × ({management clusters}${count} − 1) / {management clusters})`);
  return {...line, nodes};
}

/** Sizes a management cluster that has as many workload clusters as its limits allow, at the fleet's average size. */
export function sizeFullyLoadedManagementCluster(context: SizingContext): SizedManagementCluster {
  // Rounding lets a growing fleet reuse the result.
  const machinesPerCluster = figure("Machines per workload cluster", "machines")`
    round(100 × {machines}${context.input("machines")} / {clusters}${context.input("clusters")}) / 100`;
  return sizeAtFullLoad(machinesPerCluster, context);
}

const sizeAtFullLoad = memoize(
  (machinesPerCluster: ModelValue, context: SizingContext): SizedManagementCluster => {
    const setting = {
      layout: "multi",
      shards: createValueCitingScenarioField("layout", "Not sharded", "shards", 1)
    } as const;
    const size = (load: ClusterAndMachineCounts) =>
      sizeOneCluster({id: "standard", region: "", ...load}, setting, context);
    // Each machine is one object of its type, so the object limit is a good first guess.
    const machines = context.limit("objects-per-type");
    const clusters = figure("Workload clusters at the object limit", "clusters")`
      {machines}${machines} / {machines per cluster}${machinesPerCluster}`;

    // The first step is exact if usage is proportional to load. The second corrects for an empty cluster's base usage.
    return scaleToLimit(scaleToLimit(size({clusters, machines}), size), size);
  },
  (machinesPerCluster, context) => [
    getActiveEvaluator(),
    context.catalog,
    getModelValueCacheKey(machinesPerCluster),
    serializeClusterSettings(context)
  ],
  16
);

/**
 * Resizes a management cluster for the load that would just fill its tightest limit, assuming linear growth. For
 * example, at 50% of usable capacity, its workload clusters and machines are doubled.
 */
function scaleToLimit(
  cluster: SizedManagementCluster,
  size: (load: ClusterAndMachineCounts) => SizedManagementCluster
): SizedManagementCluster {
  const shares = [cluster.sizeRatio, ...cluster.scaleOutUsages().map(({usableShare}) => usableShare)];
  const used = selectByMaxValue(shares, (share) => share);
  if (holdsForAllSamples((share) => Math.abs(share - 1) < 1e-9, used)) return cluster;

  const scaleToCapacity = (label: string, unit: string, load: ModelValue) => figure(
    `${label} per management cluster at capacity`,
    unit
  )`
    {load}${load} / {share of usable capacity}${used}`;
  return size({
    clusters: scaleToCapacity("Workload clusters", "clusters", cluster.fleetShare.clusters),
    machines: scaleToCapacity("Machines", "machines", cluster.fleetShare.machines)
  });
}
