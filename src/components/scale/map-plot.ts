// Describes the Plot of one map: its colored cells, the scale tiers, labels and axes.

import * as Plot from "@observablehq/plot";
import {sort} from "d3-array";
import {svg} from "htl";
import {formatNumber} from "../../lib/common/text/format.js";
import type {ScalingGuideTierRow} from "../../lib/inputs/catalog/schemas.js";
import type {ScaleMapCell} from "./calculate-maps.js";
import type {ScaleMapPalette} from "./legend.js";
import {convertFleetSizeToPixel, type PixelBox, type ScaleMapGeometry} from "./map-frame.js";
import {placeScaleMapLabels} from "./map-labels.js";

export interface ScaleMapPlotContent {
  readonly cells: readonly ScaleMapCell[];
  readonly palette: ScaleMapPalette;
  readonly tiers: readonly ScalingGuideTierRow[];
  /** The rectangles that labels must avoid, because the overlay (the fleet marker and its growth line) covers them. */
  readonly covered: readonly PixelBox[];
}

/** The CSS class of the Plot marks that are dimmed while the map is being recalculated. */
const className = "calculated";

/**
 * Builds the Plot options for one scale map. The `overlay` is drawn on top, and can change without a redraw of the map.
 */
export function buildMapPlotOptions(
  frame: ScaleMapGeometry,
  content: ScaleMapPlotContent,
  overlay: SVGElement
): Plot.PlotOptions {
  const {kind, axes, width, height, bounds} = frame;
  const {cells, palette, tiers, covered} = content;
  const labels = placeScaleMapLabels(frame, cells, tiers, covered);
  const areaLabels = labels.filter(({isTier}) => !isTier);
  const tierLabels = labels.filter(({isTier}) => isTier);
  const overLimit = cells.filter(({isOverLimit}) => isOverLimit);

  const edges = {
    x1: ({column}: ScaleMapCell) => axes.clusters[column - 1],
    x2: ({column}: ScaleMapCell) => axes.clusters[column],
    y1: ({row}: ScaleMapCell) => axes.machines[row - 1],
    y2: ({row}: ScaleMapCell) => axes.machines[row]
  };
  const run = {
    ...edges,
    x1: ({firstColumn}: CellRun) => axes.clusters[firstColumn - 1],
    className,
    shapeRendering: "crispEdges"
  };
  const divider = {className, stroke: "var(--bg)", strokeOpacity: 0.55};
  const text = {
    x: "clusters",
    y: "machines",
    text: "text",
    fill: ({isOnDark}: {readonly isOnDark: boolean}) => (isOnDark ? "white" : "currentColor")
  };
  const hatchId = `over-limit-${kind}`;
  const scaleNote = kind === "whole" ? " (log scale)" : "";

  return {
    width,
    height,
    marginLeft: bounds.left,
    marginTop: bounds.top,
    marginRight: width - bounds.right,
    marginBottom: height - bounds.bottom,
    x: {...frame.x},
    y: {...frame.y},
    color: {type: "identity"},
    marks: [
      Plot.axisX({label: `Workload clusters${scaleNote}`, ticks: clusterTicks(frame), text: formatNumber}),
      Plot.axisY({label: `Machines${scaleNote}`, ticks: machineTicks(frame), text: formatThousands}),
      () => hatchPattern(hatchId),
      Plot.rect(joinCellsIntoRuns(cells), {...run, fill: ({area}: ScaleMapCell) => palette.get(area.legend)}),
      Plot.rect(joinCellsIntoRuns(overLimit), {...run, fill: `url(#${hatchId})`}),
      Plot.ruleY(findDividerCells(cells, 0, 1), {...divider, x1: edges.x1, x2: edges.x2, y: edges.y2}),
      Plot.ruleX(findDividerCells(cells, 1, 0), {...divider, y1: edges.y1, y2: edges.y2, x: edges.x2}),
      tiers.map((tier) => Plot.line(tierBoundary(tier, frame), {strokeWidth: 1, strokeDasharray: "4 3", clip: true})),
      () => invalidCorner(frame),
      Plot.frame({anchor: "left", stroke: "var(--edge)"}),
      Plot.frame({anchor: "bottom", stroke: "var(--edge)"}),
      Plot.text(areaLabels, {...text, className}),
      Plot.text(tierLabels, {...text, fontSize: 13, fontWeight: 700}),
      () => overlay
    ]
  };
}

/** A horizontal strip of map cells that share a color, from `firstColumn` through `column`. */
interface CellRun extends ScaleMapCell {
  readonly firstColumn: number;
}

