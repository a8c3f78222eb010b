// Renders the cost of each fiscal year, with the cloud discount in a separate row.

import {
  type CostForecast,
  nameTcoComponent,
  type RoundedYearlyCosts,
  roundAnnualCosts,
  subtractYearlyCosts,
  type TcoComponentId,
  tcoComponentIds,
  type YearlyCostsByTcoComponent
} from "../../lib/analyses/growth/annual-cost.js";
import {nameNonCashCost} from "../../lib/analyses/growth/money.js";
import {type Currency, formatCurrencyAmount, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatNumber} from "../../lib/common/text/format.js";
import {formatForecastDate} from "../../lib/model/base/forecast-dates.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {el} from "../dom.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";
import {formatMoneyOrDash, type MoneyTableRow, renderMoneyTable} from "./amount-table.js";
import {createTableCsvExportButton} from "./export-button.js";
import type {NetAndListPriceForecasts} from "./forecasts.js";
import {renderTcoComponentLegendLabel} from "./tco-parts.js";

interface AnnualCostRow extends RoundedYearlyCosts {
  readonly name: string;
  readonly part?: TcoComponentId;
  readonly kind?: MoneyTableRow["kind"];
}

export function renderCostByYearSection(result: BackgroundCalculationResult<NetAndListPriceForecasts>): HTMLElement {
  const {plan, currency, value} = result;
  const {net, list} = value;
  if (!net) return el("div", "");

  const costs = roundAnnualCosts(net, currency);
  const componentRows = tcoComponentIds.flatMap((part): AnnualCostRow[] =>
    costs[part].total ? [{...costs[part], name: nameTcoComponent(part, net.money), part}] : []
  );
  const totals: AnnualCostRow[] = [{...costs.tco, name: "Total", kind: "total"}];
  if (list) {
    const tcoAtListPrices = roundAnnualCosts(list, currency).tco;
    const discount = `Cloud discount (${formatNumber(plan.scenario.discountPercent)}%), included in the total`;
    totals.push(
      {...tcoAtListPrices, name: "Total at list prices", kind: "quiet"},
      {...subtractYearlyCosts(costs.tco, tcoAtListPrices), name: discount, kind: "quiet"}
    );
  }

  const headings = ["Annual totals", ...net.years.map(({name}) => name), formatTcoLabel(net.money.months)];
  const toRow = ({name, part, kind, years, total}: AnnualCostRow): MoneyTableRow => ({
    label: part ? renderTcoComponentLegendLabel(part, name) : name,
    cells: [...years, total].map((amount) => formatMoneyOrDash(amount, currency)),
    kind
  });
  const fleet: MoneyTableRow = {
    label: "Workload clusters at end of period",
    cells: [...net.years.map(({clusters}) => formatNumber(clusters)), ""],
    kind: "quiet"
  };
  const csvRows = [...componentRows, ...totals].map(({name, years, total}) => [name, ...years, total]);

  return el(
    "div",
    "",
    el(
      "div",
      "section-head",
      el("h2", "", "Cost by year"),
      el("span", "actions", createTableCsvExportButton(result, "cost by year", headings, csvRows))
    ),
    renderMoneyTable("Cost by year", headings, componentRows.map(toRow), [...totals.map(toRow), fleet]),
    el("p", "footnote", describeForecast(net, costs, currency))
  );
}

function describeForecast(
  {money, residualValue}: CostForecast,
  costs: YearlyCostsByTcoComponent,
  currency: Currency
): string {
  const until = formatForecastDate(money.until);
  const residual = formatUsdInCurrency(residualValue, currency);
  const residualNote = money.isOnHosts
    ? `The TCO includes the full server price, of which ${residual} is still undepreciated in ${until}.`
    : `The TCO includes ${residual} committed to usage after ${until}.`;
  const payments = formatCurrencyAmount(costs.tco.total - costs.depreciation.total - costs.owed.total, currency);
  const notes = [
    money.lastMonth !== money.eachMonth &&
      `Monthly OpEx reaches ${formatUsdInCurrency(money.lastMonth, currency)} by ${until}.`,
    money.depreciation > 0 && `Without ${nameNonCashCost(money)}, total payments are ${payments}.`,
    residualValue > 1 && residualNote,
    money.lacksNetwork && "Networking for the new servers is not included."
  ];
  return notes.filter(Boolean).join(" ");
}
