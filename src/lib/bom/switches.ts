/** Describes the on/off switch of each optional BOM tier. */

import {isRunByCloud, type Plan} from "../plan/plan.js";
import type {ScenarioInput} from "../scenario/fields.js";
import {getSizingBasisTraits} from "../sizing/base/basis-traits.js";
import {dedicatedTierFields} from "../sizing/nodes/node-sizes.js";
import type {Bom} from "./bom.js";

export const optionalTierIds = ["etcd", "observability", "controllers", "fleet", "thanos"] as const;
export type OptionalTierId = (typeof optionalTierIds)[number];

export interface TierSwitch {
  readonly isOn: boolean;
  /** The settings that flip the switch. */
  readonly changes: ScenarioInput;
  /** Why the switch cannot be flipped; "" if it can. */
  readonly lockedBecause: string;
}

export function describeSwitch(tier: OptionalTierId, plan: Plan, {lines}: Bom): TierSwitch {
  const {scenario, management} = plan;
  const isOn = lines.some((line) => line.tier === tier);
  const lockedByGuide = getSizingBasisTraits(scenario).usesScaleTiers ? "Set by the guide" : "";

  if (tier === "thanos") {
    const isInGuideDesign = plan.tier.id === "xl" || plan.tier.id === "extreme";
    const isFromGuide = isOn && (!scenario.centraliseMetrics || isInGuideDesign);
    return {
      isOn,
      changes: {centraliseMetrics: !isOn},
      lockedBecause: isFromGuide || scenario.basis === "guide" ? lockedByGuide : ""
    };
  }

  if (tier === "fleet") {
    const lockedBecause =
      (!isOn && management.clusters < 2 && "Needs two or more management clusters") ||
      (isOn && management.layout === "hierarchical" && "Part of the hierarchical layout") ||
      lockedByGuide;
    return {isOn, changes: {fleetController: !isOn}, lockedBecause};
  }

  const lockedBecause = isRunByCloud({role: tier}, plan) ? "Managed by the cloud provider" : lockedByGuide;
  return {isOn, changes: {[dedicatedTierFields[tier]]: isOn ? "shared" : "own"}, lockedBecause};
}
