// Charts the fleet's forecast against its capacity, and lists the actions that are numbered on the chart's time axis.

import * as Plot from "@observablehq/plot";
import {max, min} from "d3-array";
import {type ActionPlanStep, formatActionDeadline} from "../lib/analyses/growth/actions.js";
import type {OverviewPageGrowthForecast} from "../lib/analyses/queries/overview.js";
import {type Currency, convertDollarAmountsInText} from "../lib/common/text/currency.js";
import {formatCount, formatNumber, splitSentences} from "../lib/common/text/format.js";
import {toSentenceCase} from "../lib/common/text/sentence-case.js";
import {formatForecastDate, formatShortMonth} from "../lib/model/base/forecast-dates.js";
import {renderChart} from "./chart.js";
import {el} from "./dom.js";
import {getSiteRootUrl} from "./site-root.js";
import {getTodayIsoDate} from "./state/today.js";
import {collapseWithShowAllButton} from "./table.js";

/** The fleet size and capacity by month, with the shortages and required actions to mark on the chart. */
export type CapacityChartForecastData = Pick<OverviewPageGrowthForecast, "enough" | "months" | "shortages" | "actions">;

type Month = OverviewPageGrowthForecast["months"][number];

/** How many growth actions, such as server orders, are marked on the chart and listed above "Show all". */
const FIRST_ACTIONS = 5;
/**
 * The highest capacity that the chart plots, as a multiple of the fleet size. A higher capacity appears only as a
 * label, because plotting it would flatten the fleet size line.
 */
const MAX_CAPACITY_RATIO = 4;
/** A smaller change of capacity gets no label, because it only follows the fleet's mix. */
const MIN_STEP = 0.02;
const margins = {marginLeft: 46, marginRight: 46, marginTop: 26, marginBottom: 48};
const MARKER_WIDTH_PX = 27;
const LABEL_WIDTH_PX = 44;

const parseUtcDate = (date: string) => new Date(`${date}T00:00:00Z`);

/**
 * Charts the forecast cluster count against capacity. The baseline's forecast appears as a dashed line if it differs.
 * An approved forecast always appears, from its own start.
 */
export function renderCapacityChart(
  forecast: CapacityChartForecastData,
  baseline?: Pick<OverviewPageGrowthForecast, "months"> & {readonly isApproved?: boolean}
): HTMLElement {
  const {enough, months, shortages} = forecast;
  const first = months[0];
  const last = months.at(-1);
  if (!first || !last) return el("div", {hidden: ""});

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

  const figure = renderChart(
    "Capacity vs. forecast",
    (width) => buildPlotOptions(forecast, before, width),
    description.join(" ")
  );
  const legendEntry = (name: string, className: string) => el("span", "", el("i", className), name);
  const hasLeadTime = forecast.actions.some(({date, neededBy}) => neededBy > date && neededBy > first.date);
  figure.append(
    el(
      "p",
      "legend",
      legendEntry("Capacity", "line capacity"),
      legendEntry("Forecast", "line"),
      before.length > 0 && legendEntry(baseline?.isApproved ? "Approved forecast" : "Baseline forecast", "line dashed"),
      hasLeadTime && legendEntry("Lead time", "lead-time")
    )
  );
  return figure;
}

