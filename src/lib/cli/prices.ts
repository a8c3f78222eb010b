import {sort} from "d3-array";
import type {PriceBook} from "../catalog/price-books.js";
import type {PriceRow} from "../catalog/price-schemas.js";
import {formatPriceBook} from "../cost/custom-price-book.js";
import {formatCount, formatList, formatPercent} from "../text/format.js";
import {throwInvalidValue} from "../text/parse.js";
import type {Command} from "./arguments.js";
import type {Answer, Files, ListedPrice} from "./files.js";

/**
 * Nothing is written before every region is read.
 *
 * @throws Error with one line that names the region or address, and what is wrong
 */
export async function fetchPrices(
  command: Command,
  {book, priceList, read, say, today}: Pick<Files, "book" | "priceList" | "read" | "say" | "today">
): Promise<Answer> {
  const {cloud = "aws", region: regions = [], out, from, keyFile} = command;
  const shipped = await book(cloud);
  const known = shipped.regions.map(({region}) => region);
  const unknown = regions.find((region) => !known.includes(region));
  if (unknown !== undefined)
    throwInvalidValue(`--region must be a region with built-in disk prices (${known.join(", ")})`, unknown);
  const list = await priceList(cloud);
  const headers = keyFile === undefined ? {} : {"x-goog-api-key": read(keyFile).trim()};
  const rows: PriceRow[] = [];
  for (const region of regions) {
    say(`downloading ${list.name} for ${region}`);
    const request = {region, shapes: shipped.shapes, address: from ?? list.address, today, download: {headers, say}};
    const changed = updated(shipped, region, await list.read(request), list.name);
    if (!changed.rows.length)
      throw new Error(`--region ${region}: ${list.name} has no prices for the instance types in the price book`);
    for (const sentence of changed.notes) say(`${region}: ${sentence}`);
    rows.push(...changed.rows);
  }
  const text = formatPriceBook({...shipped, instances: rows, services: [], host: [], traffic: []});
  const notes = () =>
    out === undefined
      ? []
      : [
          `wrote ${formatCount(rows.length, "prices")}. Use them with --price-file ${out}, or open the file on the Cost page.`
        ];
  return {stream: {lines: [text], notes, to: command}};
}

const MOST_NAMED = 5;

/** Prices are kept to a millionth of a dollar. */
const rounded = (usd: number) => Math.round(usd * 1e6) / 1e6;

/** The book's rows of a region with what the list says, and what is worth telling about them. */
function updated({instances}: PriceBook, region: string, listed: readonly ListedPrice[], source: string) {
  const found = new Map(listed.map((price) => [`${price.instance} ${price.term}`, price]));
  const own = instances.filter((row) => row.region === region);
  const pairs = own.map((row) => ({
    row,
    name: `${row.item} (${row.term})`,
    price: found.get(`${row.item} ${row.term}`)
  }));
  const priced = pairs.flatMap(({row, name, price}) => (price ? {...price, row, name, usd: rounded(price.usd)} : []));
  const rows = priced.map(({row, usd, allUpfront, asOf}): PriceRow => {
    return {...row, usd, allUpfront, asOf, confidence: "high", ratio: null, ratioOf: "", source, note: ""};
  });
  const changes = priced.flatMap(({row, name, usd}) => (usd === rounded(row.usd) ? [] : {name, by: usd / row.usd - 1}));
  const largest = sort(changes, ({by}) => -Math.abs(by))
    .slice(0, MOST_NAMED)
    .map(({name, by}) => `${name} ${by < 0 ? "−" : "+"}${formatPercent(Math.abs(by))}`);
  const changed = changes.length
    ? `${changes.length} changed from the built-in price book (largest: ${formatList(largest)})`
    : "unchanged from the built-in price book";
  const missing = pairs.flatMap(({name, price}) => (price ? [] : name));
  const more = missing.length > MOST_NAMED ? ` and ${missing.length - MOST_NAMED} more` : "";
  const kept = `no list price for ${missing.slice(0, MOST_NAMED).join(", ")}${more}. The built-in prices still apply.`;
  return {rows, notes: [`${formatCount(rows.length, "prices")}, ${changed}`, ...(missing.length ? [kept] : [])]};
}
