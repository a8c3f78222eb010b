// Sizes a whole fleet and exposes the results, such as the BOM, totals and limits, as lazy properties. This is the
// entry point of sizing; see docs/contributing/fleet-sizing.md.

import {greatest} from "d3-array";
import type {Catalog} from "../../catalog/tables.js";
import {type LimitSeverity, scalingGuideTierIds} from "../../catalog/vocabulary.js";
import {sumValues} from "../../engine/common-formulas.js";
import {createExactLowPlanHigh, type LowPlanHigh} from "../../engine/estimates.js";
import {
  createValueCitingScenarioField,
  defineLazyProperties,
  labelValueWithPlanSection,
  lazy,
  type ModelValue,
  type ModelValuesAsNumbers,
  toNumberFromOneSample
} from "../../engine/value.js";
import type {BomLineHardware, TraceableBomLine} from "../../model/bill.js";
import type {Scenario} from "../../scenario/fields.js";
import {hasVmManager, pricesVmManagers} from "../../scenario/vm-managers.js";
import {getSizingMethodTraits} from "../base/basis-traits.js";
import {createSizingContext, type SizingContext} from "../base/context.js";
import {classifyFleetScaleTier, type FleetScaleTierClassification} from "../base/guide.js";
import {
  type CapacityLimitWithPeakUsage,
  countManagementClustersByLimitSeverity,
  listPeakUsagePerCapacityLimit,
  type RequiredManagementClusterCount
} from "../base/limits.js";
import {getSizingMethodImplementation} from "../cluster/basis.js";
import {
  buildDiskPerformanceTargets,
  type DiskWriteRequirements,
  estimateEtcdDiskWrites,
  noDiskWriteRequirements
} from "../cluster/disk-writes.js";
import {estimateNodeUsageWithOneNodeDown, type NodeUsageWithOneNodeDown} from "../cluster/node-loads.js";
import {buildPlatformResourceBreakdown, type PlatformResourceBreakdown} from "../cluster/platform-breakdown.js";
import type {SizedManagementCluster} from "../cluster/size-cluster.js";
import {aggregateFleetDemand, type FleetDemand, type TraceableManagementClusterDemand} from "../demand/demand.js";
import {selectPerformanceTargets, type TraceablePerformanceTarget} from "../demand/targets.js";
import type {SizedManagementClusterPlacement} from "../placement/placement.js";
import {computeManagementPlaneCapacity, type ManagementPlaneCapacity} from "./management-headroom.js";
import {type AllSizedManagementClusters, sizeAllManagementClusters} from "./subfleets.js";
import {buildVmManagerBomLine, sizeVmManagers, type VmManagerGroup} from "./vm-managers.js";

/** The sizing results of a plan, before prices, quotas and warnings are added. */
export interface TraceableUnpricedPlan {
  readonly schema: "headroom.plan/2";
  readonly dataVersion: string;
  readonly scenario: Scenario;
  readonly tier: FleetScaleTierClassification;
  readonly management: SizedManagementClusterPlacement;
  readonly bill: readonly TraceableBomLine[];
  /**
   * The components that run on the management clusters. It is absent if the plan is sized only from the NKP scaling
   * guide.
   */
  readonly platform?: PlatformResourceBreakdown;
  readonly totals: BomHardwareTotals;
  /**
   * The hardware totals under both sizing methods, the NKP scaling guide and calculated sizing, whichever the plan
   * uses.
   */
  readonly bases: Readonly<Record<SizingBasis, BomHardwareTotals>>;
  readonly demand: {
    readonly fleet: FleetDemand;
    readonly managementClusters: readonly TraceableManagementClusterDemand[];
    readonly canary?: TraceableManagementClusterDemand;
  };
  /**
   * The capacity limits, highest utilization first. Each is reported for the management cluster that is closest to it.
   */
  readonly limits: readonly CapacityLimitWithPeakUsage[];
  /** The load on each node of the largest management cluster, by node pool, with one node down. */
  readonly nodeLoads: readonly NodeUsageWithOneNodeDown[];
  /** The ID of the capacity limit with the highest utilization. */
  readonly binding: string;
  /** The number of management clusters needed to satisfy each class of capacity limits: hard, soft and policy. */
  readonly needed: Readonly<Record<LimitSeverity, RequiredManagementClusterCount>>;
  /** The Prism Central or vCenter instances that the fleet requires. It is absent for other providers. */
  readonly vmManagers?: readonly VmManagerGroup[];
  readonly room: ManagementPlaneCapacity;
  /** The performance targets, such as etcd fsync latency, for the largest management cluster. */
  readonly targets: readonly TraceablePerformanceTarget[];
}

