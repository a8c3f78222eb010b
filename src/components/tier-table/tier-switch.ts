// Builds the switch of an optional tier, and says what flipping it would cost or save.

import {type Bom, type BomTierId, getBomTierName} from "../../lib/analyses/bom/bom.js";
import {holdsReceive} from "../../lib/analyses/bom/metrics-notes.js";
import {getBomTierToggleState, switchableBomTierIds} from "../../lib/analyses/bom/switches.js";
import type {TierOffer} from "../../lib/analyses/designs/offers/components.js";
import {formatShortAmount} from "../../lib/common/text/currency.js";
import {lowerFirst, upperFirst} from "../../lib/common/text/format.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {includesBomTier} from "../../lib/inputs/tiers/registry.js";
import {planBom} from "../../lib/model/plan/bom-plan.js";
import {createButton, dimElementWhenStale, type ElementChild, el} from "../dom.js";
import {changeScenario} from "../page-scenario.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";

export type TierOffers = BackgroundCalculationResult<readonly TierOffer[]> | undefined;

/** Returns a tier's switch, or a dot in its color if it has none. */
export function renderTierSwitch(tier: BomTierId, live: PlanRenderContext, bom: Bom): HTMLElement {
  if (!switchableBomTierIds.includes(tier)) return el("i", "swatch");

  const {isOn, changes, lockedBecause, requirement} = getBomTierToggleState(tier, live.bomPlan, bom);
  const message = requirement && `Changed the layout. The fleet controller ${lowerFirst(requirement)}.`;
  const read = (input: ScenarioInput) =>
    String(input === live.input ? isOn : includesBomTier(planBom(input, live.catalog).ordered.bill, tier));
  const toggle = () => changeScenario(changes, message, {control: tier, value: String(!isOn), read});
  return Object.assign(createButton("", toggle, "switch"), {
    role: "switch",
    ariaChecked: String(isOn),
    ariaLabel: getBomTierName(tier),
    disabled: Boolean(lockedBecause),
    title: lockedBecause
  });
}

/** Says what turning a tier off saves over the horizon. It keeps its place while the offer is calculated. */
export function renderSaving(tier: BomTierId, live: PlanRenderContext, bom: Bom, offers: TierOffers): ElementChild {
  if (!switchableBomTierIds.includes(tier) || getBomTierToggleState(tier, live.bomPlan, bom).lockedBecause) return "";

  const offer = offers?.value.find(({id, turnsOn}) => id === tier && !turnsOn);
  const amount = offer?.design.isPriced && formatShortAmount(Math.abs(offer.addedUsd), bom.currency);
  const text = amount && (offer.addedUsd ? `Off: ${offer.addedUsd < 0 ? "−" : "+"}${amount} TCO` : "Off: same TCO");
  const title = offer && `Turning it off: ${offer.price}`;
  return dimElementWhenStale(el("small", {class: "saving", title}, text || "\u00a0"), offers?.input === live.input);
}

/** Says why a tier is missing from the plan, and gives the price of turning it on. */
export function describeAbsentTier(
  tier: BomTierId,
  live: PlanRenderContext,
  bom: Bom,
  offers: TierOffers
): {readonly reason: string; readonly price: ElementChild} {
  const {lockedBecause, requirement} = getBomTierToggleState(tier, live.bomPlan, bom);
  const hasWorkers = bom.lines.some((line) => line.tier === "platform");
  const usual: Partial<Record<BomTierId, string>> = {
    etcd: "Runs on the control plane",
    observability: `Runs on the ${hasWorkers ? "platform workers" : "control plane"}${holdsReceive(live.plan) ? ", with Thanos Receive" : ""}`,
    fleet: "Would oversee all management clusters",
    thanos: "Would keep every cluster's metrics"
  };

  const offer = lockedBecause ? undefined : offers?.value.find(({id, turnsOn}) => id === tier && turnsOn);
  const title = offer && upperFirst([offer.price, offer.note].filter(Boolean).join(", "));
  const price = el("span", {class: "offer-price", title}, offer && upperFirst(offer.shortPrice));
  return {
    reason: lockedBecause || requirement || usual[tier] || "",
    price:
      !lockedBecause && switchableBomTierIds.includes(tier) && dimElementWhenStale(price, offers?.input === live.input)
  };
}
