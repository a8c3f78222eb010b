/** The table of resources that run out, with current and forecast use. */

import {html} from "htl";
import {formatForecastDate} from "../lib/growth/dates.js";
import {formatHeadroomCells, type HeadroomRow} from "../lib/growth/headroom/table.js";
import type {Plan} from "../lib/plan/plan.js";
import {explainableNumber, table} from "./table.js";

/** How far a meter goes, as a multiple of what is full. */
const METER = 1.7;

/**
 * What runs out first. The rows are `aheadOf(scenario, catalog, today).room.rows` for a fleet that grows until a day, and
 * `roomNow(scenario, catalog).rows` for one as it is. Those that are `limits` of the page's plan explain themselves.
 */
export function roomTable(rows: readonly HeadroomRow[], until?: string, limits: Plan["limits"] = []): HTMLElement {
  const part = (used: number, capacity: number) => `${(100 * Math.min(METER, used / capacity || 0)) / METER}%`;
  const cells = rows.map((row) => {
    const {now, later, enough, until: ends} = formatHeadroomCells(row);
    const full = part(1, 1);
    const [used = "", capacity = ""] = now.split(" of ");
    const isExplained =
      capacity !== "" &&
      limits.some((one) => one.id === row.id && one.demand === row.used && one.usable === row.capacity);
    return {
      Resource: html`${row.name} <small>${row.note}</small>`,
      " ": html`<span class="meter" aria-hidden="true" style=${{"--full": full}}><i class="later" style=${{width: part(row.later ?? 0, row.capacity)}}></i><i style=${{width: part(row.used, row.capacity)}}></i></span>`,
      "Current usage": isExplained
        ? html`<span>${explainableNumber(row.used, `limits.${row.id}.demand`, () => used)} of ${explainableNumber(row.capacity, `limits.${row.id}.usable`, () => capacity)}</span>`
        : now,
      ...(until && {[formatForecastDate(until)]: html`<span>${later}</span>`}),
      "Runs out at": html`<b class=${ends && "soon"}>${enough}</b> <small>${ends}</small>`
    };
  });
  const bars = until
    ? `Dark bars show current usage and light bars show the forecast for ${formatForecastDate(until)}`
    : "Bars show current usage";
  const made = table(`Assumes no capacity is added later. ${bars}. The line marks usable capacity.`, cells, {few: 4});
  made.classList.add("runs-out");
  return made;
}
