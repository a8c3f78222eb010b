// Draws what moves over the map: the fleet, its growth path, the baseline and the cursor. It is redrawn on every frame
// of a drag.

import {least, pairs, range, sum} from "d3-array";
import {svg} from "htl";
import type {ScaleMapFleetSize} from "../../lib/analyses/sweep/fleet-summary.js";
import {
  getFleetSizeAtGridPoint,
  getFleetSizeKey,
  type ScaleMapCellPosition
} from "../../lib/analyses/sweep/map-grid.js";
import {
  boxContainsPoint,
  convertFleetSizeToPixel,
  createCenteredBox,
  doBoxesOverlap,
  getCellPixelBox,
  type PixelBox,
  type PixelPoint,
  type ScaleMapGeometry
} from "./map-frame.js";

export interface GrowthPathOverlayData {
  /** The fleet size in each month of the growth forecast, starting with today. */
  readonly path: readonly ScaleMapFleetSize[];
  readonly baseline: ScaleMapFleetSize;
  /** The lettered milestones of the growth path. The first one is today's. */
  readonly events: readonly (ScaleMapFleetSize & {readonly letter: string})[];
  /** The fleet that needs the next management cluster, with the lines of text that say when. */
  readonly next: (ScaleMapFleetSize & {readonly when: readonly string[]}) | undefined;
}

/** A label with a line to the point that it names. */
interface Tag {
  readonly lines: readonly string[];
  readonly point: PixelPoint;
  /** The end of the line on the label. */
  readonly anchor: PixelPoint;
  readonly box: PixelBox;
}

/** A lettered circle. It is drawn beside its point if another is in the way. */
interface Marker {
  readonly letter: string;
  readonly point: PixelPoint;
  readonly center: PixelPoint;
}

interface OverlayLayout {
  readonly points: readonly PixelPoint[];
  /** The line from the end of the forecast to the next management cluster, if that comes later. */
  readonly extension: readonly PixelPoint[];
  readonly baseline: PixelPoint | undefined;
  readonly markers: readonly Marker[];
  readonly tags: readonly Tag[];
  readonly covered: readonly PixelBox[];
}

const EVENT_RADIUS = 9;
const MARKER_SIZE = 2 * EVENT_RADIUS + 2;
// These constants estimate the size of a tag, in pixels.
const CHARACTER_WIDTH = 7.3;
const LINE_HEIGHT = 14;
const TAG_PADDING = 4;
/** The distances from a point to the edge of its tag, in the order in which they are tried. */
const TAG_GAPS = [24, 48, 72];

export function drawGrowthPathOverlay(frame: ScaleMapGeometry, data: GrowthPathOverlayData): SVGElement[] {
  const {points, extension, baseline, markers, tags} = layOutOverlay(frame, data);
  const fleet = convertFleetSizeToPixel(frame, data.path[0] ?? data.baseline);
  const marks = [
    svg`<polyline points=${formatPoints(extension)} fill="none" stroke="var(--ink)" stroke-width="2" stroke-linecap="round" stroke-dasharray="0 5" />`,
    pathLine(points),
    ...tags.map(drawTag),
    baseline &&
      svg`<circle cx=${baseline.x} cy=${baseline.y} r="4.5" fill="var(--bg)" stroke="var(--ink)" stroke-width="2"><title>Baseline</title></circle>`,
    boxContainsPoint(frame.bounds, fleet) &&
      svg`<circle class="fleet-dot" cx=${fleet.x} cy=${fleet.y} r="6" stroke="var(--bg)" stroke-width="2" />`,
    ...markers.map(drawMarker)
  ];
  return marks.filter((mark) => mark instanceof SVGElement);
}

/** Returns the parts of the map that the overlay covers, so that the map's own labels can avoid them. */
export function listBoxesCoveredByOverlay(frame: ScaleMapGeometry, data: GrowthPathOverlayData): readonly PixelBox[] {
  return layOutOverlay(frame, data).covered;
}

function layOutOverlay(frame: ScaleMapGeometry, {path, baseline, events, next}: GrowthPathOverlayData): OverlayLayout {
  const locate = (fleet: ScaleMapFleetSize | undefined) => {
    const point = fleet && convertFleetSizeToPixel(frame, fleet);
    return point && boxContainsPoint(frame.bounds, point) ? point : undefined;
  };
  const [fleet = baseline] = path;
  const points = path.flatMap((month) => locate(month) ?? []);
  const [start, end, nextPoint] = [fleet, path.at(-1), next].map(locate);
  const isLater = next && path.every(({clusters}) => clusters < next.clusters);
  const extension = isLater && end && nextPoint ? [end, nextPoint] : [];
  const baselinePoint = getFleetSizeKey(baseline) === getFleetSizeKey(fleet) ? undefined : locate(baseline);

  const markers: Marker[] = [];
  for (const event of events) {
    const point = locate(event);
    if (!point) continue;

    // The path runs up and to the right, so there is room on either side of it.
    const centers = [0, -1, 1, -2, 2].map((side) => ({x: point.x + 16 * side, y: point.y + 16 * side}));
    const isClear = ({x, y}: PixelPoint) =>
      markers.every(({center}) => Math.hypot(x - center.x, y - center.y) >= 2 * EVENT_RADIUS);
    const center = centers.find((center) => isClear(center) && boxContainsPoint(frame.bounds, center));
    if (center) markers.push({letter: event.letter, point, center});
  }

  const cover = (point: PixelPoint) => createCenteredBox(point, MARKER_SIZE, MARKER_SIZE);
  const covered = [
    ...[points, extension].flatMap((line) => pairs(line, sampleSegment).flat()),
    ...markers.map(({center}) => center),
    ...[start, baselinePoint].flatMap((point) => point ?? [])
  ].map(cover);

  const tags: Tag[] = [];
  const addTag = (point: PixelPoint, lines: readonly string[]) => {
    const box = placeTag(frame, point, lines, covered);
    const anchor = {
      x: Math.max(box.left + EVENT_RADIUS, Math.min(box.right - EVENT_RADIUS, point.x)),
      y: Math.max(box.top, Math.min(box.bottom, point.y))
    };
    tags.push({lines, point, anchor, box});
    covered.push(box, ...sampleSegment(point, anchor).map(cover));
  };
  if (next && nextPoint) addTag(nextPoint, ["Next management cluster", ...next.when]);
  if (start) addTag(start, ["Your fleet"]);
  return {points, extension, baseline: baselinePoint, markers, tags, covered};
}

