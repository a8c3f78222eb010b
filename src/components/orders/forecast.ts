// Gives the Orders page its forecast, and renders its heading, its chart and its export button.

import type {OrdersForecast} from "../../lib/analyses/queries/orders.js";
import {getInputs} from "../../lib/model/plan/bom-plan.js";
import {renderCapacityChart} from "../capacity-chart.js";
import {createButton, dimElementWhenStale, el} from "../dom.js";
import {downloadFile, formatDownloadFileName} from "../files.js";
import {isCurrentScenario} from "../page-scenario.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";

export type OrdersResult = BackgroundCalculationResult<OrdersForecast>;

export function renderOrdersHeading(result: OrdersResult | undefined): HTMLElement {
  if (!result) return el("span", {"aria-busy": "true"}, "Calculating the next order…");
  return dimElementWhenStale(el("span", "", result.value.heading), isCurrentScenario(result.input));
}

export function renderOrdersLead(result: OrdersResult | undefined): HTMLElement | string {
  if (!result) return "";
  const {lead, warnings} = result.value;
  const element = el(
    "span",
    "",
    lead,
    warnings.map((warning) => [" ", el("span", "warning", warning)])
  );
  return dimElementWhenStale(element, isCurrentScenario(result.input));
}

export function renderOrdersChart({value: {capacity, approvedMonths}}: OrdersResult): HTMLElement {
  const approved = approvedMonths.length ? {months: approvedMonths, isApproved: true} : undefined;
  return renderCapacityChart({...capacity, actions: []}, approved);
}

export function createOrdersExportButton(result: OrdersResult | undefined): HTMLElement {
  const exportOrders = async () => {
    if (!result || !isCurrentScenario(result.input)) return;
    const {plan, value, currency} = result;
    const {formatScheduleCsv} = await import("../../lib/outputs/schedule.js");
    const name = formatDownloadFileName("schedule", getInputs(plan), "csv");
    downloadFile(name, formatScheduleCsv(value.schedule, currency), "text/csv");
  };
  const button = createButton("Export orders (CSV)", exportOrders, "primary");
  return dimElementWhenStale(button, result !== undefined && isCurrentScenario(result.input));
}
