// Renders the ways to save as a checklist, with the combined result of the checked ones.

import {describeDesignVerdict} from "../../lib/analyses/designs/assessment/assess.js";
import {hasRequirements} from "../../lib/analyses/designs/assessment/requirements.js";
import type {Offer} from "../../lib/analyses/designs/offers/offer.js";
import {areSavingsExclusive, combineSavings, type WaysToSave} from "../../lib/analyses/designs/offers/savings.js";
import {convertDollarAmountsInText, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatCount, formatPercent} from "../../lib/common/text/format.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {dimElementWhenStale, el} from "../dom.js";
import {reportLoadFailure} from "../load-failure.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";
import {ask} from "../workers/ask.js";
import {createApplyButton} from "./apply-button.js";

export function renderWaysToSave({value, currency, input, plan}: BackgroundCalculationResult<WaysToSave>): HTMLElement {
  const {savings, withinBudget} = value;
  if (!savings.length) return el("p", "", "No change that Headroom checks lowers the TCO by more than 1%.");

  const formatUsd = (usd: number) => formatUsdInCurrency(usd, currency);
  const formatSaving = ({addedUsd, design}: Offer) =>
    `−${formatUsd(-addedUsd)} (${formatPercent(-addedUsd / (design.tco - addedUsd))})`;
  const combined = dimElementWhenStale(el("p", {class: "combined-savings", role: "status"}));
  let selected = savings.filter(({id}) => withinBudget?.ids.includes(id));

  async function showCombined(): Promise<void> {
    const requested = selected;
    if (!requested.length) {
      combined.replaceChildren(
        "Each amount is the change in TCO on its own. Select savings to see their combined effect."
      );
      combined.ariaBusy = null;
      return;
    }

    combined.ariaBusy = "true";
    combined.querySelector("button")?.setAttribute("disabled", "");
    const changes = combineSavings(requested);
    const offer = await ask("offer", input, {args: [changes]});
    const {design} = offer;
    if (requested !== selected) return;

    const verdict = convertDollarAmountsInText(describeDesignVerdict(design), currency);
    const name = formatCount(requested.length, "savings");
    const change = offer.addedUsd < 0 ? `, ${formatSaving(offer)}` : "";
    combined.replaceChildren(
      createApplyButton(`Apply ${name}`, name, changes, input, "primary"),
      el(
        "span",
        "",
        el("b", "", `${formatTcoLabel(design.months)}: ${formatUsd(design.tco)}`),
        `${change}. ${formatUsd(design.amortizedMonthly)}/month amortized.`
      ),
      verdict
        ? el("span", "warning", `${verdict}.`)
        : el("span", "met", hasRequirements(plan.scenario) && "Meets your requirements.")
    );
    combined.ariaBusy = null;
  }

  const update = () => {
    for (const [index, box] of boxes.entries()) box.checked = selected.includes(savings[index] as Offer);
    showCombined().catch((error: unknown) => {
      if (!reportLoadFailure(error)) throw error;
    });
  };
  const boxes = savings.map((saving) => {
    const box = el("input", {type: "checkbox"});
    box.addEventListener("change", () => {
      const others = selected.filter((other) => other !== saving && !areSavingsExclusive(saving, other));
      selected = box.checked ? [...others, saving] : others;
      update();
    });
    return box;
  });
  update();

  const items = savings.map((saving, index) =>
    el(
      "li",
      "",
      el(
        "label",
        "",
        boxes[index],
        el("span", "", saving.label, el("small", "", convertDollarAmountsInText(saving.note, currency)))
      ),
      el("span", "met", formatSaving(saving))
    )
  );
  return el("div", "", el("ul", "rows ways-to-save", items), combined);
}
