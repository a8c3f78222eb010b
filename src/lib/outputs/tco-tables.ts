// Builds the cost summary and cost by year for the TCO sheet of an Excel file.

import {
  forecastAnnualCosts,
  nameTcoComponent,
  type RoundedYearlyCosts,
  roundAnnualCosts,
  tcoComponentIds
} from "../analyses/growth/annual-cost.js";
import type {GrowthForecast} from "../analyses/growth/forecast.js";
import {buildCostSummaryRows} from "../analyses/growth/money.js";
import {type Currency, convertDollarAmountsInText} from "../common/text/currency.js";
import {formatTcoLabel} from "../model/cost/cost.js";
import {P90_NOTE} from "../notices/key-figures.js";
import {describeWorkloadLicenses} from "../notices/workload-licenses.js";
import {getCostSummaryAmountsUsd} from "./terminal-sections.js";

/** The cost totals and payments of a growth forecast, and its P90 budget in USD if that was simulated. */
export interface ForecastCostsWithP90Budget extends Pick<GrowthForecast, "money" | "payments"> {
  readonly budget?: number | undefined;
}

type Cells = (string | number)[][];

/** Returns the cost summary and the cost by year as two tables of cells, or no tables if the plan has no prices. */
export function buildTcoSheetTables(
  forecast: GrowthForecast & ForecastCostsWithP90Budget,
  currency: Currency
): Cells[] {
  const annual = forecastAnnualCosts(forecast);
  if (!annual) return [];

  const {money} = annual;
  const amounts = getCostSummaryAmountsUsd(money);
  const summary = buildCostSummaryRows(money, forecast.catalog).map(({id, name, notes}) => [
    name,
    Math.round(amounts[id] * currency.rate),
    convertDollarAmountsInText(notes.join(" "), currency)
  ]);

  if (forecast.budget) summary.push(["P90 budget", Math.round(forecast.budget * currency.rate), `${P90_NOTE}.`]);

  const licenses = describeWorkloadLicenses(forecast.plan, currency);
  if (licenses) summary.push(["Not included", "", `${licenses}.`]);

  const costs = roundAnnualCosts(annual, currency);
  const toRow = (name: string, {years, total}: RoundedYearlyCosts) => [name, ...years, total];
  const parts = tcoComponentIds.filter((part) => costs[part].total);

  return [
    [["Cost summary", currency.code, ""], ...summary],
    [
      [`Cost by year (${currency.code})`, ...annual.years.map(({name}) => name), "Total"],
      ...parts.map((part) => toRow(nameTcoComponent(part, money), costs[part])),
      toRow(formatTcoLabel(money.months), costs.tco)
    ]
  ];
}
