// The list of inputs and assumptions that ends the decision memo and every printout.

import type {FormattedScenarioSettingGroup} from "../lib/analyses/compare/assumptions.js";
import {el} from "./dom.js";

/** Renders the "Inputs and assumptions" section, with one list per group. `notes` are added to its footnote. */
export function renderAssumptionList(
  groups: readonly FormattedScenarioSettingGroup[],
  notes: readonly string[]
): HTMLElement {
  const lists = groups.map(({name, assumptions}) => {
    const entries = assumptions.map(({label, value, isDefault}) =>
      el("div", isDefault ? "" : "changed", el("dt", "", label), el("dd", "", value))
    );
    return el("div", "", el("h3", "", name), el("dl", "", entries));
  });

  const legend =
    "Bold values were entered for this plan, and the rest are defaults. Settings that are not listed are unset, automatic or not applicable.";
  return el(
    "div",
    "",
    el("h2", "", "Inputs and assumptions"),
    el("div", "assumption-list", lists),
    el("p", "footnote", [legend, ...notes].join(" "))
  );
}
