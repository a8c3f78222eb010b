// Reads the totals of the BOM from the screen and from its CSV file.

import {csvParse, sum} from "d3";
import type {Page} from "playwright-core";

/** Selects the figures in the Total row of the BOM page. */
export const TOTAL_CELLS = "#nodes tfoot td.numeric";

/** Returns the sums of the columns that the table also totals, in whole units. The table omits a column whose total is zero. */
export function totalsInFile(csv: string, currency = "USD"): number[] {
  const rows = csvParse(csv.slice(1));
  const costs = ["Upfront", "Monthly", "Amortized monthly"].map((name) => `${name} (${currency})`);
  const columns = ["Quantity", "Total vCPU", "Total RAM (GiB)", "Total disk (GiB)", ...costs];
  return columns.map((column) => Math.round(sum(rows, (row) => Number(row[column])))).filter(Boolean);
}

export async function totalsOnScreen(page: Page): Promise<number[]> {
  const cells = await page.locator(TOTAL_CELLS).allTextContents();
  return cells.map(parseTotal);
}

/** Returns the number in a cell, without the change from the baseline that can follow it. */
export const parseTotal = (text: string): number => Number(text.replace(/[+−].*|\D/g, ""));
