// Exports a comparison of scenarios as CSV, as a short summary, or as a Markdown comment for a pull request.

import {least} from "d3-array";
import {
  buildHardwareAndTcoComparisonRows,
  comparePlansOnAllMetrics,
  formatComparisonMetricLabel,
  formatComparisonMetricValue,
  type NamedPlanToCompare,
  type PlanComparisonMetricKey,
  planComparisonMetrics
} from "../analyses/compare/compare.js";
import {explainDifferences} from "../analyses/compare/reasons/reasons.js";
import {
  computeDepreciationInWholeUsd,
  type ForecastCostTotals,
  formatTcoLabel,
  nameNonCashCost
} from "../analyses/growth/money.js";
import {formatPlanLink} from "../analyses/saved/record.js";
import {
  type CsvCell,
  escapeMarkdown,
  formatCsv,
  formatMarkdownRow,
  formatNumber,
  formatPercent,
  formatUsd
} from "../common/text/format.js";
import {formatMessage} from "../inputs/catalog/messages.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {capacityLimitSeverityLabels} from "../inputs/catalog/vocabulary.js";
import {scenarioFields} from "../inputs/scenario/fields.js";
import type {EvaluatedCapacityLimit} from "../model/base/limits.js";
import {getCloudCommitmentTerm} from "../model/cost/cost.js";
import {getPlanHardwareTotals, lacksPrices} from "../model/plan/hardware.js";
import type {Plan} from "../model/plan/plan.js";
import {formatPlanHeadline, formatUpfrontAndMonthlyPayments} from "../notices/headline.js";
import {listUnusedPriceWarnings} from "../notices/plan-notices.js";
import {describeInfeasibility, isInfeasible} from "../notices/problems.js";

/**
 * Returns one record per scenario and compared quantity, such as vCPU or cost, so that a spreadsheet can pivot them.
 */
export function buildPlanComparisonRecords(compared: readonly NamedPlanToCompare[]): Record<string, CsvCell>[] {
  return comparePlansOnAllMetrics(compared).flatMap(({level, id, figure, values, deltas}) =>
    compared.map(({name, plan, bomPlan}, index) => ({
      level,
      id,
      figure,
      unit: planComparisonMetrics[figure].unit,
      scenario: name,
      plan: values[index]?.plan,
      delta_to_first: deltas[index],
      price_book: plan.cost?.priceBook,
      commitment: getCloudCommitmentTerm(plan.cost),
      scenario_link: formatPlanLink(bomPlan),
      data_version: plan.dataVersion,
      low: values[index]?.low,
      high: values[index]?.high
    }))
  );
}

/** Formats a scenario comparison as CSV, with one row per scenario and compared quantity, such as vCPU or cost. */
export function formatPlanComparisonCsv(compared: readonly NamedPlanToCompare[]): string {
  const records = buildPlanComparisonRecords(compared);
  return formatCsv(Object.keys(records[0] ?? {}), records);
}

function formatSignedDifference(figure: PlanComparisonMetricKey, difference: number): string {
  if (difference === 0) return "";
  return `${difference > 0 ? "+" : "-"}${formatComparisonMetricValue(figure, Math.abs(difference))}`;
}

/** Returns a paragraph that names the cheapest feasible plan and then describes each plan, infeasible plans last. */
export function formatPlanComparisonSummary(compared: readonly NamedPlanToCompare[], catalog: Catalog): string {
  const feasible = compared.filter(({plan}) => !isInfeasible(plan));
  const descriptions = feasible.flatMap(({name, plan, money}) => [
    formatMessage(catalog, "compared-takes", {
      name,
      nodes: getPlanHardwareTotals(plan).nodes.plan,
      paid: formatUpfrontAndMonthlyPayments(plan, catalog, money)
    }),
    ...describeTco(money, catalog)
  ]);
  return [
    ...describeCheapest(
      feasible.filter(({plan}) => !lacksPrices(plan)),
      catalog
    ),
    ...(feasible.length ? descriptions : [formatMessage(catalog, "compared-none")]),
    ...compared.flatMap(({name, plan}) => describeInfeasibility(plan, catalog, name) || [])
  ].join(" ");
}

/**
 * Returns a sentence that names the cheapest plan, or an empty list if there is nothing to compare. Plans are ranked by
 * TCO if their planning horizons are equal, and otherwise by amortized monthly cost.
 */
function describeCheapest(compared: readonly NamedPlanToCompare[], catalog: Catalog): string[] {
  const horizon = compared[0]?.money?.months;
  const isByTco = horizon !== undefined && compared.every(({money}) => money?.months === horizon);
  const cheapest = least(compared, ({plan, money}) => (isByTco ? money?.tco : plan.cost?.month.plan) ?? Number.NaN);
  if (!cheapest || compared.length < 2) return [];
  return [
    formatMessage(catalog, "compared-cheapest", {name: cheapest.name, label: isByTco && formatTcoLabel(horizon)})
  ];
}

