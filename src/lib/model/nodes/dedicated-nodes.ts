// Decides which tiers of a management cluster get dedicated nodes. Each decision carries its reason and thresholds, so
// that explanations do not repeat the rules.

import {branchOnModelValues} from "../../common/engine/value.js";
import type {
  BomTierEnablementDecision,
  DedicatedNodesSettingDefinition,
  DedicatedNodesThresholdCheckResult
} from "../../inputs/tiers/definition.js";
import {
  type BomComponentRole,
  type BomTierScenarioFieldKey,
  type DedicatedNodesEligibleTierId,
  getBomTier
} from "../../inputs/tiers/registry.js";
import type {ClusterContext} from "../base/context.js";
import type {TraceableManagementClusterDemand} from "../demand/demand.js";
import {isPrometheusInPlatformBenchmark} from "../demand/platform.js";
import {computeTierShareOfOneWorkerNode, type HasDedicatedNodesByTier} from "./node-sizes.js";

/** Whether a BOM tier, such as etcd, gets dedicated nodes, and why. */
export interface DedicatedNodesDecision extends BomTierEnablementDecision {
  /** Returns the load and threshold of each rule for dedicated nodes. The list is empty if the user made the choice. */
  readonly listChecks: () => readonly DedicatedNodesThresholdCheckResult[];
}

/**
 * Decides whether a BOM tier gets dedicated nodes. The user's setting wins. On "auto", the tier gets them once its load
 * reaches the threshold of any of its rules.
 */
export function decideIfTierGetsDedicatedNodes(
  tier: DedicatedNodesEligibleTierId,
  demand: TraceableManagementClusterDemand,
  context: ClusterContext
): DedicatedNodesDecision {
  const {setting, rules, isInMeasuredUsage} = getBomTier(tier)
    .switch as DedicatedNodesSettingDefinition<BomTierScenarioFieldKey>;
  const choice = context.scenario[setting];
  if (choice !== "auto") return {isOn: choice === "own", reason: "chosen", listChecks: () => []};

  const {clusters, machines} = demand;
  const load = {
    clusters,
    machines,
    rule: context.rule,
    estimateWorkerFill: () => computeTierShareOfOneWorkerNode(tier, demand, context)
  };
  const listChecks = () => rules.map((check) => check(load));

  const isExempt = isInMeasuredUsage && isPrometheusInPlatformBenchmark(context);
  const reached = isExempt ? undefined : listChecks().find(hasReachedThreshold);
  return {isOn: reached !== undefined, reason: reached?.reason ?? "shared", listChecks};
}

const isAtLeast = (load: number, threshold: number) => load >= threshold;
const isAtLeastPercent = (fraction: number, percent: number) => fraction >= percent / 100;

function hasReachedThreshold({load, threshold, isPercent}: DedicatedNodesThresholdCheckResult): boolean {
  return branchOnModelValues(isPercent ? isAtLeastPercent : isAtLeast, load, threshold);
}

/** Decides whether each of etcd, observability and the controllers gets dedicated nodes in a management cluster. */
export function decideWhichTiersGetDedicatedNodes(
  demand: TraceableManagementClusterDemand,
  context: ClusterContext
): HasDedicatedNodesByTier {
  const isDedicated = (tier: DedicatedNodesEligibleTierId) =>
    decideIfTierGetsDedicatedNodes(tier, demand, context).isOn;
  return {
    etcd: isDedicated("etcd"),
    observability: isDedicated("observability"),
    controllers: isDedicated("controllers")
  };
}

/** Returns whether each of etcd, observability and the controllers has one of the given node pools to itself. */
export function findDedicatedTiers(pools: readonly {readonly role: BomComponentRole}[]): HasDedicatedNodesByTier {
  const hasPool = (tier: DedicatedNodesEligibleTierId) => pools.some(({role}) => role === tier);
  return {etcd: hasPool("etcd"), observability: hasPool("observability"), controllers: hasPool("controllers")};
}
