// Shows what a slower disk does to etcd, with the plan's write rate and targets marked on the measurements.

import * as Plot from "@observablehq/plot";
import {getEtcdNeeds} from "../../lib/analyses/bom/disk-verdict.js";
import {
  buildSlowDiskCurve,
  type EtcdNeeds,
  interpolateSlowDisk,
  type SlowDiskCurve,
  type SlowDiskPoint
} from "../../lib/analyses/bom/slow-disk.js";
import {formatCount, formatNumber} from "../../lib/common/text/format.js";
import type {EtcdDiskLatencyRow} from "../../lib/inputs/catalog/etcd-disk-schema.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {renderChart} from "../chart.js";
import {dimElementWhenStale, el} from "../dom.js";

/** The measurements vary between runs, so a third digit would be noise. */
const formatMeasured = (value: number) => formatNumber(Number(value.toPrecision(2)));

/** @param latencyMs the user's disk, or `null` to describe a disk that just meets the target */
export function renderSlowDiskResults(
  plan: Plan,
  rows: readonly EtcdDiskLatencyRow[],
  latencyMs: number | null
): HTMLElement {
  const needs = getEtcdNeeds(plan);
  const curve = buildSlowDiskCurve(rows, needs.writesPerSecond);
  const shownMs = latencyMs ?? needs.fsyncP99Ms;
  const point = interpolateSlowDisk(curve, shownMs);
  const summary = el("p", "", el("b", "", `At ${formatNumber(shownMs)} ms: `), describeEffect(point, curve, needs));

  const tested = curve.testedWritesPerSecond;
  const latencyTitle = `etcd write latency ${tested ? `at ${formatNumber(tested)} writes/s` : "under full load"} (p99, ms)`;
  const charts = [
    {title: latencyTitle, y: "writeP99Ms", threshold: needs.apiP99Ms, label: "API latency target"},
    {
      title: "Highest sustained write rate (writes/s)",
      y: "maxWritesPerSecond",
      threshold: needs.writesPerSecond,
      label: "Plan's peak"
    }
  ] as const;
  const figures = charts.map((chart) => renderCurve(chart, curve, point, needs));
  return dimElementWhenStale(el("div", "", summary, el("div", "pair", figures), renderMethod(rows)));
}

function describeEffect(point: SlowDiskPoint | undefined, {points}: SlowDiskCurve, needs: EtcdNeeds): string {
  if (!point) return `The slowest disk tested had ${formatNumber(points.at(-1)?.latencyMs ?? 0)} ms.`;
  const {writeP99Ms, maxWritesPerSecond, leaderChanges, failedWrites} = point;
  return [
    `Writes take ${formatMeasured(writeP99Ms)} ms (p99), and etcd sustains at least ${formatMeasured(maxWritesPerSecond)} writes/s.`,
    `The plan peaks at ${formatMeasured(needs.writesPerSecond)} writes/s.`,
    failedWrites > 0 && "Some writes time out.",
    leaderChanges
      ? `The test had ${formatCount(leaderChanges, "leader changes")}.`
      : "The test caused no leader changes."
  ]
    .filter(Boolean)
    .join(" ");
}

interface CurveChart {
  readonly title: string;
  readonly y: "writeP99Ms" | "maxWritesPerSecond";
  readonly threshold: number;
  readonly label: string;
}

function renderCurve(
  {title, y, threshold, label}: CurveChart,
  {points}: SlowDiskCurve,
  selected: SlowDiskPoint | undefined,
  {fsyncP99Ms}: EtcdNeeds
): HTMLElement {
  const x = "latencyMs";
  const description = points.map((point) => `${formatNumber(point[x])} ms: ${formatMeasured(point[y])}`).join("; ");
  const marker = {stroke: "var(--warm)", strokeDasharray: "4 3"};
  const caption = {fill: "var(--warm)", stroke: "var(--bg)", textAnchor: "start", dx: 5} as const;
  const formatPowerOfTen = (value: number) => (Number.isInteger(Math.log10(value)) ? formatNumber(value) : "");

  return renderChart(
    title,
    (width) => ({
      width,
      height: 260,
      marginLeft: 48,
      marginBottom: 40,
      x: {type: "log", label: "fsync latency (ms)", labelArrow: "none", tickFormat: formatPowerOfTen},
      y: {type: "log", label: null, nice: true, tickFormat: formatPowerOfTen, tickSize: 0},
      marks: [
        Plot.ruleX([fsyncP99Ms], marker),
        Plot.ruleY([threshold], marker),
        Plot.text([`fsync target: ${formatNumber(fsyncP99Ms)} ms`], {...caption, x: fsyncP99Ms, frameAnchor: "top"}),
        Plot.text([`${label}: ${formatMeasured(threshold)}`], {...caption, y: threshold, frameAnchor: "left", dy: -8}),
        Plot.line(points, {x, y, stroke: "var(--accent)", marker: "dot"}),
        Plot.dot(selected ? [selected] : [], {x, y, r: 6, stroke: "var(--ink)", strokeWidth: 2})
      ]
    }),
    description
  );
}

function renderMethod([first]: readonly EtcdDiskLatencyRow[]): HTMLElement {
  return el(
    "p",
    "footnote",
    `Measured with three etcd ${first?.version.split(" ")[0]} members on one two-core machine, with every flush delayed equally. `,
    "Below 10 ms, CPU limited the write rate. The test does not cover sporadic stalls, IOPS caps, network delay or a large database."
  );
}
