/** The price book with a field to override each price. It stays in USD, the currency of its sources. */

import {filterPrices, priceDoubt, priceEntries, priceFilters, priceUse} from "../../lib/cost/own-prices.js";
import {formatCount, formatExact, formatNumber} from "../../lib/text/format.js";
import {amountBox, ownPriceBook, priceName} from "../amounts.js";
import {el} from "../dom.js";
import type {LivePlan} from "../live-plan.js";
import {table} from "../table.js";
import {today} from "../today.js";
import {sourceLink} from "./line-items.js";

export interface PriceQuery {
  readonly filter: keyof typeof priceFilters;
  readonly search: string;
}

const MAX_ROWS = 200;

/** Creates the filter and the search box, as an input for `view`. */
export function priceQueryInput(): HTMLElement & {readonly value: PriceQuery} {
  const options = Object.entries(priceFilters).map(([value, text]) => el("option", {value}, text));
  const filter = Object.assign(el("select", "", options), {value: "used"});
  const search = el("input", {type: "search", placeholder: "m6i, object, 3yr…"});
  const root = el("p", "row", el("label", "row", "Show", filter), el("label", "row", "Search prices", search));
  const read = () => ({filter: filter.value, search: search.value});
  return Object.defineProperty(root, "value", {get: read}) as typeof root & {readonly value: PriceQuery};
}

export function priceBookFiles({input, catalog: {prices}}: LivePlan): HTMLElement {
  return prices ? ownPriceBook(input, prices) : el("div", "");
}

export function priceTable(
  {input, plan: {cost, scenario}, catalog: {prices}}: LivePlan,
  query: PriceQuery
): HTMLElement {
  if (!prices || !cost) return el("div", "");

  const entries = filterPrices(priceEntries(prices, today()), {...query, use: priceUse(scenario, prices, cost)});
  if (!entries.length) return el("p", "", "No prices match.");

  const rows = entries.slice(0, MAX_ROWS).map((entry) => ({
    Item: entry.what,
    "Applies to": entry.where,
    Default: formatExact(entry.usd),
    "Your price": amountBox(input, "prices", entry.id, `Price of ${priceName(entry)}`, {
      unit: entry.unit,
      placeholder: String(entry.usd),
      doubt: (usd) => priceDoubt(entry, usd, "the price book's")
    }),
    Unit: entry.unit,
    "As of": el("span", entry.stale ? "stale-price" : "", entry.asOf ?? "undated"),
    Source: sourceLink(entry.source),
    Note: el("small", "", entry.note)
  }));

  const count = entries.length > MAX_ROWS ? `The first ${MAX_ROWS} of ` : "";
  const discount =
    scenario.discountPercent > 0 && prices.id !== "onprem"
      ? ` Your ${formatNumber(scenario.discountPercent)}% discount applies to the default list prices, but not to prices that you enter.`
      : "";
  return table(`${count}${formatCount(entries.length, "prices")} in USD.${discount}`, rows);
}
