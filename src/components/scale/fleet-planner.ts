// Plans many fleet sizes in two workers, and remembers the results for as long as the other settings stay the same.

import type {Catalog} from "../../lib/catalog/tables.js";
import {memoize} from "../../lib/engine/memoize.js";
import {type MonthlyManagementPlaneSize, projectMonthlyFleets} from "../../lib/growth/growth-path.js";
import type {ScenarioInput} from "../../lib/scenario/fields.js";
import {completeScenario} from "../../lib/scenario/scenario.js";
import {
  getScenarioKeyIgnoringFleetSize,
  type PrecomputedScaleMap,
  type ScaleMapFleetSize,
  type ScaleMapPlanSummary,
  withoutFleetSize
} from "../../lib/sweep/fleet-summary.js";
import {getFleetSizeKey} from "../../lib/sweep/map-grid.js";
import type {PlanRenderContext} from "../live-plan.js";
import {getTodayIsoDate} from "../today.js";
import {scaleMapWebWorkerQueues, sendWebWorkerQuery} from "../worker-queries.js";

/**
 * The number of fleets per Web Worker request. Small batches keep both workers busy and let outdated work stop early.
 */
const BATCH_SIZE = 12;
const REMEMBERED_SETTINGS = 8;

interface PlanOptions {
  /** The key that groups Web Worker requests. A new request replaces a queued request on the same channel. */
  readonly channel: string;
  readonly isPriced: boolean;
  readonly signal?: AbortSignal;
}

/** Plans fleets of different sizes with otherwise identical settings, and caches a summary of each plan. */
export class PlanSummaryCacheByFleetSize {
  readonly #settings: ScenarioInput;
  readonly #summaries = new Map<string, ScaleMapPlanSummary>();

  constructor(settings: ScenarioInput) {
    this.#settings = settings;
  }

  /**
   * Returns a fleet's cached summary, or `undefined` if there is none. With `isPriced`, the summary must include costs.
   */
  lookUp(fleet: ScaleMapFleetSize, isPriced: boolean): ScaleMapPlanSummary | undefined {
    const summary = this.#summaries.get(getFleetSizeKey(fleet));
    return isPriced && !summary?.bom ? undefined : summary;
  }

  /** Plans the fleets that are not cached yet. It stops early if the signal aborts. */
  async plan(fleets: readonly ScaleMapFleetSize[], {channel, isPriced, signal}: PlanOptions): Promise<void> {
    const waiting = fleets.filter((fleet) => !this.lookUp(fleet, isPriced));
    const running = scaleMapWebWorkerQueues.map(async (worker) => {
      while (waiting.length && !signal?.aborted) {
        const batch = waiting.splice(0, BATCH_SIZE).map(({clusters, machines}) => ({clusters, machines}));
        const summaries = await sendWebWorkerQuery(worker, channel, this.#settings, {
          type: "fleets",
          fleets: batch,
          isPriced
        });
        this.#remember(summaries);
      }
    });
    await Promise.all(running);
  }

  /** Adds the precomputed plan summaries to the cache, provided that their scenario settings match this planner's. */
  addPrecomputed({settingsKey, summaries}: PrecomputedScaleMap, catalog: Catalog): void {
    if (settingsKey === getScenarioKeyIgnoringFleetSize(this.#settings, catalog)) this.#remember(summaries);
  }

  #remember(summaries: readonly ScaleMapPlanSummary[]): void {
    for (const summary of summaries)
      if (!this.lookUp(summary, true)) this.#summaries.set(getFleetSizeKey(summary), summary);
  }
}

/**
 * Returns the fleet planner for a scenario. Scenarios that differ only in fleet size share one planner and its cache.
 */
export const getPlanSummaryCache: (live: PlanRenderContext) => PlanSummaryCacheByFleetSize = memoize(
  ({input}: PlanRenderContext) => new PlanSummaryCacheByFleetSize(withoutFleetSize(input)),
  ({input, catalog}) => [catalog, JSON.stringify(withoutFleetSize(input))],
  REMEMBERED_SETTINGS
);

/** Computes a plan summary for each month of the fleet's projected growth. */
export async function computeMonthlySizingSummaries(
  input: ScenarioInput,
  catalog: Catalog
): Promise<MonthlyManagementPlaneSize[]> {
  const scenario = completeScenario(input, catalog);
  const path = projectMonthlyFleets(scenario, getTodayIsoDate());
  const fleets = path.map(({clusters, machines, classes}) => ({clusters, machines, classes}));
  const summaries = await sendWebWorkerQuery(scaleMapWebWorkerQueues[0], "path", scenario, {
    type: "fleets",
    fleets,
    isPriced: false
  });
  return summaries.map((summary, month) => ({...summary, date: path[month]?.date ?? ""}));
}
