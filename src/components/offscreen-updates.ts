// Skips the per-frame updates of page sections that are out of view while an input moves.

import type {UpdatablePageSection} from "./dom.js";
import {isScenarioSettled, waitUntilScenarioSettles} from "./page-scenario.js";

/**
 * A page section whose redraws can be postponed while it is offscreen. `show()` resolves after the redraw, and rejects
 * if the redraw throws.
 */
export interface SectionUpdatedWhenVisible<State> {
  readonly element: HTMLElement;
  readonly show: (state: State) => Promise<void>;
}

/**
 * Wraps a page section so that it does not redraw offscreen during rapid input, such as a slider drag. It catches up
 * when it scrolls into view or the input stops.
 *
 * The calling Observable cell must await `show()`, so that Observable skips the intermediate states.
 */
export function deferUpdatesWhileOffscreen<State>(
  section: UpdatablePageSection<State>
): SectionUpdatedWhenVisible<State> {
  const {element} = section;
  let isInViewport = true;
  let resume = () => {};

  new IntersectionObserver((entries) => {
    isInViewport = entries.at(-1)?.isIntersecting ?? true;
    if (isInViewport) resume();
  }).observe(element);

  async function show(state: State): Promise<void> {
    if (!isInViewport && !isScenarioSettled()) {
      element.ariaBusy = "true";
      await new Promise<void>((resolve) => {
        resume = resolve;
        waitUntilScenarioSettles(undefined).then(resolve);
      });
    }
    element.ariaBusy = null;
    section.show(state);
  }

  return {element, show};
}
