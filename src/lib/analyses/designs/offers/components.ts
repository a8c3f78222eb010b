// Offers the optional components of a plan: BOM tiers, a canary management cluster and a managed metrics service.

import {formatMessage} from "../../../inputs/catalog/messages.js";
import {priceBookLabels} from "../../../inputs/catalog/price-books.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../inputs/scenario/fields.js";
import {plan} from "../../../model/plan/plan.js";
import {describeHardwareChange, describeTierCostIfFreeOrCheaper} from "../../../notices/tier-quote.js";
import {diffPlans} from "../../../notices/tiers.js";
import {buildBom} from "../../bom/bom.js";
import {getBomTierToggleState, switchableBomTierIds} from "../../bom/switches.js";
import type {BomTierOffer} from "../../offers/price-change.js";
import {applyChanges, assessDesign} from "../assessment/assess.js";
import {priceOffer} from "./offer.js";

/** A change of settings, with a text that includes its price. */
export interface ComponentOffer {
  readonly changes: ScenarioInput;
  readonly text: string;
}

/** Forecasts the scenario with each BOM tier that is off and can be turned on. The keys are BOM tier IDs. */
export function offerBomTiers(input: ScenarioInput, catalog: Catalog, today: string): Record<string, BomTierOffer> {
  const planned = plan(input, catalog);
  if (!planned.cost) return {};

  const bom = buildBom(planned);
  const entries = switchableBomTierIds.flatMap((id) => {
    const {isOn, changes, lockedBecause} = getBomTierToggleState(id, planned, bom);
    if (isOn || lockedBecause) return [];

    const {upfront, monthly, tco, months} = assessDesign(applyChanges(input, changes), catalog, today);
    const added = diffPlans(planned, plan({...input, ...changes}, catalog));
    const textIfFree = formatMessage(catalog, "added-using", {
      outcome: describeTierCostIfFreeOrCheaper(0, planned, catalog),
      hardware: describeHardwareChange({...added, nodes: 0}, catalog)
    });
    return [[id, {changes, cost: {upfront, monthly, tco, months}, textIfFree}]];
  });
  return Object.fromEntries(entries);
}

/**
 * Offers a canary, which is a small management cluster that is upgraded first. Returns `undefined` if the plan already
 * has a canary, the plan has no prices, or the user has chosen an upgrade order.
 */
export function offerCanary(input: ScenarioInput, catalog: Catalog, today: string): ComponentOffer | undefined {
  const {cost, management, scenario} = plan(input, catalog);
  if (!cost || management.canary !== undefined || scenario.upgradeFirst !== "auto") return undefined;

  const {changes, price} = priceOffer(input, {upgradeFirst: "canary"}, catalog, today);
  return {changes, text: formatMessage(catalog, "canary-offer", {price})};
}

/**
 * Offers to move the workload clusters' metrics from Thanos to the cloud's managed service, or back. Returns
 * `undefined` if the scenario collects no such metrics or the cloud has no managed service.
 */
export function offerOtherMetricsStore(
  input: ScenarioInput,
  catalog: Catalog,
  today: string
): ComponentOffer | undefined {
  const {centraliseMetrics, managedMetrics, priceBook} = plan(input, catalog).scenario;
  const hasManagedService = catalog.prices?.services.some(({item}) => item === "metrics/samples");
  if (!hasManagedService || !(centraliseMetrics || managedMetrics)) return undefined;

  const changes = {managedMetrics: !managedMetrics, centraliseMetrics: managedMetrics};
  const params = {price: priceOffer(input, changes, catalog, today).priceWithTco, book: priceBookLabels[priceBook]};
  return {changes, text: formatMessage(catalog, `metrics-offer/${managedMetrics ? "own" : "managed"}`, params)};
}
