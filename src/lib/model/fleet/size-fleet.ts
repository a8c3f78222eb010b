// Presents an evaluated design as the figures of a plan, such as its BOM, totals and limits.

import {sumValues} from "../../common/engine/common-formulas.js";
import {createExactLowPlanHigh, type LowPlanHigh} from "../../common/engine/estimates.js";
import {
  createValueCitingScenarioField,
  defineLazyProperties,
  labelValueWithPlanSection,
  lazy,
  type ModelValue,
  type ModelValuesAsNumbers
} from "../../common/engine/value.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {LimitSeverity} from "../../inputs/catalog/vocabulary.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {hasVmManager} from "../../inputs/scenario/vm-managers.js";
import {getSizingMethodTraits} from "../base/basis-traits.js";
import {countNodesAndInstances, type TraceableBomLine} from "../base/bill.js";
import type {SizingContext} from "../base/context.js";
import {classifyFleetScaleTier, type FleetScaleTierClassification} from "../base/guide.js";
import {
  type CapacityLimitWithPeakUsage,
  countManagementClustersByLimitSeverity,
  type RequiredManagementClusterCount
} from "../base/limits.js";
import {buildDiskPerformanceTargets} from "../cluster/disk-writes.js";
import {buildPlatformResourceBreakdown, type PlatformResourceBreakdown} from "../cluster/platform-breakdown.js";
import {findLargestManagementCluster, type SizedManagementCluster} from "../cluster/size-cluster.js";
import type {TraceablePerformanceTarget} from "../demand/targets.js";
import type {FleetLoads} from "../design/demand.js";
import type {DesignConstraints} from "../design/design.js";
import {evaluate, type TraceableEvaluation} from "../evaluation/evaluate.js";
import {findClosestLimit} from "../evaluation/limit-usage.js";
import type {Violations} from "../evaluation/violations.js";
import type {SizedManagementClusterPlacement} from "../placement/placement.js";
import {buildBill, buildBillWithoutDiskWrites} from "./design-bill.js";
import {listNodeLoads, listPoolLoads, type NodeUsageWithOneNodeDown, type PoolLoadSummary} from "./pool-loads.js";
import {resolveDesign} from "./resolve-design.js";
import type {ResolvedDesign} from "./size-design.js";
import type {AllSizedManagementClusters} from "./subfleets.js";
import {sizeVmManagers, type VmManagerGroup} from "./vm-managers.js";

/** The sizing results of a plan, before prices, quotas and warnings are added. */
export interface TraceableUnpricedPlan {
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
  readonly demand: FleetLoads;
  /**
   * The capacity limits, highest utilization first. Each is reported for the management cluster that is closest to it.
   * In JSON, the VM limit of a regional Prism Central or vCenter follows at the end.
   */
  readonly limits: readonly CapacityLimitWithPeakUsage[];
  /** The load on each node of the largest management cluster, by node pool, with one node down. */
  readonly nodeLoads: readonly NodeUsageWithOneNodeDown[];
  /** The load and the pods of each node pool, for each environment and region. */
  readonly poolLoads: readonly PoolLoadSummary[];
  /** The ID of the capacity limit with the highest utilization. */
  readonly binding: string;
  /** The number of management clusters needed to satisfy each class of capacity limits: hard, soft and policy. */
  readonly needed: Readonly<Record<LimitSeverity, RequiredManagementClusterCount>>;
  /** The Prism Central or vCenter instances that the fleet requires. It is absent for other providers. */
  readonly vmManagers?: readonly VmManagerGroup[];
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
  readonly violations: Violations;
  readonly canary: SizedManagementCluster | undefined;
  readonly subfleets: AllSizedManagementClusters["subfleets"];
  readonly context: SizingContext;
}

/** Designs and evaluates a fleet without prices, quotas or messages. */
export function sizeFleet(
  scenario: Scenario,
  catalog: Catalog,
  {minCounts, serverSize}: Pick<DesignConstraints, "minCounts" | "serverSize"> = {}
): TraceableUnpricedPlan {
  const resolved = resolveDesign(scenario, catalog, {minCounts, serverSize});
  const {design, demand} = resolved;
  const bill = lazy(() => buildBill(design, demand));
  return summarizeDesign(resolved, evaluate(design, demand), bill).figures;
}

/** Returns the figures of an evaluated design. Each is computed on first access. */
export function summarizeDesign(
  resolved: ResolvedDesign,
  evaluation: TraceableEvaluation,
  bill: () => readonly TraceableBomLine[],
  getTargets?: () => TraceableUnpricedPlan["targets"]
): UnpricedPlanWithSizingDetails {
  const {managed} = resolved;
  const {management, sized, context} = managed;
  const {scenario, catalog} = context;

  const getBillForBasis = (basis: SizingBasis) =>
    basis === scenario.basis
      ? bill
      : lazy(() =>
          buildBillWithoutDiskWrites(
            resolveDesign({...scenario, basis}, catalog, {serverSize: resolved.design.serverSize}).design
          )
        );
  const bills = {guide: getBillForBasis("guide"), demand: getBillForBasis("demand")};
  const limits = () => evaluation.limits;

  const eager = {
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
    demand: resolved.demand.loads,
    limits,
    nodeLoads: () => listNodeLoads(sized),
    poolLoads: () => listPoolLoads(resolved),
    binding: () => findClosestLimit(limits(), scenario)?.id ?? "",
    needed: () => countManagementClustersByLimitSeverity(limits(), context),
    targets:
      getTargets ??
      (() => [...(findLargestManagementCluster(sized)?.targets() ?? []), ...buildDiskPerformanceTargets(bill())])
  });
  return {
    figures,
    sized,
    canary: managed.canary,
    subfleets: managed.subfleets,
    bills,
    violations: evaluation.violations,
    context
  };
}

/** The hardware totals of a BOM. */
export interface BomHardwareTotals {
  /** The nodes of all BOM lines. Each instance of a service such as Thanos counts as one. */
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
    nodes: total("Nodes", "nodes", countNodesAndInstances),
    vcpu: total("vCPU", "vCPU", (line) => line.total.vcpu),
    memoryGiB: total("RAM", "GiB", (line) => line.total.memoryGiB),
    storageGB: total("Block storage", "GB", (line) => line.total.storageGB),
    objectTB: total("Object storage", "TB", ({objectTB}) => objectTB)
  };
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
