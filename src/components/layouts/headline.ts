// Renders the heading and the lead paragraph of the Layouts page, and the recommendation that the memo repeats.

import {describePlacement} from "../../lib/analyses/designs/headline.js";
import type {CostNotes} from "../../lib/analyses/queries/designs.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {splitSentences} from "../../lib/common/text/format.js";
import {describeInfeasibility} from "../../lib/notices/problems.js";
import {judgeSelection} from "../../lib/outputs/sheet/verdict.js";
import {dimElementWhenStale, el} from "../dom.js";
import {isCurrentScenario} from "../page-scenario.js";
import type {SheetState} from "../sheet/watch.js";
import {renderSizedFor} from "../sized-for.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";
import type {OptionsResult} from "../workers/watch.js";

interface LayoutsState {
  readonly live: PlanRenderContext;
  readonly options: OptionsResult;
  readonly sheet: SheetState | undefined;
}

/** Renders what the requirements mean for the plan on screen, or else how it compares with the cheapest option. */
export function renderLayoutsHeading({live, options, sheet}: LayoutsState): HTMLElement | string {
  const finding = options?.value.advice?.finding;
  if (finding)
    return dimElementWhenStale(
      el("span", "", convertDollarAmountsInText(finding, options.currency)),
      options.input === live.input
    );

  const verdict = sheet && judgeSelection(sheet);
  if (!verdict) return describePlacement(live.bomPlan, live.catalog);
  return dimElementWhenStale(el("span", "", verdict.headline), sheet.input === live.input);
}

/** Renders the design that is recommended instead, or else what the selected option buys. */
export function renderLayoutsLeadParagraph({live, options, sheet}: LayoutsState): HTMLElement {
  const problem = describeInfeasibility(live.plan, live.catalog);
  const verdict = sheet && !options?.value.advice?.recommendation ? judgeSelection(sheet) : undefined;
  const text = verdict && `${options?.value.advice?.finding ? `${verdict.headline}. ` : ""}${verdict.detail} `;
  return el(
    "span",
    "",
    problem && el("span", "warning", `${problem} `),
    text && sheet && dimElementWhenStale(el("span", "", text), sheet.input === live.input),
    renderRecommendation(options, sheet)
  );
}

/** Renders the fleet that all columns share, and what would change their order. */
export function renderLayoutNotes(
  {live, options}: LayoutsState,
  notes: BackgroundCalculationResult<CostNotes> | undefined
): HTMLElement {
  const {cause, wan} = notes?.value ?? {};
  return el(
    "p",
    "footnote",
    renderSizedFor(live),
    options &&
      dimElementWhenStale(
        el("span", "", `Management plane for ${splitSentences(options.value.scope)[0]} `),
        options.input === live.input
      ),
    dimElementWhenStale(el("span", "cost-cause", [cause, wan].filter(Boolean).join(" ")), notes?.input === live.input)
  );
}

/** Names the recommended layout with its price. Returns "" if that is the plan on screen. */
export function renderRecommendation(options: OptionsResult, sheet?: SheetState): HTMLElement | string {
  const advice = options?.value.advice;
  const best = options?.value.rows.find(({isBest}) => isBest);
  // The user may have named that layout, and only the sheet knows the one that meets its requirements.
  const name = sheet?.columns.find(({isRecommended, isSelected}) => isRecommended && !isSelected)?.name;
  const text =
    name && advice && !best
      ? `Headroom recommends “${name}”.`
      : advice?.recommendation.replace(`“${best?.name}”`, (own) => (name ? `“${name}”` : own));
  return text && options
    ? dimElementWhenStale(el("span", "recommendation", text), isCurrentScenario(options.input))
    : "";
}
