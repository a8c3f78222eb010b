// Renders the one line below the Overview's lead: what the room must know before it trusts the figures, and the remedy.

import type {RiskWithRemedy} from "../../lib/analyses/decision/remedies.js";
import type {Offer} from "../../lib/analyses/designs/offers/offer.js";
import {offerOption} from "../../lib/analyses/designs/options/rows.js";
import type {KeyFigures} from "../../lib/analyses/queries/overview.js";
import type {QueryResult} from "../../lib/analyses/queries/table.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {splitSentences} from "../../lib/common/text/format.js";
import {describeProblemForLead} from "../../lib/notices/problems.js";
import {createApplyButton} from "../designs/apply-button.js";
import {dimElementWhenStale, type ElementChild, el} from "../dom.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";

interface AlertState {
  readonly live: PlanRenderContext;
  readonly forecast: BackgroundCalculationResult<KeyFigures> | undefined;
  /** It does not follow a drag, so it neither slows one down nor comes and goes. */
  readonly risk: BackgroundCalculationResult<RiskWithRemedy | null> | undefined;
  readonly options: BackgroundCalculationResult<QueryResult<"options">> | undefined;
}

/**
 * Renders the most serious of a plan that cannot be built, a missed requirement, a decisive risk and another
 * recommended design. Returns "" if there is none.
 */
export function renderHeadlineAlert({live, forecast, risk, options}: AlertState): HTMLElement | string {
  const best = options?.value.advice && options.value.rows.find(({isBest, isCurrent}) => isBest && !isCurrent);
  const recommended = best ? renderRemedy(offerOption(best, options.catalog), options, live) : undefined;
  const renderLine = (text: string, remedy: ElementChild, {input}: PlanRenderContext, className = "") =>
    dimElementWhenStale(
      el("p", `finding headline-alert ${className}`, convertDollarAmountsInText(text, live.currency), " ", remedy),
      input === live.input
    );

  const problem = describeProblemForLead(live.plan);
  if (problem) return renderLine(problem, recommended, live);

  const [miss, ...others] = forecast?.value.misses ?? [];
  if (forecast && miss) {
    const text = others.length ? [miss, ...others].map(({summary}) => `${summary}.`).join(" ") : miss.message;
    const link = el("a", {href: "./pages/layouts.html#layouts", class: "screen-only"}, "Find a design");
    return renderLine(text, recommended ?? link, forecast, "missed-requirements");
  }

  if (risk?.value) {
    const {text, remedy} = risk.value;
    // The recommended design matters more than a comparison that only avoids the risk.
    const action = recommended ?? (remedy && renderRemedy(remedy, risk, live));
    return renderLine(splitSentences(text)[0] ?? "", action, risk, "headline-risk");
  }
  return options && recommended ? renderLine("Recommended:", recommended, options, "advice design-offer") : "";
}

function renderRemedy(
  {label, changes, shortPrice}: Offer,
  {input}: PlanRenderContext,
  live: PlanRenderContext
): HTMLElement {
  const price = el("span", "price", `(${convertDollarAmountsInText(shortPrice, live.currency)})`);
  const button = createApplyButton(label, label, changes, input, "text-link");
  return dimElementWhenStale(el("span", "screen-only", button, " ", price), input === live.input);
}
