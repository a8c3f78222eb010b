import type {Catalog} from "../catalog/tables.js";
import type {GrowthAhead} from "../growth/growth.js";
import {buildCashFlow, moneyRows} from "../growth/money.js";
import {formatNumber, textTable} from "../text/format.js";

/** What is paid for a growing fleet, with its budget where that has been drawn. */
export interface PaidAhead extends Pick<GrowthAhead, "money" | "payments"> {
  readonly budget?: number | undefined;
}

type Cells = (string | number)[][];

/** Returns the headline costs and the cash flow as two tables for a terminal or a sheet, or none without prices. */
export function moneyTables({money, payments, budget}: PaidAhead, catalog: Pick<Catalog, "sentences">): Cells[] {
  if (!money) return [];
  const costs = moneyRows(money, catalog, budget).map(({name, usd, notes}) => [name, usd, notes.join(" ")]);
  const {years, totals} = buildCashFlow(payments, money);
  const cashFlow = [...years, ...totals].map((row) => Object.values(row));
  return [
    [["Cost summary", "USD", ""], ...costs],
    [["Cash flow (USD)", "One-time", "Recurring", "Total"], ...cashFlow]
  ];
}

export function moneyText(...of: Parameters<typeof moneyTables>): string {
  const text = (cell: string | number) => (typeof cell === "number" ? formatNumber(cell) : cell);
  return moneyTables(...of)
    .map((rows) => textTable(rows.map((row) => row.map(text))))
    .join("\n\n");
}
