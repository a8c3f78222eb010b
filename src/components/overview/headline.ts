// Renders the Overview's heading for existing hardware, and the paragraph below the heading.

import type {OverviewPageGrowthForecast} from "../../lib/analyses/queries/overview.js";
import {describeClusterCountReason, describeProblemForLead} from "../../lib/notices/summary.js";
import {dimElementWhenStale, el} from "../dom.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";

type Forecast = BackgroundCalculationResult<OverviewPageGrowthForecast> | undefined;

/** Renders the next order, or returns `undefined` unless the forecast starts from approved or existing hardware. */
export function renderNextOrderHeading({input}: PlanRenderContext, forecast: Forecast): HTMLElement | undefined {
  const heading = forecast?.value.nextOrder?.heading;
  return heading ? dimElementWhenStale(el("span", "", heading), forecast.input === input) : undefined;
}

/** Renders the Overview's lead: why the plan cannot be built, how existing hardware fares, or the reason for the design. */
export function renderOverviewLeadParagraph(
  {plan, catalog, input}: PlanRenderContext,
  forecast: Forecast
): HTMLElement {
  const problem = describeProblemForLead(plan, catalog);
  if (problem) return el("b", "warning", problem);

  const lead = forecast?.value.nextOrder?.lead;
  return lead
    ? dimElementWhenStale(el("span", "", lead), forecast.input === input)
    : el("span", "", describeClusterCountReason(plan, catalog));
}
