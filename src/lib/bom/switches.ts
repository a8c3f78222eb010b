// Describes the on/off switch of each optional BOM tier.

import {isRunByCloud, type Plan} from "../plan/plan.js";
import {buildTierRequest} from "../plan/tier-status.js";
import type {ScenarioInput} from "../scenario/fields.js";
import {getSizingBasisTraits} from "../sizing/base/basis-traits.js";
import {isAboveLargeTier} from "../sizing/base/guide.js";
import {bomTiers, getTier, listTierRoles, type TierId} from "../tiers/registry.js";
import type {Bom} from "./bom.js";

/** The IDs of the BOM tiers that the user can turn on or off directly. */
export const optionalTierIds: readonly TierId[] = bomTiers.filter((tier) => "setting" in tier.switch).map(({id}) => id);

/** The state of a BOM tier's on/off switch in the architecture diagram. */
export interface TierSwitch {
  readonly isOn: boolean;
  /** The scenario changes that flip the switch. */
  readonly changes: ScenarioInput;
  /** The reason why the switch cannot be flipped, or "" if it can. */
  readonly lockedBecause: string;
}

/**
 * Returns whether a BOM tier is on, the scenario changes that toggle it, and the reason if the user cannot toggle it.
 */
export function describeTierSwitch(id: TierId, plan: Plan, {lines}: Bom): TierSwitch {
  const {scenario} = plan;
  const tier = getTier(id);
  const isOn = lines.some((line) => line.tier === id);
  const guideLock = getSizingBasisTraits(scenario).usesScaleTiers ? "Set by the guide" : "";

  switch (tier.switch.kind) {
    case "none":
      return {isOn, changes: {}, lockedBecause: "Not optional"};
    case "follows":
      return {isOn, changes: {}, lockedBecause: `Needed only if you enable ${tier.switch.tier.name}`};
    case "dedicated-nodes": {
      const isManaged = listTierRoles(tier).some((role) => isRunByCloud({role}, plan));
      const lockedBecause = isManaged ? "Managed by the cloud provider" : guideLock;
      return {isOn, changes: {[tier.switch.setting]: isOn ? "shared" : "own"}, lockedBecause};
    }
    case "setting": {
      const {setting, describeLock} = tier.switch;
      const state = {
        ...buildTierRequest(plan, scenario[setting] === true),
        isOn,
        basis: scenario.basis,
        isAboveLargeScaleTier: isAboveLargeTier(plan.tier.id),
        guideLock
      };
      return {isOn, changes: {[setting]: !isOn}, lockedBecause: describeLock?.(state) ?? ""};
    }
  }
}
