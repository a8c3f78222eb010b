// Interprets a hardware vendor's quote and suggests the price overrides that it implies.

import {greatest, rollup, sum} from "d3-array";
import type {PriceBook} from "../catalog/price-books.js";
import {priceBookHeaderRules} from "../cost/custom-price-rows.js";
import {normalizePastedText, quoteForMessage} from "../text/parse.js";
import {readTextTable, type TableImportRules} from "../text/tables.js";
import {
  buildInventoryHeaderRules,
  formatInventoryImportMessage,
  type InventoryImportLookups,
  type InventoryRow,
  parseInventoryTable
} from "./list.js";

const SERVER_PRICE_ID = "onprem/server-usd";
const CORES_ID = "onprem/cores";
const MAX_NAME_LENGTH = 500;
const MAX_LINES = 20;

/** The price overrides that a hardware vendor's quote implies, for the user to accept. */
export interface VendorQuoteSuggestions {
  /** Messages that tell the user which price IDs each row matches. */
  readonly lines: string[];
  /** The suggested per-server values that would override the price book, by price ID. */
  readonly prices: Record<string, number>;
}

interface QuoteItem {
  readonly place: string;
  readonly name: string;
  readonly count: number;
  readonly usd: number;
  /** The quantities that the item's description mentions, such as its cores, by cost parameter ID. */
  readonly amounts: ReadonlyMap<string, number>;
}

/**
 * Parses a hardware vendor's quote, and suggests price overrides from its most expensive server plus the components.
 * They are only suggestions, because the server's price may already include the components. Returns `undefined` if the
 * text is not a vendor's quote.
 *
 * @throws Error that names the row and column of an invalid number
 */
export function parseVendorQuote(
  text: string,
  book: PriceBook,
  tables: InventoryImportLookups
): VendorQuoteSuggestions | undefined {
  const hasHeader = ({isHeader}: TableImportRules) =>
    readTextTable(text, {isHeader, most: MAX_LINES}).header !== undefined;
  if (hasHeader(priceBookHeaderRules) || !hasHeader(buildInventoryHeaderRules("quote", tables))) return undefined;

  // Rows without a name are subtotals.
  const pricedRows = parseInventoryTable(text, "quote", tables).rows.filter(({cell}) => cell("price") && cell("name"));
  const items = pricedRows.map((row) => parseQuoteItem(row, tables));

  const servers = items.filter(({amounts}) => amounts.has(SERVER_PRICE_ID));
  const server = greatest(servers, ({usd}) => usd);
  const serverItems = server ? items.filter((item) => item === server || isServerComponent(item)) : [];
  const entries = serverItems.flatMap(({count, usd, amounts}) => [
    ...new Map(amounts).set(SERVER_PRICE_ID, count * usd)
  ]);
  const sumPerServer = (matching: typeof entries) =>
    Number((sum(matching, ([, amount]) => amount) / (server?.count ?? 1)).toFixed(2));

  const lines = items.slice(0, MAX_LINES).map((item) => {
    const tokens = item.name.toLowerCase().split(/[\s,;()]+/);
    const mentioned = [...book.instances, ...book.services].filter((row) => tokens.includes(row.item.toLowerCase()));
    const ids = serverItems.includes(item)
      ? [...new Set([SERVER_PRICE_ID, ...item.amounts.keys()])]
      : mentioned.map(({id}) => id);
    return formatInventoryImportMessage(tables, "quote/fits", {
      row: `${item.place}, ${quoteForMessage(item.name)}`,
      ids
    });
  });
  const offer = server ? [formatInventoryImportMessage(tables, "quote/server", {servers: server.count})] : [];
  const prices = Object.fromEntries(rollup(entries, sumPerServer, ([id]) => id));
  return {lines: [formatInventoryImportMessage(tables, "quote/asked"), ...lines, ...offer], prices};
}

function parseQuoteItem({place, name, number}: InventoryRow, tables: InventoryImportLookups): QuoteItem {
  const count = number("quantity", {whole: true, min: 1}) ?? 1;
  const usd = number("price", {unit: "USD", min: -1e9}) ?? 0;
  const amounts = tables.quoted.flatMap(({id, pattern}) => {
    const [match, times = 1, size = "1"] =
      new RegExp(pattern, "i").exec(normalizePastedText(name.slice(0, MAX_NAME_LENGTH))) ?? [];
    return match ? [[id, count * Number(times) * Number(size.replace(",", "."))] as const] : [];
  });
  return {place, name, count, usd, amounts: new Map(amounts)};
}

/**
 * Returns whether an item in a vendor's quote is a part of a server, such as memory. An item whose name mentions a
 * server is a part if it lists memory or disks but no cores.
 */
function isServerComponent({amounts}: QuoteItem): boolean {
  return amounts.has(SERVER_PRICE_ID) ? amounts.size > 1 && !amounts.has(CORES_ID) : amounts.size > 0;
}
