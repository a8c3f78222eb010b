// Finds the prices and data rows that are due for review. `npm run stale` lists them.

import {rollups, sort, sum} from "d3-array";
import {loadBuiltInPriceBook, loadBuiltInTables} from "../src/data/tables.js";
import {formatCount} from "../src/lib/common/text/format.js";
import {findRowsDueForReview} from "../src/lib/inputs/catalog/load.js";
import {findStalePrices, type PriceBookId, priceBookIds} from "../src/lib/inputs/catalog/price-books.js";

/** The prices and data rows that are due for review. */
export interface StaleData {
  /** Each entry counts the prices over a year old for one price book and date. `asOf` is "" for undated prices. */
  readonly prices: readonly {readonly book: PriceBookId; readonly asOf: string; readonly count: number}[];
  /** Each entry describes a data row that is past its review date. */
  readonly rows: readonly string[];
}

/** Finds the built-in prices and data rows that are due for review as of an ISO date. */
export async function findStaleData(today = new Date().toISOString().slice(0, 10)): Promise<StaleData> {
  const prices = await Promise.all(
    priceBookIds.map(async (book) => {
      const counts = rollups(
        findStalePrices(await loadBuiltInPriceBook(book), today),
        ({length}) => length,
        ({asOf}) => asOf ?? ""
      );
      return sort(counts, ([asOf]) => asOf).map(([asOf, count]) => ({book, asOf, count}));
    })
  );
  return {prices: prices.flat(), rows: findRowsDueForReview(await loadBuiltInTables(), today)};
}

/** Summarizes the stale prices and data rows in one line. */
export function summarizeStaleData({prices, rows}: StaleData): string {
  const priceCount = sum(prices, ({count}) => count);
  const findings = [
    priceCount > 0 && `${formatCount(priceCount, "prices")} undated or over a year old`,
    rows.length > 0 && `${formatCount(rows.length, "data rows")} due for review`
  ].filter(Boolean);
  return findings.length ? `Total: ${findings.join(", ")}.` : "All prices and data rows are up to date.";
}

/** Lists the stale data, with one line per price book and date, and one line per data row. */
export function listStaleData({prices, rows}: StaleData): string[] {
  return [
    ...prices.map(
      ({book, asOf, count}) =>
        `data/prices/${book}: ${formatCount(count, "prices")} ${asOf ? `dated ${asOf}` : "without a date"}`
    ),
    ...rows.map((row) => `data/${row}`)
  ];
}
