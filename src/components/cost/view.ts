// Defines the data behind the Cost page's figures that update during a slider drag.

import type {Bom} from "../../lib/bom/bom.js";
import type {CostForecast} from "../../lib/growth/annual-cost.js";
import {mayAddPurchase} from "../bom-table.js";
import {type Background, bomOf, type LivePlan} from "../live-plan.js";

/** Holds the current plan and its baseline. Each cost forecast is `undefined` until a worker has calculated it. */
export interface CostView {
  readonly live: LivePlan;
  readonly baseline: LivePlan;
  readonly forecast?: Background<CostForecast | undefined> | undefined;
  readonly baselineForecast?: Background<CostForecast | undefined> | undefined;
}

/** Builds the priced BOMs of the current plan (`bom`) and its baseline (`before`), with the Overview page's amounts. */
export function costedBoms({live, baseline, forecast, baselineForecast}: CostView): {bom: Bom; before: Bom} {
  const build = (plan: LivePlan, result: CostView["forecast"]) =>
    bomOf(plan, live.currency, mayAddPurchase(plan) ? result?.value?.addedPurchase : undefined);
  const bom = build(live, forecast);
  return {bom, before: baseline.input === live.input ? bom : build(baseline, baselineForecast)};
}
