// Decides which tiers of a management cluster get dedicated nodes. Each decision carries its reason and thresholds, so
// that explanations do not repeat the rules.

import {branchOn} from "../../engine/value.js";
import type {DedicatedNodesSwitch, ThresholdCheck, TierDecision} from "../../tiers/definition.js";
import {type DedicatedTierId, getTier, type TierSettingKey} from "../../tiers/registry.js";
import type {SizingContext} from "../base/context.js";
import type {DemandValues} from "../demand/demand.js";
import {resolvePlatform} from "../demand/platform.js";
import {type DedicatedTierSelection, workerFillRatio} from "./node-sizes.js";

/** Whether a tier gets dedicated nodes, and why. */
export interface DedicatedNodesDecision extends TierDecision {
  /** Returns the load and threshold of each rule. The list is empty if the scenario chose the placement. */
  readonly listChecks: () => readonly ThresholdCheck[];
}

/** Decides whether a tier gets dedicated nodes: as the scenario chooses, or else once a rule reaches its threshold. */
export function decideDedicatedNodes(
  tier: DedicatedTierId,
  demand: DemandValues,
  context: SizingContext
): DedicatedNodesDecision {
  const {setting, rules, isInMeasuredUsage} = getTier(tier).switch as DedicatedNodesSwitch<TierSettingKey>;
  const choice = context.scenario[setting];
  if (choice !== "auto") return {isOn: choice === "own", reason: "chosen", listChecks: () => []};

  const {clusters, machines} = demand;
  const load = {
    clusters,
    machines,
    rule: context.rule,
    estimateWorkerFill: () => workerFillRatio(tier, demand, context)
  };
  const listChecks = () => rules.map((check) => check(load));

  const isExempt = isInMeasuredUsage && resolvePlatform(context).row.sizedBy === "use";
  const reached = isExempt ? undefined : listChecks().find(hasReachedThreshold);
  return {isOn: reached !== undefined, reason: reached?.reason ?? "shared", listChecks};
}

const isAtLeast = (load: number, threshold: number) => load >= threshold;
const isAtLeastPercent = (fraction: number, percent: number) => fraction >= percent / 100;

function hasReachedThreshold({load, threshold, isPercent}: ThresholdCheck): boolean {
  return branchOn(isPercent ? isAtLeastPercent : isAtLeast, load, threshold);
}

/** Returns which tiers of a management cluster get dedicated nodes. */
export function selectDedicatedTiers(demand: DemandValues, context: SizingContext): DedicatedTierSelection {
  const isDedicated = (tier: DedicatedTierId) => decideDedicatedNodes(tier, demand, context).isOn;
  return {
    etcd: isDedicated("etcd"),
    observability: isDedicated("observability"),
    controllers: isDedicated("controllers")
  };
}
