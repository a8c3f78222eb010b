// Renders the heading and the lead paragraph of the Layouts page, and the recommendation that the memo repeats.

import {describePlacement} from "../../lib/analyses/designs/headline.js";
import type {CostNotes} from "../../lib/analyses/queries/designs.js";
import {convertDollarAmountsInText, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {describeInfeasibility, describeManagementClusters} from "../../lib/notices/headline.js";
import {formatTcoChange, hasPrice} from "../../lib/outputs/layouts.js";
import {dimElementWhenStale, type ElementChild, el} from "../dom.js";
import {isCurrentScenario} from "../page-scenario.js";
import {renderSizedFor} from "../sized-for.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";
import type {OptionsResult} from "./table.js";

/** Renders what the list says about the plan on screen, or until then who manages its fleet. */
export function renderLayoutsHeading(live: PlanRenderContext, options: OptionsResult): HTMLElement | string {
  if (!options) return describePlacement(live.bomPlan, live.catalog);
  const text = convertDollarAmountsInText(options.value.headline, options.currency);
  return dimElementWhenStale(el("span", "", text), options.input === live.input);
}

/** Renders the plan's management clusters, a what-if's price, the recommendation and any benchmark behind the costs. */
export function renderLayoutsLeadParagraph(
  live: PlanRenderContext,
  {options, baseline}: Record<"options" | "baseline", OptionsResult>,
  notes: BackgroundCalculationResult<CostNotes> | undefined
): HTMLElement {
  const {plan, catalog} = live;
  const problem = describeInfeasibility(plan, catalog);
  return el(
    "span",
    "",
    problem && el("span", "warning", `${problem} `),
    renderSizedFor(live),
    `This plan has ${describeManagementClusters(plan, catalog)}. `,
    renderPrice(live, options, baseline),
    renderRecommendation(options),
    notes?.value.cause && dimElementWhenStale(el("span", "cost-cause", notes.value.cause), notes.input === live.input)
  );
}

/** States what a what-if does to the TCO. Returns "" for the baseline itself. */
function renderPrice(live: PlanRenderContext, options: OptionsResult, baseline: OptionsResult): ElementChild {
  const [after, before] = [options, baseline].map((result) => result?.value.rows.find(({isCurrent}) => isCurrent));
  const isComparable = options?.input !== baseline?.input && options?.value.months === baseline?.value.months;
  if (!options || !after || !before || !isComparable || !hasPrice(after) || !hasPrice(before)) return "";

  const {tco} = after.offer.design;
  const change = formatTcoChange(tco, before.offer.design.tco, live.currency);
  const text = `${formatTcoLabel(options.value.months)} ${formatUsdInCurrency(tco, live.currency)}`;
  const price = el("b", "what-if-price", `${text}, ${change ? `${change} from` : "the same as"} the baseline. `);
  return dimElementWhenStale(price, options.input === live.input);
}

/** Names the recommended layout with its price. Returns "" if that is the plan on screen. */
export function renderRecommendation(options: OptionsResult): HTMLElement | string {
  const text = options?.value.advice?.recommendation;
  return text ? dimElementWhenStale(el("span", "recommendation", text), isCurrentScenario(options.input)) : "";
}