/** The sizing results of a plan, with every `ModelValue` converted to a plain number. */
export type UnpricedPlan = ModelValuesAsNumbers<TraceableUnpricedPlan>;

type SizingBasis = "guide" | "demand";

/** The sizing results of a fleet, with the intermediate results that are needed to build its warnings. */
export interface UnpricedPlanWithSizingDetails {
  readonly figures: TraceableUnpricedPlan;
  /**
   * Functions that return the BOM under each sizing method. They compute it on demand, because risk simulations never
   * need it.
   */
  readonly bills: Readonly<Record<SizingBasis, () => readonly TraceableBomLine[]>>;
  readonly sized: readonly SizedManagementCluster[];
  /** Returns the entries of `figures.limits` that controller flags cannot raise, without checking the others. */
  readonly untunableLimits: () => readonly CapacityLimitWithPeakUsage[];
  readonly canary: SizedManagementCluster | undefined;
  readonly subfleets: AllSizedManagementClusters["subfleets"];
  readonly context: SizingContext;
}

/**
 * Sizes the management plane of a fleet. The management cluster count is computed immediately, and all other results on
 * first access.
 */
export function sizeFleet(scenario: Scenario, catalog: Catalog): UnpricedPlanWithSizingDetails {
  const context = createSizingContext(scenario, catalog);
  const managed = sizeAllManagementClusters(context);
  const {management, sized} = managed;
  const demand = collectDemand(managed);

  const bill = lazy(() => buildBill(managed, demand, (cluster) => cluster.rowsWithDisks()));
  const getBillForBasis = (basis: SizingBasis) =>
    basis === scenario.basis ? bill : lazy(() => buildBillWithoutDiskWrites({...scenario, basis}, catalog));
  const bills = {guide: getBillForBasis("guide"), demand: getBillForBasis("demand")};
  const summarizeLimits = (usages: "limitUsages" | "untunableUsages") =>
    listPeakUsagePerCapacityLimit(
      sized.map(({fleetShare: {id, region}, [usages]: uses}) => ({id, region, uses: uses()})),
      context
    );
  const limits = lazy(() => summarizeLimits("limitUsages"));
  const untunableLimits = lazy(() => summarizeLimits("untunableUsages"));

  const eager = {
    schema: "headroom.plan/2",
    dataVersion: catalog.version,
    scenario,
    tier: classifyFleetScaleTier(context),
    management
  } as const;
  const figures: TraceableUnpricedPlan = defineLazyProperties(eager, {
    bill,
    ...(getSizingMethodTraits(scenario).hasPlatform && {
      platform: () => buildPlatformResourceBreakdown(sized.concat(managed.canary ?? []), context)
    }),
    ...(hasVmManager(scenario) && {vmManagers: () => sizeVmManagers(managed)}),
    totals: () => sumBill(bill()),
    bases: () => defineLazyProperties({}, {guide: () => sumBill(bills.guide()), demand: () => sumBill(bills.demand())}),
    demand: () => demand,
    limits,
    nodeLoads: () => {
      const largest = findLargestManagementCluster(sized);
      return largest ? estimateNodeUsageWithOneNodeDown(largest) : [];
    },
    binding: () => limits()[0]?.id ?? "",
    needed: () => countManagementClustersByLimitSeverity(limits(), context),
    room: () => computeManagementPlaneCapacity(managed),
    targets: () => [...(findLargestManagementCluster(sized)?.targets() ?? []), ...buildDiskPerformanceTargets(bill())]
  });
  return {figures, sized, canary: managed.canary, subfleets: managed.subfleets, bills, untunableLimits, context};
}

function collectDemand({sized, canary}: AllSizedManagementClusters): TraceableUnpricedPlan["demand"] {
  const managementClusters = lazy(() => sized.map((cluster) => cluster.demand()));
  return defineLazyProperties(
    {},
    {
      fleet: () =>
        aggregateFleetDemand(sized.map(({fleetShare, sharedDemand}) => ({id: fleetShare.id, demand: sharedDemand()}))),
      managementClusters,
      ...(canary && {canary: canary.demand})
    }
  );
}