/** Merges adjacent map cells of the same color in each row, so that the browser has far fewer rectangles to paint. */
function joinCellsIntoRuns(cells: readonly ScaleMapCell[]): CellRun[] {
  const runs: CellRun[] = [];
  for (const cell of sort(cells, (a, b) => a.row - b.row || a.column - b.column)) {
    const last = runs.at(-1);
    if (last?.row === cell.row && last.column === cell.column - 1 && last.area.legend === cell.area.legend)
      runs[runs.length - 1] = {...last, column: cell.column};
    else runs.push({...cell, firstColumn: cell.column});
  }
  return runs;
}

function formatThousands(value: number): string {
  if (value >= 1e6) return `${formatNumber(value / 1e6)}M`;
  return value >= 1e3 ? `${formatNumber(value / 1e3)}k` : formatNumber(value);
}

const NARROW_WIDTH = 600;
const PIXELS_PER_LINEAR_TICK = {x: 90, y: 50};

/** Selects axis ticks by their significant digits. For example, ["2"] keeps 2, 20 and 200, but not 25. */
function filterStopsByDigits(stops: readonly number[], digits: readonly string[]): number[] {
  return stops.filter((stop) => digits.includes(String(stop).replace(/0+$/, "")));
}

function clusterTicks({kind, axes, width}: ScaleMapGeometry): number[] | number {
  if (kind === "close-up") return Math.min(width / PIXELS_PER_LINEAR_TICK.x, axes.clusters.length - 1);
  return filterStopsByDigits(axes.clusters, width < NARROW_WIDTH ? ["1"] : ["1", "2", "5"]);
}

function machineTicks({kind, axes, height}: ScaleMapGeometry): number[] | number {
  if (kind === "close-up") return Math.min(height / PIXELS_PER_LINEAR_TICK.y, axes.machines.length - 1);
  return filterStopsByDigits(axes.machines, ["1", "25", "5"]);
}

/**
 * Finds the map cells that need a border because the adjacent cell has the same color but a different label. Pass the
 * offsets (1, 0) to check the next column, or (0, 1) to check the next row.
 */
function findDividerCells(cells: readonly ScaleMapCell[], columns: number, rows: number): ScaleMapCell[] {
  const areas = new Map(cells.map(({column, row, area}) => [`${column}/${row}`, area]));
  return cells.filter(({column, row, area}) => {
    const neighbor = areas.get(`${column + columns}/${row + rows}`);
    return neighbor?.legend === area.legend && neighbor.label !== area.label;
  });
}

/**
 * Returns the top and right border of a fleet size class, such as Medium, as [clusters, machines] points. The list is
 * empty if the class is unbounded or ends before the axes start.
 *
 * The classes form nested rectangles, because a fleet moves up a class when either count exceeds its maximum.
 */
function tierBoundary({clustersTo, machinesTo}: ScalingGuideTierRow, {axes}: ScaleMapGeometry): [number, number][] {
  const [left = 1] = axes.clusters;
  const [bottom = 1] = axes.machines;
  if (clustersTo === null || machinesTo === null || clustersTo <= left || machinesTo <= bottom) return [];
  return [
    [left, machinesTo],
    [clustersTo, machinesTo],
    [clustersTo, bottom]
  ];
}

function hatchPattern(id: string): SVGElement {
  return svg`<defs><pattern id=${id} width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
    <rect width="6" height="6" fill="var(--short)" fill-opacity="0.45" /><rect width="1.2" height="6" fill="var(--warm)" />
  </pattern></defs>`;
}

/** The width in pixels that the note "Fewer machines than clusters" needs along the map's bottom edge. */
const NOTE_WIDTH = 150;

/** Covers the part of the map below the diagonal, where a fleet would have fewer machines than clusters. */
function invalidCorner(frame: ScaleMapGeometry): SVGElement | null {
  const {axes, bounds} = frame;
  const from = Math.max(axes.clusters[0] ?? 1, axes.machines[0] ?? 1);
  const to = Math.min(axes.clusters.at(-1) ?? 1, axes.machines.at(-1) ?? 1);
  if (from >= to) return null;

  const start = convertFleetSizeToPixel(frame, {clusters: from, machines: from});
  const end = convertFleetSizeToPixel(frame, {clusters: to, machines: to});
  const right = bounds.right + 1;
  const outline = `M${start.x},${bounds.bottom}V${start.y}L${end.x},${end.y}H${right}V${bounds.bottom}Z`;
  const note = svg`<g text-anchor="end" fill="var(--soft)" transform=${`translate(${bounds.right},${bounds.bottom})`}>
    <text y="-22">Fewer machines</text><text y="-8">than clusters</text>
  </g>`;
  const hasNote = frame.kind === "whole" && bounds.right - start.x > NOTE_WIDTH;
  return svg`<g><path d=${outline} fill="var(--bg)" />${hasNote ? note : null}</g>`;
}
