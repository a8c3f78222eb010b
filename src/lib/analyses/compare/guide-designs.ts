// Sizes one scenario by the NKP scaling guide and by calculated load, and pairs the tiers of the two BOMs.

import {getDisplayCurrency} from "../../common/text/currency.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {bomTiersWithRoleIds} from "../../inputs/catalog/vocabulary.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {type Plan, plan} from "../../model/plan/plan.js";
import {type Bom, type BomTierId, buildBom} from "../bom/bom.js";
import {type BomGroup, type BomTotals, groupBom, sumBomLines} from "../bom/groups.js";

export const sizingMethods = ["guide", "calculated"] as const;
export type SizingMethod = (typeof sizingMethods)[number];
/** One value per sizing method: the NKP scaling guide and Headroom's calculation. */
export type BySizingMethod<Value> = Readonly<Record<SizingMethod, Value>>;

/** The plan, BOM and totals that one sizing method produces. */
export interface SizingMethodPlanAndBom {
  readonly plan: Plan;
  readonly bom: Bom;
  readonly totals: BomTotals;
}

/**
 * One BOM tier (such as Control plane) or fleet-wide cost, as sized by the NKP scaling guide and by Headroom's
 * calculation. `guide` or `calculated` is `undefined` if that method's BOM lacks it.
 */
export interface GuideVsCalculatedBomTier extends BySizingMethod<BomGroup | undefined> {
  readonly name: string;
  readonly tier: BomTierId | undefined;
}

/** Plans a scenario twice: sized by the NKP scaling guide, and sized by calculated load. */
export function planWithBothSizingMethods(
  input: ScenarioInput,
  catalog: Catalog
): BySizingMethod<SizingMethodPlanAndBom> {
  return {
    guide: buildPlanAndBom({...input, basis: "guide"}, catalog),
    calculated: buildPlanAndBom({...input, basis: "demand"}, catalog)
  };
}

export function buildPlanAndBom(input: ScenarioInput, catalog: Catalog): SizingMethodPlanAndBom {
  const planned = plan({...input, sizedFor: "today"}, catalog);
  const bom = buildBom(planned, {currency: getDisplayCurrency(input)});
  return {plan: planned, bom, totals: sumBomLines(bom.lines)};
}

/**
 * Pairs each BOM tier of the NKP scaling guide's design with the same BOM tier of the calculated design, in BOM order.
 */
export function pairGuideAndCalculatedBomTiers(
  designs: BySizingMethod<SizingMethodPlanAndBom>
): GuideVsCalculatedBomTier[] {
  const guideGroups = groupBom(designs.guide.bom, "tier");
  const calculatedGroups = groupBom(designs.calculated.bom, "tier");
  const keys = new Set([
    ...bomTiersWithRoleIds.map(({id}) => id),
    ...[...guideGroups, ...calculatedGroups].map(({key}) => key)
  ]);

  return [...keys].flatMap((key) => {
    const guide = guideGroups.find((group) => group.key === key);
    const calculated = calculatedGroups.find((group) => group.key === key);
    const either = guide ?? calculated;
    return either ? {name: either.name, tier: either.tier, guide, calculated} : [];
  });
}
