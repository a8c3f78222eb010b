// Delays the calculations of a collapsed section until the user opens it.

import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {dimElementWhenStale, el} from "./dom.js";
import {isCurrentScenario} from "./page-scenario.js";
import {type BackgroundCalculationResult, recomputeOnScenarioChange} from "./state/live-plan.js";

/**
 * Yields the plan and the result of `compute` after each scenario change. While the `<details>` element with this ID is
 * collapsed, the work is postponed. Omit `compute` if the section needs only the plan.
 */
export function recomputeWhileSectionExpanded<Value>(
  id: string,
  compute?: (input: ScenarioInput) => Promise<Value>
): AsyncGenerator<BackgroundCalculationResult<Value | undefined> | undefined | Promise<never>> {
  return recomputeOnScenarioChange(async (input) => {
    await whenOpen(document.getElementById(id) as HTMLDetailsElement);
    return isCurrentScenario(input) ? compute?.(input) : undefined;
  });
}

/** Yields `undefined`, and then a module once one of the `<details>` elements with these IDs is open. */
export async function* loadWhenExpanded<Module>(
  ids: readonly string[],
  load: () => Promise<Module>
): AsyncGenerator<Module | undefined> {
  yield undefined;
  await Promise.race(ids.map((id) => whenOpen(document.getElementById(id) as HTMLDetailsElement)));
  yield await load();
}

function whenOpen(details: HTMLDetailsElement): Promise<unknown> {
  if (details.open) return Promise.resolve();
  return new Promise((resolve) => details.addEventListener("toggle", resolve, {once: true}));
}

export const renderPlaceholder = (): HTMLElement => el("p", {class: "aside", "aria-busy": "true"}, "Calculating…");

/** Renders the result of a background calculation, dimmed if outdated. Shows "Calculating…" until the first result. */
export function renderResultOrPlaceholder<Value>(
  result: BackgroundCalculationResult<Value> | undefined,
  render: (result: BackgroundCalculationResult<Value>) => HTMLElement
): HTMLElement {
  if (!result) return renderPlaceholder();
  return dimElementWhenStale(render(result), isCurrentScenario(result.input));
}

/** Expands the `<details>` element with this ID while the page is printed, because a printout omits collapsed ones. */
export function expandSectionInPrint(id: string): void {
  const details = document.getElementById(id) as HTMLDetailsElement;
  addEventListener("beforeprint", () => {
    if (details.open) return;
    details.open = true;
    addEventListener("afterprint", () => details.removeAttribute("open"), {once: true});
  });
}
