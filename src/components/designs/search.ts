// Runs the design search in a Web Worker after each scenario change, and shows its progress.

import type {DesignReport} from "../../lib/analyses/search/report.js";
import type {SearchOptions} from "../../lib/analyses/search/search.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {el} from "../dom.js";
import {getScenarioStore, isCurrentScenario} from "../page-scenario.js";
import {type BackgroundCalculationResult, recomputeOnScenarioChange} from "../state/live-plan.js";
import {cancelDesignSearch, requestDesignReport} from "../workers/worker-queries.js";

/** The latest search result with its plan, or `undefined` until the first search ends. */
export type SearchResult = BackgroundCalculationResult<DesignReport> | undefined;

/** The bar that shows how much of the search is done. It is invisible while no search runs. */
export const searchProgressBar = el("progress", {
  class: "search-progress idle",
  "aria-label": "Design search",
  value: "0"
});

/**
 * Yields the ranked designs and savings after each scenario change. A change cancels the running search at once, so that
 * it does not compete with a slider for the processor.
 *
 * @param requestFirst requests the page's faster results, which the search waits for
 */
export function watchDesignSearch(
  requestFirst: (input: ScenarioInput) => Promise<unknown>,
  options: SearchOptions = {}
): AsyncGenerator<SearchResult | Promise<never>> {
  getScenarioStore().then((store) => store.on("change", cancelDesignSearch));

  return recomputeOnScenarioChange(async (input) => {
    showProgress(0);
    try {
      await requestFirst(input);
      // An outdated search would replace the current one in the queue.
      if (!isCurrentScenario(input)) return await new Promise<never>(() => {});
      return await requestDesignReport(input, options, showProgress);
    } finally {
      if (isCurrentScenario(input)) searchProgressBar.classList.add("idle");
    }
  });
}

function showProgress(fraction: number): void {
  searchProgressBar.value = fraction;
  searchProgressBar.classList.remove("idle");
}
