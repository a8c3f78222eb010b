// Compares the TCO of the same management plane on-premises and in each cloud.

import * as Plot from "@observablehq/plot";
import {sort} from "d3-array";
import {roundAnnualCosts, tcoComponentIds} from "../../lib/analyses/growth/annual-cost.js";
import {describeSelfHostedVsManagedMetricsCost} from "../../lib/analyses/whatif/alternatives.js";
import {
  type Currency,
  convertDollarAmountsInText,
  formatCurrencyWithDecimals,
  formatUsdInCurrency
} from "../../lib/common/text/currency.js";
import {formatCount, formatList, formatNumber, lowerFirst, upperFirst} from "../../lib/common/text/format.js";
import {cloudCommitmentTermLabels, priceBookLabels} from "../../lib/inputs/catalog/price-books.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {listNotices} from "../../lib/notices/plan-notices.js";
import {renderChart} from "../chart.js";
import {el} from "../dom.js";
import {renderLicenseNote} from "../license-note.js";
import {createScenarioChangeButton} from "../page-scenario.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";
import {formatMoneyOrDash, type MoneyTableRow, renderMoneyTable} from "./amount-table.js";
import type {ProviderCostForecast} from "./forecasts.js";
import {renderTcoComponentLegendLabel, tcoComponentColors} from "./tco-parts.js";

export function renderProviderCostComparison(
  result: BackgroundCalculationResult<readonly ProviderCostForecast[]>
): HTMLElement {
  const {plan, currency, value} = result;
  const current = value.find(({book}) => book === plan.scenario.priceBook);
  if (!current) return el("div", "");

  // A provider with missing prices only looks cheap, so it comes last.
  const options = sort(
    value,
    ({unpriced}) => Number(unpriced > 0),
    ({money}) => money.tco
  );
  const label = formatTcoLabel(current.money.months);
  const rows = options.map((option): MoneyTableRow => {
    const {money, perThread} = option;
    const amounts = [money.atStart, money.eachMonth, money.amortizedMonthly, money.tco];
    return {
      label: [
        option.isHybrid ? "Hybrid" : upperFirst(priceBookLabels[option.book]),
        el("small", "", describeTerms(option, current))
      ],
      cells: [
        ...amounts.map((usd) => formatMoneyOrDash(usd * currency.rate, currency)),
        formatCurrencyWithDecimals(perThread * currency.rate, currency)
      ],
      kind: option === current ? "selected" : undefined
    };
  });
  const headings = [
    "Provider",
    "Upfront",
    "Monthly",
    "Amortized monthly",
    label,
    "Amortized monthly cost per CPU thread"
  ];

  return el(
    "div",
    "",
    el("p", "", el("b", "", compareCloudWithOnPremises(options, current, currency)), " ", renderLicenseNote(plan)),
    el("div", "pair", tcoChart(label, options, currency), renderMoneyTable("Cost by provider", headings, rows)),
    el("p", "footnote", describeAssumptions(result)),
    managedServiceNotes(result)
  );
}

function describeAssumptions({
  plan: {scenario},
  currency,
  value
}: BackgroundCalculationResult<readonly ProviderCostForecast[]>): string {
  const residuals = value
    .filter(({residualValue}) => residualValue > 1)
    .map((option) => {
      const {book, residualValue} = option;
      const tco = `The TCO of “${getProviderName(option)}”`;
      const amount = formatUsdInCurrency(residualValue, currency);
      return book === "onprem"
        ? `${tco} includes the full server price, of which ${amount} is undepreciated at the end of the period.`
        : `${tco} includes ${amount} prepaid for usage after the planning horizon.`;
    });
  const notes = [
    "All rows assume this plan's fleet, growth and Cluster API provider. On-premises costs include hardware, but not its networking.",
    "The last column is the amortized monthly cost per hardware thread, which is not always one vCPU. It excludes licenses and any costs that you entered.",
    scenario.discountPercent > 0 && `Your ${formatNumber(scenario.discountPercent)}% discount applies to every cloud.`,
    ...residuals,
    value.some(({unpriced}) => unpriced) && "An amount that ends in + is a minimum, because some items are not priced."
  ];
  return notes.filter(Boolean).join(" ");
}

const getProviderName = ({book, variant, isHybrid}: ProviderCostForecast): string =>
  (isHybrid ? "Hybrid" : upperFirst(priceBookLabels[book])) + (variant && `, ${variant}`);

