// Interprets a hardware vendor's quote and suggests the price overrides that it implies.

import {greatest, rollup, sum} from "d3-array";
import {getDisplayCurrency} from "../lib/common/text/currency.js";
import {normalizePastedText, quoteForMessage, withErrorPrefix} from "../lib/common/text/parse.js";
import {readTextTable, type TableParseOptions} from "../lib/common/text/tables.js";
import type {PriceBook} from "../lib/inputs/catalog/price-books.js";
import {priceCsvParseOptions} from "../lib/inputs/catalog/price-csv.js";
import {
  buildInventoryParseOptions,
  type DetectedFormatAndColumnMapping,
  formatInventoryImportMessage,
  type InventoryImportLookupTables,
  type InventoryImportOptions,
  type ParsedInventoryRow,
  type ParsedInventoryTable,
  parseInventoryTable
} from "./list.js";
import {findCurrencyMentions, resolveQuoteCurrency} from "./quote-currency.js";
import {findNetUnitPrices, getQuotedQuantity} from "./quote-prices.js";

const SERVER_PRICE_ID = "onprem/server-usd";
const CORES_ID = "onprem/cores";
/** Matches a vendor quote item whose description begins by naming a service or license instead of hardware. */
const SERVICE_ITEM = /^[^,;]*(?:support|warranty|licen[sc]e|subscription|installation)/i;
const MAX_NAME_LENGTH = 500;
const MAX_TITLE_ROWS = 1_000;
const MAX_LINES = 20;

/** The price overrides that a hardware vendor's quote implies, for the user to accept. */
export interface PriceOverridesFromVendorQuote {
  /**
   * The CLI report on the quote: an introduction, the `notes`, and the heading for the suggested per-server prices.
   */
  readonly lines: string[];
  /** The suggested price and specifications of one server, keyed by price book ID, such as "onprem/server-usd". */
  readonly prices: Record<string, number>;
  readonly layout: DetectedFormatAndColumnMapping;
  /**
   * Messages for the user about the price book entries that each quote row matches, skipped rows and currency
   * conversion.
   */
  readonly notes: string[];
}

interface QuoteItem {
  readonly place: string;
  readonly name: string;
  readonly count: number;
  readonly usd: number;
  /** The hardware quantities in the item's description, such as CPU cores, keyed by price book ID ("onprem/cores"). */
  readonly amounts: ReadonlyMap<string, number>;
}

/**
 * Returns the options that recognize a price book or a vendor quote by its header row. They are used to pick the right
 * sheet of an Excel workbook.
 */
export function buildPriceTableParseOptions(
  tables: InventoryImportLookupTables,
  options?: InventoryImportOptions
): TableParseOptions {
  const quoteRules = buildInventoryParseOptions("quote", tables, options);
  return {
    ...priceCsvParseOptions,
    isHeader: (names) => priceCsvParseOptions.isHeader(names) || quoteRules.isHeader(names)
  };
}

/**
 * Returns whether an imported price file may be a vendor quote: either it has a quote's headings, or it lacks the "id"
 * column that a price book has.
 */
export function mayBeVendorQuote(text: string, tables: InventoryImportLookupTables): boolean {
  if (!hasHeaderRow(text, {isHeader: (names) => names.includes("id")})) return true;
  return !hasHeaderRow(text, priceCsvParseOptions) && hasHeaderRow(text, buildInventoryParseOptions("quote", tables));
}

function hasHeaderRow(text: string, {isHeader}: Pick<TableParseOptions, "isHeader">): boolean {
  return readTextTable(text, {isHeader, maxRows: MAX_TITLE_ROWS}).header !== undefined;
}

/**
 * Parses a hardware vendor's quote, and suggests price overrides from its most expensive server plus the components.
 * They are only suggestions, because the server's price may already include the components. Returns `undefined` if the
 * text is not a vendor's quote.
 *
 * @throws Error that names the row and column of an invalid number, or a currency that has no exchange rate
 */
