// Runs the design search in a Web Worker after each scenario change, and shows its progress.

import type {DesignReport} from "../../lib/analyses/designs/report.js";
import type {DesignOptions} from "../../lib/analyses/offers/options.js";
import type {DesignOffer} from "../../lib/analyses/search/offers.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {el} from "../dom.js";
import {getScenarioStore, isCurrentScenario} from "../page-scenario.js";
import {recomputeWhileInView, whenScreenIsCurrent} from "../sections-in-view.js";
import {type BackgroundCalculationResult, recomputeOnScenarioChange} from "../state/live-plan.js";
import {
  cancelDesignSearch,
  requestCheaperDesign,
  requestDesignOptions,
  requestDesignReport
} from "../workers/worker-queries.js";

/** The latest search result with its plan, or `undefined` until the first search ends. */
export type SearchResult = BackgroundCalculationResult<DesignReport> | undefined;

/** The bar that shows how much of the search is done. It is invisible while no search runs. */
export const searchProgressBar = el("progress", {
  class: "search-progress idle",
  "aria-label": "Design search",
  value: "0"
});

/**
 * Yields the ranked designs and savings after each scenario change.
 *
 * @param requestFirst requests the page's faster results, which the search waits for
 */
export function watchDesignSearch(
  requestFirst: (input: ScenarioInput) => Promise<unknown>
): AsyncGenerator<SearchResult | Promise<never>> {
  cancelSearchOnChange();
  return recomputeOnScenarioChange(async (input) => {
    showProgress(0);
    try {
      await requestFirst(input);
      // An outdated search would replace the current one in the queue.
      if (!isCurrentScenario(input)) return await new Promise<never>(() => {});
      return await requestDesignReport(input, {}, showProgress);
    } finally {
      if (isCurrentScenario(input)) searchProgressBar.classList.add("idle");
    }
  });
}

/** Yields the best designs and the savings while the section with this ID is in view. */
export function watchSavingsWhileInView(id: string): AsyncGenerator<SearchResult | Promise<never>> {
  cancelSearchOnChange();
  return recomputeWhileInView([id], requestSavings);
}

/** Yields the offer of a cheaper design. Most plans have none, so the search waits for the figures on screen. */
export function watchCheaperDesign(): AsyncGenerator<
  BackgroundCalculationResult<DesignOffer | null> | undefined | Promise<never>
> {
  cancelSearchOnChange();
  return recomputeOnScenarioChange(async (input) => {
    // Sections in view wait for a stale offer above them, so it cannot wait for them in turn.
    await whenScreenIsCurrent(".design-offer, [data-pending], [data-pending] *");
    return isCurrentScenario(input) ? requestCheaperDesign(input) : new Promise<never>(() => {});
  });
}

/** Requests the design options once the savings have arrived, so that the worker searches only once for both. */
export async function requestDesignOptionsAfterSavings(input: ScenarioInput): Promise<DesignOptions> {
  await requestSavings(input);
  return isCurrentScenario(input) ? requestDesignOptions(input) : new Promise<never>(() => {});
}

const requestSavings = (input: ScenarioInput) => requestDesignReport(input, {skipsTradeOffs: true});

/** Cancels a running search as soon as the scenario changes, so that it does not compete with a slider for the CPU. */
async function cancelSearchOnChange(): Promise<void> {
  (await getScenarioStore()).on("change", cancelDesignSearch);
}

function showProgress(fraction: number): void {
  searchProgressBar.value = fraction;
  searchProgressBar.classList.remove("idle");
}
