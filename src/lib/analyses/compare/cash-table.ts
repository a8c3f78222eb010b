// Builds the decision memo's table of growth and cash by year. The page and the exported memo share it.

import {sum} from "d3-array";
import type {Currency} from "../../common/text/currency.js";
import {formatCount} from "../../common/text/format.js";
import {describeGrowth} from "../../inputs/scenario/forms/growth-model.js";
import {formatForecastDate} from "../../model/base/forecast-dates.js";
import {findTarget} from "../../model/fleet/growth-target.js";
import type {Option} from "../designs/options/rows.js";
import {forecastAnnualCosts, tabulateCash} from "../growth/annual-cost.js";
import type {GrowthForecast} from "../growth/forecast.js";
import type {GrowthForecastMonth} from "../growth/forecast-month.js";
import {sumApprovedUpfront} from "./decision.js";
import type {DecisionMemo} from "./memo.js";

export interface CashTable {
  /** The headings of the amounts: any approved order, each fiscal year, and then the total. */
  readonly headings: readonly string[];
  /** Amounts are in whole units of the display currency. */
  readonly rows: readonly {readonly name: string; readonly growth: string; readonly amounts: readonly number[]}[];
}

/** @param layouts the rows of the layout table, if they are the memo's options */
export function buildCashTable(
  {options}: Pick<DecisionMemo, "options">,
  currency: Currency,
  layouts?: readonly Option[]
): CashTable {
  const rows = options.flatMap(({letter, name, forecast}) => {
    const growth = describeFleetGrowth(forecast);
    const approved = Math.round(currency.rate * sumApprovedUpfront(forecast.growth.scenario));
    if (layouts)
      return layouts.map((row) => ({
        name: row.name,
        growth,
        approved,
        costs: row.offer.design.annualCosts
      }));

    const costs = forecastAnnualCosts(forecast);
    return costs ? {name: options.length > 1 ? `${letter.toUpperCase()}: ${name}` : name, growth, approved, costs} : [];
  });

  const {years, cash} = tabulateCash(
    rows.map(({costs}) => costs),
    currency
  );
  // An approved order is not among the forecast's payments, so its plan would otherwise seem to need less cash.
  const hasApproved = rows.some(({approved}) => approved);
  return {
    headings: [...(hasApproved ? ["Approved upfront"] : []), ...years.map((year) => `Cash, ${year}`), "Total cash"],
    rows: rows.map(({name, growth, approved}, index) => {
      const amounts = [...(hasApproved ? [approved] : []), ...(cash[index] ?? [])];
      return {name, growth, amounts: [...amounts, sum(amounts)]};
    })
  };
}

/** Returns a phrase such as "494 clusters in January 2030 (+40%/year)". */
function describeFleetGrowth({growth: {scenario, today}, months}: GrowthForecast): string {
  const {clusters, date} = (months.at(-1) as GrowthForecastMonth).fleet;
  const fleet = `${formatCount(clusters, "clusters")} in ${formatForecastDate(date)}`;
  const target = findTarget(scenario, today);
  return target === clusters ? fleet : `${fleet} (${describeGrowth(scenario, target)})`;
}
