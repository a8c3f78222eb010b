// Charts the fleet's forecast against its capacity.
// The chart follows a slider, and Plot can only start over, so it is plain SVG that is updated in place.

import {max, min, range, ticks} from "d3-array";
import type {OverviewPageGrowthForecast} from "../lib/analyses/queries/overview.js";
import {formatCount, formatNumber} from "../lib/common/text/format.js";
import {formatForecastDate, formatShortMonth} from "../lib/model/base/forecast-dates.js";
import {appendChildren, type ElementChild, el} from "./dom.js";
import {createFigure} from "./figure.js";
import {patchChildren} from "./patch.js";

/** The fleet size and capacity by month, with the shortages and lead times to mark on the chart. */
export type CapacityChartForecastData = Pick<OverviewPageGrowthForecast, "enough" | "months" | "shortages" | "actions">;

type Month = Pick<OverviewPageGrowthForecast["months"][number], "date" | "clusters">;

interface ComparedForecast {
  readonly months: readonly Month[];
  readonly isApproved?: boolean;
}

export interface CapacityChart {
  readonly element: HTMLElement;
  /** The baseline's forecast appears as a dashed line if it differs. An approved one always appears, from its own start. */
  readonly show: (forecast: CapacityChartForecastData, baseline?: ComparedForecast) => void;
}

/**
 * The highest capacity that the chart plots, as a multiple of the fleet size. A higher capacity appears only as a
 * label, because plotting it would flatten the fleet size line.
 */
const MAX_CAPACITY_RATIO = 4;
/** A smaller change of capacity gets no label, because it only follows the fleet's mix. */
const MIN_STEP = 0.02;
const HEIGHT_PX = 250;
const margins = {left: 52, right: 50, top: 26, bottom: 34};
/** The months between two dates on the time axis, and the least width that each date needs. */
const TICK_MONTHS = [1, 3, 6, 12, 24, 60];
const TICK_WIDTH_PX = 80;
const LABEL_WIDTH_PX = 50;

/** Creates the chart of the forecast cluster count against capacity. */
export function createCapacityChart(): CapacityChart {
  const figure = createFigure("Capacity and forecast", (container, drawing) => patchChildren(container, [drawing]));
  const legend = el("p", "legend");
  figure.element.append(legend);

  function show(forecast: CapacityChartForecastData, baseline?: ComparedForecast): void {
    const {enough, months, shortages} = forecast;
    const first = months[0] as Month;
    const last = months.at(-1) as Month;

    const isSame = baseline?.months.every(({clusters}, index) => clusters === months[index]?.clusters) ?? true;
    const before = (baseline?.months ?? []).filter(
      ({date}) => date <= last.date && (baseline?.isApproved || (!isSame && date >= first.date))
    );
    const description = [
      `The fleet goes from ${formatCount(first.clusters, "clusters")} to ${formatNumber(last.clusters)} in ${formatForecastDate(last.date)}.`,
      ...(shortages.length || enough === null ? [] : [`Capacity is ${formatCount(enough, "clusters")}.`]),
      ...shortages.map(
        ({date, clusters, lack}) =>
          `The fleet exceeds the capacity of ${formatCount(clusters, "clusters")} in ${formatForecastDate(date)}: ${lack}.`
      )
    ];
    figure.show((width) => drawChart(forecast, before, width), description.join(" "));

    const entry = (name: string, className: string) => el("span", "", el("i", className), name);
    const hasLeadTime = forecast.actions.some(({date, neededBy}) => neededBy > date && neededBy > first.date);
    patchChildren(legend, [
      entry("Capacity", "line capacity"),
      entry("Forecast", "line"),
      ...(before.length
        ? [entry(baseline?.isApproved ? "Approved forecast" : "Baseline forecast", "line dashed")]
        : []),
      ...(hasLeadTime ? [entry("Lead time", "lead-time")] : [])
    ]);
  }

  return {element: figure.element, show};
}

