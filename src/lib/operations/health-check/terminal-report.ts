// Formats the terminal output of `headroom verify`: measurements of a running cluster compared with the plan.

import {limitName, limitStatuses, limitTypes} from "../../export/terminal-parts.js";
import {formatMessage} from "../../model/messages.js";
import type {Plan} from "../../plan/plan.js";
import type {Limit} from "../../sizing/base/limits.js";
import {formatPercent, formatShort, paragraphs} from "../../text/format.js";
import {formatTable, keepTogether, section, wrap} from "../../text/terminal.js";
import type {ComparedFigure, ComparedKind, MeasuredAgainst} from "./compare.js";
import type {CheckedValue} from "./limits.js";
import type {VerifyTexts} from "./tables.js";
import {type Results, readSentence, verdict} from "./verdict.js";

/** Formats the health check report: the verdict, the disk benchmark, and the measured load, limits and targets. */
export function verifyText(plan: Plan, results: Results, texts: VerifyTexts): string {
  const {fio, measured, read} = results;
  const isSnapshotOnly = read?.cluster && !read.prometheus;
  return paragraphs(
    wrap(verdict(plan, results, texts)),
    read && wrap(readSentence(read, texts)),
    fio && section("Disk benchmark (fio)", formatTargetsTable(fio.rows)),
    ...(fio?.notes ?? []).map((note) => wrap(`${note}.`)),
    measured && formatMeasurements(measured, isSnapshotOnly),
    isSnapshotOnly && wrap(formatMessage(texts, "latencies"))
  );
}

/** Formats the measurement tables. A usage snapshot answers few of the queries, so its unmeasured rows are hidden. */
function formatMeasurements(comparison: MeasuredAgainst, isSnapshotOnly = false): string {
  const {managementCluster, demand, reconcilers, kinds, limits, targets, checks} = comparison;
  const isShown = ({measured}: {readonly measured: number | null}) => measured !== null || !isSnapshotOnly;
  return paragraphs(
    section("Objects by kind", formatKindsTable(kinds)),
    section(
      `Measured vs. modeled load on ${managementCluster}`,
      formatLoadTable([...demand.filter(isShown), ...reconcilers])
    ),
    section("Measured limit utilization", formatLimitsTable(limits)),
    section("Targets", formatTargetsTable(targets.filter(isShown))),
    section("Thresholds for pausing fleet growth", formatTargetsTable(checks.filter(isShown)))
  );
}

function formatTargetsTable(rows: readonly CheckedValue[]): string {
  const cells = rows.map(({label, measured, target, unit, atLeast, margin, status, decides, why}) => [
    label,
    formatOptionalNumber(measured),
    keepTogether(`${atLeast ? ">=" : "<="} ${formatOptionalNumber(target)} ${unit}`.trimEnd()),
    margin === null ? "–" : formatPercent(margin),
    status === "not measured" || decides ? status : status === "pass" ? "met" : "missed (advisory)",
    why
  ]);
  return formatTable(["METRIC", "MEASURED", "TARGET", "MARGIN", "RESULT", "NOTES"], cells);
}

function formatLoadTable(rows: readonly ComparedFigure[]): string {
  const cells = rows.map(({label, unit, measured, modelled: {low, likely, high}, place, problem}) => [
    label,
    ...[measured, low, likely, high].map(formatOptionalNumber),
    unit,
    place ? `${place === "inside" ? "within" : place} range` : problem
  ]);
  return formatTable(["METRIC", "MEASURED", "MODEL\nLOW", "MODEL\nLIKELY", "MODEL\nHIGH", "UNIT", "RESULT"], cells);
}

function formatKindsTable(rows: readonly ComparedKind[]): string {
  const cells = rows.map(({kind, count, meanKB, planned}) => [
    kind,
    ...[count, planned?.count, meanKB, planned?.meanKB].map(formatOptionalNumber)
  ]);
  return formatTable(["KIND", "COUNT", "PLANNED COUNT", "MEAN SIZE (kB)", "PLANNED SIZE (kB)"], cells);
}

function formatLimitsTable(rows: readonly Limit[]): string {
  const cells = rows.map((limit) => [
    limitName(limit),
    formatOptionalNumber(limit.demand),
    formatOptionalNumber(limit.capacity),
    limit.unit,
    formatPercent(limit.utilisation),
    limitTypes[limit.class],
    limitStatuses[limit.status]
  ]);
  return formatTable(["LIMIT", "MEASURED", "MAXIMUM", "UNIT", "USED", "TYPE", "STATUS"], cells);
}

function formatOptionalNumber(value: number | null | undefined): string {
  return value === null || value === undefined ? "–" : formatShort(value);
}
