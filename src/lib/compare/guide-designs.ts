// Sizes one scenario with both sizing methods, and pairs the tiers of the two BOMs.

import {type Bom, buildBom, type TierId} from "../bom/bom.js";
import {type BomGroup, type BomTotals, groupBom, sumBomLines} from "../bom/groups.js";
import type {Catalog} from "../catalog/tables.js";
import {billTierGroups} from "../catalog/vocabulary.js";
import {type Plan, plan} from "../plan/plan.js";
import type {ScenarioInput} from "../scenario/fields.js";
import {getDisplayCurrency} from "../text/currency.js";

export const sizingMethods = ["guide", "calculated"] as const;
export type SizingMethod = (typeof sizingMethods)[number];
/** A pair of values, one for the guide's design and one for the calculated sizing. */
export type BySizingMethod<Value> = Readonly<Record<SizingMethod, Value>>;

/** The plan, BOM and totals that one sizing method produces. */
export interface SizedDesign {
  readonly plan: Plan;
  readonly bom: Bom;
  readonly totals: BomTotals;
}

/** One BOM tier, or one cost that belongs to no tier. A side is `undefined` if that design does not have it. */
export interface TierPair extends BySizingMethod<BomGroup | undefined> {
  readonly name: string;
  readonly tier: TierId | undefined;
}

/** Plans a scenario once by the guide and once by calculated sizing. */
export function buildGuideAndCalculatedDesigns(input: ScenarioInput, catalog: Catalog): BySizingMethod<SizedDesign> {
  return {
    guide: buildDesign({...input, basis: "guide"}, catalog),
    calculated: buildDesign({...input, basis: "demand"}, catalog)
  };
}

function buildDesign(input: ScenarioInput, catalog: Catalog): SizedDesign {
  const planned = plan(input, catalog);
  const bom = buildBom(planned, {currency: getDisplayCurrency(input)});
  return {plan: planned, bom, totals: sumBomLines(bom.lines)};
}

/** Matches the BOM tiers of the guide's design with those of the calculated sizing, in BOM order. */
export function pairTiers(designs: BySizingMethod<SizedDesign>): TierPair[] {
  const guideGroups = groupBom(designs.guide.bom, "tier");
  const calculatedGroups = groupBom(designs.calculated.bom, "tier");
  const keys = new Set([
    ...billTierGroups.map(({id}) => id),
    ...[...guideGroups, ...calculatedGroups].map(({key}) => key)
  ]);

  return [...keys].flatMap((key) => {
    const guide = guideGroups.find((group) => group.key === key);
    const calculated = calculatedGroups.find((group) => group.key === key);
    const either = guide ?? calculated;
    return either ? {name: either.name, tier: either.tier, guide, calculated} : [];
  });
}
