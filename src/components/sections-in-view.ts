// Delays the calculations of a section far down a page until the user first scrolls to it.

import {memoize} from "../lib/common/engine/memoize.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {el} from "./dom.js";
import {isCurrentScenario} from "./page-scenario.js";
import {type BackgroundCalculationResult, recomputeOnScenarioChange} from "./state/live-plan.js";

/**
 * Yields the result of `compute` after each scenario change, once the section with this ID has been in view.
 *
 * @param requestFirst requests the page's more urgent results. Until they are shown, the page is too short to tell
 *   which sections are in view.
 */
export function recomputeOnceInView<Value>(
  id: string,
  compute: (input: ScenarioInput) => Promise<Value>,
  requestFirst: (input: ScenarioInput) => Promise<unknown>
): AsyncGenerator<BackgroundCalculationResult<Value> | undefined | Promise<never>> {
  return recomputeOnScenarioChange(async (input) => {
    await requestFirst(input);
    await waitUntilSeen(id);
    // An outdated request would replace the current one in the queue.
    return isCurrentScenario(input) ? compute(input) : new Promise<never>(() => {});
  });
}

const waitUntilSeen = memoize(
  (id: string): Promise<void> =>
    new Promise((resolve) => {
      const section = document.getElementById(id) as HTMLElement;
      const onChange = (entries: readonly IntersectionObserverEntry[]) => {
        if (!entries.some(({isIntersecting}) => isIntersecting)) return;
        observer.disconnect();
        section.querySelector(".pending")?.setAttribute("aria-busy", "true");
        resolve();
      };
      const observer = new IntersectionObserver(onChange);
      observer.observe(section);
    })
);

/** Renders the placeholder of such a section. A printout omits the section for as long as it has one. */
export function renderPendingPlaceholder(): HTMLElement {
  return el("p", "aside pending", "Calculating…");
}
