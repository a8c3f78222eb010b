/** A table of amounts. Unlike `table`, it keeps its columns on a phone, because amounts are compared across them. */

import {type Currency, formatCurrencyAmount} from "../../lib/text/currency.js";
import {type Child, el} from "../dom.js";
import {collapseAfter, scrolling} from "../table.js";

export interface AmountRow {
  readonly label: Child;
  readonly cells: readonly Child[];
  /** A total is bold, a memo line is muted, and the selected option is shaded. */
  readonly kind?: "total" | "memo" | "selected" | undefined;
}

const FIRST_ROWS = 10;

/** @param headings the first is for the row labels, and "" marks a column of bars or buttons */
export function amountTable(
  name: string,
  headings: readonly string[],
  rows: readonly AmountRow[],
  footer: readonly AmountRow[] = []
): HTMLElement {
  const classOf = (column: number) => column > 0 && (headings[column] ? "numeric" : "extra");
  const head = headings.map((text, column) =>
    text ? el("th", {scope: "col", class: classOf(column)}, text) : el("td", "extra")
  );
  const render = ({label, cells, kind}: AmountRow) =>
    el(
      "tr",
      {class: kind},
      el("th", {scope: "row"}, label),
      cells.map((cell, index) => el("td", {class: classOf(index + 1)}, cell))
    );

  const body = rows.map(render);
  const table = el(
    "table",
    "",
    el("thead", "", el("tr", "", head)),
    el("tbody", "", body),
    footer.length > 0 && el("tfoot", "", footer.map(render))
  );
  const attributes = {class: "table amount-table", role: "region", "aria-label": name};
  return scrolling(el("div", attributes, table, collapseAfter(body, FIRST_ROWS)));
}

/** Formats an amount that is already in the currency, or a dash if it rounds to zero. */
export function amountOrDash(amount: number, currency: Currency): string {
  return Math.round(amount) ? formatCurrencyAmount(amount, currency) : "–";
}
