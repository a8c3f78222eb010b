/**
 * Gives a page's cells the current plan, the baseline plan and the results of the workers.
 *
 *     const live = planLive(tables, input);          // on every frame
 *     const baseline = followBaseline();             // when the baseline changes
 *     const forecast = followInBackground(forecastOf); // undefined at first, then after each change
 */

import {type AddedPurchase, type Bom, buildBom} from "../lib/bom/bom.js";
import type {Catalog} from "../lib/catalog/tables.js";
import {memoize} from "../lib/engine/memoize.js";
import {type Plan, plan} from "../lib/plan/plan.js";
import type {ScenarioInput} from "../lib/scenario/fields.js";
import {type Currency, getDisplayCurrency} from "../lib/text/currency.js";
import {withPrices} from "./prices.js";
import {observeScenario} from "./scenario.js";

export interface LivePlan {
  readonly input: ScenarioInput;
  readonly plan: Plan;
  /** The tables with the scenario's price book. */
  readonly catalog: Catalog;
  readonly currency: Currency;
}

export const planLive = memoize(async (tables: Catalog, input: ScenarioInput): Promise<LivePlan> => {
  const catalog = await withPrices(tables, input);
  return {input, plan: plan(input, catalog), catalog, currency: getDisplayCurrency(input)};
});

/** Returns the BOM of a plan. Pass the current plan's currency for a baseline, so that the two can be compared. */
export const bomOf = memoize(
  (live: LivePlan, currency: Currency, addedPurchase?: AddedPurchase): Bom =>
    buildBom(live.plan, {currency, addedPurchase}),
  (live, {code, rate}, addedPurchase) => [live, code, rate, addedPurchase]
);

export function followBaseline(): AsyncGenerator<Promise<LivePlan>> {
  return observeScenario((store, notify) => {
    const update = () => notify(planLive(store.catalog, store.baseline));
    store.on("baseline", update);
    update();
  });
}

/** A result from a worker, with the plan that it is for. It is current if its `input` is the page's `input`. */
export interface Background<Value> extends LivePlan {
  readonly value: Value;
}

/**
 * Yields `undefined`, and then a result each time the scenario (or its baseline) has settled and the result is in. Unlike a
 * promise, it never holds up the cells that also show live figures. A result that is already outdated is dropped.
 */
export function followInBackground<Value>(
  compute: (input: ScenarioInput) => Promise<Value>,
  source: "value" | "baseline" = "value"
): AsyncGenerator<Background<Value> | undefined | Promise<never>> {
  return observeScenario((store, notify) => {
    const update = async () => {
      const input = store[source];
      try {
        const [value, live] = await Promise.all([compute(input), planLive(store.catalog, input)]);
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
