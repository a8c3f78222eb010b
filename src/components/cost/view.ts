/** The data behind the live parts of the Cost page. */

import type {Bom} from "../../lib/bom/bom.js";
import type {CostForecast} from "../../lib/growth/annual-cost.js";
import {mayAddPurchase} from "../bom-table.js";
import {type Background, bomOf, type LivePlan} from "../live-plan.js";

export interface CostView {
  readonly live: LivePlan;
  readonly baseline: LivePlan;
  readonly forecast?: Background<CostForecast | undefined> | undefined;
  readonly baselineForecast?: Background<CostForecast | undefined> | undefined;
}

/** Returns the BOM of the plan and of its baseline, with the same amounts as on the Overview. */
export function costedBoms({live, baseline, forecast, baselineForecast}: CostView): {bom: Bom; before: Bom} {
  const build = (plan: LivePlan, result: CostView["forecast"]) =>
    bomOf(plan, live.currency, mayAddPurchase(plan) ? result?.value?.addedPurchase : undefined);
  const bom = build(live, forecast);
  return {bom, before: baseline.input === live.input ? bom : build(baseline, baselineForecast)};
}