export function parseVendorQuote(
  text: string,
  book: PriceBook,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions = {}
): PriceOverridesFromVendorQuote | undefined {
  const quoteRules = buildInventoryParseOptions("quote", tables, options);
  if (hasHeaderRow(text, priceCsvParseOptions) || !hasHeaderRow(text, quoteRules)) return undefined;

  // Rows without a name are subtotals.
  const table = parseInventoryTable(text, "quote", tables, options);
  const pricedRows = table.rows.filter(({cell}) => cell("price") && cell("name"));
  const userCurrency = getDisplayCurrency(options.scenario ?? {});
  const documentMentions = findDocumentCurrency(table);
  const currencies = pricedRows.map((row) =>
    withErrorPrefix(row.place, () => resolveQuoteCurrency(findRowCurrency(row, table, documentMentions), userCurrency))
  );
  const {getPrice, notes: priceNotes} = findNetUnitPrices(table, tables, options);
  const items = pricedRows.map((row, index) =>
    parseQuoteItem(row, getPrice(row) / (currencies[index]?.rate ?? 1), tables)
  );

  // A support contract can mention a server and cost more, so prefer rows that list cores.
  const servers = items.filter(({amounts}) => amounts.has(SERVER_PRICE_ID));
  const serversWithCores = servers.filter(({amounts}) => amounts.has(CORES_ID));
  const candidates = serversWithCores.length ? serversWithCores : servers.filter(({name}) => !SERVICE_ITEM.test(name));
  const server = greatest(candidates, ({usd}) => usd);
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
  const conversion = currencies.some(({code}) => code !== "USD")
    ? [
        formatInventoryImportMessage(tables, "quote/converted", {
          code: userCurrency.code,
          rate: String(userCurrency.rate)
        })
      ]
    : [];
  const notes = [...lines, ...table.notes, ...priceNotes, ...conversion];
  return {
    lines: [formatInventoryImportMessage(tables, "quote/asked"), ...notes, ...offer],
    prices,
    notes,
    layout: table.layout
  };
}

/**
 * Returns the possible ISO codes of each currency named in a vendor quote's price columns or in a title such as "Prices
 * in EUR". These currencies apply to prices that state none.
 */
function findDocumentCurrency({source, layout}: ParsedInventoryTable): string[][] {
  const moneyColumns = layout.columns.filter(({field, heading}) =>
    /price|currency|total|amount/i.test(field + heading)
  );
  const cells = source.rows.flatMap((row) => moneyColumns.map(({index}) => row.cells[index]));
  const title = source.title.match(/(?:\bin|currency:?) +\S+|\(\w{3}\)|\p{Sc}/giu) ?? [];
  const mentions = findCurrencyMentions([...title, ...moneyColumns.map(({heading}) => heading), ...cells].join(" "));
  return [...new Map(mentions.map((codes) => [codes.join(), codes])).values()];
}

function findRowCurrency(
  {cell}: ParsedInventoryRow,
  {getHeading}: ParsedInventoryTable,
  documentMentions: string[][]
): string[][] {
  const stated = cell("currency");
  if (stated && !findCurrencyMentions(stated).length) return [[stated.toUpperCase()]];
  const mentions = findCurrencyMentions(`${stated} ${cell("price")} ${getHeading("price")}`);
  if (mentions.some((codes) => codes.length === 1)) return mentions;

  // The rest of the document can say which dollar or yen a symbol means.
  const isCompatible = (codes: string[]) => mentions.every((own) => own.some((code) => codes.includes(code)));
  return [...mentions, ...documentMentions.filter(isCompatible)];
}

function parseQuoteItem(row: ParsedInventoryRow, usd: number, tables: InventoryImportLookupTables): QuoteItem {
  const {place, name} = row;
  const count = getQuotedQuantity(row);
  const amounts = tables.quoted.flatMap(({id, pattern}) => {
    const [match, times = 1, size = "1"] =
      new RegExp(pattern, "i").exec(normalizePastedText(name.slice(0, MAX_NAME_LENGTH))) ?? [];
    return match ? [[id, count * Number(times) * Number(size.replace(",", "."))] as const] : [];
  });
  return {place, name, count, usd, amounts: new Map(amounts)};
}

/**
 * Returns whether an item in a vendor quote is a server part (CPU, memory or disk) rather than a whole server. "64 GB
 * server memory" is a part: it mentions a server, but no cores.
 */
function isServerComponent({amounts}: QuoteItem): boolean {
  return amounts.has(SERVER_PRICE_ID) ? amounts.size > 1 && !amounts.has(CORES_ID) : amounts.size > 0;
}
