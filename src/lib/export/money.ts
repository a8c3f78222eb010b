import type {Catalog} from "../catalog/tables.js";
import type {GrowthAhead} from "../growth/growth.js";
import {moneyRows, paidByYear} from "../growth/money.js";
import {formatNumber, textTable} from "../text/format.js";

/** What is paid for a growing fleet, with its budget where that has been drawn. */
export interface PaidAhead extends Pick<GrowthAhead, "money" | "payments"> {
  readonly budget?: number | undefined;
}

type Cells = (string | number)[][];

/** The three figures and the years that they add up from, as two tables for a terminal or a sheet; none without prices. */
export function moneyTables({money, payments, budget}: PaidAhead, catalog: Pick<Catalog, "sentences">): Cells[] {
  if (!money) return [];
  const years = paidByYear(payments);
  return [
    [
      ["What is paid", "USD", ""],
      ...moneyRows(money, catalog, budget).map(({name, usd, notes}) => [name, usd, notes.join(". ")])
    ],
    [Object.keys(years[0] ?? {}), ...years.map((year) => Object.values(year))]
  ];
}

export function moneyText(...of: Parameters<typeof moneyTables>): string {
  const text = (cell: string | number) => (typeof cell === "number" ? formatNumber(cell) : cell);
  return moneyTables(...of)
    .map((rows) => textTable(rows.map((row) => row.map(text))))
    .join("\n\n");
}