/**
 * Compares the lowest on-premises TCO with the lowest TCO in the plan's cloud or, for an on-premises plan, in any cloud.
 *
 * @param options the rows of the comparison, from the lowest TCO to the highest
 */
function compareCloudWithOnPremises(
  options: readonly ProviderCostForecast[],
  current: ProviderCostForecast,
  currency: Currency
): string {
  const comparable = options.filter(({unpriced, money}) => !unpriced && money.months === current.money.months);
  const onPremises = comparable.find(({book}) => book === "onprem");
  const cloud = comparable.find(({book}) => (current.book === "onprem" ? book !== "onprem" : book === current.book));
  if (!onPremises || !cloud || current.isHybrid) return "";

  const [cheaper, costlier] = sort([cloud, onPremises], ({money}) => money.tco).map((option) => {
    const place = option === cloud ? `on ${priceBookLabels[option.book]}` : "on-premises";
    return `${formatUsdInCurrency(option.money.tco, currency)} ${place} (${lowerFirst(describeTerms(option, current))})`;
  });
  return `${priceBookLabels[cloud.book]} vs. on-premises: the ${formatTcoLabel(current.money.months)} can be as low as ${cheaper}, compared with ${costlier}.`;
}

function describeTerms(option: ProviderCostForecast, current: ProviderCostForecast): string {
  const {book, commitment, unpriced, money} = option;
  const hosts = money.depreciation > 0 ? "existing hosts" : option.servers || "new servers";
  const terms = [
    option === current && "this plan",
    book === "onprem" ? hosts : cloudCommitmentTermLabels[commitment],
    money.months !== current.money.months && formatTcoLabel(money.months),
    unpriced > 0 && `${formatCount(unpriced, "items")} not priced`
  ];
  return upperFirst(terms.filter(Boolean).join(", "));
}

function tcoChart(label: string, options: readonly ProviderCostForecast[], currency: Currency): HTMLElement {
  const segments = options.flatMap((option) => {
    const costs = roundAnnualCosts(option, currency);
    return tcoComponentIds.map((part) => ({provider: getProviderName(option), part, amount: costs[part].total}));
  });
  const describeTco = ({money, unpriced}: ProviderCostForecast) =>
    formatUsdInCurrency(money.tco, currency) + (unpriced ? "+" : "");

  const plotOptions = (width: number): Plot.PlotOptions => ({
    width,
    height: 44 * options.length,
    marginLeft: 140,
    marginRight: 80,
    x: {axis: null},
    y: {label: null, tickSize: 0, domain: options.map(getProviderName), padding: 0.35},
    color: {domain: tcoComponentIds, range: tcoComponentIds.map((part) => tcoComponentColors[part])},
    marks: [
      Plot.barX(segments, {x: "amount", y: "provider", fill: "part", order: [...tcoComponentIds]}),
      Plot.text(options, {
        x: ({money}) => money.tco * currency.rate,
        y: getProviderName,
        text: describeTco,
        textAnchor: "start",
        dx: 6,
        fontWeight: 600
      })
    ]
  });

  const description = formatList(options.map((option) => `${getProviderName(option)} ${describeTco(option)}`));
  const figure = renderChart(`${label} by provider`, plotOptions, `${description}.`);
  const usedParts = tcoComponentIds.filter((part) =>
    segments.some((segment) => segment.part === part && segment.amount)
  );
  figure.append(el("p", "legend", usedParts.map(renderTcoComponentLegendLabel)));
  return figure;
}

/**
 * Renders notes on a cloud's managed services. One compares the cost of self-hosted and managed metrics, with a button
 * to switch. The others are the plan's notices about managed control planes.
 */
function managedServiceNotes({plan, catalog, currency}: PlanRenderContext): HTMLElement[] {
  const {managedMetrics} = plan.scenario;
  const comparison = describeSelfHostedVsManagedMetricsCost(plan, catalog);
  const destination = managedMetrics ? "on the management cluster" : "in the managed service";
  const switchMetrics = createScenarioChangeButton(
    `Store metrics ${destination}`,
    {managedMetrics: !managedMetrics, centraliseMetrics: managedMetrics},
    `Metrics are now stored ${destination}.`
  );

  const fees = listNotices(plan).filter(({code}) => code.startsWith("control-plane-"));
  return [
    ...(comparison ? [el("p", "", `${convertDollarAmountsInText(comparison, currency)}. `, switchMetrics)] : []),
    ...fees.map(({message}) => el("p", "", convertDollarAmountsInText(message, currency)))
  ];
}
