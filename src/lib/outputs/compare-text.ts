// Formats the report of `headroom compare --format table`. Hardware and cost come from the BOM, as on the site.

import {groups, sum} from "d3-array";
import {type Bom, nameBomScope} from "../analyses/bom/bom.js";
import {bomHardwareColumns} from "../analyses/bom/columns.js";
import {type BomTotals, groupBom, sumBomLines} from "../analyses/bom/groups.js";
import {
  compareOutageImpact,
  formatTcoLabelForComparedPlans,
  type NamedPlanToCompare,
  nameComparedNonCashCost,
  planComparisonMetrics
} from "../analyses/compare/compare.js";
import {explainDifferences} from "../analyses/compare/reasons/reasons.js";
import type {FailureScope} from "../analyses/failure/losses.js";
import {buildCostSummaryRows} from "../analyses/growth/money.js";
import {buildOrderBom} from "../analyses/growth/order-bom.js";
import {
  type Currency,
  convertDollarAmountsInText,
  formatCurrencyAmount,
  formatUsdInCurrency,
  getDisplayCurrency
} from "../common/text/currency.js";
import {formatNumber, joinParagraphs, upperFirst} from "../common/text/format.js";
import {
  formatBulletList,
  formatTerminalTable,
  formatTitledSection,
  type TerminalTableRow,
  wrapText
} from "../common/text/terminal.js";
import {getPlanHardwareTotals, lacksPrices} from "../model/plan/hardware.js";
import {formatPlanHeadline} from "../notices/headline.js";
import {describeWorkloadLicenses} from "../notices/workload-licenses.js";

/**
 * The most scenarios that a terminal report compares in one table. With more scenarios, the differences between them
 * move to a second table.
 */
const MAX_SCENARIOS_IN_ONE_TABLE = 3;

const failureTitles: Readonly<Record<FailureScope, string>> = {
  site: "Zone failure",
  "management-cluster": "Management cluster failure",
  region: "Region failure"
};

/**
 * One row of the comparison report, such as total vCPU, with a value per scenario. Costs are rounded to whole units of
 * the display currency.
 */
interface Metric {
  readonly group: string;
  readonly name: string;
  readonly values: readonly (number | undefined)[];
  readonly isMoney?: boolean;
}

/** Formats a terminal report with a summary of each scenario and a table that compares them, labeled A, B and so on. */
export function formatPlanComparisonReport(compared: readonly NamedPlanToCompare[], hasFailed = false): string {
  const currency = getDisplayCurrency(compared[0]?.plan.scenario ?? {});
  const letters = compared.map((_, index) => String.fromCharCode("A".charCodeAt(0) + index));
  const differenceHeadings = letters.slice(1).map((letter) => `${letter} vs. A`);
  const summaries = compared.map((scenario, index) =>
    wrapText(summarize(scenario, currency, hasFailed), `${letters[index]}: `)
  );
  const metrics = listMetrics(compared, currency);
  const reasons = explainDifferences(compared, currency).map((sentences, index) =>
    formatTitledSection(`Why ${letters[index]} differs from A`, formatBulletList(sentences))
  );

  const values = (metric: Metric) => valueCells(metric, currency);
  const isComplete = compared.map(({plan}) => !lacksPrices(plan));
  const differences = (metric: Metric) =>
    differenceCells(metric, currency).map((cell, index) => (isComplete[0] && isComplete[index + 1] ? cell : ""));
  if (compared.length <= MAX_SCENARIOS_IN_ONE_TABLE) {
    const cells = (metric: Metric) => [...values(metric), ...differences(metric)];
    return joinParagraphs(
      ...summaries,
      formatMetricsTable([...letters, ...differenceHeadings], metrics, cells),
      ...reasons
    );
  }

  const changed = metrics.filter((metric) => differences(metric).some(Boolean));
  return joinParagraphs(
    ...summaries,
    formatMetricsTable(letters, metrics, values),
    formatTitledSection("Differences", formatMetricsTable(differenceHeadings, changed, differences)),
    ...reasons
  );
}

function summarize(
  {name, bomPlan, catalog, money}: NamedPlanToCompare,
  currency: Currency,
  hasFailed: boolean
): string {
  const lines = [name, formatPlanHeadline(bomPlan, catalog, hasFailed)];
  const tco = money && buildCostSummaryRows(money, catalog).at(-1);
  if (tco) {
    const notes = convertDollarAmountsInText(tco.notes.map(upperFirst).join(" "), currency);
    lines.push(`${tco.name}: ${formatUsdInCurrency(money.tco, currency)}. ${notes}`);
  }
  const licenses = describeWorkloadLicenses(bomPlan.ordered, currency);
  if (licenses) lines.push(`${licenses}.`);
  return lines.join("\n");
}

