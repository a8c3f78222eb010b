// Decides which tiers of a management cluster get dedicated nodes. Each decision carries its reason and thresholds, so
// that explanations do not repeat the rules.

import {productFormula} from "../../common/engine/common-formulas.js";
import {formula} from "../../common/engine/formula.js";
import type {ModelValue} from "../../common/engine/value.js";
import {branchOnModelValues, figure, toLowLikelyHigh} from "../../common/engine/value.js";
import {getBomRoleDisplayName} from "../../inputs/catalog/vocabulary.js";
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
import type {CpuAndMemory} from "../base/resources.js";
import {applyFormulaToCpuAndMemory} from "../base/resources.js";
import type {TraceableManagementClusterDemand} from "../demand/demand.js";
import {getPlatformWithEnabledComponents, isPrometheusInPlatformBenchmark} from "../demand/platform.js";
import {getKubeletReservation} from "./kubelet-reservation.js";
import {computeWorkerAllocatable} from "./margins.js";
import {estimateMonitoringRequests} from "./monitoring-pods.js";
import {getEtcdMemberCount, type HasDedicatedNodesByTier} from "./node-sizes.js";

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

interface TierLoad extends CpuAndMemory {
  /** The number of nodes that the load is divided across. If it is omitted, the load is not divided. */
  readonly nodes?: ModelValue;
}

/** Returns the likely estimate of the CPU and memory that a BOM tier requests in one management cluster. */
function estimateTierLoad(
  tier: DedicatedNodesEligibleTierId,
  demand: TraceableManagementClusterDemand,
  context: ClusterContext
): TierLoad {
  switch (tier) {
    case "controllers":
      return {
        vcpu: demand.controllerCores.likely,
        memoryGiB: demand.controllerMemoryGiB.likely,
        nodes: context.rule("controller-nodes")
      };
    case "etcd": {
      const members = getEtcdMemberCount(context);
      return {
        vcpu: figure("Total etcd CPU", "cores", productFormula, members, context.rule("etcd-request")),
        memoryGiB: figure("Total etcd memory", "GiB", productFormula, members, demand.etcdMemoryGiB.likely)
      };
    }
    case "observability": {
      const requests = estimateMonitoringRequests(getPlatformWithEnabledComponents(context), demand, context);
      return {
        vcpu: toLowLikelyHigh(requests.vcpu).likely,
        memoryGiB: toLowLikelyHigh(requests.memoryGiB).likely,
        nodes: context.rule("prometheus-replicas")
      };
    }
  }
}

/**
 * Returns the fraction of one worker node's CPU or memory, whichever is higher, that etcd, Prometheus or the
 * controllers (`tier`) would use. It decides when the tier moves to dedicated nodes.
 */
function computeTierShareOfOneWorkerNode(
  tier: DedicatedNodesEligibleTierId,
  demand: TraceableManagementClusterDemand,
  context: ClusterContext
): ModelValue {
  // The load of the controllers and of Prometheus is divided by their node count, so that their dedicated nodes free
  // about as many workers as they add. etcd's load is deliberately not divided: the result is the total of all members,
  // despite the label's "per node". Three members therefore move out when each fills about a third of the
  // `own-nodes-from` threshold. No reason is recorded, but the argument for dividing does not apply to etcd, which
  // leaves the control plane and frees no workers.
  const platform = getPlatformWithEnabledComponents(context);

  // Without a platform, Prometheus is almost alone on its workers and they grow with it,
  // so it is compared with the largest metrics node instead of the standard worker.
  const growsWithWorkers = tier === "observability" && platform.row.sizedBy === "demand";
  const capacity = growsWithWorkers ? allocatableOnMetricsNode(context) : computeWorkerAllocatable(context);
  const load = estimateTierLoad(tier, demand, context);

  const terms = [load.vcpu, capacity.vcpu, load.memoryGiB, capacity.memoryGiB];
  if (load.nodes !== undefined) terms.push(load.nodes);
  return figure(
    `${getBomRoleDisplayName(tier)}: load per node relative to a standard worker`,
    "ratio",
    fillRatioFormula,
    ...terms
  );
}

const fillRatioFormula = formula("max({cores} / {usable cores}, {memory} / {usable memory})[ / {nodes}]");

function allocatableOnMetricsNode(context: ClusterContext): CpuAndMemory {
  const maxSize = {vcpu: context.rule("metrics-node-vcpu"), memoryGiB: context.rule("node-memory-cap")};
  return applyFormulaToCpuAndMemory<ModelValue>(
    "Capacity of the largest Prometheus node",
    formula("{node size} − {per-node overhead}"),
    getKubeletReservation(context).deductFrom(maxSize),
    getPlatformWithEnabledComponents(context).perNode
  );
}
