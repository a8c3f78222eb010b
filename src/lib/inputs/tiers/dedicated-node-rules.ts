// Defines the rules for moving to dedicated nodes that several tiers share.

import type {DedicatedNodesThresholdCheckInput, DedicatedNodesThresholdCheckResult} from "./definition.js";

/**
 * Returns the fraction of a default-size worker node that a BOM tier would use, and the percentage at which the tier
 * moves to dedicated nodes.
 */
export function checkWorkerUtilizationThreshold({
  estimateWorkerFill,
  rule
}: DedicatedNodesThresholdCheckInput): DedicatedNodesThresholdCheckResult {
  return {reason: "separate", load: estimateWorkerFill(), threshold: rule("own-nodes-from"), isPercent: true};
}
