// Builds the cost summary and cash flow tables for the TCO sheet of a workbook.

import type {GrowthForecast} from "../analyses/growth/forecast.js";
import {buildCashFlow, buildCostSummaryRows} from "../analyses/growth/money.js";
import type {Catalog} from "../inputs/catalog/tables.js";

/** The cost totals and payments of a growth forecast, and its P90 budget in USD if that was simulated. */
export interface ForecastCostsWithP90Budget extends Pick<GrowthForecast, "money" | "payments"> {
  readonly budget?: number | undefined;
}

type Cells = (string | number)[][];

/** Returns the cost summary and the cash flow as two tables of cells, or no tables if the plan has no prices. */
export function buildTcoSheetTables(
  {money, payments, budget}: ForecastCostsWithP90Budget,
  catalog: Pick<Catalog, "sentences">
): Cells[] {
  if (!money) return [];
  const costs = buildCostSummaryRows(money, catalog, budget).map(({name, usd, notes}) => [name, usd, notes.join(" ")]);
  const {years, totals} = buildCashFlow(payments, money);
  const cashFlow = [...years, ...totals].map((row) => Object.values(row));
  return [
    [["Cost summary", "USD", ""], ...costs],
    [["Cash flow (USD)", "One-time", "Recurring", "Total"], ...cashFlow]
  ];
}
