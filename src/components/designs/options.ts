// Renders the lowest-cost design, the recommended design and the design that survives a region, side by side.

import type {BlastRadiusAndRecoveryTime} from "../../lib/analyses/failure/largest.js";
import type {DesignOption, DesignOptions} from "../../lib/analyses/offers/options.js";
import {convertDollarAmountsInText, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatLongDate} from "../../lib/common/text/dates.js";
import {formatDuration, formatPercent} from "../../lib/common/text/format.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {renderMoneyDeltaFromBaseline} from "../delta.js";
import {dimElementWhenStale, type ElementChild, el} from "../dom.js";
import {getSiteRootUrl} from "../explain.js";
import {createApproveButton} from "../orders/approve-button.js";
import {isCurrentScenario} from "../page-scenario.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";
import {makeFocusableWhenScrollable} from "../table.js";
import {createApplyButton} from "./apply-button.js";

export function renderDesignOptions(result: BackgroundCalculationResult<DesignOptions>): HTMLElement {
  const {value, input, plan, currency} = result;
  const {options, notes, months} = value;
  const {clusters, regions} = plan.scenario;
  const currentTco = options.find(({isCurrent}) => isCurrent)?.design.tco ?? 0;
  const formatUsd = (usd: number) => formatUsdInCurrency(usd, currency);

  const renderRow = (heading: ElementChild, render: (option: DesignOption) => ElementChild, className = "") =>
    el(
      "tr",
      className,
      el("th", {scope: "row"}, heading),
      options.map((option) => el("td", option.isCurrent ? "chosen" : "", render(option)))
    );

  const renderDesign = ({description, details, verdict}: DesignOption) => [
    description,
    details && el("small", "", details),
    verdict && el("small", "warning", convertDollarAmountsInText(verdict, currency))
  ];
  const renderTco = ({design: {tco}}: DesignOption) => [
    el("b", "", formatUsd(tco)),
    " ",
    Object.assign(renderMoneyDeltaFromBaseline(tco * currency.rate, currentTco * currency.rate, currency), {
      title: "Compared with this plan"
    })
  ];
  const renderRegionFailure = ({regionFailure, roles, design}: DesignOption) => {
    const text = describeFailure(regionFailure, clusters);
    if (roles.includes("survives-region")) return `${text}, with capacity to take over`;
    return regions.length > 1 && design.regionBlastRadius === 1 ? el("span", "warning", text) : text;
  };
  const renderSelection = ({isCurrent, label, changes, roles}: DesignOption) => {
    const thisPlan = el("span", "tag", "This plan");
    if (isCurrent && !roles.includes("recommended")) return thisPlan;
    if (isCurrent) {
      const {approved} = plan.scenario;
      const href = `${getSiteRootUrl()}pages/orders.html#approved`;
      const status = approved && el("a", {href}, `Approved on ${formatLongDate(approved.date)}`);
      return [thisPlan, " ", status ?? createApproveButton(input, "primary")];
    }
    const use = createApplyButton("Use", label, changes, input, roles.includes("recommended") ? "primary" : "");
    return Object.assign(use, {ariaLabel: `Use option: ${label}`});
  };

  const headings = options.map(({label, isCurrent}) => el("th", {scope: "col", class: isCurrent && "chosen"}, label));
  const table = el(
    "table",
    {style: `--options: ${options.length}`},
    el("thead", "", el("tr", "", el("td", ""), headings)),
    el(
      "tbody",
      "",
      renderRow("Design", renderDesign),
      options.some(({design}) => design.upfront > 0) && renderRow("Upfront", ({design}) => formatUsd(design.upfront)),
      renderRow("Monthly", ({design}) => formatUsd(design.monthly)),
      renderRow(formatTcoLabel(months), renderTco, "tco"),
      renderRow("If a management cluster fails", ({clusterFailure}) => describeFailure(clusterFailure, clusters)),
      renderRow("If a region fails", renderRegionFailure),
      renderRow(el("span", "visually-hidden", "Selection"), renderSelection)
    )
  );
  const attributes = {class: "table option-table design-options", role: "region", "aria-label": "Design options"};
  const content = el(
    "div",
    "",
    makeFocusableWhenScrollable(el("div", attributes, table)),
    notes.length > 0 && el("p", "footnote", notes.join(" "))
  );
  return dimElementWhenStale(content, isCurrentScenario(input));
}

/** Describes a failure as shares of the fleet, such as "33% down, 67% unmanaged for 2.2 h". */
function describeFailure({down, unmanaged, recoveryMinutes}: BlastRadiusAndRecoveryTime, clusters: number): string {
  const parts = [
    down > 0 && `${formatPercent(down / clusters)} down`,
    unmanaged > 0 && `${formatPercent(unmanaged / clusters)} unmanaged for ${formatDuration(recoveryMinutes)}`
  ];
  return parts.filter(Boolean).join(", ") || "No impact";
}
