/** The strip below the input bar, which names the baseline and lists the settings that differ from it. */

import {describeChanges} from "../../lib/scenario/describe-changes.js";
import {completeScenario} from "../../lib/scenario/scenario.js";
import {formatCount} from "../../lib/text/format.js";
import {button, el} from "../dom.js";
import type {ScenarioStore} from "./store.js";

export function baselineStrip(store: ScenarioStore): HTMLElement {
  const fleet = el("span", "");
  const changes = el("span", "what-if");
  const reset = button("Reset to baseline", () => {
    if (store.differsFromBaseline) store.replace(store.baseline, "Reset to the baseline.");
  });
  const pin = button("Pin as baseline", () => store.setBaseline(store.value));

  function show(): void {
    const {clusters, machines} = completeScenario(store.baseline, store.catalog);
    const changed = describeChanges(store.baseline, store.value, store.catalog).join("; ");
    fleet.textContent = `${formatCount(clusters, "clusters")}, ${formatCount(machines, "machines")}`;
    changes.title = changed;
    changes.replaceChildren(
      ...(changed
        ? [el("b", "", "What-if"), " ", el("span", "delta", changed)]
        : [el("span", "hint", "Change any input to compare it with this baseline.")])
    );
    // A button with the disabled attribute would lose the focus as soon as it was pressed.
    reset.ariaDisabled = String(!changed);
    pin.ariaDisabled = String(!changed);
  }

  store.on("change", show);
  store.on("baseline", show);
  show();

  const baseline = el("span", "", el("i", "baseline-ring"), el("b", "", "Baseline"), " ", fleet);
  return el("div", "baseline-strip", baseline, changes, el("span", "actions", reset, pin));
}
