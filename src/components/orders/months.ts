// Renders the forecast as a table of months.

import type {ForecastMonthSummary, OrdersForecast} from "../../lib/analyses/queries/orders.js";
import {formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatShortMonth} from "../../lib/model/base/forecast-dates.js";
import {createSegmentedControl, el} from "../dom.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";
import {renderExplainableNumber, renderTable} from "../table.js";

const intervalNames = {12: "Yearly", 6: "Every 6 months", 1: "Monthly"} as const;
type Interval = `${keyof typeof intervalNames}`;

/** The selected number of months between forecast rows. It is module state so that it survives the table's rebuild. */
let interval: Interval = "6";

export function renderMonthlyForecastSection({
  value: {months, growth},
  currency
}: BackgroundCalculationResult<OrdersForecast>): HTMLElement {
  const toRow = ({
    month,
    date,
    clusters,
    machines,
    managementClusters,
    vcpu,
    memoryGiB,
    monthly
  }: ForecastMonthSummary) => ({
    Month: formatShortMonth(date),
    Clusters: clusters,
    Machines: machines,
    "Management clusters": renderExplainableNumber(managementClusters, `growth.${month}.management.clusters`),
    vCPU: renderExplainableNumber(vcpu, `growth.${month}.bought.totals.vcpu.plan`),
    "RAM (GiB)": renderExplainableNumber(memoryGiB, `growth.${month}.bought.totals.memoryGiB.plan`),
    "Monthly (OpEx)": monthly === undefined ? "" : formatUsdInCurrency(monthly, currency)
  });

  const root = el("div", "");
  const select = (next: Interval) => {
    interval = next;
    render();
  };
  const render = () => {
    const visibleMonths = months.filter(({month}) => month % Number(interval) === 0 || month === months.length - 1);
    const controls = createSegmentedControl<Interval>("Forecast interval", intervalNames, interval, select);
    const head = el("div", "section-head", el("h2", "", "Forecast by month"), el("span", "actions", controls));
    const caption = `${growth} Each row shows the hardware required in that month.`;
    const body = renderTable(caption, visibleMonths.map(toRow), {initialRows: visibleMonths.length});
    // Months are compared down the columns, so the table scrolls on a phone instead of stacking its cells.
    body.classList.remove("stacks");
    root.replaceChildren(head, body);
  };
  render();
  return root;
}
