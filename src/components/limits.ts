import * as Plot from "@observablehq/plot";
import {range, sort} from "d3-array";
import {html} from "htl";
import type {Catalog} from "../lib/catalog/tables.js";
import {type Plan, plan} from "../lib/plan/plan.js";
import type {Limit} from "../lib/sizing/limits.js";
import {atClusters} from "../lib/sizing/management.js";
import {formatList, formatNumber, formatPercent} from "../lib/text/format.js";
import {chart, colours, nameAxis, nameRows} from "./chart.js";

export const limitTitle = ({label, of}: Pick<Limit, "label" | "of">) => (of ? `${label}: ${of}` : label);

/** Where the axis ends: one range that goes far beyond would make all bars short. */
const END = 1.2;
/** Below this width names take three lines. */
const NARROW = 600;

/** A bar for how full each limit is, and a line for the range in which that may lie; from `tight` on it is time for `then`. */
export function limitsChart(title: string, limits: readonly Limit[], tight = 1, then = ""): HTMLElement {
  const named = (limit: Limit) => `${limitTitle(limit)}, ${formatPercent(limit.utilisation)}`;
  const lines = {frameAnchor: "top", dy: -14, fill: "var(--warm)"} as const;
  const options = (width: number): Plot.PlotOptions => ({
    ...nameRows(width, limits.map(named), width < NARROW ? 42 : 26),
    marginTop: 20,
    marginRight: 16,
    x: {label: null, domain: [0, 100 * END], clamp: true, percent: true, grid: true},
    marks: [
      nameAxis(width),
      Plot.barX(limits, {
        x: "utilisation",
        y: named,
        fill: ({status}) => (status === "over" ? "var(--warm)" : "var(--accent)")
      }),
      Plot.ruleY(limits, {y: named, x1: "low", x2: "high"}),
      Plot.ruleX([tight, 1], {stroke: "var(--warm)", strokeDasharray: "4 4"}),
      Plot.text([tight], {...lines, x: Plot.identity, text: () => then, textAnchor: "end"}),
      Plot.text([1], {...lines, x: Plot.identity, text: () => "Limit", textAnchor: "start"})
    ]
  });
  const beyond = limits
    .filter(({high}) => high > END)
    .map((limit) => `${limitTitle(limit)} (up to ${formatPercent(limit.high)})`);
  const drawn = chart(title, options, `Highest utilization first: ${limits.map(named).join("; ")}.`);
  return html`<div>${drawn}${beyond.length ? html`<p class="aside">Ranges that extend past the chart: ${formatList(beyond)}.</p>` : ""}</div>`;
}

/** How the nearest limits of a plan fill up, from one cluster to three times as many as it has. */
export function fillingChart({scenario, limits}: Plan, catalog: Catalog): HTMLElement {
  const nearest = limits.slice(0, 4);
  const most = Math.max(1_000, 3 * scenario.clusters);
  const counts = new Set([scenario.clusters, ...range(11).map((step) => Math.round(most ** (step / 10)))]);
  const points = sort(counts).flatMap((clusters) => {
    const then = plan(atClusters(scenario, clusters), catalog).limits;
    const usedOf = (limit: Limit) => then.find(({id}) => id === limit.id)?.utilisation;
    return nearest.map((limit) => ({clusters, limit: limitTitle(limit), used: usedOf(limit)}));
  });
  const options = (width: number): Plot.PlotOptions => ({
    width,
    height: 280,
    x: {label: null, grid: true},
    y: {label: null, percent: true, grid: true},
    color: {legend: true, domain: nearest.map(limitTitle), range: colours},
    marks: [
      Plot.ruleY([1], {stroke: "var(--warm)", strokeDasharray: "4 4"}),
      Plot.ruleX([scenario.clusters], {stroke: "var(--soft)"}),
      Plot.lineY(points, {x: "clusters", y: "used", stroke: "limit", strokeWidth: 2})
    ]
  });
  const ends = points.slice(-nearest.length).map(({limit, used = 0}) => `${limit}, ${formatPercent(used)}`);
  const title = "Utilization of the four closest limits by cluster count (%)";
  return chart(title, options, `At ${formatNumber(most)} clusters: ${ends.join("; ")}.`);
}
