// Compares what was measured with the model's load and the plan's targets.

import {formatQuantity, formatToAboutThreeDigits} from "../../lib/common/text/format.js";
import {getNearLimitUtilizationThreshold} from "../../lib/model/base/limits.js";
import type {MeasuredVsPlannedMetric, MeasuredVsPlannedObjectKind} from "../../operations/health-check/compare.js";
import type {ThresholdCheckResult} from "../../operations/health-check/limits.js";
import type {ElementChild} from "../dom.js";
import {renderExplainableNumber, renderTable} from "../table.js";
import type {CompletedHealthCheck} from "./health-check.js";

export async function renderMeasurementTables(check: CompletedHealthCheck): Promise<ElementChild> {
  const {fio, measured} = check.results;
  return [
    await utilizationChart(check),
    loadTable(measured?.demand ?? [], Boolean(check.input.measured)),
    objectTable(measured?.kinds ?? []),
    targetTable([...(fio?.rows ?? []), ...(measured?.targets ?? []), ...(measured?.checks ?? [])])
  ];
}

/**
 * Charts the measured utilization of each capacity limit. Returns `undefined` if no limit was measured, or if a cluster
 * snapshot is loaded, because a snapshot's report has a bottleneck table instead.
 */
async function utilizationChart({results, review, plan, catalog}: CompletedHealthCheck): Promise<ElementChild> {
  if (review || !results.measured?.limits.length) return undefined;
  const {renderLimitUtilizationChart: limitsChart} = await import("../limits.js");
  const usableShare = getNearLimitUtilizationThreshold(plan.scenario, catalog);
  const limits = results.measured.limits.map((limit) => ({
    ...limit,
    usableShare,
    label: limit.id === "etcd-db" ? `${limit.label} vs. ${limit.by}` : limit.label
  }));
  return limitsChart("Measured limit utilization (%)", limits);
}

function loadTable(figures: readonly MeasuredVsPlannedMetric[], isCalibrated: boolean): HTMLElement {
  const rows = figures.flatMap(({label, unit, measured, modelled, paths}) => {
    if (measured === null) return [];
    return {
      Metric: label,
      Unit: unit,
      Measured: Number(measured.toPrecision(4)),
      "Low estimate": renderExplainableNumber(modelled.low, paths.low, formatToAboutThreeDigits),
      "Likely estimate": renderExplainableNumber(modelled.likely, paths.likely, formatToAboutThreeDigits),
      "High estimate": renderExplainableNumber(modelled.high, paths.high, formatToAboutThreeDigits)
    };
  });
  return renderTable(`Measured vs. modeled load${isCalibrated ? ", after calibration with the snapshot" : ""}`, rows);
}

function objectTable(kinds: readonly MeasuredVsPlannedObjectKind[]): HTMLElement {
  const rows = kinds.map(({kind, count, meanKB, planned}) => ({
    Kind: kind,
    Count: formatToAboutThreeDigits(count),
    "Planned count": planned ? formatToAboutThreeDigits(planned.count) : "–",
    "Mean size (kB)": formatToAboutThreeDigits(meanKB),
    "Planned size (kB)": planned ? formatToAboutThreeDigits(planned.meanKB) : "–"
  }));
  return renderTable("Objects by kind, largest total size first", rows);
}

function targetTable(checks: readonly ThresholdCheckResult[]): HTMLElement {
  const rows = checks.flatMap(({label, unit, measured, target, atLeast, status, why}) => {
    if (measured === null) return [];
    const bound = atLeast ? "at least " : "at most ";
    return {
      Metric: label,
      Measured: formatQuantity(measured, unit, formatToAboutThreeDigits),
      Target: `${target === 0 ? "" : bound}${formatQuantity(target, unit, formatToAboutThreeDigits)}`,
      Met: status === "pass" ? "Yes" : "No",
      Notes: why
    };
  });
  return renderTable("Targets", rows);
}
