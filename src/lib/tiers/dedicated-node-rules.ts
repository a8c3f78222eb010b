// Defines the rules for moving to dedicated nodes that several tiers share.

import type {DedicatedNodesRuleInput, LoadAndThreshold} from "./definition.js";

/** The rule that gives a BOM tier dedicated nodes once its load would nearly fill a default-size worker node. */
export function checkWorkerNodeUtilization({estimateWorkerFill, rule}: DedicatedNodesRuleInput): LoadAndThreshold {
  return {reason: "separate", load: estimateWorkerFill(), threshold: rule("own-nodes-from"), isPercent: true};
}
