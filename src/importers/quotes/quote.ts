// Interprets a hardware vendor's quote and suggests the price overrides that it implies.

import {getDisplayCurrency} from "../../lib/common/text/currency.js";
import {formatUsd} from "../../lib/common/text/format.js";
import {withErrorPrefix} from "../../lib/common/text/parse.js";
import {readTextTable, type TableParseOptions} from "../../lib/common/text/tables.js";
import type {PriceBook} from "../../lib/inputs/catalog/price-books.js";
import {priceCsvParseOptions} from "../../lib/inputs/catalog/price-csv.js";
import {listPrices, listReferenceRegions} from "../../lib/inputs/catalog/regional-prices.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {
  formatServerSpec,
  parseServerSpec,
  type ServerSize,
  serverParts
} from "../../lib/inputs/scenario/server-spec.js";
import {IGNORE_COLUMN} from "../table/fields.js";
import {
  buildInventoryParseOptions,
  type DetectedFormatAndColumnMapping,
  type InventoryImportOptions,
  type ParsedInventoryRow,
  type ParsedInventoryTable
} from "../table/list.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables, listQuotedRowNames} from "../table/messages.js";
import {describeTotalRow} from "../table/total-rows.js";
import {findCurrencyMentions, findTitleCurrencies, resolveQuoteCurrency} from "./quote-currency.js";
import {createTermTest, describeItem, type TermTest} from "./quote-items.js";
import {findNetUnitPrices, getQuotedQuantity, hasPrice} from "./quote-prices.js";
import {parseQuoteSections} from "./quote-sections.js";
import {AmbiguousQuoteError, assembleServer, type QuoteItem, type QuoteReader} from "./quote-server.js";

const MAX_TITLE_ROWS = 1_000;
const MAX_LINES = 20;

/** The price and size of one server. */
export type PricedServer = ServerSize & {readonly usd: number};

/** The price book entry that each value of a quoted server overrides. */
export const serverPriceIds = {
  usd: "onprem/server-usd",
  cores: "onprem/cores",
  memoryGiB: "onprem/memory-gib",
  diskTB: "onprem/disk-tb"
} as const;

/** A size that a quote omits is that of a small server, so that the plan does not count on capacity it may not get. */
const ASSUMED_SIZE: ServerSize = {cores: 16, memoryGiB: 128, diskTB: 1.92};

/** What a hardware vendor's quote implies, for the user to accept. */
export interface VendorQuote {
  /** The proposed server, or `undefined` if the quote is ambiguous. */
  readonly server: PricedServer | undefined;
  /** The proposed server with its assumed sizes marked, or the reason why there is none. */
  readonly summary: string;
  readonly layout: DetectedFormatAndColumnMapping;
  /** Messages about how each row was read. */
  readonly notes: string[];
}

export function toPriceOverrides(server: PricedServer): Record<string, number> {
  return Object.fromEntries((["usd", ...serverParts] as const).map((key) => [serverPriceIds[key], server[key]]));
}

/** Returns the settings that a scenario lacks to buy a quoted server. On existing hosts, its price would buy nothing. */
export function getPurchaseSettings({hosts, server}: ScenarioInput): ScenarioInput {
  // A server that was chosen earlier would take precedence over the quote.
  return {...(hosts !== "new" && {hosts: "new"}), ...(server?.length && {server: []})};
}

/**
 * Returns the options that recognize a price book or a vendor quote by its header row. They are used to pick the right
 * sheet of an Excel file.
 */
export function buildPriceTableParseOptions(
  tables: InventoryImportLookupTables,
  options?: InventoryImportOptions
): TableParseOptions {
  const quoteRules = buildInventoryParseOptions("quote", tables, options);
  return {
    ...quoteRules,
    ...priceCsvParseOptions,
    isHeader: (names) => priceCsvParseOptions.isHeader(names) || quoteRules.isHeader(names)
  };
}

/**
 * Returns whether an imported price file may be a vendor quote: either it has a quote's headings, or it lacks the "id"
 * column that a price book has.
 */
export function mayBeVendorQuote(
  text: string,
  tables: InventoryImportLookupTables,
  options?: InventoryImportOptions
): boolean {
  if (!hasHeaderRow(text, {isHeader: (names) => names.includes("id")})) return true;
  const quoteRules = buildInventoryParseOptions("quote", tables, options);
  return !hasHeaderRow(text, priceCsvParseOptions) && hasHeaderRow(text, quoteRules);
}

function hasHeaderRow(text: string, {isHeader}: Pick<TableParseOptions, "isHeader">): boolean {
  return readTextTable(text, {isHeader, maxRows: MAX_TITLE_ROWS}).header !== undefined;
}

/**
 * Parses a hardware vendor's quote, and proposes its server. Returns `undefined` if the text is not a quote.
 *
 * @throws Error that names a missing column, the cell of an invalid number, or a currency that has no exchange rate
 */
