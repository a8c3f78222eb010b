// Shows that a result is still being calculated.

import {dimElementWhenStale, el} from "./dom.js";
import {isCurrentScenario} from "./page-scenario.js";
import type {BackgroundCalculationResult} from "./state/live-plan.js";

export const renderPlaceholder = (): HTMLElement => el("p", {class: "aside", "aria-busy": "true"}, "Calculating…");

/** Renders the result of a background calculation, dimmed if outdated. Shows "Calculating…" until the first result. */
export function renderResultOrPlaceholder<Value>(
  result: BackgroundCalculationResult<Value> | undefined,
  render: (result: BackgroundCalculationResult<Value>) => HTMLElement
): HTMLElement {
  if (!result) return renderPlaceholder();
  return dimElementWhenStale(render(result), isCurrentScenario(result.input));
}
