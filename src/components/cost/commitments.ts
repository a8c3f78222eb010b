// Compares on-demand prices with each commitment, per year and over the planning horizon.

import {roundAnnualCosts, subtractYearlyCosts} from "../../lib/analyses/growth/annual-cost.js";
import {formatCurrencyAmount, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatList, formatPercent, upperFirst} from "../../lib/common/text/format.js";
import {formatVariant} from "../../lib/inputs/catalog/messages.js";
import {cloudCommitmentTermLabels, priceBookLabels} from "../../lib/inputs/catalog/price-books.js";
import {formatForecastDate} from "../../lib/model/base/forecast-dates.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {el} from "../dom.js";
import {createScenarioChangeButton} from "../page-scenario.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";
import {formatMoneyOrDash, type MoneyTableRow, renderMoneyTable} from "./amount-table.js";
import {createTableCsvExportButton} from "./export-button.js";
import type {CostForecastForCommitmentTerm} from "./forecasts.js";

export function renderCommitmentComparisonSection(
  result: BackgroundCalculationResult<readonly CostForecastForCommitmentTerm[]>
): HTMLElement {
  const {plan, currency, value: options} = result;
  const [onDemand] = options;
  if (!onDemand) return el("div", "");

  const onDemandTco = roundAnnualCosts(onDemand, currency).tco.total;
  const lines = options.map((option) => {
    const {commitment, money} = option;
    const {tco, owed} = roundAnnualCosts(option, currency);
    const initialAmounts = [money.atStart, money.eachMonth, money.amortizedMonthly].map((usd) =>
      Math.round(usd * currency.rate)
    );
    return {
      commitment,
      name: upperFirst(cloudCommitmentTermLabels[commitment]),
      amounts: [...initialAmounts, ...subtractYearlyCosts(tco, owed).years],
      owed: owed.total,
      tco: tco.total,
      savings: onDemandTco - tco.total
    };
  });
  const showsOwed = lines.some(({owed}) => owed > 0);

  const rows = lines.map(({commitment, name, amounts, owed, tco, savings}): MoneyTableRow => {
    const isSelected = commitment === plan.scenario.commitment;
    const select = createScenarioChangeButton(
      "Select",
      {commitment},
      `Purchase option: ${cloudCommitmentTermLabels[commitment]}.`
    );
    select.ariaLabel = `Select: ${name}`;
    return {
      label: name,
      cells: [
        ...[...amounts, ...(showsOwed ? [owed] : []), tco].map((amount) => formatMoneyOrDash(amount, currency)),
        savings ? `${formatCurrencyAmount(savings, currency)} (${formatPercent(savings / onDemandTco)})` : "–",
        isSelected ? el("span", "tag", "This plan") : select
      ],
      kind: isSelected ? "selected" : undefined
    };
  });

  const headings = [
    "Purchase option",
    "Upfront",
    "Monthly",
    "Amortized monthly",
    ...onDemand.years.map(({name}) => `${name} total`)
  ];
  const tcoHeading = formatTcoLabel(onDemand.money.months);
  const owedHeading = showsOwed ? ["Owed afterward"] : [];
  const csvHeadings = [...headings, tcoHeading, "Savings", ...owedHeading];
  const csvRows = lines.map(({name, amounts, owed, tco, savings}) => [
    name,
    ...amounts,
    tco,
    savings,
    ...(showsOwed ? [owed] : [])
  ]);
  return el(
    "div",
    "card",
    el(
      "div",
      "section-head",
      el("h2", "", "On demand vs. commitments"),
      el("small", "", describeCommitmentKind(result)),
      el("span", "actions", createTableCsvExportButton(result, "commitments", csvHeadings, csvRows))
    ),
    renderMoneyTable("On demand vs. commitments", [...headings, ...owedHeading, tcoHeading, "Savings", ""], rows),
    el("p", "footnote", "Commitments cover only instances. ", describePrepayments(result))
  );
}

function describeCommitmentKind({plan: {cost, scenario}, catalog}: PlanRenderContext): string {
  if (cost?.ownBook) return `${priceBookLabels[scenario.priceBook]} commitments, with prices from "${cost.ownBook}"`;
  return formatVariant(catalog, "commitment-kind", scenario.priceBook);
}

function describePrepayments({
  value: options,
  currency
}: BackgroundCalculationResult<readonly CostForecastForCommitmentTerm[]>): string {
  const prepaid = options.filter(({money}) => money.atStart > money.ownAtStart);
  const [first] = prepaid;
  if (!first) return "";

  const residuals = prepaid
    .filter(({residualValue}) => residualValue > 1)
    .map(
      ({commitment, residualValue}) =>
        `${formatUsdInCurrency(residualValue, currency)} (${cloudCommitmentTermLabels[commitment]})`
    );
  const timing = "Annual totals include the initial prepayment and each renewal in the year it is paid.";
  if (!residuals.length) return timing;
  return `${timing} The TCO includes prepayments for usage after ${formatForecastDate(first.money.until)}: ${formatList(residuals)}.`;
}
