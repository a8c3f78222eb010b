// Renders the order schedule, with a subtotal for each fiscal year.

import type {LimitUtilizationForecast} from "../../lib/analyses/growth/limits-forecast.js";
import type {OrderItem} from "../../lib/analyses/growth/orders/item.js";
import {sumScheduleByYear} from "../../lib/analyses/growth/orders/totals.js";
import {type Currency, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatShortMonth, isDueWithinOneMonth} from "../../lib/model/base/forecast-dates.js";
import {formatNumber} from "../../lib/common/text/format.js";
import {
  formatScheduleCsv,
  formatScheduleQuantity,
  formatScheduleRegion,
  formatScheduleUnitPrice
} from "../../lib/outputs/schedule.js";
import {createButton, el} from "../dom.js";
import {downloadFile, formatDownloadFileName} from "../files.js";
import {renderLicenseNote} from "../license-note.js";
import {openFieldEditor} from "../page-scenario.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";
import {getTodayIsoDate} from "../state/today.js";
import {renderTable} from "../table.js";

const INITIAL_ROWS = 16;

export function renderOrderScheduleSection({
  plan,
  value: {schedule},
  currency
}: BackgroundCalculationResult<LimitUtilizationForecast>): HTMLElement {
  const exportSchedule = () =>
    downloadFile(
      formatDownloadFileName("schedule", plan.scenario, "csv"),
      formatScheduleCsv(schedule, currency),
      "text/csv"
    );
  const actions = [
    createButton("Set fiscal year", () => openFieldEditor("fiscalYearStart")),
    Object.assign(createButton("Export CSV", exportSchedule), {ariaLabel: "Export CSV: order schedule"})
  ];
  const head = el("div", "section-head", el("h2", "", "Order schedule"), el("span", "actions", actions));
  if (!schedule.length)
    return el("div", "", head, el("p", "", "Nothing needs to be ordered within the planning horizon."));

  const hasRegions = plan.scenario.regions.length > 1;
  const rows = schedule.map((row) => ({
    Quarter: `${row.year}\u00a0${row.quarter}`,
    Item: el("span", "", row.name, row.specification && [" ", el("small", "", row.specification)]),
    Region: hasRegions ? formatScheduleRegion(row) : "",
    Added: el("span", "number", formatScheduleQuantity(row)),
    "New total": row.total === undefined ? "" : formatNumber(row.total),
    "Unit price": renderUnitPrice(row, currency),
    ...formatAmounts(row, currency),
    "Order by": formatOrderDate(row),
    "Needed by": row.quantity > 0 ? formatShortMonth(row.neededBy) : ""
  }));
  const total = sumScheduleByYear(schedule).map((year) => ({
    Quarter: `${year.year}\u00a0total`,
    ...formatAmounts(year, currency)
  }));

  return el(
    "div",
    "",
    head,
    renderTable("Order schedule", rows, {total, initialRows: INITIAL_ROWS, hideCaption: true}),
    el(
      "p",
      "footnote",
      "Rows are listed in the quarter of payment. Monthly is the added payment once an item is in use. ",
      renderLicenseNote(plan)
    )
  );
}

function renderUnitPrice(row: OrderItem, currency: Currency): HTMLElement | string {
  const price = formatScheduleUnitPrice(row, currency);
  return price && el("span", "number", price);
}

function formatAmounts({upfront, monthly}: Pick<OrderItem, "upfront" | "monthly">, currency: Currency) {
  const format = (usd: number) => (usd ? formatUsdInCurrency(usd, currency) : "");
  return {Upfront: format(upfront), Monthly: format(monthly)};
}

function formatOrderDate({quantity, orderBy, late}: OrderItem): string {
  if (quantity < 0) return `Release ${formatShortMonth(orderBy)}`;
  if (late) return "Now (late)";
  return isDueWithinOneMonth(orderBy, getTodayIsoDate()) ? "Now" : formatShortMonth(orderBy);
}
