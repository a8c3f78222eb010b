// Renders the changes with which a design meets the requirements.

import {convertDollarAmountsInText, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {createApplyButton} from "../designs/apply-button.js";
import {dimElementWhenStale, el} from "../dom.js";
import {isCurrentScenario} from "../page-scenario.js";
import type {OptionsResult} from "../workers/watch.js";

/** Lists the changes with which a design qualifies, or returns "" if one already does. */
export function renderFixes(result: OptionsResult): HTMLElement | string {
  const {budgetFixes = [], relaxations = []} = result?.value.advice ?? {};
  const fixes = [...budgetFixes, ...relaxations];
  if (!result || !fixes.length) return "";

  const {input, currency} = result;
  const items = fixes.map(({label, design, tco, changes}) => {
    const text = convertDollarAmountsInText(label, currency);
    const price = ` ${design}, TCO ${formatUsdInCurrency(tco, currency)}.`;
    return el("li", "", createApplyButton(text, text, changes, input), price);
  });
  return dimElementWhenStale(
    el("ul", {class: "relaxations", "aria-label": "Closest options"}, items),
    isCurrentScenario(input)
  );
}
