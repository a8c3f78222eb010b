// Defines the rules for moving to dedicated nodes that several tiers share.

import type {DedicatedNodesContext, ThresholdCheck} from "./definition.js";

/** Gives a tier dedicated nodes once it nearly fills a standard worker. */
export function checkWorkerFill({estimateWorkerFill, rule}: DedicatedNodesContext): ThresholdCheck {
  return {reason: "separate", load: estimateWorkerFill(), threshold: rule("own-nodes-from"), isPercent: true};
}