function drawChart(forecast: CapacityChartForecastData, baseline: readonly Month[], width: number): Element {
  const {enough, months, shortages, actions} = forecast;
  const first = months[0] as Month;
  const last = months.at(-1) as Month;

  const fleets = [...months, ...baseline].map(({clusters}) => clusters);
  const largest = max(fleets) ?? 1;
  const capacity = max(months, ({capacity}) => capacity ?? Number.POSITIVE_INFINITY) ?? 0;
  const top = Math.max(1.05 * largest, Math.min(MAX_CAPACITY_RATIO * largest, 1.03 * capacity));
  const lowest = min([...fleets, enough ?? top]) ?? 0;
  const bottom = Math.max(0, lowest - 0.15 * (top - lowest));

  // A month in which capacity steps up has two points. The step can come before the shortage that it prevents.
  const points = months.flatMap(({date, clusters, capacity}, index) => {
    const previous = index ? (months[index - 1]?.capacity ?? null) : enough;
    const stepsUp = previous !== null && (capacity === null || capacity > previous);
    const before = stepsUp ? previous : capacity;
    return [before, capacity].map((level) => ({date, clusters, capacity: Math.min(top, level ?? top)}));
  });

  const origin = baseline[0] && baseline[0].date < first.date ? baseline[0] : first;
  const [left, right, floor] = [margins.left, width - margins.right, HEIGHT_PX - margins.bottom];
  const elapsed = (date: string) => Math.max(0, Date.parse(date) - Date.parse(origin.date));
  const x = ({date}: {readonly date: string}) =>
    round(left + ((right - left) * elapsed(date)) / (elapsed(last.date) || 1));
  const y = (clusters: number) => round(floor - ((floor - margins.top) * (clusters - bottom)) / (top - bottom));
  const trace = (line: readonly Month[]) => line.map((point) => `${x(point)},${y(point.clusters)}`).join("L");

  const levels = months.filter(({capacity}, index) => !index || isStep(months[index - 1]?.capacity ?? null, capacity));
  const labeledLevels = clusterByDistance(levels, x, LABEL_WIDTH_PX).flatMap(([level]) => level ?? []);

  const orders = actions.filter(({date, neededBy}) => neededBy > date);
  const lane = floor + 6;

  // The line stops where the capacity is above the chart.
  const capacityLine = points.map((point, index) =>
    point.capacity < top
      ? `${(points[index - 1]?.capacity ?? top) < top ? "L" : "M"}${x(point)},${y(point.capacity)}`
      : ""
  );
  const ceiling = points.map(({date, clusters, capacity}) => ({date, clusters: Math.max(clusters, capacity)}));
  const gridLines = ticks(bottom, top, 4).filter(Number.isInteger);
  const text = (left: number, middle: number, content: string) =>
    mark("text", {x: left, y: middle, dy: "0.32em"}, content);
  const path = (name: string, d: string) => mark("path", {class: name, d});

  return mark(
    "svg",
    {class: "capacity-chart", width, height: HEIGHT_PX, viewBox: `0 0 ${width} ${HEIGHT_PX}`},
    path("grid-lines", gridLines.map((clusters) => `M${left},${y(clusters)}H${right}`).join("")),
    mark("text", {x: 3, y: 12}, "Clusters"),
    mark(
      "g",
      {"text-anchor": "end"},
      gridLines.map((clusters) => text(left - 9, y(clusters), formatNumber(clusters)))
    ),
    mark(
      "g",
      {"text-anchor": "middle"},
      listTickDates(origin.date, last.date, right - left).map((date) =>
        text(x({date}), floor + 23, formatShortMonth(date))
      )
    ),
    path("room", `M${trace([...ceiling, ...points.toReversed()])}Z`),
    path("compared", baseline.length ? `M${trace(baseline)}` : ""),
    path("capacity", capacityLine.join("")),
    path("fleet", `M${trace([origin, ...points])}`),
    mark(
      "g",
      {class: "shortages"},
      shortages.map((shortage) => mark("circle", {cx: x(shortage), cy: y(shortage.clusters), r: 3.5}))
    ),
    mark(
      "g",
      {class: "labels"},
      labeledLevels.map(({date, capacity}) =>
        text(
          x({date}) + 4,
          y(Math.min(top, capacity ?? top)) - 8,
          capacity === null ? "No capacity limit" : `${formatNumber(capacity)}${capacity > top ? " ↑" : ""}`
        )
      ),
      mark("g", {fill: "var(--accent)"}, text(right + 5, y(last.clusters), formatNumber(last.clusters)))
    ),
    path("lead-times", orders.map((order) => `M${x(order)},${lane}H${x({date: order.neededBy})}`).join(""))
  );
}

const round = (pixels: number): number => Math.round(10 * pixels) / 10;

/** Creates an SVG element. Like `el()`, it is several times faster than a template. */
function mark(
  tag: string,
  attributes: Readonly<Record<string, string | number>>,
  ...children: readonly ElementChild[]
): Element {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  appendChildren(element, children);
  return element;
}

/** Lists the first days of evenly spaced months between two ISO dates, as many as fit in a width. */
function listTickDates(from: string, to: string, width: number): string[] {
  const countMonths = (date: string) => 12 * Number(date.slice(0, 4)) + Number(date.slice(5, 7)) - 1;
  const [first, last] = [countMonths(from), countMonths(to)];
  const step = TICK_MONTHS.find((months) => (months * width) / (last - first) >= TICK_WIDTH_PX) ?? last - first;
  return range(step * Math.ceil(first / step), last + 1, step)
    .map((month) => new Date(Date.UTC(Math.floor(month / 12), month % 12)).toISOString().slice(0, 10))
    .filter((date) => date >= from);
}

const isStep = (before: number | null, after: number | null): boolean =>
  before === null || after === null ? before !== after : Math.abs(after - before) > MIN_STEP * before;

/**
 * Groups items that lie close together on the time axis: within `pixels` of their group's first item. The items must be
 * in chronological order.
 */
function clusterByDistance<Item>(items: readonly Item[], toPixel: (item: Item) => number, pixels: number): Item[][] {
  const groups: Item[][] = [];
  for (const item of items) {
    const [first] = groups.at(-1) ?? [];
    if (first && toPixel(item) - toPixel(first) < pixels) groups.at(-1)?.push(item);
    else groups.push([item]);
  }
  return groups;
}