function buildPlotOptions(
  forecast: CapacityChartForecastData,
  baseline: readonly Month[],
  width: number
): Plot.PlotOptions {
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
    const previous = index ? (months[index - 1] as Month).capacity : enough;
    const stepsUp = previous !== null && (capacity === null || capacity > previous);
    const before = stepsUp ? previous : capacity;
    return [before, capacity].map((level) => ({date, clusters, capacity: Math.min(top, level ?? top)}));
  });

  const origin = baseline[0] && baseline[0].date < first.date ? baseline[0] : first;
  const x = ({date}: {readonly date: string}) => parseUtcDate(date < origin.date ? origin.date : date);
  const span = width - margins.marginLeft - margins.marginRight;
  const toPixel = (item: {readonly date: string}) => (span * (+x(item) - +x(origin))) / (+x(last) - +x(origin) || 1);
  const levels = months.filter(({capacity}, index) => !index || isStep(months[index - 1]?.capacity ?? null, capacity));
  const labeledLevels = clusterByDistance(levels, toPixel, LABEL_WIDTH_PX).flatMap(([level]) => level ?? []);

  const numberedActions = actions.slice(0, actions.length > FIRST_ACTIONS + 2 ? FIRST_ACTIONS : undefined);
  const markers = clusterByDistance(numberedActions, toPixel, MARKER_WIDTH_PX).map((group) => {
    const ends = new Set(
      [group[0], group.at(-1)].map((action) => numberedActions.indexOf(action as ActionPlanStep) + 1)
    );
    return {date: group[0]?.date ?? "", text: [...ends].join("–")};
  });
  const lane = {y: bottom, dy: 14};
  const label = {x, textAnchor: "start", fontWeight: 600, stroke: "var(--bg)", fill: "currentColor"} as const;

  return {
    width,
    height: 250,
    ...margins,
    x: {
      type: "utc",
      domain: [x(origin), x(last)],
      label: null,
      ticks: width / 160,
      tickSize: 0,
      tickPadding: 32,
      tickFormat: (date: Date) => formatShortMonth(date.toISOString())
    },
    y: {
      domain: [bottom, top],
      grid: true,
      label: "Clusters",
      labelArrow: false,
      ticks: 4,
      tickSize: 0,
      tickFormat: formatNumber
    },
    r: {type: "identity"},
    marks: [
      Plot.areaY(points, {
        x,
        y1: "clusters",
        y2: ({clusters, capacity}) => Math.max(clusters, capacity),
        fill: "var(--room)"
      }),
      Plot.ruleX(shortages, {x, y1: bottom, y2: "clusters", stroke: "var(--warm)", strokeOpacity: 0.45}),
      Plot.lineY(baseline, {x, y: "clusters", stroke: "var(--edge)", strokeDasharray: "4 3"}),
      Plot.lineY(points, {x, y: ({capacity}) => (capacity < top ? capacity : undefined)}),
      Plot.lineY([origin, ...points], {x, y: "clusters", stroke: "var(--accent)", strokeWidth: 2.5}),
      Plot.dot(shortages, {x, y: "clusters", r: 3.5, stroke: "var(--warm)", fill: "var(--bg)"}),
      Plot.text(labeledLevels, {
        ...label,
        y: ({capacity}) => Math.min(top, capacity ?? top),
        dx: 4,
        dy: -8,
        text: ({capacity}) =>
          capacity === null ? "No capacity limit" : `${formatNumber(capacity)}${capacity > top ? " ↑" : ""}`
      }),
      Plot.text([last], {
        ...label,
        y: "clusters",
        dx: 5,
        fill: "var(--accent)",
        text: ({clusters}) => formatNumber(clusters)
      }),
      Plot.ruleY(numberedActions, {
        ...lane,
        x1: x,
        x2: ({neededBy}) => x({date: neededBy}),
        stroke: "var(--accent)",
        strokeOpacity: 0.35,
        strokeWidth: 5
      }),
      Plot.dot(markers, {...lane, x, r: ({text}) => (text.length > 1 ? 12 : 9), fill: "var(--accent)"}),
      Plot.text(markers, {...lane, x, text: "text", fill: "var(--bg)", fontSize: 11, fontWeight: 700})
    ]
  };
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

/** Maps each kind of action plan item, such as a purchase or a quota increase, to the page that has its details. */
const actionPages: Readonly<Record<ActionPlanStep["kind"], string>> = {
  version: "configuration.html",
  order: "orders.html#purchases",
  reserve: "orders.html#purchases",
  flags: "configuration.html",
  quota: "limits.html",
  limit: "limits.html",
  "management-clusters": "configuration.html"
};

/** Renders the action plan as a numbered list. Each item has its deadline and main reason, and links to the details. */
export function renderGrowthActionList(actions: readonly ActionPlanStep[], currency: Currency): HTMLElement {
  const items = actions.map((action) =>
    el(
      "li",
      "",
      el("b", "", `${formatActionDeadline(action, getTodayIsoDate())}: `),
      el(
        "a",
        {href: `${getSiteRootUrl()}pages/${actionPages[action.kind]}`},
        convertDollarAmountsInText(action.what, currency)
      ),
      el("small", "", convertDollarAmountsInText(summarizeReason(action), currency))
    )
  );
  return el(
    "div",
    "",
    el("ol", {class: "do", "aria-label": "Action plan"}, items),
    collapseWithShowAllButton(items, FIRST_ACTIONS)
  );
}

/** Returns the first sentence of an action's reason. An order keeps all of it, which may include a delivery date. */
function summarizeReason({kind, why}: ActionPlanStep): string {
  const text = toSentenceCase(why).replace(/\.?$/, ".");
  return kind === "order" ? text : (splitSentences(text)[0] ?? text);
}