/** Lists the rows of the comparison: hardware and cost totals, then each BOM tier, then each kind of failure. */
function listMetrics(compared: readonly NamedPlanToCompare[], currency: Currency): Metric[] {
  const boms = compared.map((option) => buildOrderBom(option, currency));
  const totals = boms.map(({lines}) => sumBomLines(lines));
  const hasValues = ({values}: Metric) => values.some(Boolean);

  return [
    ...hardwareTotals(compared, totals).filter(hasValues),
    ...costTotals(compared, totals, currency),
    ...tierMetrics(boms).filter(hasValues),
    ...failureMetrics(compared, currency)
  ];
}

function hardwareTotals(compared: readonly NamedPlanToCompare[], totals: readonly BomTotals[]): Metric[] {
  const group = [...new Set(compared.map(({plan}) => nameBomScope(plan)))].join(" and ");
  const servers = compared.some(({money}) => money?.ownedServers) ? "Servers" : "New servers";
  return [
    {group, name: "Management clusters", values: compared.map(({plan}) => plan.management.clusters)},
    {group, name: servers, values: compared.map(({plan}) => getPlanHardwareTotals(plan).hosts?.plan)},
    ...hardwareMetrics(group, totals)
  ];
}

function hardwareMetrics(group: string, totals: readonly (BomTotals | undefined)[]): Metric[] {
  return bomHardwareColumns.map(({key, heading}) => ({
    group,
    name: heading,
    values: totals.map((total) => total?.[key])
  }));
}

function costTotals(compared: readonly NamedPlanToCompare[], totals: readonly BomTotals[], {rate}: Currency): Metric[] {
  const metric = (name: string, values: Metric["values"]): Metric => ({group: "Cost", name, values, isMoney: true});
  const fromBom = (key: keyof BomTotals) => totals.map((total) => total[key]);
  const fromForecast = (key: "tco" | "total") => compared.map(({money}) => Math.round((money?.[key] ?? 0) * rate));

  const tco = fromForecast("tco");
  const payments = fromForecast("total");
  const depreciation = tco.map((amount, index) => amount - (payments[index] ?? 0));
  const nonCash = nameComparedNonCashCost(compared);
  const tcoParts = [metric(`TCO: ${nonCash}`, depreciation), metric("TCO: total payments", payments)];
  return [
    metric("Upfront (CapEx)", fromBom("upfront")),
    metric("Monthly (OpEx)", fromBom("monthly")),
    metric("Amortized monthly", fromBom("amortized")),
    metric(formatTcoLabelForComparedPlans(compared), tco),
    ...(sum(depreciation) ? tcoParts : [])
  ];
}

function tierMetrics(boms: readonly Bom[]): Metric[] {
  const tiersByScenario = boms.map((bom) => groupBom(bom, "tier"));
  const allTiers = tiersByScenario.flat().sort((a, b) => Number(!a.tier) - Number(!b.tier));

  return [...new Set(allTiers.map(({name}) => name))].flatMap((group) => {
    const tiers = tiersByScenario.map((tierGroups) => tierGroups.find(({name}) => name === group));
    const amortized = tiers.map((tier) => tier?.amortized);
    return [...hardwareMetrics(group, tiers), {group, name: "Amortized monthly", values: amortized, isMoney: true}];
  });
}

function failureMetrics(compared: readonly NamedPlanToCompare[], {rate}: Currency): Metric[] {
  return compareOutageImpact(compared).map(({id, figure, values}) => {
    const {label, unit} = planComparisonMetrics[figure];
    const isMoney = unit.startsWith("USD");
    return {
      group: failureTitles[id as FailureScope],
      name: unit && !isMoney ? `${label} (${unit})` : label,
      values: values.map((value) => value && (isMoney ? Math.round(value.plan * rate) : value.plan)),
      isMoney
    };
  });
}

function formatMetricsTable(
  headings: readonly string[],
  metrics: readonly Metric[],
  getCells: (metric: Metric) => string[]
): string {
  const body = groups(metrics, ({group}) => group).flatMap(([title, groupMetrics]): TerminalTableRow[] => [
    `${title}:`,
    ...groupMetrics.map((metric) => [metric.name, ...getCells(metric)])
  ]);
  return formatTerminalTable(["METRIC", ...headings], body);
}

function formatValue(value: number, {isMoney}: Metric, currency: Currency): string {
  return isMoney ? formatCurrencyAmount(value, currency) : formatNumber(value);
}

function valueCells(metric: Metric, currency: Currency): string[] {
  return metric.values.map((value) => (value === undefined ? "" : formatValue(value, metric, currency)));
}

function differenceCells(metric: Metric, currency: Currency): string[] {
  const [baseline = 0, ...others] = metric.values;
  return others.map((value = 0) => {
    if (value === baseline) return "";
    return `${value > baseline ? "+" : "−"}${formatValue(Math.abs(value - baseline), metric, currency)}`;
  });
}
