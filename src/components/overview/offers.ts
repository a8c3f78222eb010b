// Renders the Overview's one-line offers: a clearly cheaper design, and a larger start that avoids an early scale-out.

import type {DesignOffer} from "../../lib/analyses/search/offers.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {createApplyButton} from "../designs/apply-button.js";
import {dimElementWhenStale, el} from "../dom.js";
import {isCurrentScenario} from "../page-scenario.js";
import type {PlanRenderContext} from "../state/live-plan.js";

/** Renders an offer with a button that applies it, or returns "" if there is none. */
export function renderDesignOffer(
  result: PlanRenderContext | undefined,
  offer: DesignOffer | null | undefined
): HTMLElement | string {
  if (!result || !offer) return "";

  const button = createApplyButton(offer.label, offer.label, offer.changes, result.input, "text-link");
  const effect = convertDollarAmountsInText(offer.effect, result.currency);
  return dimElementWhenStale(
    el("p", "design-offer screen-only", button, ` ${effect}.`),
    isCurrentScenario(result.input)
  );
}
