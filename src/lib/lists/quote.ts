import {greatest, rollup, sum} from "d3-array";
import type {PriceBook} from "../catalog/price-books.js";
import {priceBookForm} from "../cost/custom-price-rows.js";
import {plainText, quoted} from "../text/parse.js";
import {readTextTable, type TableForm} from "../text/tables.js";
import {type ListTables, listForm, readList, said} from "./list.js";

const [SERVER, CORES] = ["onprem/server-usd", "onprem/cores"];
const [LONGEST_NAME, MOST_LINES] = [500, 20];

/**
 * What a vendor's quote may mean: the ids that fit each row, and the prices of its dearest server with the parts in it. Whether
 * its own row has those parts already only a reader knows, so these are offered and not used. Undefined for what is no quote.
 *
 * @throws Error that names row and column of what is no number
 */
export function readQuote(text: string, book: PriceBook, tables: ListTables) {
  const isOf = ({isHeader}: TableForm) => readTextTable(text, {isHeader, most: MOST_LINES}).header !== undefined;
  if (isOf(priceBookForm) || !isOf(listForm("quote", tables))) return undefined;
  const priced = readList(text, "quote", tables).rows.filter(({cell}) => cell("price") && cell("name")); // no sums
  const rows = priced.map(({place, name, number}) => {
    const [count = 1, usd = 0] = [number("quantity", {whole: true, min: 1}), number("price", {unit: "USD", min: -1e9})];
    const found = tables.quoted.flatMap(({id, pattern}) => {
      const [words, times = 1, size = "1"] =
        new RegExp(pattern, "i").exec(plainText(name.slice(0, LONGEST_NAME))) ?? [];
      return words ? [[id, count * Number(times) * Number(size.replace(",", "."))] as const] : [];
    });
    return {place, name, count, usd, has: new Map(found)};
  });
  const servers = rows.filter(({has}) => has.has(SERVER));
  const server = greatest(servers, ({usd}) => usd);
  const isPart = ({has}: (typeof rows)[number]) => (has.has(SERVER) ? has.size > 1 && !has.has(CORES) : has.size > 0);
  const parts = server ? rows.filter((row) => row === server || isPart(row)) : [];
  const amounts = parts.flatMap(({count, usd, has}) => [...new Map(has).set(SERVER, count * usd)]);
  const each = (all: typeof amounts) => Number((sum(all, ([, amount]) => amount) / (server?.count ?? 1)).toFixed(2));
  const lines = rows.slice(0, MOST_LINES).map((row) => {
    const words = row.name.toLowerCase().split(/[\s,;()]+/);
    const named = [...book.instances, ...book.services].filter(({item}) => words.includes(item.toLowerCase()));
    const ids = parts.includes(row) ? [...new Set([SERVER, ...row.has.keys()])] : named.map(({id}) => id);
    return said(tables, "quote/fits", {row: `${row.place}, ${quoted(row.name)}`, ids});
  });
  const offer = server ? [said(tables, "quote/server", {servers: server.count})] : [];
  const prices = Object.fromEntries(rollup(amounts, each, ([id]) => id));
  return {lines: [said(tables, "quote/asked"), ...lines, ...offer], prices};
}
