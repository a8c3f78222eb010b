import type {Catalog} from "../catalog/tables.js";
import type {GrowthForecast} from "../growth/forecast.js";
import {buildCashFlow, moneyRows} from "../growth/money.js";

/** What is paid for a growing fleet, with its budget where that has been drawn. */
export interface PaidAhead extends Pick<GrowthForecast, "money" | "payments"> {
  readonly budget?: number | undefined;
}

type Cells = (string | number)[][];

/** Returns the headline costs and the cash flow as two tables for a sheet, or none without prices. */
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
