// Renders the row in the Overview's design options that offers the largest savings.

import {convertDollarAmountsInText, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {createApplyButton} from "../designs/apply-button.js";
import type {SearchResult} from "../designs/search.js";
import {dimElementWhenStale, el} from "../dom.js";
import {isCurrentScenario} from "../page-scenario.js";

const MAX_SAVINGS = 3;

/** Renders a button for each of the largest savings. Without any, an empty row keeps the page from jumping. */
export function renderCostSavings(result: SearchResult): HTMLElement {
  const heading = el("a", {href: "./pages/layouts.html#savings"}, "Ways to save");
  if (!result) return el("p", {class: "savings", "aria-busy": "true"});

  const {value, currency, input} = result;
  const offers = value.savings.slice(0, MAX_SAVINGS).map(({label, tradeOff, savingUsd, changes}, index) => {
    const button = createApplyButton(label, label, changes, input, "text-link");
    button.title = convertDollarAmountsInText(tradeOff, currency);
    const unit = index === 0 && ` in ${formatTcoLabel(value.months)}`;
    return el("span", "", button, `: −${formatUsdInCurrency(savingUsd, currency)}`, unit);
  });
  return dimElementWhenStale(el("p", "savings", offers.length > 0 && [heading, offers]), isCurrentScenario(input));
}
