// Builds the strip below the input bar, which names the baseline and lists the settings that differ from it.

import {formatCount} from "../../lib/common/text/format.js";
import {getErrorMessage} from "../../lib/common/text/parse.js";
import {describeScenarioChanges} from "../../lib/inputs/scenario/describe-changes.js";
import {omitSettingsInheritedFromExample} from "../../lib/inputs/scenario/scale-tiers.js";
import {completeScenario} from "../../lib/inputs/scenario/scenario.js";
import {withExplicitStartDate} from "../../lib/model/fleet/projection.js";
import {createButton, el, setText} from "../dom.js";
import {saveScenarioInBrowser} from "../state/storage.js";
import type {ScenarioStore} from "../state/store.js";
import {getTodayIsoDate} from "../state/today.js";
import {addComparedScenario} from "./alternatives.js";
import {createOverridesPopover} from "./override-list.js";

const HINTS = {
  example: "Drag a slider to try a what-if.",
  draft: "Enter your fleet, then pin it to compare changes.",
  baseline: "Change any input to compare."
};
const TITLES = {example: "XL example", draft: "New plan", baseline: "Baseline"};

/**
 * Creates the bar that summarizes changes from the baseline, with buttons to reset, pin, undo and save them.
 */
export function createChangesFromBaselineBar(store: ScenarioStore): HTMLElement {
  const title = el("b", "");
  const fleet = el("span", "baseline-fleet");
  const changes = el("span", "what-if");
  const resetToBaseline = () => store.differsFromBaseline && store.replace(store.baseline, "Reset to the baseline.");
  const reset = createButton("Reset to baseline", resetToBaseline, "on-demand");
  const pin = createButton("Pin as baseline", () => store.setBaseline(store.value), "on-demand");
  const undo = createButton("Undo", () => store.undo());
  undo.title = "Undo (Ctrl+Z)";
  const save = createButton("Save for comparison", () => saveForComparison(store));
  const start = createButton("Start my own plan", startOwnPlan, "primary");
  start.title = "Removes the example's regions and optional tiers, and keeps your changes";

  function startOwnPlan(): void {
    store.startDraft(
      omitSettingsInheritedFromExample(store.value),
      "Removed the example's settings and kept your changes."
    );
    pin.focus(); // the button that had the focus is now hidden
  }

  function show(): void {
    const state = store.isExample ? "example" : store.isDraft ? "draft" : "baseline";
    const {clusters, machines} = completeScenario(store.baseline, store.catalog);
    const changed = describeScenarioChanges(store.baseline, store.value, store.catalog).join("; ");

    setText(title, TITLES[state]);
    setText(fleet, `${formatCount(clusters, "clusters")}, ${formatCount(machines, "machines")}`);
    changes.title = changed;
    changes.replaceChildren(
      ...(changed ? [el("b", "", "What-if"), " ", el("span", "delta", changed)] : [el("span", "hint", HINTS[state])])
    );

    start.hidden = state !== "example";
    // A button with the disabled attribute would lose the focus as soon as it was pressed.
    undo.ariaDisabled = String(!store.canUndo);
    reset.ariaDisabled = String(!changed);
    pin.ariaDisabled = String(!changed && state !== "draft");
  }

  store.on("change", show);
  store.on("baseline", show);
  show();

  const baseline = el("span", "", el("i", "baseline-ring"), title, " ", fleet);
  return el(
    "div",
    "baseline-strip",
    baseline,
    changes,
    el("span", "actions", createOverridesPopover(store), reset, pin, start, undo, save)
  );
}

/** Saves the scenario in the browser, and adds it to the options of the decision memo. */
function saveForComparison(store: ScenarioStore): void {
  const {catalog} = store;
  const input = withExplicitStartDate(store.value, catalog, getTodayIsoDate());
  try {
    store.notify(`Saved as "${saveScenarioInBrowser(input, catalog)}". It is now an option in the decision memo.`);
    addComparedScenario(input, catalog);
  } catch (error) {
    store.notify(`Could not save: ${getErrorMessage(error)}.`);
  }
}
