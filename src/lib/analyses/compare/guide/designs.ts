// Sizes one scenario by the NKP scaling guide and by calculated load, and pairs the tiers of the two BOMs.

import {getDisplayCurrency} from "../../../common/text/currency.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {bomTiersWithRoleIds} from "../../../inputs/catalog/vocabulary.js";
import {listRunningPools} from "../../../inputs/scenario/approval.js";
import {resetHardware} from "../../../inputs/scenario/chosen-hardware.js";
import type {FieldKey, ScenarioInput} from "../../../inputs/scenario/fields.js";
import {completeScenario} from "../../../inputs/scenario/scenario.js";
import {planBom} from "../../../model/plan/bom-plan.js";
import {type Plan, plan} from "../../../model/plan/plan.js";
import {type Bom, type BomTierId, buildBom} from "../../bom/bom.js";
import {type BomGroup, type BomTotals, groupBom, sumBomLines} from "../../bom/groups.js";
import {fleetKeys} from "../sheet/cells.js";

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

export interface GuideDesigns extends BySizingMethod<SizingMethodPlanAndBom> {
  /** The plan on screen without the user's lines, if they chose, approved or run its hardware. */
  readonly yours: SizingMethodPlanAndBom | undefined;
}

/** The guide sizes a fleet by its scale tier alone. The other settings here say where it runs, and at which prices. */
const guideKeys: readonly FieldKey[] = [
  ...fleetKeys,
  ...(`provider platform edition regionProviders regionLocations workersIn managedControlPlane vmManagerScope priceBook hosts
    ownHosts commitment discountPercent ownBook prices licences currency`.split(/\s+/) as FieldKey[])
];

/** Returns the scenario of the guide's design, which no choice, override or line of the user's changes. */
export const toGuideInput = (input: ScenarioInput): ScenarioInput => ({
  ...Object.fromEntries(guideKeys.flatMap((key) => (key in input ? [[key, input[key]]] : []))),
  environments: [],
  basis: "guide"
});

const omit = (input: ScenarioInput, keys: readonly string[]): ScenarioInput =>
  Object.fromEntries(Object.entries(input).filter(([key]) => !keys.includes(key)));

/** The guide has nothing to compare the user's own lines with. */
export const omitLines = (input: ScenarioInput): ScenarioInput => omit(input, ["lines", "values", "ownCosts"]);

/** Returns the scenario with calculated sizes, whatever hardware the user chose, approved or runs. */
export function toCalculatedInput(input: ScenarioInput, catalog: Catalog): ScenarioInput {
  const chosen = Object.keys(resetHardware(completeScenario(input, catalog)));
  return {...omit(omitLines(input), [...chosen, "approved", "owned", "ownNodes", "runningTiers"]), basis: "demand"};
}

export function hasOwnNodes(input: ScenarioInput, catalog: Catalog): boolean {
  const {pools, lockHardware, approved, ownNodes} = completeScenario(input, catalog);
  return pools.length > 0 || lockHardware || approved !== null || listRunningPools(ownNodes).length > 0;
}

/** Plans today's fleet by the NKP scaling guide, by its calculated load, and with the user's own nodes. */
export function planGuideDesigns(input: ScenarioInput, catalog: Catalog): GuideDesigns {
  return {
    guide: buildPlanAndBom(toGuideInput(input), catalog),
    calculated: buildPlanAndBom(toCalculatedInput(input, catalog), catalog),
    yours: hasOwnNodes(input, catalog) ? toDesign(planBom(omitLines(input), catalog).ordered) : undefined
  };
}

export const buildPlanAndBom = (input: ScenarioInput, catalog: Catalog): SizingMethodPlanAndBom =>
  toDesign(plan({...input, sizedFor: "today"}, catalog));

function toDesign(planned: Plan): SizingMethodPlanAndBom {
  const bom = buildBom(planned, {currency: getDisplayCurrency(planned.scenario)});
  return {plan: planned, bom, totals: sumBomLines(bom.lines)};
}

/**
 * Pairs each BOM tier of the NKP scaling guide's design with the same BOM tier of the calculated design, in BOM order.
 */
export function pairGuideAndCalculatedBomTiers(designs: GuideDesigns): GuideVsCalculatedBomTier[] {
  const guideGroups = groupBom(designs.guide.bom, "tier");
  const calculatedGroups = groupBom(designs.calculated.bom, "tier");
  const ownGroups = designs.yours ? groupBom(designs.yours.bom, "tier") : [];
  const keys = new Set([
    ...bomTiersWithRoleIds.map(({id}) => id),
    ...[...guideGroups, ...calculatedGroups, ...ownGroups].map(({key}) => key)
  ]);

  return [...keys].flatMap((key) => {
    const guide = guideGroups.find((group) => group.key === key);
    const calculated = calculatedGroups.find((group) => group.key === key);
    const either = guide ?? calculated ?? ownGroups.find((group) => group.key === key);
    return either ? {name: either.name, tier: either.tier, guide, calculated} : [];
  });
}
