// Renders the ranked designs and, if none qualifies, the requirements to relax.

import {describeDesignVerdict} from "../../lib/analyses/designs/assessment/assess.js";
import {formatMinutes} from "../../lib/analyses/designs/assessment/requirements.js";
import {type DesignReport, getCurrentDesign} from "../../lib/analyses/designs/report.js";
import type {RankedDesign} from "../../lib/analyses/designs/search.js";
import {convertDollarAmountsInText, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatCount, formatPercent} from "../../lib/common/text/format.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {type ElementChild, el} from "../dom.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";
import {collapseWithShowAllButton} from "../table.js";
import {createApplyButton} from "./apply-button.js";

const FIRST_DESIGNS = 4;

export function renderDesignList(result: BackgroundCalculationResult<DesignReport>): HTMLElement {
  const {value, currency, input} = result;

  const renderRow = (design: RankedDesign, index: number) => {
    const {name, details, isCurrent, isRecommended} = design;
    const verdict = convertDollarAmountsInText(describeDesignVerdict(design), currency);
    const use = createApplyButton("Use", name, design.changes, input, isRecommended ? "primary" : "");
    use.ariaLabel = `Use design ${index + 1}: ${name}`;
    return el(
      "tr",
      isRecommended ? "chosen" : "",
      el(
        "th",
        {scope: "row"},
        el("span", `rank${design.meetsRequirements ? " filled" : ""}`, String(index + 1)),
        el("b", "", name),
        details && el("small", "", details),
        isRecommended && el("small", "met", "Recommended"),
        verdict && el("small", "warning", verdict)
      ),
      el("td", "", formatUsdInCurrency(design.tco, currency)),
      el("td", "", formatMinutes(design.recoveryMinutes)),
      el("td", "", formatPercent(design.blastRadius)),
      el("td", "", isCurrent ? el("span", "tag", "This plan") : use)
    );
  };

  const rows = value.designs.map(renderRow);
  const lastNeeded = value.designs.findLastIndex(({isCurrent, isRecommended}) => isCurrent || isRecommended);
  const headings = [
    "Design",
    formatTcoLabel(value.months),
    "RTO",
    "Blast radius",
    el("span", "visually-hidden", "Selection")
  ];
  const head = el(
    "thead",
    "",
    el(
      "tr",
      "",
      headings.map((text) => el("th", {scope: "col"}, text))
    )
  );
  return el(
    "div",
    "",
    el("div", "section-head", el("h2", "", "Designs")),
    renderRelaxations(result),
    el("div", "table ranking", el("table", {"aria-label": "Designs"}, head, el("tbody", "", rows))),
    collapseWithShowAllButton(rows, Math.max(FIRST_DESIGNS, lastNeeded + 1))
  );
}

function renderRelaxations({value, currency, input}: BackgroundCalculationResult<DesignReport>): ElementChild {
  const {relaxations, withinBudget} = value;
  const renderOption = (label: string, changes: ScenarioInput, outcome: ElementChild, tco: number) => {
    const text = convertDollarAmountsInText(label, currency);
    return el(
      "li",
      "",
      createApplyButton(text, text, changes, input),
      " ",
      outcome,
      `, TCO ${formatUsdInCurrency(tco, currency)}`
    );
  };

  const items = relaxations.map(({label, design, tco, changes}) => renderOption(label, changes, design, tco));
  if (withinBudget && getCurrentDesign(value).misses.length === 1) {
    const link = el("a", {href: "#savings"}, formatCount(withinBudget.ids.length, "savings"));
    items.unshift(renderOption("Fit the budget", withinBudget.changes, link, withinBudget.tco));
  }
  return items.length > 0 && el("ul", {class: "relaxations", "aria-label": "Closest options"}, items);
}