export function parseVendorQuote(
  text: string,
  book: PriceBook,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions = {}
): VendorQuote | undefined {
  if (!mayBeVendorQuote(text, tables, options)) return undefined;

  const reader: QuoteReader = {
    mentions: createTermTest(tables),
    describe: (id, items, params) =>
      formatInventoryImportMessage(tables, `quote/${id}`, {
        names: listQuotedRowNames(items),
        place: items[0]?.place,
        ...params
      }),
    notes: []
  };
  const sections = parseQuoteSections(text, tables, options);
  const documentMentions = sections.flatMap(findDocumentCurrency);
  const parsed = sections.map((table) => readItems(table, documentMentions, reader, tables, options));
  const items = parsed.map((section) => section.items);
  const proposal = proposeServer(items, reader);

  const notes = [
    ...reader.notes,
    ...listMatchingPrices(items.flat(), book, reader),
    ...parsed.flatMap((section) => section.notes)
  ];
  return {...proposal, notes: [...new Set(notes)], layout: (sections[0] as ParsedInventoryTable).layout};
}

function proposeServer(sections: readonly QuoteItem[][], reader: QuoteReader): Pick<VendorQuote, "server" | "summary"> {
  try {
    const quoted = assembleServer(sections, reader);
    const server = {...ASSUMED_SIZE, ...quoted};
    const checked = parseServerSpec(formatServerSpec(server));
    if ("problem" in checked) throw new AmbiguousQuoteError(`the server ${checked.problem}`);

    const assumed = {noCores: !quoted.cores, noMemory: !quoted.memoryGiB, noDisk: !quoted.diskTB};
    const params = {...server, ...assumed, price: formatUsd(server.usd), diskTB: String(server.diskTB)};
    return {server, summary: reader.describe("proposed", [], params)};
  } catch (error) {
    if (!(error instanceof AmbiguousQuoteError)) throw error;
    return {server: undefined, summary: reader.describe("ambiguous", [], {reason: error.message})};
  }
}

/** Reads the items of one table, with their net unit prices in USD. */
function readItems(
  table: ParsedInventoryTable,
  documentMentions: string[][],
  {mentions, describe}: QuoteReader,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
) {
  const userCurrency = getDisplayCurrency(options.scenario ?? {});
  const {getPrice, notes: priceNotes} = findNetUnitPrices(table, tables, options);
  const notes = [...table.notes, ...priceNotes];

  const readUsd = (row: ParsedInventoryRow) => {
    const {code, rate} = withErrorPrefix(row.place, () =>
      resolveQuoteCurrency(findRowCurrency(row, table, documentMentions), userCurrency)
    );
    if (code !== "USD") notes.push(describe("converted", [], {code, rate: String(rate)}));
    return getPrice(row) / rate;
  };

  // Rows without a name are subtotals, and rows with only a name are titles.
  const rows = table.rows.filter(({cell}) => cell("name") && (cell("price") || cell("quantity")));
  const items = rows.flatMap((row): QuoteItem | [] => {
    const {place} = row;
    const name = addCategory(row, table, mentions);
    const description = describeItem(name, mentions);
    if (description.kind === "total") notes.push(describeTotalRow(place, name));
    const count = description.kind === "total" ? 0 : getQuotedQuantity(row);
    if (!count) return [];

    const usd = hasPrice(row) ? readUsd(row) : 0;
    const isDiscount =
      mentions(name, "discount") &&
      !/discounted|(?:after|incl\S*|with) /i.test(name) &&
      !Object.keys(description.size).length;
    return {...description, place, name, count, usd: isDiscount ? -Math.abs(usd) : usd};
  });
  return {items, notes};
}

/** Returns a row's description, with the category from another column if only that says what its capacity is for. */
function addCategory({name, cells}: ParsedInventoryRow, {layout}: ParsedInventoryTable, mentions: TermTest): string {
  const {size, doubt} = describeItem(name, mentions);
  const labels = layout.columns
    .flatMap(({field, index}) => (field === IGNORE_COLUMN && cells[index]) || [])
    .filter((label) => /^\D{2,30}$/.test(label));
  const isPart = (size.diskTB && !size.cores) || doubt === "drive-type";
  const category =
    labels.find((label) => isPart && /\bboot\b|^OS\b/i.test(label)) ??
    labels.find((label) => doubt === "drive-type" && mentions(label, "memory", "ssd", "hdd"));
  return category ? `${category.replace(/^OS\b/i, "Boot")}: ${name}` : name;
}

/** Names the price IDs of the cloud instances and services that a quote mentions. */
function listMatchingPrices(items: readonly QuoteItem[], book: PriceBook, {describe}: QuoteReader): string[] {
  return items.slice(0, MAX_LINES).flatMap((item) => {
    const tokens = item.name.toLowerCase().split(/[\s,;()]+/);
    const rows = listPrices(book, listReferenceRegions(book)).filter((row) => tokens.includes(row.item.toLowerCase()));
    return rows.length ? describe("fits", [item], {ids: rows.map(({id}) => id)}) : [];
  });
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
  const inColumns = findCurrencyMentions([...moneyColumns.map(({heading}) => heading), ...cells].join(" "));
  const mentions = [...findTitleCurrencies(source.title), ...inColumns];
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
