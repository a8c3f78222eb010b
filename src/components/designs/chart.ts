// Plots each design's TCO against its recovery time or blast radius.

import * as Plot from "@observablehq/plot";
import {max, min, sort} from "d3-array";
import {describeDesignVerdict} from "../../lib/analyses/designs/assessment/assess.js";
import {formatMinutes} from "../../lib/analyses/designs/assessment/requirements.js";
import type {DesignReport} from "../../lib/analyses/designs/report.js";
import type {RankedDesign} from "../../lib/analyses/designs/search.js";
import {convertDollarAmountsInText, formatCurrencyAmount, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatNumber} from "../../lib/common/text/format.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {renderChart} from "../chart.js";
import {createSegmentedControl, el} from "../dom.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";

const axes = {
  rtoMinutes: {
    label: "Recovery time",
    getValue: ({recoveryMinutes}: RankedDesign) => recoveryMinutes,
    format: formatMinutes
  },
  maxBlastRadius: {
    label: "Blast radius",
    getValue: ({blastRadius}: RankedDesign) => 100 * blastRadius,
    format: (percent: number) => `${formatNumber(Math.round(percent))}%`
  }
} as const;
type AxisId = keyof typeof axes;

/** The axis that the user chose. Until then, the chart shows the one that has a requirement. */
let chosenAxis: AxisId | undefined;

export function renderDesignChart(result: BackgroundCalculationResult<DesignReport>): HTMLElement {
  const {rtoMinutes, maxBlastRadius} = result.plan.scenario;
  const initial = chosenAxis ?? (rtoMinutes === "none" && maxBlastRadius !== "none" ? "maxBlastRadius" : "rtoMinutes");
  const plot = el("div", "", plotDesigns(initial, result));

  const labels = {rtoMinutes: axes.rtoMinutes.label, maxBlastRadius: axes.maxBlastRadius.label};
  const control = createSegmentedControl<AxisId>("Horizontal axis", labels, initial, (id) => {
    chosenAxis = id;
    for (const button of control.querySelectorAll("button")) button.ariaPressed = String(button.value === id);
    plot.replaceChildren(plotDesigns(id, result));
  });

  const legend = result.value.hasRequirements && "Filled designs meet every requirement in every month. ";
  return el(
    "div",
    "",
    el("div", "section-head", el("h2", "", "Cost vs. resilience"), control),
    plot,
    el("p", "footnote", legend, "Recovery time and blast radius are for today's fleet.")
  );
}

function plotDesigns(axis: AxisId, {value, plan, currency}: BackgroundCalculationResult<DesignReport>): HTMLElement {
  const {label, getValue, format} = axes[axis];
  const target = plan.scenario[axis];
  const points = value.designs.map((design, index) => ({
    design,
    x: getValue(design),
    y: design.tco * currency.rate,
    rank: String(index + 1),
    name: [design.isRecommended && "Recommended", design.isCurrent && "This plan"].filter(Boolean).join(", ")
  }));
  type Point = (typeof points)[number];

  const xs = [...points.map(({x}) => x), ...(target === "none" ? [] : [target])];
  const pad = (low = 0, high = 0): [number, number] => {
    const margin = Math.max(0.1 * (high - low), 0.03 * high);
    return [Math.max(0, low - margin), high + margin];
  };
  const [left, right] = pad(min(xs), max(xs));
  const [bottom, top] = pad(
    min(points, ({y}) => y),
    max(points, ({y}) => y)
  );

  const frontier = sort(
    points,
    ({x}) => x,
    ({y}) => y
  ).filter((point, index, all) => all.slice(0, index).every(({y}) => y > point.y));
  const describe = ({design, x, rank}: Point) =>
    `${rank}. ${design.name}: ${formatUsdInCurrency(design.tco, currency)}, ${format(x)}. ${convertDollarAmountsInText(describeDesignVerdict(design), currency)}`.trim();
  const isOnRight = ({x}: Point) => x > (left + right) / 2;
  const labelMark = (isRight: boolean) =>
    Plot.text(
      points.filter((point) => point.name && isOnRight(point) === isRight),
      {
        x: "x",
        y: "y",
        text: "name",
        dx: isRight ? -14 : 14,
        textAnchor: isRight ? "end" : "start",
        fontWeight: 600,
        stroke: "var(--bg)",
        fill: "var(--ink)"
      }
    );
  const targetMarks =
    target === "none"
      ? []
      : [
          Plot.rect([target], {x1: left, x2: target, y1: bottom, y2: top, fill: "var(--room)"}),
          Plot.text([`Limit: ${format(target)}`], {x: target, y: top, dy: -8, fill: "var(--soft)"})
        ];

  // The cheapest designs are drawn last, so that they stay visible where dots overlap.
  const dots = points.toReversed();
  const options = (width: number): Plot.PlotOptions => ({
    width,
    height: 340,
    marginLeft: 72,
    marginTop: 24,
    x: {domain: [left, right], label: null, ticks: width < 500 ? 4 : 6, tickFormat: format},
    y: {domain: [bottom, top], label: null, grid: true, ticks: 5, tickFormat: (y) => formatCurrencyAmount(y, currency)},
    marks: [
      ...targetMarks,
      Plot.line(frontier, {x: "x", y: "y", stroke: "var(--edge)", strokeWidth: 1}),
      ...dots.flatMap((point) => {
        const isFilled = point.design.meetsRequirements;
        const position = {x: "x", y: "y"};
        return [
          Plot.dot([point], {
            ...position,
            r: 9,
            fill: isFilled ? "var(--accent)" : "var(--bg)",
            stroke: point.name ? "var(--ink)" : "var(--edge)",
            strokeWidth: point.name ? 2 : 1,
            title: describe
          }),
          Plot.text([point], {
            ...position,
            text: "rank",
            fill: isFilled ? "var(--bg)" : "var(--ink)",
            pointerEvents: "none"
          })
        ];
      }),
      labelMark(false),
      labelMark(true)
    ]
  });
  const title = `${formatTcoLabel(value.months)} by ${label.toLowerCase()}`;
  return renderChart(title, options, points.map(describe).join(" "));
}
