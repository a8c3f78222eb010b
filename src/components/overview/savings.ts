// Renders the row below the Overview's key figures that offers lower-cost designs.

import type {ClusterLayoutComparison} from "../../lib/analyses/queries/layout-forecast.js";
import type {OverviewPageDetails} from "../../lib/analyses/queries/overview-details.js";
import {listCostSavings} from "../../lib/analyses/queries/savings.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {dimElementWhenStale, el} from "../dom.js";
import {createScenarioChangeButton, isCurrentScenario} from "../scenario.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";

/** Renders a button for each lower-cost design. The row is always present, so that the page does not jump. */
export function renderCostSavings(
  details: BackgroundCalculationResult<OverviewPageDetails> | undefined,
  layouts: BackgroundCalculationResult<ClusterLayoutComparison> | undefined
): HTMLElement {
  const heading = el("b", "", "Lower-cost options");
  if (!details || !layouts) return el("p", "savings", heading, "…");

  const savings = listCostSavings(details.value, layouts.value);
  const offers = savings.map(({label, price, input}) => {
    const button = createScenarioChangeButton(label, input, `Switched to: ${label}.`);
    button.classList.add("text-link");
    return el("span", "", button, `: ${convertDollarAmountsInText(price, details.currency)}`);
  });
  return dimElementWhenStale(
    el(
      "p",
      "savings",
      heading,
      offers.length ? offers : "None of the alternatives that Headroom checked saves 5% or more."
    ),
    isCurrentScenario(details.input) && isCurrentScenario(layouts.input)
  );
}