function buildBill(
  managed: AllSizedManagementClusters,
  demand: TraceableUnpricedPlan["demand"],
  getRows: (cluster: SizedManagementCluster) => readonly (BomLineHardware & DiskWriteRequirements)[]
): TraceableBomLine[] {
  const {management, parts: fleetShares, sized, context, canary} = managed;
  const clusterLines: TraceableBomLine[] = [];
  for (const cluster of sized.concat(canary ?? [])) {
    const {id, region} = cluster.fleetShare;
    for (const row of getRows(cluster))
      clusterLines.push(Object.assign({id: `${id}-${row.role}`, region, managementCluster: id}, row));
  }

  const globalLines = getSizingMethodImplementation(context).globalTierLines(
    {management, parts: fleetShares, demand: () => demand.fleet},
    context
  );
  const vmManagerLines = pricesVmManagers(context.scenario) ? sizeVmManagers(managed).map(buildVmManagerBomLine) : [];
  return [
    ...clusterLines,
    ...vmManagerLines,
    ...globalLines.map((line) => withEtcdTargets(line, management.clusters, context))
  ];
}

/**
 * Builds a scenario's BOM without IOPS or latency requirements. Omitting them lets sizing from the NKP scaling guide
 * skip the demand estimate.
 */
function buildBillWithoutDiskWrites(scenario: Scenario, catalog: Catalog): TraceableBomLine[] {
  const managed = sizeAllManagementClusters(createSizingContext(scenario, catalog));
  return buildBill(managed, collectDemand(managed), (cluster) =>
    cluster.rows().map((row) => ({...row, ...noDiskWriteRequirements}))
  );
}

/** Returns the largest management cluster, comparing scale tier first, then workload clusters, then machines. */
export function findLargestManagementCluster(
  sized: readonly SizedManagementCluster[]
): SizedManagementCluster | undefined {
  const rank = ({table}: SizedManagementCluster) => scalingGuideTierIds.indexOf(table.tier);
  const compare = (a: ModelValue, b: ModelValue) => toNumberFromOneSample(a) - toNumberFromOneSample(b);
  return greatest(
    sized,
    (a, b) =>
      rank(a) - rank(b) ||
      compare(a.fleetShare.clusters, b.fleetShare.clusters) ||
      compare(a.fleetShare.machines, b.fleetShare.machines)
  );
}

/** The hardware totals of a BOM. */
export interface BomHardwareTotals {
  readonly nodes: LowPlanHigh<ModelValue>;
  readonly vcpu: LowPlanHigh<ModelValue>;
  readonly memoryGiB: LowPlanHigh<ModelValue>;
  readonly storageGB: LowPlanHigh<ModelValue>;
  readonly objectTB: LowPlanHigh<ModelValue>;
}

function sumBill(bill: readonly TraceableBomLine[]): BomHardwareTotals {
  const total = (
    label: string,
    unit: string,
    getRange: (line: TraceableBomLine) => LowPlanHigh<ModelValue> | undefined
  ): LowPlanHigh<ModelValue> => {
    const ranges: LowPlanHigh<ModelValue>[] = [];
    for (const line of bill) {
      const range = getRange(line);
      if (range) ranges.push(labelValueWithPlanSection(line.id, range));
    }
    if (!ranges.length)
      return createExactLowPlanHigh(createValueCitingScenarioField("layout", `${label}: none in this layout`, unit, 0));
    return sumValues(label, unit, ranges);
  };

  return {
    nodes: total("Nodes", "nodes", ({nodes}) => nodes),
    vcpu: total("vCPU", "vCPU", (line) => line.total.vcpu),
    memoryGiB: total("RAM", "GiB", (line) => line.total.memoryGiB),
    storageGB: total("Block storage", "GB", (line) => line.total.storageGB),
    objectTB: total("Object storage", "TB", ({objectTB}) => objectTB)
  };
}

/**
 * Adds etcd disk targets to the BOM line of a fleet-wide service that runs its own etcd. That etcd tracks only the
 * management clusters, so the targets of the Small scale tier apply.
 */
function withEtcdTargets(
  line: TraceableBomLine,
  managementClusters: ModelValue,
  context: SizingContext
): TraceableBomLine {
  if (!line.hostsEtcd) return line;
  return {...line, ...estimateEtcdDiskWrites(selectPerformanceTargets("small", managementClusters, context), context)};
}

/**
 * Returns whether a plan includes Thanos. Plans sized from the NKP scaling guide include it from the Large scale tier
 * up, even if their BOM has no Thanos line.
 */
export function usesThanos({scenario, tier, bill}: Pick<UnpricedPlan, "scenario" | "tier" | "bill">): boolean {
  const isImpliedByGuide =
    getSizingMethodTraits(scenario).usesScaleTiers && tier.id !== "small" && tier.id !== "medium";
  return isImpliedByGuide || bill.some(({role}) => role === "thanos-query" || role === "central-observability");
}
