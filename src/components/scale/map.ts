// Coordinates the map, its legend and the readout. The elements last as long as the page, so a slider drag only moves
// the fleet across the map. The areas are recalculated once the scenario has stopped changing.

import {projectMonthlyFleets} from "../../lib/analyses/growth/growth-path.js";
import type {ScaleMapFleetSize} from "../../lib/analyses/sweep/fleet-summary.js";
import type {ScaleMapColorMode} from "../../lib/analyses/sweep/map-areas.js";
import {getFleetSizeKey} from "../../lib/analyses/sweep/map-grid.js";
import {getErrorMessage} from "../../lib/common/text/parse.js";
import {resizeProfiles} from "../../lib/inputs/scenario/fleet/resize-profiles.js";
import {sumClustersAndMachinesInProfiles} from "../../lib/inputs/scenario/parse.js";
import {formatPlansByFleetSizeCsv} from "../../lib/outputs/scale-map.js";
import {createSegmentedControl, dimElementWhenStale, el} from "../dom.js";
import {createDownloadButton, type Download} from "../download.js";
import {formatDownloadFileName} from "../files.js";
import {changeScenario, getProfileMix, waitUntilScenarioSettles} from "../page-scenario.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {getTodayIsoDate} from "../state/today.js";
import {
  type CalculatedScaleMap,
  calculateScaleMap,
  createEmptyScaleMap,
  type ScaleMapRequest
} from "./calculate-map.js";
import {getPlanSummaryCache, type PlanSummaryCacheByFleetSize} from "./fleet-planner.js";
import {
  listGrowthTimelineMarkers,
  locateNextCluster,
  type MonthlySizingForecastResult,
  type NextClusterResult
} from "./growth-events.js";
import {createScaleMapPalette, renderScaleMapLegend} from "./legend.js";
import {createInteractiveScaleMap} from "./map-view.js";
import {formatClusterAndMachineCounts, renderFleetSummaryPanel} from "./readout.js";

export interface ScalePageState {
  readonly live: PlanRenderContext;
  readonly baseline: PlanRenderContext;
  readonly path: MonthlySizingForecastResult | undefined;
  readonly next: NextClusterResult | undefined;
}

interface RenderedMap {
  readonly map: CalculatedScaleMap;
  readonly request: ScaleMapRequest;
  /** The cache of sizing results that the map was drawn from, or `undefined` while the map is empty. */
  readonly planner: PlanSummaryCacheByFleetSize | undefined;
}

const modeNames: Readonly<Record<ScaleMapColorMode, string>> = {
  count: "Management clusters",
  limit: "Closest limit",
  cost: "Cost"
};

const figureNames: Readonly<Record<ScaleMapColorMode, string>> = {...modeNames, cost: "Amortized monthly cost"};

