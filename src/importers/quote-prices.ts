// Finds the net price of one unit in a vendor quote, which may state list prices, discounts or line totals instead.

import type {NumberParseOptions} from "../lib/common/text/numbers.js";
import {normalizeColumnHeading} from "./column-mapping.js";
import {
  formatInventoryImportMessage,
  type InventoryImportLookupTables,
  type InventoryImportOptions,
  type ParsedInventoryRow,
  type ParsedInventoryTable
} from "./list.js";
import {stripCurrencyCodesAndSymbols} from "./quote-currency.js";

const PRICE: NumberParseOptions = {min: -1e12, requirement: "must be a price such as 8589.95"};
const LINE_TOTAL_HEADING = /\b(?:ext|total|amount)/i;
const UNIT_HEADING = /unit|each/i;
const LIST_HEADING = /list|msrp/i;

export interface NetUnitPrices {
  /** Returns the net price of one unit in a row, in the quote's currency. */
  readonly getPrice: (row: ParsedInventoryRow) => number;
  readonly notes: readonly string[];
}

/** Returns a row's quantity. It is 0 for an option that was not chosen. */
export const getQuotedQuantity = ({cell, number}: ParsedInventoryRow): number =>
  cell("quantity") ? (number("quantity", {integer: true}) ?? 1) : 1;

/** Returns whether a row states a price, as opposed to nothing, a dash or a word such as "Included". */
export const hasPrice = ({cell}: ParsedInventoryRow): boolean =>
  !/^(?:[-–—]*|in[ck]l.*|inc\.?|bundled|n\/?[ac]|no charge|free|standard)$/i.test(
    stripCurrencyCodesAndSymbols(cell("price"))
  );

/** Interprets the price column of a quote. A column that the user mapped always holds net unit prices. */
export function findNetUnitPrices(
  table: ParsedInventoryTable,
  tables: InventoryImportLookupTables,
  {columns = {}}: InventoryImportOptions
): NetUnitPrices {
  const heading = table.getHeading("price");
  const getStated = ({number}: ParsedInventoryRow) => number("price", PRICE) ?? 0;
  const isMapped = Object.keys(columns).some((key) => normalizeColumnHeading(key) === normalizeColumnHeading(heading));
  if (isMapped) return {getPrice: getStated, notes: []};

  if (LINE_TOTAL_HEADING.test(heading) || (!UNIT_HEADING.test(heading) && exceedsUnitPrice(table)))
    return {
      getPrice: (row) => getStated(row) / getQuotedQuantity(row),
      notes: [formatInventoryImportMessage(tables, "quote/line-totals", {heading})]
    };

  if (!LIST_HEADING.test(heading) || !table.has("discountPercent")) return {getPrice: getStated, notes: []};
  const getDiscount = ({cell, number}: ParsedInventoryRow) =>
    /\d/.test(cell("discountPercent")) ? (number("discountPercent", {max: 100, unit: "%", percents: true}) ?? 0) : 0;
  return {
    getPrice: (row) => getStated(row) * (1 - getDiscount(row) / 100),
    notes: [
      formatInventoryImportMessage(tables, "quote/discounted", {heading, discount: table.getHeading("discountPercent")})
    ]
  };
}

/**
 * Returns whether the price column exceeds the quote's other unit prices in a row with several units. Vendors use
 * "Net price" for both one unit and the whole line, but a net unit price is never above the list price.
 */
function exceedsUnitPrice({rows, layout, getHeading}: ParsedInventoryTable): boolean {
  const others = layout.columns.filter(
    ({heading, supersededBy}) =>
      supersededBy?.heading === getHeading("price") && /unit|each|list|msrp|^price/i.test(heading)
  );
  return rows.some((row) => {
    if (!row.cell("name") || !hasPrice(row) || getQuotedQuantity(row) <= 1) return false;
    const stated = row.number("price", PRICE) ?? 0;
    const prices = others.flatMap((column) =>
      /[1-9]/.test(row.cells[column.index] ?? "") ? row.numberIn(column, PRICE) : []
    );
    return prices.length > 0 && prices.every((price) => price > 0 && stated > price);
  });
}
