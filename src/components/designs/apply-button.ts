// Creates the button that applies a design or a saving.

import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {createButton, type ElementChild} from "../dom.js";
import {applyOffer, isCurrentScenario} from "../page-scenario.js";
import {disableWhileLocked} from "../pools/locked-control.js";

/**
 * Creates a button that applies a search result. It does nothing while the result is outdated, because the changes
 * would then not give the TCO that is shown.
 */
export function createApplyButton(
  text: ElementChild,
  name: string,
  changes: ScenarioInput,
  searched: ScenarioInput,
  className = ""
): HTMLButtonElement {
  const apply = () => {
    if (!isCurrentScenario(searched)) return;
    // The button is about to be replaced, so its section takes the keyboard focus.
    button.closest<HTMLElement>(":is(section, details)[tabindex]")?.focus({preventScroll: true});
    applyOffer(changes, name);
  };
  const button = createButton(text, apply, className);
  // Another layout would keep the locked pools and servers, which were sized for this one.
  return "managementClusters" in changes ? disableWhileLocked(button, searched) : button;
}
