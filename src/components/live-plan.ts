// Gives a page's cells the current plan, the baseline plan and the results of the workers. The current plan updates on
// every frame, and worker results arrive after the scenario stops changing.

import {type AddedPurchase, type Bom, buildBom} from "../lib/bom/bom.js";
import type {Catalog} from "../lib/catalog/tables.js";
import {memoize} from "../lib/engine/memoize.js";
import {type Plan, plan} from "../lib/plan/plan.js";
import type {ScenarioInput} from "../lib/scenario/fields.js";
import {type Currency, getDisplayCurrency} from "../lib/text/currency.js";
import {loadCatalogWithPrices} from "./prices.js";
import {observeScenario} from "./scenario.js";

/** A plan, together with the input, catalog and display currency that a page needs to render it. */
export interface LivePlan {
  readonly input: ScenarioInput;
  readonly plan: Plan;
  /** The catalog includes the scenario's price book. */
  readonly catalog: Catalog;
  readonly currency: Currency;
}

/** Loads the scenario's price book and computes its plan. Results are memoized. */
export const computeLivePlan = memoize(async (tables: Catalog, input: ScenarioInput): Promise<LivePlan> => {
  const catalog = await loadCatalogWithPrices(tables, input);
  return {input, plan: plan(input, catalog), catalog, currency: getDisplayCurrency(input)};
});

/** Returns the BOM of a plan. Pass the current plan's currency for a baseline, so that the two can be compared. */
export const buildLivePlanBom = memoize(
  (live: LivePlan, currency: Currency, addedPurchase?: AddedPurchase): Bom =>
    buildBom(live.plan, {currency, addedPurchase}),
  (live, {code, rate}, addedPurchase) => [live, code, rate, addedPurchase]
);

/** Yields the baseline's plan at once, and again whenever the baseline changes. */
export function watchBaselinePlan(): AsyncGenerator<Promise<LivePlan>> {
  return observeScenario((store, notify) => {
    const update = () => notify(computeLivePlan(store.catalog, store.baseline));
    store.on("baseline", update);
    update();
  });
}

/**
 * A worker's result, together with the plan it was computed for. It is current if its `input` is the page's `input`.
 */
export interface BackgroundResult<Value> extends LivePlan {
  readonly value: Value;
}

/**
 * Yields `undefined`, and then the result of `compute` each time the scenario (or its baseline) stops changing. Unlike
 * a promise, it never blocks cells that also show live figures. Outdated results are dropped.
 */
export function watchBackgroundResult<Value>(
  compute: (input: ScenarioInput) => Promise<Value>,
  source: "value" | "baseline" = "value"
): AsyncGenerator<BackgroundResult<Value> | undefined | Promise<never>> {
  return observeScenario((store, notify) => {
    const update = async () => {
      const input = store[source];
      try {
        const [value, live] = await Promise.all([compute(input), computeLivePlan(store.catalog, input)]);
        if (input === store[source]) notify({...live, value});
      } catch (error) {
        if (input === store[source]) notify(Promise.reject(error));
      }
    };
    store.on(source === "value" ? "settle" : "baseline", update);
    notify(undefined);
    update();
  });
}
