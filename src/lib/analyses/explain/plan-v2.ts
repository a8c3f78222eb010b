// Converts a plan to the tree that explanation paths address, so that internal names can change without affecting them.

import {greatest} from "d3-array";
import {createExactLowLikelyHigh} from "../../common/engine/estimates.js";
import {defineLazyProperties, type ModelValuesAsNumbers, toNumberFromOneSample} from "../../common/engine/value.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {getProviderMetadata} from "../../inputs/catalog/vocabulary.js";
import type {Notice} from "../../model/base/bill.js";
import {countNodesAndInstances} from "../../model/base/bill.js";
import {createSizingContext} from "../../model/base/context.js";
import type {PublishedControlPlaneSizes} from "../../model/base/guide.js";
import {
  type CapacityLimitWithPeakUsage,
  createCapacityLimitUsage,
  listPeakUsagePerCapacityLimit
} from "../../model/base/limits.js";
import type {TraceableProvisionedHardware} from "../../model/cost/purchase-summary.js";
import type {Plan, PlanInternals, TraceablePlan} from "../../model/plan/values.js";
import {listNotices} from "../../notices/plan-notices.js";
import type {ManagementPlaneCapacity} from "./room.js";
import {describeManagementPlaneCapacity} from "./room.js";

type RenamedKey = "provisioned" | "publishedSizes";

export interface TraceablePlanV2 extends Omit<TraceablePlan, keyof PlanInternals | RenamedKey> {
  /**
   * Control plane sizes from the tables of the article "Cluster API Scaling: Known Solutions", for the whole fleet and
   * for the largest management cluster. They are for comparison only and do not affect the BOM.
   */
  readonly ladder: {
    readonly fleet: PublishedControlPlaneSizes;
    readonly largest: PublishedControlPlaneSizes;
    readonly largestManagementCluster: string;
  };
  /** The instances, servers and disks that the plan buys. It is absent if the scenario's price book is not loaded. */
  readonly bought?: TraceableProvisionedHardware;
  readonly room: ManagementPlaneCapacity;
  readonly notices: readonly Notice[];
}

export type PlanV2 = ModelValuesAsNumbers<TraceablePlanV2>;

/** Returns a plan under its released names and without its internals. Each property is still computed on first access. */
export function toPlanV2(plan: Plan, catalog: Catalog): PlanV2;
export function toPlanV2(plan: TraceablePlan, catalog: Catalog): TraceablePlanV2;
export function toPlanV2(plan: TraceablePlan, catalog: Catalog): TraceablePlanV2 {
  const {dataVersion, scenario, tier, management} = plan;
  const released = defineLazyProperties(
    {dataVersion, scenario, tier, management},
    {
      // In the model, `nodes` counts only the members of a node pool.
      bill: () => plan.bill.map(({ceph: _, ...line}) => ({...line, nodes: countNodesAndInstances(line)})),
      ...("vmManagers" in plan && {vmManagers: () => plan.vmManagers}),
      ...("platform" in plan && {platform: () => plan.platform}),
      totals: () => plan.totals,
      bases: () => plan.bases,
      demand: () => plan.demand,
      limits: () => [...plan.limits, ...checkRegionalVmLimit(plan, catalog)],
      nodeLoads: () => plan.nodeLoads,
      poolLoads: () => plan.poolLoads,
      binding: () => plan.binding,
      needed: () => plan.needed,
      room: () => describeManagementPlaneCapacity(plan),
      targets: () => plan.targets,
      ladder: () => ({...plan.publishedSizes, largestManagementCluster: plan.selectedClusterId}),
      quotas: () => plan.quotas,
      uncheckedQuotas: () => plan.uncheckedQuotas,
      notices: () => listNotices(plan),
      ...("cost" in plan && {cost: () => plan.cost, bought: () => plan.provisioned})
    }
  );
  return released as TraceablePlanV2;
}

/**
 * Reports the VM limit of the busiest regional Prism Central or vCenter. It does not constrain management clusters, so
 * the evaluation omits it, but programs look it up by its ID.
 */
function checkRegionalVmLimit(plan: TraceablePlan, catalog: Catalog): CapacityLimitWithPeakUsage[] {
  const {scenario, vmManagers = [], selectedClusterId} = plan;
  const id = getProviderMetadata(scenario.provider).vmManager?.limit;
  const busiest = greatest(vmManagers, ({demand}) => toNumberFromOneSample(demand));
  if (!id || !busiest || scenario.vmManagerScope !== "region") return [];

  const context = createSizingContext(scenario, catalog);
  const usage = createCapacityLimitUsage(
    id,
    createExactLowLikelyHigh(busiest.demand),
    busiest.capacity,
    "machines",
    context
  );
  const limits = listPeakUsagePerCapacityLimit(
    [{id: selectedClusterId, region: busiest.region, uses: [usage]}],
    context
  );
  return limits.map((limit) => ({...limit, needs: null}));
}
