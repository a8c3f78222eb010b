// Compares the TCO of each place where the management plane could run, and lets the user move it there.

import * as Plot from "@observablehq/plot";
import {least, sort} from "d3-array";
import type {Offer} from "../../lib/analyses/designs/offers/offer.js";
import {roundAnnualCosts, tcoComponentIds} from "../../lib/analyses/growth/annual-cost.js";
import {
  type Currency,
  convertDollarAmountsInText,
  formatCurrencyAmount,
  formatUsdInCurrency
} from "../../lib/common/text/currency.js";
import {formatCount, formatList, formatNumber, lowerFirst, upperFirst} from "../../lib/common/text/format.js";
import {cloudCommitmentTermLabels, type PriceBookId, priceBookLabels} from "../../lib/inputs/catalog/price-books.js";
import {isHybridFleet, listFleetPriceBookIds} from "../../lib/inputs/scenario/region-providers.js";
import {commitmentTermMonths, formatTcoLabel} from "../../lib/model/cost/cost.js";
import {listNotices} from "../../lib/notices/plan-notices.js";
import {renderChart} from "../chart.js";
import {renderMoneyDeltaFromBaseline} from "../delta.js";
import {createApplyButton} from "../designs/apply-button.js";
import {dimElementWhenStale, el} from "../dom.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";
import {formatMoneyOrDash, type MoneyTableRow, renderMoneyTable} from "./amount-table.js";
import type {ProviderCostForecast} from "./forecasts.js";
import {renderTcoComponentLegendLabel, tcoComponentColors} from "./tco-parts.js";

type ProviderComparison = BackgroundCalculationResult<readonly ProviderCostForecast[]>;

export function renderProviderCostComparison(result: ProviderComparison): HTMLElement {
  const {plan, currency, value} = result;
  const current = value.find(({isCurrent}) => isCurrent);
  if (!current) return el("div", "");

  // The user's own providers come first. A choice that does not work only looks cheap, so it comes last.
  const own: readonly (PriceBookId | undefined)[] = [undefined, ...listFleetPriceBookIds(plan.scenario)];
  const options = sort(
    value,
    ({book}) => Number(!own.includes(book)),
    (option) => Number(!isUsable(option)),
    ({design}) => design.tco
  );
  const leading = options.filter(({isLeading}) => isLeading);
  // Another cloud has one row, with its lowest TCO. The chart still shows its other terms.
  const listed = leading.filter(
    (option) => own.includes(option.book) || option === leading.find(({book}) => book === option.book)
  );
  const others = options.filter((option) => !listed.includes(option));
  const otherClouds = options.flatMap(({book, isLeading}) => (book && !isLeading ? priceBookLabels[book] : []));
  const hasOtherTerms = listed.length < leading.length;

  const label = formatTcoLabel(current.money.months);
  const headings = ["Management plane", "Upfront", "Monthly", "Amortized monthly", label, "vs. this plan", ""];
  const renderTable = (name: string, rows: readonly ProviderCostForecast[]) =>
    renderMoneyTable(
      name,
      headings,
      rows.map((option) => buildRow(option, current, result)),
      [],
      rows.length
    );

  const more = el(
    "details",
    {id: "other-clouds"},
    el("summary", "", formatList([...(hasOtherTerms ? ["Other terms"] : []), ...new Set(otherClouds)])),
    renderTable("Cost on other clouds", others)
  );
  more.open = document.querySelector<HTMLDetailsElement>("#other-clouds")?.open ?? false;

  return el(
    "div",
    "",
    el("p", "", el("b", "", compareCloudWithOnPremises(leading, current, result))),
    renderTable("Cost by provider", listed),
    others.length > 0 && more,
    tcoChart(label, leading, currency),
    el("p", "footnote", describeAssumptions({...result, value: leading})),
    listNotices(plan)
      .filter(({code}) => code.startsWith("control-plane-"))
      .map(({message}) => el("p", "", convertDollarAmountsInText(message, currency)))
  );
}

const isUsable = ({design}: ProviderCostForecast): boolean => !design.fault;

function buildRow(
  option: ProviderCostForecast,
  current: ProviderCostForecast,
  {plan, currency, input}: ProviderComparison
): MoneyTableRow {
  const {name, moves, changes, design, isCurrent} = option;
  const amounts = [design.upfront, design.monthly, design.amortizedMonthly, design.tco];
  const problem = design.fault || design.misses.map(({summary}) => summary).join(". ");
  const use = createApplyButton("Use", getProviderName(option), changes, input);
  use.ariaLabel = `Use: ${getProviderName(option)}`;

  return {
    label: [
      name,
      el(
        "small",
        "",
        [describeTerms(option, current), isHybridFleet(plan.scenario) && moves].filter(Boolean).join(". ")
      ),
      problem && el("small", "warning", convertDollarAmountsInText(problem, currency))
    ],
    cells: [
      ...amounts.map((usd) => formatMoneyOrDash(usd * currency.rate, currency)),
      renderMoneyDeltaFromBaseline(design.tco * currency.rate, current.design.tco * currency.rate, currency)
        .textContent || "–",
      isCurrent ? el("span", "tag", "This plan") : use
    ],
    kind: isCurrent ? "selected" : undefined
  };
}

