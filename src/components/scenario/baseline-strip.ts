// Builds the strip below the input bar, which names the baseline and lists the settings that differ from it.

import {formatCount} from "../../lib/common/text/format.js";
import {describeScenarioChanges} from "../../lib/inputs/scenario/describe-changes.js";
import {omitSettingsInheritedFromExample} from "../../lib/inputs/scenario/scale-tiers.js";
import {completeScenario} from "../../lib/inputs/scenario/scenario.js";
import {createButton, el, setText} from "../dom.js";
import type {ScenarioStore} from "../state/store.js";
import {createOverridesPopover} from "./override-list.js";

const HINTS = {
  example: "Drag a slider to try a what-if, or start a plan for your own fleet.",
  draft: "Enter your fleet and settings. To compare changes, pin the plan or drag a slider.",
  baseline: "Change any input to compare it with this baseline."
};
const TITLES = {example: "XL example", draft: "New plan", baseline: "Baseline"};

/**
 * Creates the bar that summarizes changes from the baseline, with buttons to revert to the baseline or set a new one.
 */
export function createChangesFromBaselineBar(store: ScenarioStore): HTMLElement {
  const title = el("b", "");
  const fleet = el("span", "");
  const changes = el("span", "what-if");
  const reset = createButton("Reset to baseline", () => {
    if (store.differsFromBaseline) store.replace(store.baseline, "Reset to the baseline.");
  });
  const pin = createButton("Pin as baseline", () => store.setBaseline(store.value));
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
    el("span", "actions", createOverridesPopover(store), start, reset, pin)
  );
}
