// Renders the Limits page's charts: utilization of the BOM, over the forecast, and by fleet size.

import * as Plot from "@observablehq/plot";
import {max, range, sort} from "d3-array";
import type {LimitUtilizationForecast} from "../../lib/analyses/growth/limits-forecast.js";
import type {LoadRanges} from "../../lib/analyses/risk/load-ranges.js";
import {formatCount, formatNumber, formatPercent} from "../../lib/common/text/format.js";
import {scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {formatForecastDate, formatShortMonth} from "../../lib/model/base/forecast-dates.js";
import {scaleScenarioToClusterCount} from "../../lib/model/placement/fleet-scaling.js";
import {planBom} from "../../lib/model/plan/bom-plan.js";
import {renderChart} from "../chart.js";
import {el} from "../dom.js";
import {formatLimitChartLabel, renderLimitUtilizationChart} from "../limits.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";

const MAX_BARS = 7;

/** The colors of the utilization lines. Orange is excluded because it is reserved for the threshold lines. */
const lineColors = ["var(--accent)", "var(--tier-observability)", "var(--tier-thanos)", "var(--tier-platform)"];

interface UtilizationPoint {
  readonly x: Date | number;
  readonly limit: string;
  readonly utilization: number | undefined;
}

export function renderCurrentUtilizationChart(
  {plan: {limits, scenario}, input}: PlanRenderContext,
  ranges?: BackgroundCalculationResult<LoadRanges>
): HTMLElement {
  const title = `Utilization at ${formatCount(scenario.clusters, "clusters")}, with P10 to P90 (%)`;
  return renderLimitUtilizationChart(
    title,
    limits
      .slice(0, MAX_BARS)
      .map((limit) => ({...limit, usableShare: limit.usable / limit.capacity, range: ranges?.value.limits[limit.id]})),
    ranges?.input === input
  );
}

export function renderForecastUtilizationChart(
  result: BackgroundCalculationResult<LimitUtilizationForecast>
): HTMLElement {
  const {months, limits} = result.value;
  const findPeakUtilization = (id: string) => max(months, ({utilization}) => utilization[id]) ?? 0;
  const highest = sort(limits, ({id}) => -findPeakUtilization(id)).slice(0, lineColors.length);
  const closest = sort(highest, ({id}) => -(months[0]?.utilization[id] ?? 0));
  const points = closest.flatMap(({id, label}) =>
    months.map(
      ({date, utilization}): UtilizationPoint => ({x: new Date(date), limit: label, utilization: utilization[id]})
    )
  );
  const additions = months.filter(
    ({managementClusters}, index) => managementClusters > (months[index - 1]?.managementClusters ?? Infinity)
  );

  const end = formatForecastDate(months.at(-1)?.date ?? "");
  const description = `In ${end}: ${closest.map(({label, last}) => `${label}, ${formatPercent(last)}`).join("; ")}.`;
  return lineChart("Forecast, with planned expansions (%)", description, {
    points,
    x: {type: "utc", tickFormat: (date: Date) => formatShortMonth(date.toISOString())},
    markers: additions.map(({date}) => new Date(date)),
    markerName: "Management clusters added"
  });
}

const SWEEP_STEPS = 10;

/**
 * Charts limit utilization for fleets from one cluster up to three times the current size, or at least 1,000 clusters.
 */
export function renderUtilizationByFleetSizeChart(live: PlanRenderContext): HTMLElement {
  const {limits} = live.plan;
  const scenario = live.bomPlan.inputs;
  const closest = limits.slice(0, lineColors.length);
  const largest = Math.min(scenarioFields.clusters.max, Math.max(1_000, 3 * scenario.clusters));
  const steps = range(SWEEP_STEPS + 1).map((step) => Math.max(1, Math.round((largest * step) / SWEEP_STEPS)));

  const points = sort(new Set([scenario.clusters, ...steps])).flatMap((clusters) => {
    const plannedLimits = planBom(scaleScenarioToClusterCount(scenario, clusters), live.catalog).ordered.limits;
    return closest.map((limit): UtilizationPoint => {
      const utilization = plannedLimits.find(({id}) => id === limit.id)?.utilisation;
      return {x: clusters, limit: formatLimitChartLabel(limit), utilization};
    });
  });

  const ends = points
    .slice(-closest.length)
    .map(({limit, utilization = 0}) => `${limit}, ${formatPercent(utilization)}`);
  const description = `At ${formatNumber(largest)} clusters: ${ends.join("; ")}.`;
  return lineChart("Utilization by number of workload clusters (%)", description, {
    points,
    x: {},
    markers: [scenario.clusters],
    markerName: "Current fleet"
  });
}

interface LineChartData {
  readonly points: readonly UtilizationPoint[];
  readonly x: Plot.ScaleOptions;
  /** Where to draw dashed lines: the dates on which management clusters are added, or the current fleet size. */
  readonly markers: readonly UtilizationPoint["x"][];
  readonly markerName: string;
}

function lineChart(title: string, description: string, lines: LineChartData): HTMLElement {
  const {points, x, markers, markerName} = lines;
  const names = [...new Set(points.map(({limit}) => limit))];
  const thresholds = [{at: 1, name: "Limit"}];

  const plotOptions = (width: number): Plot.PlotOptions => ({
    width,
    height: 215,
    marginRight: 60,
    x: {label: null, ticks: width / 160, ...x},
    y: {label: null, percent: true, grid: true, zero: true, ticks: 5},
    color: {domain: names, range: lineColors},
    marks: [
      Plot.ruleX(markers, {stroke: "var(--edge)", strokeDasharray: "4 3"}),
      Plot.ruleY(thresholds, {y: "at", stroke: "var(--warm)", strokeDasharray: "4 4"}),
      Plot.text(thresholds, {
        y: "at",
        text: "name",
        frameAnchor: "right",
        textAnchor: "start",
        dx: 4,
        fill: "var(--warm)"
      }),
      Plot.lineY(points, {x: "x", y: "utilization", stroke: "limit", strokeWidth: 2})
    ]
  });

  const keys = names.map((name, index) =>
    el("span", "", el("i", {class: "line", style: `border-color: ${lineColors[index]}`}), name)
  );
  const figure = renderChart(title, plotOptions, description);
  figure.append(el("p", "legend", keys, markers.length > 0 && el("span", "", el("i", "line dashed"), markerName)));
  return figure;
}
