// Renders the Overview's forecast section.

import type {OverviewPageGrowthForecast} from "../../lib/analyses/queries/overview.js";
import {hasExistingHostInventory} from "../../lib/model/cost/existing-hosts.js";
import {listExistingNodeGroups} from "../../lib/model/nodes/existing-nodes.js";
import {renderCapacityChart, renderGrowthActionList} from "../capacity-chart.js";
import {dimElementWhenStale, el} from "../dom.js";
import {isCurrentScenario} from "../page-scenario.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";

/** Renders the capacity chart with the action plan below it, or a placeholder until the forecast is available. */
export function renderCapacityForecastSection(
  current?: BackgroundCalculationResult<OverviewPageGrowthForecast>,
  baseline?: BackgroundCalculationResult<OverviewPageGrowthForecast>
): HTMLElement {
  if (!current) return el("p", {class: "aside", "aria-busy": "true"}, "Calculating the forecast…");

  const {plan, currency, input, value: forecast} = current;
  const hasExistingHardware =
    hasExistingHostInventory(plan.scenario) || listExistingNodeGroups(plan.scenario).length > 0;
  return dimElementWhenStale(
    el(
      "div",
      "forecast",
      hasExistingHardware && el("p", "verdict", forecast.verdict),
      renderCapacityChart(forecast, baseline?.value),
      el("div", {id: "purchases"}, renderGrowthActionList(forecast.actions, currency))
    ),
    isCurrentScenario(input)
  );
}
