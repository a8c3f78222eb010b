// Describes the on/off switch of each optional BOM tier.

import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {type BomTierId, bomTiers, getBomTier, listBomTierRoles} from "../../inputs/tiers/registry.js";
import {getSizingMethodTraits} from "../../model/base/basis-traits.js";
import {isXlOrExtremeScaleTier} from "../../model/base/guide.js";
import {hasOwnedPools} from "../../model/plan/existing-design.js";
import {isProvidedByManagedService, type Plan} from "../../model/plan/plan.js";
import {buildGlobalTierEnablementInput} from "../../notices/tier-status.js";
import type {Bom} from "./bom.js";

/** The IDs of the BOM tiers (groups of related BOM lines) that have an on/off switch in the architecture diagram. */
export const switchableBomTierIds: readonly BomTierId[] = bomTiers
  .filter((tier) => "setting" in tier.switch)
  .map(({id}) => id);

/** The state of a BOM tier's on/off switch in the architecture diagram. */
export interface BomTierToggleState {
  readonly isOn: boolean;
  /** The scenario changes that flip the switch. */
  readonly changes: ScenarioInput;
  /** The reason why the switch cannot be flipped, or "" if it can. */
  readonly lockedBecause: string;
}

/**
 * Returns whether a BOM tier is on, the scenario changes that toggle it, and the reason if the user cannot toggle it.
 */
export function getBomTierToggleState(id: BomTierId, plan: Plan, {lines}: Bom): BomTierToggleState {
  const {scenario} = plan;
  const tier = getBomTier(id);
  const isOn = lines.some((line) => line.tier === id);
  const guideLock = getSizingMethodTraits(scenario).usesScaleTiers ? "Set by the guide" : "";

  switch (tier.switch.kind) {
    case "none":
      return {isOn, changes: {}, lockedBecause: "Not optional"};
    case "follows":
      return {isOn, changes: {}, lockedBecause: `Needed only if you enable ${tier.switch.tier.name}`};
    case "dedicated-nodes": {
      const isManaged = listBomTierRoles(tier).some((role) => isProvidedByManagedService({role}, plan));
      const isOwned = id !== "etcd" && hasOwnedPools(plan) && plan.management.clusters === 1;
      const lockedBecause = isManaged ? "Managed by the cloud provider" : isOwned ? "Runs on your workers" : guideLock;
      return {isOn, changes: {[tier.switch.setting]: isOn ? "shared" : "own"}, lockedBecause};
    }
    case "setting": {
      const {setting, describeLock} = tier.switch;
      const state = {
        ...buildGlobalTierEnablementInput(plan, scenario[setting] === true),
        isOn,
        basis: scenario.basis,
        isAboveLargeScaleTier: isXlOrExtremeScaleTier(plan.tier.id),
        guideLock
      };
      return {isOn, changes: {[setting]: !isOn}, lockedBecause: describeLock?.(state) ?? ""};
    }
  }
}
