// Renders a table of options with a TCO bar each, for the layouts and for the places where the management plane can run.

import {type CostParts, costParts} from "../lib/analyses/designs/assessment/tco-parts.js";
import {type Currency, formatUsdInCurrency} from "../lib/common/text/currency.js";
import {type ElementChild, el} from "./dom.js";
import {renderInlineStackedBar} from "./meter.js";
import {makeFocusableWhenScrollable} from "./table.js";

export interface TcoTableRow {
  readonly id: string;
  readonly isCurrent: boolean;
  readonly label: ElementChild;
  /** One cell for each heading after the first. */
  readonly cells: readonly ElementChild[];
  /** The button that applies the option. */
  readonly action: ElementChild;
  /** A sentence that spans the columns below the row. */
  readonly note?: ElementChild;
}

export interface TcoTable {
  /** The accessible name. */
  readonly name: string;
  readonly className: string;
  readonly headings: readonly string[];
  /** The kind of each column after the first, which sets its width. */
  readonly kinds?: readonly string[];
  readonly rows: readonly TcoTableRow[];
  /** The TCO by tier of each row that has a bar, for the legend. */
  readonly bars: readonly CostParts[];
}

/** Renders the table and its legend. */
export function renderTcoTable({name, className, headings, kinds = [], rows, bars}: TcoTable): HTMLElement[] {
  const head = [...headings, el("span", "visually-hidden", "Selection")].map((text, index) =>
    el("th", {scope: "col", "data-kind": kinds[index - 1]}, text)
  );
  const body = rows.map(({id, isCurrent, label, cells, action, note}) => [
    el(
      "tr",
      {class: isCurrent && "chosen", "data-option": id},
      el("th", {scope: "row"}, el("div", "", label)),
      cells.map((cell, index) => el("td", {"data-label": headings[index + 1], "data-kind": kinds[index]}, cell)),
      el("td", "", isCurrent ? el("span", "tag", "This plan") : action)
    ),
    note &&
      el("tr", {class: isCurrent ? "row-note of-chosen" : "row-note"}, el("td", {colspan: String(head.length)}, note))
  ]);
  const table = el("table", "", el("thead", "", el("tr", "", head)), el("tbody", "", body));

  const legend = costParts
    .filter(({id}) => bars.some((parts) => parts[id]))
    .map((part) => el("span", "", el("i", {style: `background: var(--tier-${part.id})`}), part.name));
  return [
    makeFocusableWhenScrollable(
      el("div", {class: `table tco-table ${className}`, role: "region", "aria-label": name}, table)
    ),
    el("p", "legend", legend)
  ];
}

/** Renders a TCO by tier, as a share of the highest TCO in the table. */
export function renderTcoBar(parts: CostParts, highestUsd: number, currency: Currency): HTMLElement {
  const used = costParts.flatMap(({id, name}) => (parts[id] ? {id, name, usd: parts[id]} : []));
  const title = used.map(({name, usd}) => `${name}: ${formatUsdInCurrency(usd, currency)}`).join("\n");
  const segments = used.map(({id, usd}) => ({share: usd / highestUsd, color: `var(--tier-${id})`}));
  return el("div", {role: "img", title}, renderInlineStackedBar(segments));
}
