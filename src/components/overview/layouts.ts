// Renders the Overview's line that leads to Layouts, with a saving that gives nothing up.

import type {Offer} from "../../lib/analyses/designs/offers/offer.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {describeClusterCountReason} from "../../lib/notices/summary.js";
import {createApplyButton} from "../designs/apply-button.js";
import {dimElementWhenStale, el} from "../dom.js";
import {whenPageIsIdle} from "../idle.js";
import {getScenarioStore, isCurrentScenario} from "../page-scenario.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";
import {ask} from "../workers/ask.js";
import type {OptionsResult} from "../workers/watch.js";

/** Says why the plan has its number of management clusters. */
export function renderLayoutReason({bomPlan, catalog, input}: PlanRenderContext): HTMLElement {
  return dimElementWhenStale(el("span", "", describeClusterCountReason(bomPlan, catalog)), isCurrentScenario(input));
}

/** Renders the saving with a button that applies it, or returns "" if there is none or another design is recommended. */
export function renderBestSaving(
  saving: BackgroundCalculationResult<Offer | null> | undefined,
  options: OptionsResult
): HTMLElement | string {
  if (!saving?.value || !options?.value.advice || options.value.rows.some((row) => row.isBest && !row.isCurrent))
    return "";

  const {label, changes, note} = saving.value;
  const button = createApplyButton(label, label, changes, saving.input, "text-link");
  const element = el("p", "design-offer screen-only", button, ` ${convertDollarAmountsInText(note, saving.currency)}.`);
  return dimElementWhenStale(element, isCurrentScenario(saving.input));
}

/** Asks for the rest of the Layouts page while the worker has the list. That page's worker would have to search again. */
export function prepareLayoutsPage(options: OptionsResult): void {
  if (!options?.value.advice || !isCurrentScenario(options.input)) return;
  // The Layouts page asks again after a failure, and reports it.
  for (const name of ["requirements", "costNotes", "budgetClusters"] as const) ask(name, options.input).catch(() => {});
  prepareSheet(options.input).catch(() => {});
}

/** Calculates the columns of the comparison sheet, once this page has nothing else to do. */
async function prepareSheet(input: ScenarioInput): Promise<void> {
  await whenPageIsIdle();
  const [store, {loadLayoutSheet}] = await Promise.all([getScenarioStore(), import("../sheet/layout-columns.js")]);
  if (isCurrentScenario(input)) await loadLayoutSheet(store, "page");
}
