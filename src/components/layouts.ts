import {html} from "htl";
import {MONTHS_PER_YEAR} from "../lib/model/sums.js";
import type {LayoutColumn, LayoutsAhead} from "../lib/risk/layouts-ahead.js";
import type {ScenarioInput} from "../lib/scenario/fields.js";
import {formatUsd} from "../lib/text/format.js";
import {layouts} from "./draws.js";
import {changeButton} from "./scenario.js";
import {scrolling} from "./table.js";

/** As many management clusters as the picture of a region has room for. */
const MOST_DRAWN = 6;

/**
 * The layouts of a fleet side by side, once they are worked out beside the page: `${layoutsTable(input, today, months)}`.
 */
export async function layoutsTable(input: ScenarioInput, today: string, months: number): Promise<HTMLElement> {
  document.querySelector(".layouts")?.setAttribute("aria-busy", "true"); // it is of the fleet before
  return sideBySide(await layouts(input, today), months);
}

/** Labels the TCO by its planning horizon: "3-year TCO" or "18-month TCO". */
function labelTco(months: number): string {
  return months % MONTHS_PER_YEAR ? `${months}-month TCO` : `${months / MONTHS_PER_YEAR}-year TCO`;
}

/** Renders the layout comparison for a planning horizon of `months`. */
export function sideBySide({columns, caption, faults}: LayoutsAhead, months: number): HTMLElement {
  const row = (name: string, cell: (column: LayoutColumn) => unknown) =>
    html`<tr><th scope="row">${name}</th>${columns.map(
      (one) => html`<td class=${one.isCurrent && "chosen"} data-label=${one.name}>${cell(one)}</td>`
    )}</tr>`;
  const head = (one: LayoutColumn) =>
    html`<th scope="col" class=${one.isCurrent && "chosen"}>${picture(one)}${one.name} <small>${one.what}</small></th>`;
  return scrolling(html`<div class="table stacks layouts" role="region" aria-label="Layout comparison"><table>
    <caption>${caption}</caption>
    <thead><tr><td></td>${columns.map(head)}</tr></thead>
    <tbody>${[
      row("Hardware", ({buy}) => buy),
      row(labelTco(months), ({usd}) => (usd === undefined ? "–" : formatUsd(usd))),
      row("If a management cluster fails today", ({clusterFails}) => clusterFails),
      row("If a region fails today", ({regionFails}) => regionFails),
      row("Blast radius (workload control planes lost)", ({apiServers}) => apiServers),
      row("Selection", decision)
    ]}</tbody></table>${faults && html`<p><small>${faults}</small></p>`}</div>`);
}

function picture({id, regions}: LayoutColumn): HTMLElement {
  const region = (count: number) =>
    html`<span>${Array.from({length: Math.min(count, MOST_DRAWN)}, () => html`<i></i>`)}</span>`;
  return html`<span class=${`picture ${id}`} aria-hidden="true">${regions.map(region)}</span>`;
}

function decision({isCurrent, name, changes, fault}: LayoutColumn): HTMLElement {
  if (isCurrent) return html`<b>This plan${fault && " (not viable)"}</b>`;
  return Object.assign(changeButton("Use layout", changes, `Layout: ${name}.`), {ariaLabel: `Use layout: ${name}`});
}
