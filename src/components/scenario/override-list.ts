// Lists the scenario's overridden limits and model parameters behind a row of the rail, each with a Reset button.
// It also marks the overrides that have no effect on the plan.

import {
  describeIneffectiveOverride,
  describeOverrides,
  isWorkloadClusterParameter
} from "../../lib/inputs/scenario/overrides/describe.js";
import {isWithdrawnOverride} from "../../lib/inputs/scenario/overrides/withdrawn.js";
import {createDialog, showDialog} from "../dialog.js";
import {createButton, el} from "../dom.js";
import type {ScenarioStore} from "../state/store.js";
import {createFactRow} from "./fact-rows.js";

/**
 * Creates a row that shows how many built-in values the user has overridden, and opens a list of them. The row is
 * hidden if there are none.
 */
export function createOverridesRow(store: ScenarioStore): HTMLElement {
  const list = el("ul", "rows");
  const resetAll = createButton("Reset all", () => store.set({overrides: undefined}, "Reset all overrides."));
  const dialog = createDialog("Overrides", list, {className: "change-list", actions: resetAll});
  const {element, show: showCount} = createFactRow("Overrides", () => showDialog(dialog));
  const notes = new Map<string, HTMLElement>();
  let shown = store.value.overrides;

  function reset(id: string): void {
    const problem = store.trySetEntry("overrides", id, undefined);
    if (problem) store.notify(problem);
    else list.querySelector("button")?.focus();
  }

  function show(): void {
    shown = store.value.overrides;
    notes.clear();
    const items = describeOverrides(store.value, store.catalog).map(({id, label, value}) => {
      const button = Object.assign(
        createButton("Reset", () => reset(id)),
        {ariaLabel: `Reset ${label}`}
      );
      const note = el("small", "no-effect");
      notes.set(id, note);
      return el("li", "", el("span", "", `${label}: ${value}`, el("small", "origin", id), note), button);
    });

    list.replaceChildren(...items);
    markIneffective([]);
    element.hidden = !items.length;
    if (element.hidden) dialog.close();
  }

  function markIneffective(ids: readonly string[]): void {
    for (const [id, note] of notes) {
      if (isWithdrawnOverride(id)) note.textContent = "This parameter cannot be overridden.";
      else note.textContent = ids.includes(id) ? `This override ${describeIneffectiveOverride(id)}.` : "";
    }

    const unused = [...notes.keys()].filter(
      (id) => isWithdrawnOverride(id) || (ids.includes(id) && !isWorkloadClusterParameter(id))
    );
    showCount(`${notes.size}${unused.length ? ` (${unused.length} unused)` : ""}`);
  }

  /** Asks a worker which overrides have no effect. It runs only after the inputs settle, so it never slows a drag. */
  async function checkEffects(): Promise<void> {
    if (!notes.size) return;

    const input = store.value;
    const ids = await import("../workers/ask.js").then(({ask}) => ask("ineffectiveOverrides", input)).catch(() => []); // If the check fails, no override is marked until the next change repeats it.
    if (input === store.value) markIneffective(ids);
  }

  store.on("settle", checkEffects);
  store.on("change", () => shown === store.value.overrides || show());
  show();
  checkEffects();
  return element;
}
