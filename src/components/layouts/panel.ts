// Builds the Layouts page's table, with its disclosure of further rows and columns and the notes below it.

import type {CostNotes} from "../../lib/analyses/queries/designs.js";
import {isMappable} from "../../lib/model/base/round-trips.js";
import {createButton, dimElementWhenStale, el, setText, type UpdatablePageSection} from "../dom.js";
import {reportLoadFailure} from "../load-failure.js";
import {isCurrentScenario, openFieldEditor} from "../page-scenario.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";
import {askForOptions} from "../workers/ask.js";
import {type OptionsResult, renderLayoutNotes, renderLayoutTable, reserveRows} from "./table.js";

interface PanelState {
  readonly live: PlanRenderContext;
  readonly options: OptionsResult;
  readonly costNotes: BackgroundCalculationResult<CostNotes> | undefined;
}

export function createLayoutPanel(): UpdatablePageSection<PanelState> {
  let state: PanelState;
  let isExpanded = false;
  /** The latest list with all layouts. It stays until the next one has arrived, so that rows do not come and go. */
  let all: OptionsResult;

  const body = el("div", "");
  const notes = el("div", "");
  const toggle = createButton(
    "",
    () => {
      isExpanded = !isExpanded;
      all = undefined;
      show(state);
    },
    "text-link"
  );
  const element = el("div", "layout-panel", body, el("div", "layout-notes", toggle, notes));

  async function loadAll(short: NonNullable<OptionsResult>): Promise<void> {
    const value = await askForOptions(short.input, "all");
    if (all?.input === short.input || state.options !== short) return;
    all = {...short, value};
    show(state);
  }

  function show(next: PanelState): void {
    state = next;
    const {live, options, costNotes} = state;
    const {scenario} = live.plan;
    const hasMap = isMappable(scenario, live.catalog);

    if (!options) all = undefined;
    const isLoading = isExpanded && all?.input !== live.input;
    if (isLoading && options?.value.advice && isCurrentScenario(options.input))
      loadAll(options).catch((error: unknown) => {
        if (!reportLoadFailure(error)) throw error;
      });

    const isCompact = hasMap && !isExpanded;
    element.dataset.map = hasMap ? (isExpanded ? "narrow" : "wide") : "none";
    reserveRows(element, live);
    toggle.ariaExpanded = String(isExpanded);
    setText(toggle, isExpanded ? "Main layouts" : "All layouts");

    const shown = (isExpanded && all) || options;
    body.replaceChildren(renderLayoutTable(live, shown, {isCompact, isMain: scenario.regions.length > 1}));
    notes.replaceChildren(
      isLoading && !all ? dimElementWhenStale(el("p", "footnote", "Pricing the other layouts…"), false) : "",
      dimElementWhenStale(el("p", "footnote", renderWanNote(costNotes?.value.wan)), costNotes?.input === live.input),
      hasMap ? "" : renderLocationLink(scenario.regions.length > 1),
      isCompact ? "" : renderLayoutNotes(live, shown)
    );
  }
  return {element, show};
}

function renderWanNote(text = ""): (HTMLElement | string)[] {
  return text ? [`${text} `, createButton("Set WAN price", () => openFieldEditor("wanPrice"), "text-link")] : [];
}

function renderLocationLink(hasRegions: boolean): HTMLElement {
  const link = createButton(
    hasRegions ? "Set the regions' locations" : "Add regions",
    () => openFieldEditor("regions"),
    "text-link"
  );
  return el(
    "p",
    "footnote screen-only",
    link,
    hasRegions ? " to see their round trips on a map." : " to compare hubs on a map."
  );
}
