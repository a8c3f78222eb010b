// Offers the optional components of a plan: BOM tiers, a canary and a managed metrics service.

import {formatMessage} from "../../../inputs/catalog/messages.js";
import {priceBookLabels} from "../../../inputs/catalog/price-books.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../inputs/scenario/fields.js";
import {replan} from "../../../model/plan/bom-plan.js";
import {plan} from "../../../model/plan/plan.js";
import {type DisabledOptionalBomTier, describeHardwareChange, diffHardware} from "../../../notices/tiers.js";
import {buildBom, getBomTierName} from "../../bom/bom.js";
import {getBomTierToggleState, switchableBomTierIds} from "../../bom/switches.js";
import {forecastGrowth, type GrowthForecast} from "../../growth/forecast.js";
import {type Offer, priceOffer} from "./offer.js";

export interface TierOffer extends Offer {
  readonly turnsOn: boolean;
}

/** Prices each switch of a BOM tier that can be flipped. An offer has the ID of its tier. */
export function offerBomTiers(input: ScenarioInput, catalog: Catalog, today: string): TierOffer[] {
  const {bomPlan, plan: planned} = forecastGrowth(input, catalog, today);
  if (!planned.cost) return [];
  const bom = buildBom(planned);

  return switchableBomTierIds.flatMap((id) => {
    const {isOn, changes, lockedBecause} = getBomTierToggleState(id, bomPlan, bom);
    if (lockedBecause) return [];

    const offer = {...priceOffer(input, changes, catalog, today), id, label: getBomTierName(id), turnsOn: !isOn};
    if (isOn || offer.changesCost) return offer;

    // A tier that costs nothing still uses hardware.
    const added = diffHardware(planned, replan(bomPlan, changes, catalog).ordered);
    const hardware = describeHardwareChange({...added, nodes: 0}, catalog);
    return {...offer, note: formatMessage(catalog, "added-using", {hardware})};
  });
}

/** Returns the price of a tier's switch for a report. The metrics bucket is part of the price of Thanos. */
export function priceTier(
  {id, input}: DisabledOptionalBomTier,
  {growth, catalog}: GrowthForecast
): Pick<Offer, "price" | "amortizedChange"> {
  return id === "object-storage"
    ? {price: formatMessage(catalog, "added-with", {tier: getBomTierName("thanos")}), amortizedChange: 0}
    : priceOffer(growth.scenario, input, catalog, growth.today);
}

/**
 * Offers a canary, which is a small management cluster that is upgraded first. Returns `undefined` if the plan already
 * has a canary, the plan has no prices, or the user has chosen an upgrade order.
 */
export function offerCanary(input: ScenarioInput, catalog: Catalog, today: string): Offer | undefined {
  const {cost, management, scenario} = plan(input, catalog);
  if (!cost || management.canary !== undefined || scenario.upgradeFirst !== "auto") return undefined;

  const offer = priceOffer(input, {upgradeFirst: "canary"}, catalog, today);
  return {...offer, label: formatMessage(catalog, "canary-offer", {price: offer.price})};
}

/**
 * Offers to move the workload clusters' metrics from Thanos to the cloud's managed service, or back. Returns
 * `undefined` if the scenario collects no such metrics or the cloud has no managed service.
 */
export function offerOtherMetricsStore(input: ScenarioInput, catalog: Catalog, today: string): Offer | undefined {
  const {centraliseMetrics, managedMetrics, priceBook} = plan(input, catalog).scenario;
  const hasManagedService = catalog.prices?.services.some(({item}) => item === "metrics/samples");
  if (!hasManagedService || !(centraliseMetrics || managedMetrics)) return undefined;

  const changes = {managedMetrics: !managedMetrics, centraliseMetrics: managedMetrics};
  const offer = priceOffer(input, changes, catalog, today);
  const params = {price: offer.price, book: priceBookLabels[priceBook]};
  return {...offer, label: formatMessage(catalog, `metrics-offer/${managedMetrics ? "own" : "managed"}`, params)};
}
