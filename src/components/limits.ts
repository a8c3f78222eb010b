import * as Plot from "@observablehq/plot";
import {html} from "htl";
import {formatLimitSubject} from "../lib/catalog/vocabulary.js";
import type {PlanLimit} from "../lib/sizing/base/limits.js";
import {formatList, formatPercent} from "../lib/text/format.js";
import {chart, nameAxis, nameRows} from "./chart.js";

export const limitTitle = ({label, of}: Pick<PlanLimit, "label" | "of">): string =>
  of ? `${label} (${formatLimitSubject(of)})` : label;

type LimitBar = Pick<PlanLimit, "label" | "of" | "status" | "utilisation" | "low" | "high">;

/** Where the axis ends: one range that goes far beyond would make all bars short. */
const END = 1.2;
/** Below this width names take three lines. */
const NARROW = 600;

/** A bar for how full each limit is, and a line for the range in which that may lie; from `tight` on it is time for `then`. */
export function limitsChart(title: string, limits: readonly LimitBar[], tight = 1, then = ""): HTMLElement {
  const named = (limit: LimitBar) => `${limitTitle(limit)}, ${formatPercent(limit.utilisation)}`;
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
