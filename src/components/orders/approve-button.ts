// Creates the button that records the plan on screen as approved.

import {MAX_OPTIONS} from "../../lib/analyses/compare/comparison.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {createButton} from "../dom.js";
import {getScenarioStore} from "../page-scenario.js";
import {isSamePlan} from "../state/options.js";
import {recordPlan} from "../state/results.js";
import type {ScenarioStore} from "../state/store.js";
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
    const [changes, baseline] = await Promise.all([ask("approval", input), recordRejectedBaseline(store)]).finally(() =>
      button.removeAttribute("aria-busy")
    );
    if (store.value !== input) return;

    const {owned: _owned, ...approved} = {...input, ...changes};
    // The option that is being approved becomes the baseline's column, and stays listed only to keep its name.
    const options = [...(baseline ? [{input: baseline, name: ""}] : []), ...store.options].flatMap((option) => {
      if (option.place || !isSamePlan(option.input, input, store.catalog)) return option;
      return option.name ? {...option, input: approved} : [];
    });
    store.replace(approved, "Marked as approved. Save or share the plan to keep the record.", {
      baseline: approved,
      options
    });
  }
  const button = createButton("Mark as approved", approve, className);
  return button;
}

/** Resolves to the baseline if it is one of the alternatives that the memo compares, so that it can stay an option. */
async function recordRejectedBaseline({
  value,
  baseline,
  options,
  catalog
}: ScenarioStore): Promise<ScenarioInput | undefined> {
  const isListed = [value, ...options.map(({input}) => input)].some((other) => isSamePlan(other, baseline, catalog));
  if (isListed || baseline.approved || !options.length || options.length >= MAX_OPTIONS) return undefined;
  return recordPlan(baseline, catalog, "approval");
}