/** Returns a sentence that states the TCO and the depreciation it includes, or no sentence if there are no prices. */
function describeTco(money: ForecastCostTotals | undefined, catalog: Catalog): string[] {
  if (!money) return [];
  const params = {
    label: formatTcoLabel(money.months),
    tco: formatUsd(money.tco),
    depreciation: computeDepreciationInWholeUsd(money),
    nonCash: nameNonCashCost(money)
  };
  return [formatMessage(catalog, "compared-tco", params)];
}

const MAX_LIMIT_ROWS = 5;

interface CheckResult {
  /** The verdict of --fail-on, as Markdown. It can be "". */
  readonly opening: string;
  readonly hasFailed: boolean;
  /** The requirements that the last plan misses, unless the opening lists them. */
  readonly misses?: readonly string[];
}

/**
 * Formats the differences in hardware, cost and limit utilization as a Markdown comment for a pull request. Two plans
 * are labeled Before and After. Three or more are shown by name as alternatives.
 *
 * @param check The Markdown paragraphs with which the comment opens, and whether they report a failure.
 */
export function formatPlanDiffPullRequestComment(
  compared: readonly NamedPlanToCompare[],
  catalog: Catalog,
  check: CheckResult = {opening: "", hasFailed: false},
  baseline: "Before" | "Approved" | "none" = "Before"
): string {
  const plans = compared.map(({plan}) => plan);
  const names = compared.length === 2 ? [baseline, "After"] : compared.map(({name}) => escapeMarkdown(name));
  const after = compared.length === 2 && compared[1];
  const sentence = after
    ? [
        formatMessage(catalog, "after-change", {plan: formatPlanHeadline(after.bomPlan, catalog, check.hasFailed)}),
        ...describeTco(after.money, catalog)
      ].join(" ")
    : formatPlanComparisonSummary(compared, catalog);

  const totals = plans.some(lacksPrices) ? [] : buildChangedTotalRows(compared);
  const rows = [...buildChangedFleetRows(compared), ...totals, ...buildChangedLimitRows(plans)];
  const table = rows.length
    ? `${formatMarkdownRow(["", ...names])}\n${formatMarkdownRow(["---", ...names.map(() => "--:")])}\n${rows.map(formatMarkdownRow).join("\n")}`
    : formatMessage(catalog, plans.some(lacksPrices) ? "compared-unpriced" : "unchanged");
  const reasons = (after && explainDifferences(compared)[1]) || [];
  const warnings = new Set(plans.flatMap(listUnusedPriceWarnings).map(({message}) => message));
  const list = [...(check.misses ?? []), ...warnings, ...reasons]
    .map((reason) => `- ${escapeMarkdown(reason)}\n`)
    .join("");
  // Without a baseline, nothing is known about what changed.
  const differences = baseline === "none" ? "" : `\n${table}\n`;
  return `### Headroom\n\n${check.opening}${escapeMarkdown(sentence)}\n${differences}${list && `\n${list}`}`;
}

function buildChangedFleetRows(compared: readonly NamedPlanToCompare[]): string[][] {
  return (["clusters", "machines"] as const).flatMap((key) => {
    const counts = compared.map(({bomPlan}) => formatNumber(bomPlan.inputs[key]));
    return new Set(counts).size > 1 ? [[scenarioFields[key].label, ...counts]] : [];
  });
}

function buildChangedTotalRows(compared: readonly NamedPlanToCompare[]): string[][] {
  return buildHardwareAndTcoComparisonRows(compared).flatMap(({figure, values, deltas}) => {
    if (!deltas.some((delta) => delta)) return [];
    const cells = deltas.map(
      (delta, index) =>
        `${formatComparisonMetricValue(figure, values[index]?.plan ?? 0)}${delta ? ` (${formatSignedDifference(figure, delta)})` : ""}`
    );
    return [[formatComparisonMetricLabel(figure, compared), ...cells]];
  });
}

/**
 * Returns table rows that compare the plans' utilization of capacity limits. It includes every limit that the last plan
 * exceeds. Of the other limits, it includes the most utilized few whose utilization differs between the plans.
 */
function buildChangedLimitRows(plans: readonly Plan[]): string[][] {
  const rows = (plans.at(-1)?.limits ?? []).flatMap((limit) => {
    const cells = plans.map(({limits}) => formatUtilization(limits.find(({id}) => id === limit.id)));
    return new Set(cells).size > 1 || limit.status === "over" ? [{limit, cells}] : [];
  });
  return rows
    .filter(({limit}, index) => index < MAX_LIMIT_ROWS || limit.status === "over")
    .map(({limit, cells}) => [
      `Utilization: ${escapeMarkdown(limit.label)} (${capacityLimitSeverityLabels[limit.class]})`,
      ...cells
    ]);
}

function formatUtilization(limit: EvaluatedCapacityLimit | undefined): string {
  if (!limit) return "";
  const used = formatPercent(limit.utilisation);
  return limit.status === "over" ? `**${used}, exceeded**` : used;
}