export class ScaleMapController {
  readonly legend = el("div", "map-legend");
  readonly status = el("small", "map-status");
  readonly readout = el("div", "readout");
  readonly modeControl = createSegmentedControl("Color by", modeNames, "count", (mode) => this.#setMode(mode));
  readonly exportButton = createDownloadButton("Export map (CSV)", () => this.#export(), {className: "primary"});
  readonly #allTiers = el("input", {type: "checkbox"});
  readonly rangeControl = el("label", "all-tiers screen-only", this.#allTiers, "Show all scale tiers");
  readonly view = createInteractiveScaleMap({
    onPoint: (fleet) => this.#point(fleet),
    onSelect: (fleet) => this.#select(fleet)
  });

  #state: ScalePageState | undefined;
  #mode: ScaleMapColorMode = "count";
  #pointed: ScaleMapFleetSize | undefined;
  #calculation = new AbortController();
  #drawn: RenderedMap | undefined;

  constructor() {
    this.#allTiers.addEventListener("change", () => this.#recalculate());
  }

  /** Updates the map for the page's current state. It is fast enough to run on every frame. */
  show(state: ScalePageState): void {
    const {live, baseline} = state;
    const hasChanged = live !== this.#state?.live || baseline !== this.#state.baseline;
    this.#state = state;
    this.#showOverlay(state);
    if (!hasChanged) {
      // The map's labels make room for the events that have arrived.
      if (this.#drawn?.map.isComplete && this.#drawn.request.live === live) this.#draw(this.#drawn);
      return;
    }

    this.readout.replaceChildren(renderFleetSummaryPanel(live, this.#pointed));
    const request = this.#buildRequest(state);
    // An empty map reserves the space while the workers calculate the areas.
    const drawn = this.#drawn ?? this.#draw({map: createEmptyScaleMap(request), request, planner: undefined});
    const isSameView = drawn.request.mode === request.mode && drawn.request.showsAllTiers === request.showsAllTiers;
    this.#calculation.abort();
    if (drawn.planner === getPlanSummaryCache(live) && isSameView) this.#showProgress("waiting");
    else this.#showProgress("stale", "Calculating…");

    waitUntilScenarioSettles(live).then(() => {
      if (live === this.#state?.live) this.#calculate();
    });
  }

  #buildRequest({live, baseline}: ScalePageState): ScaleMapRequest {
    return {live, baseline, mode: this.#mode, showsAllTiers: this.#allTiers.checked};
  }

  async #calculate(): Promise<void> {
    if (!this.#state) return;
    const request = this.#buildRequest(this.#state);
    this.#calculation.abort();
    this.#calculation = new AbortController();
    const {signal} = this.#calculation;

    try {
      for await (const map of calculateScaleMap(request, signal)) {
        if (signal.aborted) return;
        this.#draw({map, request, planner: getPlanSummaryCache(request.live)});
        if (map.isComplete) this.#showProgress("complete", "");
        else this.#showProgress("waiting", "Refining…");
      }
    } catch (error) {
      if (!signal.aborted) this.#showProgress("stale", `Could not calculate the map: ${getErrorMessage(error)}.`);
    }
  }

  #recalculate(): void {
    this.#showProgress("stale", "Calculating…");
    this.#calculate();
  }

  #draw(rendered: RenderedMap): RenderedMap {
    this.#drawn = rendered;
    const {axes, patches} = rendered.map;
    const {live, mode} = rendered.request;
    const palette = createScaleMapPalette(patches);
    const name = figureNames[mode];
    const hasOverLimit = patches.some(({isOverLimit}) => isOverLimit);

    this.view.draw({axes, patches, palette, tiers: live.catalog.tiers, title: `${name} by fleet size`});
    this.legend.replaceChildren(renderScaleMapLegend(name, palette, hasOverLimit));
    return rendered;
  }

  #showOverlay({live, baseline, path, next}: ScalePageState): void {
    const months = path?.input === live.input ? path.value : [];
    this.view.showOverlay({
      path: projectMonthlyFleets(live.bomPlan.inputs, getTodayIsoDate()),
      baseline: baseline.bomPlan.inputs,
      events: listGrowthTimelineMarkers(months),
      next: locateNextCluster(months, next?.input === live.input ? next.value : undefined)
    });
  }

  /**
   * Shows the calculation's progress. "stale" dims the outdated map, "waiting" marks it as still being refined, and
   * "complete" lets an export start.
   */
  #showProgress(progress: "stale" | "waiting" | "complete", text?: string): void {
    for (const element of [this.view.element, this.legend]) {
      element.classList.toggle("stale", progress === "stale");
      element.ariaBusy = progress === "complete" ? null : "true";
    }
    dimElementWhenStale(this.exportButton).ariaBusy = progress === "complete" ? null : "true";
    if (text !== undefined) this.status.textContent = text;
  }

  #setMode(mode: ScaleMapColorMode): void {
    this.#mode = mode;
    for (const option of this.modeControl.querySelectorAll("button"))
      option.ariaPressed = String(option.value === mode);
    this.#recalculate();
  }

  #point(fleet: ScaleMapFleetSize | undefined): void {
    this.#pointed = fleet;
    this.readout.ariaLive = fleet ? "polite" : null; // a slider drag would otherwise be announced twice
    if (this.#state) this.readout.replaceChildren(renderFleetSummaryPanel(this.#state.live, fleet));
  }

  #select(fleet: ScaleMapFleetSize): void {
    const mix = getProfileMix();
    const size = mix.length ? sumClustersAndMachinesInProfiles(resizeProfiles(mix, fleet)) : fleet;
    changeScenario(fleet, `Fleet set to ${formatClusterAndMachineCounts(size)}.`);
  }

  /** Builds a CSV file of every plan that was computed for the map, first calculating any missing costs. */
  async #export(): Promise<Download> {
    const {map, planner} = this.#drawn ?? {};
    if (!this.#state || !map || !planner) throw new Error("the map is not calculated yet");
    const {bomPlan, currency} = this.#state.live;

    this.status.textContent = "Pricing plans…";
    await planner.plan(map.fleets, {channel: "export", isPriced: true}).finally(() => this.status.replaceChildren());
    // Cluster profiles give neighboring points the same fleet.
    const planned = map.fleets.flatMap((fleet) => planner.lookUp(fleet, true) ?? []);
    const summaries = [...new Map(planned.map((summary) => [getFleetSizeKey(summary), summary])).values()];
    return {
      name: formatDownloadFileName("scale-map", bomPlan.inputs, "csv"),
      content: formatPlansByFleetSizeCsv(summaries, currency)
    };
  }
}
