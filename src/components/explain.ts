// Records the plans on a page, and opens the panel that explains a clicked number. The panel loads on demand.

import type {explain} from "../lib/analyses/explain/explain.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import type {BomPlan} from "../lib/model/plan/bom-plan.js";
import {overrideTarget, readOnlyPlans, registeredPlans} from "./displayed-plans.js";
import type * as Panel from "./explain-panel.js";
import {reportActionFailure} from "./load-failure.js";
import type {ScenarioStore} from "./state/store.js";

let panel: typeof Panel | undefined;

/**
 * Records which plan the page is showing, and returns it. Clicking a number then shows its formula from this plan.
 * @param name identifies an additional plan on the page. Wrap its numbers in `data-plan="<name>"`.
 * @param explainPath explains a number that is neither in the plan nor in its BOM
 */
export function registerDisplayedPlan(
  plan: BomPlan,
  catalog: Catalog,
  name = "",
  explainPath?: typeof explain
): BomPlan {
  registeredPlans.set(name, {plan, catalog, explain: explainPath});
  panel?.refreshPanel(name);
  return plan;
}

/**
 * Lets users click a plan's numbers to see their formulas, but not override the parameters in them. Use it for plans
 * that the page's inputs do not control, such as the sample health check. Returns the plan.
 */
export function registerReadOnlyPlan(...args: Parameters<typeof registerDisplayedPlan>): BomPlan {
  readOnlyPlans.add(args[0]);
  return registerDisplayedPlan(...args);
}

/**
 * Lets the user override model parameters in the panel that explains a clicked number. `store` receives the overrides.
 */
export function enableOverrideEditingInFormulaPanel(store: ScenarioStore): void {
  overrideTarget.store = store;
}

let pendingNumber: HTMLElement | undefined;

document.addEventListener("click", async ({target}) => {
  const number = target instanceof Element && target.closest<HTMLElement>("[data-explain]");
  if (!number) return;

  pendingNumber = number;
  try {
    panel ??= await import("./explain-panel.js");
    if (pendingNumber) panel.openPanel(pendingNumber);
  } catch (error) {
    if (!reportActionFailure(error)) throw error;
  } finally {
    pendingNumber = undefined;
  }
});

// Escape dismisses a panel that is still loading, instead of whatever is open behind it.
addEventListener(
  "keydown",
  (event) => {
    if (event.key !== "Escape" || !pendingNumber) return;
    pendingNumber = undefined;
    event.stopImmediatePropagation();
  },
  {capture: true}
);
