// Renders the table of resources that run out first, with their current and forecast usage.

import {html} from "htl";
import {formatResourceHeadroomRow, type ResourceHeadroomRow} from "../lib/analyses/growth/capacity-table.js";
import {formatForecastDate} from "../lib/model/base/forecast-dates.js";
import type {Plan} from "../lib/model/plan/plan.js";
import {renderExplainableNumber, renderTable} from "./table.js";

/** The utilization at which a usage bar is full: 170% of the usable capacity. */
const METER_MAX = 1.7;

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
  const toBarWidth = (used: number, capacity: number) =>
    `${(100 * Math.min(METER_MAX, used / capacity || 0)) / METER_MAX}%`;
  const cells = rows.map((row) => {
    const {now, later, enough, until: runsOutDate} = formatResourceHeadroomRow(row);
    const capacityPosition = toBarWidth(1, 1);
    const [used = "", capacity = ""] = now.split(" of ");
    const isExplained =
      capacity !== "" &&
      limits.some((limit) => limit.id === row.id && limit.demand === row.used && limit.usable === row.capacity);

    return {
      Resource: html`${row.name} <small>${row.note}</small>`,
      " ": html`<span class="meter" aria-hidden="true" style=${{"--full": capacityPosition}}><i class="later" style=${{width: toBarWidth(row.later ?? 0, row.capacity)}}></i><i style=${{width: toBarWidth(row.used, row.capacity)}}></i></span>`,
      "Current usage": isExplained
        ? html`<span>${renderExplainableNumber(row.used, `limits.${row.id}.demand`, () => used)} of ${renderExplainableNumber(row.capacity, `limits.${row.id}.usable`, () => capacity)}</span>`
        : now,
      ...(until && {[formatForecastDate(until)]: html`<span>${later}</span>`}),
      "Runs out at": html`<b class=${runsOutDate && "soon"}>${enough}</b> <small>${runsOutDate}</small>`
    };
  });

  const legend = until
    ? `Dark bars show current usage and light bars show the forecast for ${formatForecastDate(until)}`
    : "Bars show current usage";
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
