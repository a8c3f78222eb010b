// Writes a decision memo as spreadsheet cells, with the same rows and the same currency as the page.

import type {Catalog} from "../catalog/tables.js";
import {type Memo, recommendation} from "../compare/memo.js";
import {compareOptions} from "../compare/option-rows.js";
import {moneyRows} from "../growth/money.js";
import {convertAmounts, displayCurrency, formatMoney} from "../text/currency.js";
import {BYTE_ORDER_MARK, type Cell, formatCsvLine} from "../text/format.js";

/**
 * Lays out a decision memo as rows of spreadsheet cells.
 *
 * @param reason The user's rationale for the selected option, or "" to omit that row.
 * @param budget The P90 budget of the selected option in USD.
 */
export function memoCells(memo: Memo, reason: string, catalog: Catalog, budget?: number): Cell[][] {
  const {title, date, options, selected, fleet, warnings, openIssues, assumptions, prices} = memo;
  const {plan, money} = options[selected] ?? {};
  const currency = displayCurrency(plan?.scenario ?? {});
  const convert = (text: string) => convertAmounts(text, currency);
  const tco = money && moneyRows(money, catalog, budget).at(-1);
  const rows = compareOptions(options, currency, catalog).flatMap((section) => section.rows);

  return [
    [title, date],
    ...warnings.map((text) => ["Warning", convert(text)]),
    ["Summary", recommendation(options, fleet, catalog, selected)],
    ...(tco ? [[tco.name, `${formatMoney(money.tco, currency)}. ${convert(tco.notes.join(" "))}`]] : []),
    ...(reason ? [["Rationale", reason]] : []),
    [],
    ["Option", ...options.map(({letter, name}) => `${letter.toUpperCase()}: ${name}`)],
    ...rows.map(({name, values, isMoney}) => [isMoney ? `${name}, ${currency.code}` : name, ...values]),
    ["Action plan", ...options.map(({actions}) => convert(actions.join(". ")))],
    [],
    ...openIssues.map((text) => ["Open issue", convert(text)]),
    ...prices.map((text) => ["Assumption", text]),
    ...assumptions.flatMap((group) => group.assumptions.map(({label, value}) => ["Assumption", `${label}: ${value}`]))
  ];
}

/** Formats the cells of a decision memo as CSV, with a byte order mark so that Excel reads it as UTF-8. */
export function memoCsv(cells: readonly (readonly Cell[])[]): string {
  return `${BYTE_ORDER_MARK}${cells.map(formatCsvLine).join("")}`;
}
