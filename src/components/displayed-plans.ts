// Holds what the explanation panel needs to know about the page.

import type {explain} from "../lib/analyses/explain/explain.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import type {BomPlan} from "../lib/model/plan/bom-plan.js";
import type {ScenarioStore} from "./state/store.js";

/**
 * The plans on this page, for looking up the formula of a clicked number. The key is the `data-plan` attribute around
 * the number, or "" for the page's main plan.
 */
export const registeredPlans = new Map<
  string,
  {plan: BomPlan; catalog: Catalog; explain: typeof explain | undefined}
>();

/** The plans whose parameters cannot be overridden. */
export const readOnlyPlans = new WeakSet<BomPlan>();

/** The store that receives the user's overrides, on a page that has one. */
export const overrideTarget: {store?: ScenarioStore} = {};
