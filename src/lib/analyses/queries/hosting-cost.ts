// Prices one row of the provider comparison.

import {assessForecast, type DesignAssessment} from "../designs/assessment/assess.js";
import {type CostForecast, forecastAnnualCosts} from "../growth/annual-cost.js";
import type {GrowthForecast} from "../growth/forecast.js";

/** The assessment of a scenario, with its TCO broken down for the chart. */
export interface HostingCost extends CostForecast {
  readonly design: DesignAssessment;
  /** The number of items that have no price, and so are missing from the totals. */
  readonly unpriced: number;
}

/** Returns `undefined` without prices. */
export function computeHostingCost(forecast: GrowthForecast): HostingCost | undefined {
  const costs = forecastAnnualCosts(forecast);
  const unpriced = Math.max(...forecast.periods.map(({plan}) => plan.cost?.unpriced.length ?? 0));
  return costs && {...costs, design: assessForecast(forecast), unpriced};
}
