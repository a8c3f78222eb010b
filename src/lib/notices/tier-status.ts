// Explains why each BOM tier is on or off in a plan. It reports the decisions of the rules that sized the plan.

import {min} from "d3-array";
import {evaluateAsNumbers, type ModelValuesAsNumbers} from "../common/engine/value.js";
import {formatPercent} from "../common/text/format.js";
import {formatMessage} from "../inputs/catalog/messages.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import type {ScenarioInput} from "../inputs/scenario/fields.js";
import type {DedicatedNodesThresholdCheckResult, GlobalTierEnablementInput} from "../inputs/tiers/definition.js";
import {
  type BomTier,
  type BomTierScenarioFieldKey,
  type DedicatedNodesEligibleTierId,
  type GlobalBomTier,
  getGlobalTierSwitch,
  includesBomTier
} from "../inputs/tiers/registry.js";
import {getSizingMethodTraits} from "../model/base/basis-traits.js";
import {createSizingContext} from "../model/base/context.js";
import {estimateManagementClusterDemand} from "../model/demand/demand.js";
import {decideIfTierGetsDedicatedNodes} from "../model/nodes/dedicated-nodes.js";
import {getAssumedManagementNodeCount} from "../model/nodes/node-groups.js";
import {countManageableClusters} from "../model/plan/capacity.js";
import {findLargestManagementClusterDemand, isProvidedByManagedService, type Plan} from "../model/plan/plan.js";

/** Why a BOM tier is on or off, and how to enable it. */
export interface BomTierStatus {
  /** A sentence that explains why the tier is enabled or disabled. */
  readonly why: string;
  /** The scenario change that enables the tier, or null if it is already enabled or cannot be. */
  readonly input: ScenarioInput | null;
  /**
   * The workload clusters per management cluster at which this BOM tier is enabled automatically, at today's machines
   * per cluster. It is null if the management cluster fills up first, or if load does not decide (the user, the NKP
   * scaling guide or the cloud provider does).
   */
  readonly thresholdClusters: number | null;
}

/**
 * Returns why a BOM tier is on or off in a plan, the load at which it turns on, and the scenario change that enables
 * it.
 */
export function explainBomTierStatus(tier: BomTier, planned: Plan, catalog: Catalog): BomTierStatus {
  if (tier.scope === "global") return explainGlobalTier(tier, planned, catalog);
  if (tier.scope === "region") return createStatus("included", null, catalog);

  switch (tier.switch.kind) {
    case "none":
      return createStatus("always", null, catalog);
    case "dedicated-nodes":
      return explainDedicatedNodes(tier.id as DedicatedNodesEligibleTierId, tier.switch.setting, planned, catalog);
  }
}

function createStatus(reason: string, input: ScenarioInput | null, catalog: Catalog): BomTierStatus {
  return {why: formatMessage(catalog, `tier/${reason}`), input, thresholdClusters: null};
}

/**
 * Collects the facts that decide whether a fleet-wide service such as Thanos is deployed: whether the user requested
 * it, whether there are several management clusters, and whether they form a hierarchy.
 */
export function buildGlobalTierEnablementInput({management}: Plan, isRequested: boolean): GlobalTierEnablementInput {
  return {
    isRequested,
    hasSeveralManagementClusters: management.clusters >= 2,
    isHierarchical: management.layout === "hierarchical"
  };
}

function explainGlobalTier(tier: GlobalBomTier, planned: Plan, catalog: Catalog): BomTierStatus {
  const {setting, decide} = getGlobalTierSwitch(tier);

  // The NKP scaling guide can add or omit a tier regardless of its setting, so the BOM shows whether it was requested.
  const isOn = includesBomTier(planned.bill, tier.id);
  const {reason} = decide(buildGlobalTierEnablementInput(planned, isOn));
  const canEnable = !isOn && decide(buildGlobalTierEnablementInput(planned, true)).isOn;
  return createStatus(reason, canEnable ? {[setting]: true} : null, catalog);
}

function explainDedicatedNodes(
  tier: DedicatedNodesEligibleTierId,
  setting: BomTierScenarioFieldKey,
  planned: Plan,
  catalog: Catalog
): BomTierStatus {
  if (isProvidedByManagedService({role: tier}, planned)) return createStatus("managed", null, catalog);
  if (getSizingMethodTraits(planned.scenario).usesScaleTiers) return createStatus("guide", null, catalog);

  const isOn = includesBomTier(planned.bill, tier);
  const input = isOn ? null : {[setting]: "own"};
  const {reason, checks} = decideAtScale(1, tier, planned, catalog);
  const check = checks.find((candidate) => candidate.reason === reason) ?? checks[0];
  if (!check) return createStatus(reason, input, catalog);

  const clusters = findLargestManagementClusterDemand(planned)?.clusters ?? 0;
  const doubled = decideAtScale(2, tier, planned, catalog).checks;
  const scale = min(checks, (current, index) => findScaleAtThreshold(current, doubled[index] ?? current));

  // A threshold beyond the management cluster's capacity is never reached, because another cluster is added first.
  const scaleWhenFull = Math.max(1, countManageableClusters(planned) / planned.scenario.clusters);
  const isNeverRequired = !isOn && !decideAtScale(scaleWhenFull, tier, planned, catalog).isOn;
  const thresholdClusters = scale === undefined || isNeverRequired ? null : clusters * Math.min(scale, scaleWhenFull);

  const forecast = thresholdClusters !== null && {
    from: Number(thresholdClusters.toPrecision(2)),
    [planned.management.clusters > 1 ? "inEach" : "inOne"]: clusters
  };
  const params = {
    load: check.load,
    share: formatPercent(check.load),
    threshold: check.threshold,
    isWithEtcd: tier === "etcd" || !includesBomTier(planned.bill, "platform"),
    isEtcd: tier === "etcd",
    isNeverRequired,
    ...forecast
  };

  // A cluster that is built to the standard size has the standard cluster's tiers, so `isOn` comes from the BOM.
  return {why: formatMessage(catalog, `tier/${isOn ? check.reason : "shared"}`, params), input, thresholdClusters};
}

type Check = ModelValuesAsNumbers<DedicatedNodesThresholdCheckResult>;

/**
 * Decides whether a BOM tier would get dedicated nodes if the largest management cluster had `scale` times its current
 * workload clusters and machines.
 */
function decideAtScale(
  scale: number,
  tier: DedicatedNodesEligibleTierId,
  planned: Plan,
  catalog: Catalog
): {readonly isOn: boolean; readonly reason: string; readonly checks: readonly Check[]} {
  const {id = "", region = "", clusters = 1, machines = 1} = findLargestManagementClusterDemand(planned) ?? {};
  return evaluateAsNumbers(() => {
    const context = createSizingContext(planned.scenario, catalog);
    const fleetShare = {id, region, clusters: scale * clusters, machines: scale * machines};
    const demand = estimateManagementClusterDemand(
      fleetShare as never,
      getAssumedManagementNodeCount(context),
      context
    );
    const {isOn, reason, listChecks} = decideIfTierGetsDedicatedNodes(tier, demand, context);
    return {isOn, reason, checks: listChecks()};
  });
}

/**
 * Returns the multiple of today's fleet size at which a load reaches its threshold, extrapolating from today's fleet
 * and one twice as large. Returns `undefined` if the load does not grow.
 */
function findScaleAtThreshold({load, threshold, isPercent}: Check, doubled: Check): number | undefined {
  const slope = doubled.load - load;
  return slope > 0 ? 1 + ((isPercent ? threshold / 100 : threshold) - load) / slope : undefined;
}