function describeAssumptions({plan: {scenario}, currency, value}: ProviderComparison): string {
  const residuals = value
    .filter(({residualValue}) => residualValue > 1)
    .map((option) => {
      const {book, residualValue} = option;
      const tco = `The TCO of “${getProviderName(option)}”`;
      const amount = formatUsdInCurrency(residualValue, currency);
      return book === "onprem"
        ? `${tco} includes the full server price, of which ${amount} is undepreciated at the end of the period.`
        : `${tco} includes ${amount} committed to usage after the planning horizon.`;
    });
  const notes = [
    "All rows assume this plan's fleet and growth, and exclude the cost of migrating. On-premises costs include hardware, but not its networking.",
    !isHybridFleet(scenario) && "Workload clusters stay where they are. The link to the cloud is not priced.",
    scenario.discountPercent > 0 && `Your ${formatNumber(scenario.discountPercent)}% discount applies to every cloud.`,
    ...residuals,
    value.some(({unpriced}) => unpriced) && "An amount that ends in + is a minimum, because some items are not priced."
  ];
  return notes.filter(Boolean).join(" ");
}

const getProviderName = ({name, changes}: ProviderCostForecast): string =>
  changes.commitment ? `${name}, 3-year` : name;

/**
 * Compares the on-premises TCO with the lowest TCO in the fleet's own clouds or, if it uses none, in any listed cloud.
 * Returns "" if either is unusable.
 */
function compareCloudWithOnPremises(
  options: readonly ProviderCostForecast[],
  current: ProviderCostForecast,
  {plan, currency}: ProviderComparison
): string {
  const {months} = current.money;
  const endsInTime = ({commitment = "on-demand"}: ProviderCostForecast) =>
    (commitmentTermMonths[commitment] ?? 0) <= months;
  const comparable = options.filter(
    (option) => isUsable(option) && option.money.months === months && (option.isCurrent || endsInTime(option))
  );
  const ownClouds: readonly PriceBookId[] = listFleetPriceBookIds(plan.scenario).filter((id) => id !== "onprem");
  const onPremises = comparable.find(({book}) => book === "onprem");
  const cloud = least(
    comparable.filter(({book}) => book && book !== "onprem" && (!ownClouds.length || ownClouds.includes(book))),
    ({design}) => design.tco
  );
  if (!onPremises || !cloud?.book) return "";

  const [cloudTco = 0, onPremisesTco = 0] = [cloud, onPremises].map(({design}) =>
    Math.round(design.tco * currency.rate)
  );
  const format = (amount: number) => formatCurrencyAmount(amount, currency);
  const difference = `${format(Math.abs(cloudTco - onPremisesTco))} ${cloudTco < onPremisesTco ? "less" : "more"}`;
  const terms = lowerFirst(describeTerms(cloud, current));
  const label = formatTcoLabel(current.money.months);
  return `Running the management plane on ${priceBookLabels[cloud.book]} costs ${difference} than on-premises: a ${label} of ${format(cloudTco)} (${terms}), compared with ${format(onPremisesTco)}.`;
}

function describeTerms(
  {book, commitment, unpriced, money, design}: ProviderCostForecast,
  current: ProviderCostForecast
): string {
  const terms = [
    commitment && cloudCommitmentTermLabels[commitment],
    book === "onprem" && (money.servers ? design.hardware : "existing hosts"),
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
    height: 32 * options.length,
    marginLeft: Math.min(0.4 * width, 220),
    marginRight: 80,
    x: {axis: null},
    y: {axis: null, domain: options.map(getProviderName), padding: 0.35},
    color: {domain: tcoComponentIds, range: tcoComponentIds.map((part) => tcoComponentColors[part])},
    marks: [
      Plot.axisY({label: null, tickSize: 0, lineWidth: Math.min(0.4 * width, 220) / 13}),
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
  figure.append(
    el(
      "p",
      "legend",
      usedParts.map((part) => renderTcoComponentLegendLabel(part))
    )
  );
  return figure;
}

/** Renders the price of the other metrics store with a button that switches to it, or "" if there is none. */
export function renderMetricsStoreOffer(result: BackgroundCalculationResult<Offer | undefined>): HTMLElement | string {
  if (!result.value) return "";

  const {label: text, changes} = result.value;
  const destination = changes.managedMetrics ? "in the managed service" : "on the management cluster";
  const button = createApplyButton(`Store metrics ${destination}`, `metrics ${destination}`, changes, result.input);
  return dimElementWhenStale(el("p", "", `${convertDollarAmountsInText(text, result.currency)}. `, button));
}