/** Returns points along a line, close enough for their boxes to cover it. */
function sampleSegment(a: PixelPoint, b: PixelPoint): PixelPoint[] {
  const count = Math.ceil(Math.hypot(b.x - a.x, b.y - a.y) / MARKER_SIZE);
  return range(count).map((index) => ({
    x: a.x + ((b.x - a.x) * index) / count,
    y: a.y + ((b.y - a.y) * index) / count
  }));
}

/** Returns the box inside the map that covers the least. Below and right of the point is best, then above and left. */
function placeTag(
  {bounds}: ScaleMapGeometry,
  {x, y}: PixelPoint,
  lines: readonly string[],
  covered: readonly PixelBox[]
): PixelBox {
  const width = CHARACTER_WIDTH * Math.max(...lines.map(({length}) => length)) + 3 * TAG_PADDING;
  const height = LINE_HEIGHT * lines.length + 2 * TAG_PADDING;
  const keepInside = (center: number, size: number, from: number, to: number) =>
    Math.max(from + size / 2, Math.min(to - size / 2, center));

  const boxes = TAG_GAPS.flatMap((gap) =>
    [1, -1].map((side) => {
      const center = {
        x: keepInside(x + side * (gap / 2 + width / 2), width, bounds.left, bounds.right),
        y: keepInside(y + side * (gap + height / 2), height, bounds.top, bounds.bottom)
      };
      return createCenteredBox(center, width, height);
    })
  );
  return least(boxes, (box) => sum(covered, (other) => Number(doBoxesOverlap(box, other)))) as PixelBox;
}

/** Draws the map's cursor: an outline of one map cell, with a dot at the fleet size that the map cell represents. */
export function drawMapCursor(frame: ScaleMapGeometry, cell: ScaleMapCellPosition): SVGElement {
  const {left, top, right, bottom} = getCellPixelBox(frame, cell);
  const {x, y} = convertFleetSizeToPixel(frame, getFleetSizeAtGridPoint(frame.axes, cell));
  return svg`<g stroke="var(--ink)" stroke-width="1.5">
    <rect x=${left} y=${top} width=${right - left} height=${bottom - top} fill="var(--bg)" fill-opacity="0.35" />
    <circle cx=${x} cy=${y} r="3" fill="var(--bg)" />
  </g>`;
}

const formatPoints = (points: readonly PixelPoint[]): string => points.map(({x, y}) => `${x},${y}`).join(" ");

function pathLine(points: readonly PixelPoint[]): SVGElement {
  const line = formatPoints(points);
  return svg`<g fill="none" stroke-linecap="round" stroke-linejoin="round">
    <polyline points=${line} stroke="var(--bg)" stroke-width="6" />
    <polyline points=${line} stroke="var(--ink)" stroke-width="2.5" />
  </g>`;
}

function drawTag({lines, point, anchor, box: {left, top, right, bottom}}: Tag): SVGElement {
  const texts = lines.map(
    (line, index) =>
      svg`<text x=${(left + right) / 2} y=${top + TAG_PADDING + (index + 0.5) * LINE_HEIGHT} dy="0.32em" font-weight=${index ? 400 : 700}>${line}</text>`
  );
  return svg`<g class="map-tag">
    <line x1=${point.x} y1=${point.y} x2=${anchor.x} y2=${anchor.y} stroke="var(--ink)" />
    <circle cx=${point.x} cy=${point.y} r="4" stroke="var(--bg)" />
    <rect x=${left} y=${top} width=${right - left} height=${bottom - top} rx="6" />
    <g fill="var(--bg)">${texts}</g>
  </g>`;
}

function drawMarker({letter, point, center: {x, y}}: Marker): SVGElement {
  const leader = svg`<line x1=${point.x} y1=${point.y} x2=${x} y2=${y} stroke="var(--ink)" />`;
  return svg`<g>
    ${x === point.x ? null : leader}
    <circle cx=${x} cy=${y} r=${EVENT_RADIUS} stroke="var(--bg)" stroke-width="1.5" />
    <text x=${x} y=${y} dy="0.34em" fill="var(--bg)" font-size="13" font-weight="700">${letter}</text>
  </g>`;
}
