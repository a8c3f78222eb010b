// Creates the button that records the plan on screen as approved.

import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {createButton} from "../dom.js";
import {getScenarioStore} from "../page-scenario.js";
import {ask} from "../workers/ask.js";

/**
 * The approved plan also becomes the baseline, so that every page shows what has changed since. The button does nothing
 * if the scenario is no longer `input`.
 */
export function createApproveButton(input: ScenarioInput, className = ""): HTMLButtonElement {
  async function approve(): Promise<void> {
    const store = await getScenarioStore();
    if (store.value !== input) return;
    button.ariaBusy = "true";
    const changes = await ask("approval", input).finally(() => button.removeAttribute("aria-busy"));
    if (store.value !== input) return;
    store.adopt({...changes, owned: undefined}, "Marked as approved. Save or share the plan to keep the record.");
  }
  const button = createButton("Mark as approved", approve, className);
  button.title = "Record this order as bought, so that later orders add to it";
  return button;
}
