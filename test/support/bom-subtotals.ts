// Lists a plan's BOM subtotals, so that tests can compare them with the plan's totals.

import {bomTiers} from "../../src/lib/inputs/tiers/registry.js";
import type {Plan} from "../../src/lib/model/plan/plan.js";
import {type BomSubtotal, sumBomForComponentRole, sumBomForTier} from "../../src/lib/model/plan/roll-up.js";

/** Returns the subtotal of every BOM tier. Disabled tiers have zero totals. */
export function sumBomByTier(plan: Plan): BomSubtotal[] {
  return bomTiers.map((tier) => sumBomForTier(plan, tier));
}

/** Returns the subtotal of every role in the BOM, such as "etcd" or "thanos-query". */
export function sumBomByComponentRole(plan: Plan): BomSubtotal[] {
  const roles = new Set(plan.bill.map(({role}) => role));
  return [...roles].flatMap((role) => sumBomForComponentRole(plan, role) ?? []);
}
