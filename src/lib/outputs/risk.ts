// Exports Monte Carlo results, their uncertain parameters and the sensitivity analysis as CSV.

import {getThreePointEstimate} from "../analyses/risk/distributions.js";
import {hardwareAndCostOutcomeLabels, type SimulationOutcomeLabel} from "../analyses/risk/outcomes.js";
import type {UncertainModelParameter} from "../analyses/risk/parameters.js";
import type {MonteCarloReport} from "../analyses/risk/risk.js";
import {getOutcomeValueInPlan, type OutcomeSensitivity} from "../analyses/risk/sensitivity.js";
import type {Summary} from "../analyses/risk/summary.js";
import {
  type ColumnDefinitions,
  defineColumnsFromPropertyNames,
  defineConstantValueColumns,
  renderCsv
} from "../common/text/columns.js";
import type {CsvCell} from "../common/text/format.js";

/**
 * The CSV cells that identify a Monte Carlo simulation in every row: its random seed, sample count (draws), scenario,
 * permalink and data version.
 */
type SimulationMetadataCells = Readonly<Record<string, CsvCell>>;

/**
 * A row of the simulation results CSV: a result such as cost, a limit's utilization, or the probability of a scale tier
 * or management cluster count.
 */
interface RiskRow extends Partial<Summary> {
  readonly what: string;
  readonly id: string | number;
  readonly label?: string;
  readonly unit?: string;
  readonly plan?: number;
  readonly over?: number;
  readonly binding?: number;
  readonly chance?: number;
}

function resultRows({plan, results}: MonteCarloReport) {
  return hardwareAndCostOutcomeLabels.flatMap(({outcome: id, name: label, unit}) => {
    const summary = id === "managementClusters" ? undefined : results[id];
    return summary ? {what: "result", id, label, unit, plan: getOutcomeValueInPlan(id, plan), ...summary} : [];
  });
}

/** Formats the simulated results, limit utilization, scale tiers and management cluster counts as CSV. */
export function formatMonteCarloResultsCsv(risk: MonteCarloReport, origin: SimulationMetadataCells): string {
  const limits = risk.limits.map((limit) => ({what: "limit", unit: "used", ...limit, ...limit.utilisation}));
  const tiers = risk.tiers.map(({value: id, chance}) => ({what: "tier", id, chance}));
  const clusters = risk.managementClusters.map(({value: id, chance}) => ({what: "management clusters", id, chance}));

  const columns: ColumnDefinitions<RiskRow> = {
    ...defineColumnsFromPropertyNames("what", "id", "label", "unit"),
    plan: ({plan}) => omitNaN(plan),
    ...defineColumnsFromPropertyNames("p10", "p50", "p90", "mean"),
    chance_over: ({over}) => over,
    chance_binding: ({binding}) => binding,
    ...defineColumnsFromPropertyNames("chance"),
    ...defineConstantValueColumns(origin)
  };
  return renderCsv(columns, [...resultRows(risk), ...limits, ...tiers, ...clusters]);
}

/** Formats the uncertain parameters and their ranges as CSV. `sampled` lists those that the simulation varied. */
export function formatUncertainParametersCsv(
  parameters: readonly UncertainModelParameter[],
  sampled: readonly UncertainModelParameter[],
  origin: SimulationMetadataCells
): string {
  const columns: ColumnDefinitions<UncertainModelParameter> = {
    ...defineColumnsFromPropertyNames("id", "kind", "label", "unit"),
    form: ({spread}) => spread.kind,
    low_or_p10: ({spread}) => getThreePointEstimate(spread)[0],
    likely_or_p50: ({spread}) => getThreePointEstimate(spread)[1],
    high_or_p90: ({spread}) => getThreePointEstimate(spread)[2],
    drawn: ({id}) => sampled.some((parameter) => parameter.id === id),
    ...defineColumnsFromPropertyNames("source", "section", "why"),
    ...defineConstantValueColumns(origin)
  };
  return renderCsv(columns, parameters);
}

/**
 * Formats a sensitivity analysis as CSV, with one row per uncertain parameter, most influential first. A row gives the
 * result at the parameter's low and high value, and its rank correlation. Rows with only a correlation come last.
 */
export function formatSensitivityCsv(
  {bars, correlations, base}: OutcomeSensitivity,
  outcomeLabel: SimulationOutcomeLabel,
  origin: SimulationMetadataCells
): string {
  type Row = Pick<(typeof bars)[number], "parameter" | "label"> & Partial<(typeof bars)[number]>;
  const rankByParameter = new Map(correlations.map(({parameter, rank}) => [parameter, rank]));
  const correlatedOnly = correlations.filter(({parameter}) => !bars.some((bar) => bar.parameter === parameter));

  const columns: ColumnDefinitions<Row> = {
    ...defineConstantValueColumns({figure: outcomeLabel.name, unit: outcomeLabel.unit, base: omitNaN(base)}),
    ...defineColumnsFromPropertyNames("parameter", "label"),
    parameter_unit: ({unit}) => unit,
    ...defineColumnsFromPropertyNames("from", "to", "atFrom", "atTo"),
    rank_correlation: ({parameter}) => rankByParameter.get(parameter),
    ...defineConstantValueColumns(origin)
  };
  return renderCsv(columns, [...bars, ...correlatedOnly.map(({parameter, label}) => ({parameter, label}))]);
}

function omitNaN(value: number | undefined): CsvCell {
  return Number.isNaN(value) ? undefined : value;
}
