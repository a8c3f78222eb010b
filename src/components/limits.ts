// Charts the utilization of a plan's limits.

import * as Plot from "@observablehq/plot";
import {html} from "htl";
import type {P10P90Interval} from "../lib/analyses/risk/summary.js";
import {formatList, formatPercent} from "../lib/common/text/format.js";
import {getLimitSubjectDisplayName} from "../lib/inputs/catalog/vocabulary.js";
import type {EvaluatedCapacityLimit} from "../lib/model/base/limits.js";
import {computeBarChartLayout, createWrappingYAxis, renderChart} from "./chart.js";
import {dimElementWhenStale} from "./dom.js";

/** Formats a capacity limit's chart label, adding in parentheses the component that the limit applies to, if any. */
export const formatLimitChartLabel = ({label, of}: Pick<EvaluatedCapacityLimit, "label" | "of">): string =>
  of ? `${label} (${getLimitSubjectDisplayName(of)})` : label;

interface LimitBar extends Pick<EvaluatedCapacityLimit, "label" | "of" | "status" | "utilisation"> {
  /** The share of the limit that can be used, if that leaves headroom. */
  readonly usableShare?: number | undefined;
  /** The simulated range of `utilisation`. It is absent for a measurement, and until the first simulation finishes. */
  readonly range?: P10P90Interval | undefined;
}

/** The highest utilization on the axis (120%). Without this cap, one wide uncertainty range would shrink every bar. */
const AXIS_MAX = 1.2;
/** Below this chart width, rows are made taller to fit labels that wrap onto three lines. */
const NARROW_WIDTH_PX = 600;

/**
 * Charts each capacity limit's utilization as a bar, with a line from its P10 to its P90. A tick marks where
 * a limit's headroom begins.
 *
 * @param areRangesCurrent whether the ranges were simulated for these bars. Outdated ranges are dimmed.
 */
export function renderLimitUtilizationChart(
  title: string,
  limits: readonly LimitBar[],
  areRangesCurrent = true
): HTMLElement {
  const ranges = limits.flatMap((limit) => (limit.range ? {...limit, ...limit.range} : []));
  const withHeadroom = limits.filter(({usableShare = 1}) => usableShare < 1);
  const dimRanges: Plot.RenderFunction = (index, scales, values, dimensions, context, next) => {
    const lines = next?.(index, scales, values, dimensions, context);
    return lines ? dimElementWhenStale(lines, areRangesCurrent) : null;
  };
  const formatBarLabel = (limit: LimitBar) => `${formatLimitChartLabel(limit)}, ${formatPercent(limit.utilisation)}`;
  const ruleLabel = {frameAnchor: "top", dy: -14, fill: "var(--warm)"} as const;
  const options = (width: number): Plot.PlotOptions => ({
    ...computeBarChartLayout(width, limits.map(formatBarLabel), width < NARROW_WIDTH_PX ? 42 : 26),
    marginTop: 20,
    marginRight: 16,
    x: {label: null, domain: [0, 100 * AXIS_MAX], clamp: true, percent: true, grid: true},
    marks: [
      createWrappingYAxis(width),
      Plot.barX(limits, {
        x: "utilisation",
        y: formatBarLabel,
        fill: ({status}) => (status === "over" ? "var(--warm)" : "var(--accent)")
      }),
      Plot.ruleY(ranges, {y: formatBarLabel, x1: "p10", x2: "p90", className: "ranges", render: dimRanges}),
      Plot.tickX(withHeadroom, {x: "usableShare", y: formatBarLabel, strokeWidth: 2}),
      Plot.text(withHeadroom.slice(0, 1), {
        ...ruleLabel,
        x: "usableShare",
        text: () => "Usable",
        fill: "var(--ink)",
        textAnchor: "end"
      }),
      Plot.ruleX([1], {stroke: "var(--warm)", strokeDasharray: "4 4"}),
      Plot.text([1], {...ruleLabel, x: Plot.identity, text: () => "Limit", textAnchor: "start"})
    ]
  });

  const clippedRanges = ranges
    .filter(({p90}) => p90 > AXIS_MAX)
    .map((limit) => `${formatLimitChartLabel(limit)} (P90: ${formatPercent(limit.p90)})`);
  const figure = renderChart(title, options, `Highest utilization first: ${limits.map(formatBarLabel).join("; ")}.`);
  const note = html`<p class="aside">Ranges that extend past the chart: ${formatList(clippedRanges)}.</p>`;
  return html`<div>${figure}${clippedRanges.length ? dimElementWhenStale(note, areRangesCurrent) : ""}</div>`;
}
