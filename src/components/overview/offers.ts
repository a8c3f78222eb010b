// Renders the Overview's one line of advice: another design that Headroom recommends, or a saving that gives nothing up.

import type {RiskWithRemedy} from "../../lib/analyses/decision/remedies.js";
import type {Offer} from "../../lib/analyses/designs/offers/offer.js";
import {offerOption} from "../../lib/analyses/designs/options/rows.js";
import {isSameData} from "../../lib/common/engine/memoize-by-value.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {createApplyButton} from "../designs/apply-button.js";
import {dimElementWhenStale, el} from "../dom.js";
import type {OptionsResult} from "../layouts/table.js";
import {isCurrentScenario} from "../page-scenario.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";

interface Results {
  readonly options: OptionsResult;
  readonly risk: BackgroundCalculationResult<RiskWithRemedy | null> | undefined;
  readonly saving: BackgroundCalculationResult<Offer | null> | undefined;
}

/** Renders the offer with a button that applies it, or returns "" if there is none. */
export function renderDesignOffer({options, risk, saving}: Results): HTMLElement | string {
  if (!options?.value.advice) return "";

  const {rows} = options.value;
  const best = rows.find(({isBest, isCurrent}) => isBest && !isCurrent);
  if (!best) return saving?.value ? renderOffer("", saving.value, ` ${saving.value.note}.`, saving) : "";

  // The lead already offers the remedy for its risk.
  if (risk?.value?.remedy && isSameData(risk.value.remedy.changes, best.offer.changes)) return "";
  return renderOffer("Recommended: ", offerOption(best, options.catalog), ` (${best.offer.shortPrice}).`, options);
}

function renderOffer(
  before: string,
  {label, changes}: Offer,
  after: string,
  {input, currency}: PlanRenderContext
): HTMLElement {
  const button = createApplyButton(label, label, changes, input, "text-link");
  const element = el("p", "design-offer screen-only", before, button, convertDollarAmountsInText(after, currency));
  return dimElementWhenStale(element, isCurrentScenario(input));
}
