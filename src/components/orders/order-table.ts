// Renders the orders with one row per item and one column per quarter.

import {sum} from "d3-array";
import type {OrderQuarter, OrderRow} from "../../lib/analyses/growth/orders/quarters.js";
import type {OrdersForecast} from "../../lib/analyses/queries/orders.js";
import {type Currency, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatDelta, formatNumber} from "../../lib/common/text/format.js";
import {formatShortMonth} from "../../lib/model/base/forecast-dates.js";
import {formatScheduleRegion, formatScheduleUnitPrice} from "../../lib/outputs/schedule.js";
import {createButton, type ElementChild, el} from "../dom.js";
import {renderLicenseNote} from "../license-note.js";
import {openFieldEditor} from "../page-scenario.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";
import {collapseWithShowAllButton, makeFocusableWhenScrollable} from "../table.js";

const INITIAL_ROWS = 16;
const TITLE = "Orders by quarter";

/** The units that are stated, because the item's name does not say what is counted. */
const unitsOfMeasure = ["vCPU", "cores", "GiB", "TB"];

export function renderOrderTable({plan, value, currency}: BackgroundCalculationResult<OrdersForecast>): HTMLElement {
  const {quarters, rows, months} = value;
  const actions = [
    createButton("Set lead time", () => openFieldEditor("leadMonths")),
    createButton("Set fiscal year", () => openFieldEditor("fiscalYearStart"))
  ];
  const head = el("div", "section-head", el("h2", "", TITLE), el("span", "actions", actions));
  if (!quarters.length)
    return el("div", "", head, el("p", "", "Nothing needs to be ordered within the planning horizon."));

  const hasRegions = plan.scenario.regions.length > 1;
  const hasOwned = rows.some(({have}) => have);
  const renderRow = (
    name: ElementChild,
    {region, have, changes, final}: {region?: string; have?: string; changes: readonly ElementChild[]; final?: string},
    tag: "th" | "td" = "td"
  ) => {
    const cell = (className: string, content: ElementChild) =>
      el(tag, {class: className, scope: tag === "th" && "col"}, content);
    return el(
      "tr",
      "",
      el("th", {scope: tag === "th" ? "col" : "row"}, name),
      hasRegions && cell("", region),
      hasOwned && cell("numeric", have),
      changes.map((change, index) => cell(quarters[index]?.label === "Now" ? "numeric now" : "numeric", change)),
      cell("numeric", final)
    );
  };

  const end = formatShortMonth(months.at(-1)?.date ?? "");
  const headings = {region: "Region", have: "Have", changes: quarters.map(({label}) => label), final: `Total, ${end}`};
  const items = rows.map((row) =>
    renderRow(renderItem(row, currency), {
      region: formatScheduleRegion(row.product),
      have: formatNumber(row.have),
      changes: row.quantities.map(formatDelta),
      final: row.final === undefined ? "" : formatNumber(row.final)
    })
  );

  const formatAmount = (usd: number) => (Math.round(usd) ? formatUsdInCurrency(usd, currency) : "");
  const renderFooter = (name: string, format: (quarter: OrderQuarter) => string, final = "") =>
    quarters.some(format) && renderRow(name, {changes: quarters.map(format), final});
  const renderAmounts = (name: string, key: "upfront" | "monthly") =>
    renderFooter(name, (quarter) => formatAmount(quarter[key]), formatAmount(sum(quarters, (quarter) => quarter[key])));
  const footer = [
    renderAmounts("Upfront", "upfront"),
    renderAmounts("Added monthly", "monthly"),
    renderFooter("Order by", formatDeadline),
    renderFooter("Needed by", ({neededBy}) => formatShortMonth(neededBy)),
    renderFooter("Paid in", ({paidIn}) => paidIn.join(", "))
  ];

  const table = el(
    "table",
    "",
    el("caption", "visually-hidden", TITLE),
    el("thead", "", renderRow("Item", headings, "th")),
    el("tbody", "", items),
    el("tfoot", "", footer)
  );
  const box = el("div", {class: "table order-table", role: "region", "aria-label": TITLE}, table);
  return el(
    "div",
    "",
    head,
    makeFocusableWhenScrollable(box),
    collapseWithShowAllButton(items, INITIAL_ROWS),
    el(
      "p",
      "footnote",
      "Each order is in the quarter in which to place it. A negative quantity is released. ",
      renderLicenseNote(plan)
    )
  );
}

function renderItem({product: {name, specification, unit}, priced}: OrderRow, currency: Currency): ElementChild {
  const price = priced && formatScheduleUnitPrice(priced, currency);
  const isMeasured = unitsOfMeasure.includes(unit);
  const details = [specification, price && (isMeasured ? `${price} per ${unit.replace(/s$/, "")}` : price)];
  return [isMeasured ? `${name} (${unit})` : name, el("small", "", details.filter(Boolean).join("; "))];
}

function formatDeadline({label, orderBy, isLate}: OrderQuarter): string {
  if (isLate) return "Now (late)";
  return label === "Now" ? label : formatShortMonth(orderBy);
}
