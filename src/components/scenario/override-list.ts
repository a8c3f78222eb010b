// Lists the scenario's overridden limits and model parameters below the input bar, each with a Reset button.

import {describeOverrides} from "../../lib/scenario/overrides/describe.js";
import {formatCount} from "../../lib/text/format.js";
import {createButton, el} from "../dom.js";
import type {ScenarioStore} from "./store.js";

/**
 * Creates a button that shows how many built-in values the user has overridden, and opens a list of them. The button is
 * hidden if there are none.
 */
export function createOverridesPopover(store: ScenarioStore): HTMLElement {
  const toggle = el("button", {type: "button", popovertarget: "override-list"});
  const list = el("ul", "");
  const resetAll = createButton("Reset all", () => store.set({overrides: undefined}, "Reset all overrides."));
  const popover = el(
    "div",
    {id: "override-list", popover: "auto", role: "dialog", "aria-label": "Overrides"},
    el("b", "", "Overrides"),
    list,
    resetAll
  );
  const element = el("span", "", toggle, popover);
  let shown = store.value.overrides;

  function reset(id: string): void {
    const problem = store.trySetEntry("overrides", id, undefined);
    if (problem) store.notify(problem);
    else list.querySelector("button")?.focus();
  }

  function show(): void {
    shown = store.value.overrides;
    const items = describeOverrides(store.value, store.catalog).map(({id, label, value}) => {
      const button = Object.assign(
        createButton("Reset", () => reset(id)),
        {ariaLabel: `Reset ${label}`}
      );
      return el("li", "", el("span", "", `${label}: ${value}`, el("small", "origin", id)), button);
    });

    list.replaceChildren(...items);
    toggle.textContent = formatCount(items.length, "overrides");
    element.hidden = !items.length;
    if (element.hidden && popover.isConnected) popover.togglePopover(false);
  }

  store.on("change", () => shown === store.value.overrides || show());
  show();
  return element;
}
