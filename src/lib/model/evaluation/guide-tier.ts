// Decides when hardware from the NKP scaling guide stays as it is. The guide's sizes rise with every workload cluster,
// but each scale tier already leaves room for growth, so a first order is kept for as long as it carries its load.

import type {Scenario} from "../../inputs/scenario/fields.js";
import type {NodePool} from "../design/design.js";

/** Returns whether the guide's hardware counts as chosen hardware. */
export function keepsGuideHardware({basis, sizedFor}: Pick<Scenario, "basis" | "sizedFor">): boolean {
  return basis === "guide" && sizedFor === "first-order";
}

/** Returns whether a pool of the global tier stays as it is for as long as the guide's tier lists it. */
export function isKeptService(pool: NodePool, scenario: Scenario): boolean {
  return keepsGuideHardware(scenario) && pool.basis === "guide" && !pool.choice;
}
