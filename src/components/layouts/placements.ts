// Renders the offers of another placement: the nearest hubs, another home or a cheaper assignment.

import type {Offer} from "../../lib/analyses/designs/offers/offer.js";
import {createApplyButton} from "../designs/apply-button.js";
import {dimElementWhenStale, el} from "../dom.js";
import {isCurrentScenario} from "../page-scenario.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";

export function renderPlacementOffers(
  result: BackgroundCalculationResult<readonly Offer[]> | undefined
): HTMLElement | string {
  if (!result?.value.length) return "";

  const items = result.value.map(({label, note, shortPrice, changes}) =>
    el("p", "", createApplyButton(label, label, changes, result.input), ` ${shortPrice}. ${note}.`)
  );
  return dimElementWhenStale(el("div", "placement-offers", items), isCurrentScenario(result.input));
}
