// Renders the table of the capacity without expansion.

import type {LimitUtilizationForecast} from "../../lib/analyses/growth/limits-forecast.js";
import {renderRemainingCapacityTable} from "../headroom-table.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";

export function renderHeadroomWithoutExpansionTable({
  value: {resources, months}
}: BackgroundCalculationResult<LimitUtilizationForecast>): HTMLElement {
  return renderRemainingCapacityTable(resources, months.at(-1)?.date);
}
