// Formats the report of `headroom risk --format table`.

import {
  getOutcomeUnitSuffix,
  hardwareAndCostOutcomeLabels,
  type SimulationOutcomeLabel
} from "../analyses/risk/outcomes.js";
import type {MonteCarloReport} from "../analyses/risk/risk.js";
import {getOutcomeValueInPlan, type OutcomeSensitivity} from "../analyses/risk/sensitivity.js";
import type {Chance, Summary} from "../analyses/risk/summary.js";
import {describeTestedMachinesEffect, type TestedMachinesEffect} from "../analyses/risk/tested-machines.js";
import {USD} from "../common/text/currency.js";
import {
  formatCount,
  formatNumber,
  formatPercent,
  formatScaleTierName,
  formatUsd,
  joinParagraphs,
  lowerFirst,
  upperFirst
} from "../common/text/format.js";
import {formatTerminalTable, formatTitledSection, wrapText} from "../common/text/terminal.js";
import {formatMessage} from "../inputs/catalog/messages.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {isNarrowTerminal} from "./narrow-terminal.js";
import {formatProbability} from "./terminal-sections.js";

const MAX_PARAMETERS = 12;
const PERCENTILE_HEADINGS = ["PLAN", "P10", "P50", "P90"];

type FormatValue = (value: number) => string;

/**
 * Formats a terminal report of a Monte Carlo simulation: results, limit utilization and sensitivity analysis.
 *
 * @param analyzed The name and unit of the result that the sensitivity analysis is about.
 */
export function formatMonteCarloReport(
  risk: MonteCarloReport,
  sensitivity: OutcomeSensitivity,
  analyzed: SimulationOutcomeLabel,
  catalog: Catalog,
  testedMachines?: TestedMachinesEffect
): string {
  const {draws, seed, parameters, tiers, managementClusters} = risk;
  return joinParagraphs(
    wrapText(formatMessage(catalog, "drawn", {draws, seed: String(seed), figures: parameters.length})),
    formatTitledSection(
      risk.plan.scenario.sizedFor === "today"
        ? "Results"
        : `Results for the first order (${formatCount(risk.plan.scenario.clusters, "clusters")})`,
      resultsTable(risk),
      wrapText(`Scale tier: ${listChances(tiers, (tier) => upperFirst(formatScaleTierName(tier)))}`),
      wrapText(`Management clusters: ${listChances(managementClusters, formatNumber)}`)
    ),
    formatTitledSection("Limit utilization", limitsTable(risk)),
    formatTitledSection(
      `Sensitivity analysis for ${lowerFirst(formatResultName(analyzed))}`,
      sensitivityTable(sensitivity)
    ),
    testedMachines && wrapText(describeTestedMachinesEffect(testedMachines, USD, catalog))
  );
}

function formatResultName(outcomeLabel: SimulationOutcomeLabel): string {
  if (outcomeLabel.outcome === "month") return "Amortized monthly cost";
  const unit = outcomeLabel.outcome.startsWith("limit/") ? "utilization" : getOutcomeUnitSuffix(outcomeLabel);
  return unit ? `${outcomeLabel.name} (${unit})` : outcomeLabel.name;
}

function getFormatter(outcome: string): FormatValue {
  if (outcome === "month") return formatUsd;
  return outcome.startsWith("limit/") ? formatPercent : formatNumber;
}

function percentileCells(planValue: number, {p10, p50, p90}: Summary, format: FormatValue): string[] {
  return [planValue, p10, p50, p90].map((value) => (Number.isNaN(value) ? "–" : format(value)));
}

function resultsTable({plan, results}: MonteCarloReport): string {
  const rows = hardwareAndCostOutcomeLabels.flatMap((outcomeLabel) => {
    const {outcome} = outcomeLabel;
    const summary = outcome === "managementClusters" ? undefined : results[outcome];
    if (!summary) return [];
    const format: FormatValue = (value) => getFormatter(outcome)(Math.round(value));
    return [
      [formatResultName(outcomeLabel), ...percentileCells(getOutcomeValueInPlan(outcome, plan), summary, format)]
    ];
  });
  return formatTerminalTable(["RESULT", ...PERCENTILE_HEADINGS], rows);
}

function listChances<Value>(chances: readonly Chance<Value>[], name: (value: Value) => string): string {
  return chances.map(({value, chance}) => `${name(value)} (${formatProbability(chance)} of simulations)`).join(", ");
}

function limitsTable({limits}: MonteCarloReport): string {
  const rows = limits.map(({label, plan, utilisation, over, binding}) => [
    label,
    ...percentileCells(plan, utilisation, formatPercent),
    formatProbability(over),
    formatProbability(binding)
  ]);
  return formatTerminalTable(
    ["LIMIT", ...PERCENTILE_HEADINGS, "CHANCE OF\nEXCEEDING", "CHANCE OF BEING\nTHE BOTTLENECK"],
    rows
  );
}

function sensitivityTable({outcome, bars, correlations}: OutcomeSensitivity): string {
  const ranks = new Map(correlations.map(({parameter, rank}) => [parameter, rank]));
  const shown = bars.slice(0, MAX_PARAMETERS);
  const isNarrow = isNarrowTerminal();
  const rows = shown.map(({parameter, label, from, to, atFrom, atTo}) => [
    isNarrow ? label : `${label}\nID: ${parameter}`,
    ...[from, to].map((value) => formatNumber(value)),
    ...[atFrom, atTo].map(getFormatter(outcome)),
    (ranks.get(parameter) ?? 0).toFixed(2)
  ]);
  const headings = ["PARAMETER", "LOW", "HIGH", "RESULT\nAT LOW", "RESULT\nAT HIGH", "RANK\nCORRELATION"];

  // An ID must stay on one line to be copied, so a narrow terminal lists them in a table of their own.
  const ids = isNarrow ? shown.map(({label, parameter}) => [label, parameter]) : [];
  return joinParagraphs(formatTerminalTable(headings, rows), formatTerminalTable(["PARAMETER", "ID"], ids));
}
