// Renders the table of resources that run out first, with their current and forecast usage.

import {html} from "htl";
import {formatResourceHeadroomRow, type ResourceHeadroomRow} from "../lib/analyses/growth/capacity-table.js";
import {formatForecastDate} from "../lib/model/base/forecast-dates.js";
import type {Plan} from "../lib/model/plan/plan.js";
import {renderUtilizationBar} from "./meter.js";
import {renderExplainableNumber, renderTable} from "./table.js";

/**
 * Renders a table of each resource's usage and the fleet size at which it runs out.
 * @param until the forecast's end date. If given, a column shows the usage on that date.
 * @param limits the plan's capacity limits. In their rows, users can click a number to see its formula.
 */
export function renderRemainingCapacityTable(
  rows: readonly ResourceHeadroomRow[],
  until?: string,
  limits: Plan["limits"] = []
): HTMLElement {
  const cells = rows.map((row) => {
    const {now, later, enough, until: runsOutDate} = formatResourceHeadroomRow(row);
    const [used = "", capacity = ""] = now.split(" of ");
    const isExplained =
      capacity !== "" &&
      limits.some((limit) => limit.id === row.id && limit.demand === row.used && limit.capacity === row.maximum);

    return {
      Resource: html`${row.name} <small>${row.note}</small>`,
      " ": renderUtilizationBar(row, row.later ?? 0),
      "Usage today": isExplained
        ? html`<span>${renderExplainableNumber(row.used, `limits.${row.id}.demand`, () => used)} of ${renderExplainableNumber(row.maximum, `limits.${row.id}.capacity`, () => capacity)}</span>`
        : now,
      ...(until && {[formatForecastDate(until)]: html`<span>${later}</span>`}),
      "Runs out at": html`<b class=${runsOutDate && "soon"}>${enough}</b> <small>${runsOutDate}</small>`
    };
  });

  const legend = until
    ? `Dark bars show usage today and light bars show the forecast for ${formatForecastDate(until)}`
    : "Bars show usage today";
  const element = renderTable(
    `Assumes that no capacity is added later. ${legend}. The line marks usable capacity.`,
    cells,
    {
      initialRows: 4
    }
  );
  element.classList.add("runs-out");
  return element;
}
