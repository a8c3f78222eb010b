// Formats the terminal output of `headroom verify`: measurements of a running cluster compared with the plan.

import {formatPercent, formatToAboutThreeDigits, joinParagraphs} from "../../lib/common/text/format.js";
import {formatTerminalTable, formatTitledSection, preventLineBreaks, wrapText} from "../../lib/common/text/terminal.js";
import {formatMessage} from "../../lib/inputs/catalog/messages.js";
import type {EvaluatedCapacityLimit} from "../../lib/model/base/limits.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {
  formatCapacityLimitName,
  terminalLimitSeverityLabels,
  terminalLimitStatusLabels
} from "../../lib/outputs/terminal-sections.js";
import type {MeasuredVsPlannedComparison, MeasuredVsPlannedMetric, MeasuredVsPlannedObjectKind} from "./compare.js";
import type {ThresholdCheckResult} from "./limits.js";
import type {HealthCheckMessages} from "./tables.js";
import {describeHealthCheckInputFiles, formatHealthCheckVerdict, type HealthCheckResults} from "./verdict.js";

/** Formats the health check report: the verdict, the disk benchmark, and the measured load, limits and targets. */
export function formatHealthCheckTerminalReport(
  plan: Plan,
  results: HealthCheckResults,
  texts: HealthCheckMessages
): string {
  const {fio, measured, read} = results;
  const isSnapshotOnly = read?.cluster && !read.prometheus;
  return joinParagraphs(
    wrapText(formatHealthCheckVerdict(plan, results, texts)),
    read && wrapText(describeHealthCheckInputFiles(read, texts)),
    fio && formatTitledSection("Disk benchmark (fio)", formatTargetsTable(fio.rows)),
    ...(fio?.notes ?? []).map((note) => wrapText(`${note}.`)),
    measured && formatMeasurements(measured, isSnapshotOnly),
    isSnapshotOnly && wrapText(formatMessage(texts, "latencies"))
  );
}

/**
 * Formats the tables of measurements. If only a snapshot was supplied, unmeasured rows are hidden, because a snapshot
 * covers few of the metrics.
 */
function formatMeasurements(comparison: MeasuredVsPlannedComparison, isSnapshotOnly = false): string {
  const {managementCluster, demand, reconcilers, kinds, limits, targets, checks} = comparison;
  const isShown = ({measured}: {readonly measured: number | null}) => measured !== null || !isSnapshotOnly;
  return joinParagraphs(
    formatTitledSection("Objects by kind", formatKindsTable(kinds)),
    formatTitledSection(
      `Measured vs. modeled load on ${managementCluster}`,
      formatLoadTable([...demand.filter(isShown), ...reconcilers])
    ),
    formatTitledSection("Measured limit utilization", formatLimitsTable(limits)),
    formatTitledSection("Targets", formatTargetsTable(targets.filter(isShown))),
    formatTitledSection("Thresholds for pausing fleet growth", formatTargetsTable(checks.filter(isShown)))
  );
}

function formatTargetsTable(rows: readonly ThresholdCheckResult[]): string {
  const cells = rows.map(({label, measured, target, unit, atLeast, margin, status, decides, why}) => [
    label,
    formatOptionalNumber(measured),
    preventLineBreaks(`${atLeast ? ">=" : "<="} ${formatOptionalNumber(target)} ${unit}`.trimEnd()),
    margin === null ? "–" : formatPercent(margin),
    status === "not measured" || decides ? status : status === "pass" ? "met" : "missed (advisory)",
    why
  ]);
  return formatTerminalTable(["METRIC", "MEASURED", "TARGET", "MARGIN", "RESULT", "NOTES"], cells);
}

function formatLoadTable(rows: readonly MeasuredVsPlannedMetric[]): string {
  const cells = rows.map(({label, unit, measured, modelled: {low, likely, high}, place, problem}) => [
    label,
    ...[measured, low, likely, high].map(formatOptionalNumber),
    unit,
    place ? `${place === "inside" ? "within" : place} range` : problem
  ]);
  return formatTerminalTable(
    ["METRIC", "MEASURED", "MODEL\nLOW", "MODEL\nLIKELY", "MODEL\nHIGH", "UNIT", "RESULT"],
    cells
  );
}

function formatKindsTable(rows: readonly MeasuredVsPlannedObjectKind[]): string {
  const cells = rows.map(({kind, count, meanKB, planned}) => [
    kind,
    ...[count, planned?.count, meanKB, planned?.meanKB].map(formatOptionalNumber)
  ]);
  return formatTerminalTable(["KIND", "COUNT", "PLANNED COUNT", "MEAN SIZE (kB)", "PLANNED SIZE (kB)"], cells);
}

function formatLimitsTable(rows: readonly EvaluatedCapacityLimit[]): string {
  const cells = rows.map((limit) => [
    formatCapacityLimitName(limit),
    formatOptionalNumber(limit.demand),
    formatOptionalNumber(limit.capacity),
    limit.unit,
    formatPercent(limit.utilisation),
    terminalLimitSeverityLabels[limit.class],
    terminalLimitStatusLabels[limit.status]
  ]);
  return formatTerminalTable(["LIMIT", "MEASURED", "MAXIMUM", "UNIT", "USED", "TYPE", "STATUS"], cells);
}

function formatOptionalNumber(value: number | null | undefined): string {
  return value === null || value === undefined ? "–" : formatToAboutThreeDigits(value);
}
