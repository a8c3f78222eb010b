// Renders tables of monetary amounts. Unlike `table`, they keep their columns on a phone, because users compare amounts
// across columns.

import {type Currency, formatCurrencyAmount} from "../../lib/common/text/currency.js";
import {type ElementChild, el} from "../dom.js";
import {collapseWithShowAllButton, makeFocusableWhenScrollable} from "../table.js";

export interface MoneyTableRow {
  readonly label: ElementChild;
  readonly cells: readonly ElementChild[];
  /** The row's style: "total" is bold, "quiet" (an informational row) is muted, and "selected" is shaded. */
  readonly kind?: "total" | "quiet" | "selected" | undefined;
}

const INITIAL_ROW_COUNT = 10;

/**
 * Renders a table of monetary amounts. The first heading belongs to the row labels, and an empty heading marks a column
 * of bars or buttons.
 */
export function renderMoneyTable(
  name: string,
  headings: readonly string[],
  rows: readonly MoneyTableRow[],
  footer: readonly MoneyTableRow[] = [],
  initialRows = INITIAL_ROW_COUNT
): HTMLElement {
  const getColumnClass = (column: number) => column > 0 && (headings[column] ? "numeric" : "extra");
  const head = headings.map((text, column) =>
    text ? el("th", {scope: "col", class: getColumnClass(column)}, text) : el("td", "extra")
  );
  const render = ({label, cells, kind}: MoneyTableRow) =>
    el(
      "tr",
      {class: kind},
      el("th", {scope: "row"}, label),
      cells.map((cell, index) => el("td", {class: getColumnClass(index + 1)}, cell))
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
  return makeFocusableWhenScrollable(el("div", attributes, table, collapseWithShowAllButton(body, initialRows)));
}

/** Formats an amount that is already converted to the display currency. Returns a dash if the amount rounds to zero. */
export function formatMoneyOrDash(amount: number, currency: Currency): string {
  return Math.round(amount) ? formatCurrencyAmount(amount, currency) : "–";
}
