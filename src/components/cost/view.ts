// Defines the data behind the Cost page's figures that update during a slider drag.

import type {Bom} from "../../lib/bom/bom.js";
import type {CostForecast} from "../../lib/growth/annual-cost.js";
import {mayBuyHardwareForGrowth} from "../bom-table.js";
import {type BackgroundResult, buildLivePlanBom, type LivePlan} from "../live-plan.js";

/**
 * The current and baseline plans for the Cost page. Their cost forecasts are `undefined` until a Web Worker returns
 * them.
 */
export interface CostPageData {
  readonly live: LivePlan;
  readonly baseline: LivePlan;
  readonly forecast?: BackgroundResult<CostForecast | undefined> | undefined;
  readonly baselineForecast?: BackgroundResult<CostForecast | undefined> | undefined;
}

/**
 * Builds the priced BOMs of the current plan (`bom`) and the baseline (`before`). Both include hardware bought early
 * for growth, so that the amounts match the Overview page.
 */
export function buildCostPageBoms({live, baseline, forecast, baselineForecast}: CostPageData): {bom: Bom; before: Bom} {
  const build = (plan: LivePlan, result: CostPageData["forecast"]) =>
    buildLivePlanBom(plan, live.currency, mayBuyHardwareForGrowth(plan) ? result?.value?.addedPurchase : undefined);
  const bom = build(live, forecast);
  return {bom, before: baseline.input === live.input ? bom : build(baseline, baselineForecast)};
}
