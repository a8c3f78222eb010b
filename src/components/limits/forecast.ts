// Gives the Limits page its forecast: a summary from a worker, and the whole forecast for explanations and files.

import type {Catalog} from "../../lib/catalog/tables.js";
import {memoize} from "../../lib/engine/memoize.js";
import {explainForecastValue, forecastGrowth, type GrowthForecast} from "../../lib/growth/forecast.js";
import type {LimitsPageForecast} from "../../lib/growth/limits-forecast.js";
import type {Explanation} from "../../lib/model/explanation.js";
import type {Plan} from "../../lib/plan/plan.js";
import type {ScenarioInput} from "../../lib/scenario/fields.js";
import {ask, createWorkerQueue} from "../draws.js";
import {today} from "../today.js";

const queue = createWorkerQueue();

export function limitsForecastOf(input: ScenarioInput): Promise<LimitsPageForecast> {
  return ask(queue, "limits", input, {about: "limits", today: today()});
}

/** Plans every month of the growth forecast. It blocks the main thread, so call it only in response to a click. */
export const planAllMonths = memoize(
  (plan: Plan, catalog: Catalog): GrowthForecast => forecastGrowth(plan.scenario, catalog, today())
);

/** Explains a figure of today's plan, or a figure of a forecast month if `path` starts with "growth.". */
export function explainWithForecast(plan: Plan, catalog: Catalog, path: string): Explanation {
  const months = path.startsWith("growth.") ? planAllMonths(plan, catalog).months : [];
  return explainForecastValue(months, plan, catalog, path);
}
