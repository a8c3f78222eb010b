// Builds the rail, which holds the inputs on every page: the state of the plan, two sliders and the main facts.

import {completeScenario} from "../../lib/inputs/scenario/scenario.js";
import {createButton, el} from "../dom.js";
import type {ScenarioStore} from "../state/store.js";
import {yieldToNextPaint} from "../workers.js";
import type {SettingsDrawer} from "./drawer.js";
import {createFactRows} from "./fact-rows.js";
import {createFleetSliders} from "./fleet-sliders.js";
import {createOptionRow} from "./option-row.js";
import {createOverridesRow} from "./override-list.js";
import {createPlanStateCard} from "./plan-state.js";

/** Creates the rail and keeps it in sync with the store. The Settings drawer opens in place of its rows. */
export function createRail(store: ScenarioStore, drawer: SettingsDrawer): HTMLElement {
  const sliders = createFleetSliders(store);
  const facts = createFactRows(drawer.edit);
  const planFleet = () => openFleetDialog(store);
  // During a what-if, the card has other buttons.
  const start = createButton("Plan your fleet", planFleet, "text-link site-only");
  const fold = createButton(
    "Fleet and settings",
    () => {
      fold.ariaExpanded = String(fold.ariaExpanded === "false");
    },
    "fold"
  );
  fold.ariaExpanded = "false";

  function show(): void {
    const scenario = completeScenario(store.value, store.catalog);
    sliders.show(scenario);
    facts.show(scenario);
    start.hidden = !store.differsFromBaseline;
  }
  store.on("change", show);
  store.on("baseline", show);
  store.on("settle", yieldToNextPaint);
  show();

  const links = el("div", "row rail-links", drawer.toggle, start);
  return el(
    "div",
    "rail",
    createPlanStateCard(store, planFleet),
    sliders.elements,
    fold,
    el("div", "rail-facts", facts.elements, createOptionRow(store), createOverridesRow(store), links),
    drawer.element
  );
}

async function openFleetDialog(store: ScenarioStore): Promise<void> {
  const module = await import("./fleet-dialog.js").catch(() => undefined);
  if (module) module.openFleetDialog(store);
  else store.notify("The questions could not be loaded. Check your connection, and then try again.");
}
