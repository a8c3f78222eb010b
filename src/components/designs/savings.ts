// Renders the ways to save as a checklist, with the combined result of the checked ones.

import {describeDesignVerdict} from "../../lib/analyses/designs/assessment/assess.js";
import {areSavingsExclusive, combineSavings, type Saving} from "../../lib/analyses/designs/offers/savings.js";
import {type DesignReport, getCurrentDesign} from "../../lib/analyses/designs/report.js";
import {convertDollarAmountsInText, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatCount, formatPercent} from "../../lib/common/text/format.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {dimElementWhenStale, el} from "../dom.js";
import {reportLoadFailure} from "../load-failure.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";
import {requestCombinedSavings} from "../workers/worker-queries.js";
import {createApplyButton} from "./apply-button.js";

export function renderWaysToSave({value, currency, input}: BackgroundCalculationResult<DesignReport>): HTMLElement {
  const {savings, withinBudget, months, hasRequirements} = value;
  if (!savings.length) return el("div", "no-savings");

  const current = getCurrentDesign(value);
  const formatUsd = (usd: number) => formatUsdInCurrency(usd, currency);
  const formatSaving = (usd: number) => `−${formatUsd(usd)} (${formatPercent(usd / current.tco)})`;
  const combined = dimElementWhenStale(el("p", {class: "combined-savings", role: "status"}));
  let selected = savings.filter(({id}) => withinBudget?.ids.includes(id));

  async function showCombined(): Promise<void> {
    const requested = selected;
    if (!requested.length) {
      combined.replaceChildren("Select savings to see their combined effect.");
      combined.ariaBusy = null;
      return;
    }

    combined.ariaBusy = "true";
    combined.querySelector("button")?.setAttribute("disabled", "");
    const changes = combineSavings(requested);
    const design = await requestCombinedSavings({...input, ...changes});
    if (requested !== selected) return;

    const verdict = convertDollarAmountsInText(describeDesignVerdict(design), currency);
    const name = formatCount(requested.length, "savings");
    const change =
      design.tco < current.tco ? `, ${formatSaving(Math.round(current.tco) - Math.round(design.tco))}` : "";
    combined.replaceChildren(
      createApplyButton(`Apply ${name}`, name, changes, input, "primary"),
      el(
        "span",
        "",
        el("b", "", `${formatTcoLabel(months)}: ${formatUsd(design.tco)}`),
        `${change}. ${formatUsd(design.amortizedMonthly)}/month amortized today.`
      ),
      verdict ? el("span", "warning", `${verdict}.`) : el("span", "met", hasRequirements && "Meets your requirements.")
    );
    combined.ariaBusy = null;
  }

  const update = () => {
    for (const [index, box] of boxes.entries()) box.checked = selected.includes(savings[index] as Saving);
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

  const items = savings.map(({label, tradeOff, savingUsd}, index) =>
    el(
      "li",
      "",
      el(
        "label",
        "",
        boxes[index],
        el("span", "", label, el("small", "", convertDollarAmountsInText(tradeOff, currency)))
      ),
      el("span", "met", formatSaving(savingUsd))
    )
  );
  return el("div", "", el("ul", "ways-to-save", items), combined);
}
