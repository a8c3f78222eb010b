/** Places the names of the scale tiers and the labels of the areas on a map, clear of each other and of the growth path. */

import {groups, mean, sort} from "d3-array";
import type {GuideTierRow} from "../../lib/catalog/schemas.js";
import type {FleetPoint} from "../../lib/sweep/fleet-summary.js";
import {findMapCell} from "../../lib/sweep/map-grid.js";
import type {AreaCell} from "./calculate-maps.js";
import {
  type Box,
  boxAround,
  boxOfCell,
  contains,
  fleetAtPoint,
  type MapFrame,
  overlaps,
  type Point
} from "./map-frame.js";

export interface MapLabel extends FleetPoint {
  readonly text: string;
  readonly isTier: boolean;
  /** Whether the label lies on the darkest color of the scale. */
  readonly isOnDark: boolean;
}

/** The estimated size of a label, in pixels. */
const CHARACTER_WIDTH = 6.4;
const LABEL_HEIGHT = 13;
const LABEL_PADDING = 6;
/** Area labels line up at this share of the map's width if they can. */
const PREFERRED_POSITION = {whole: 0.48, "close-up": 0.8};
const DARKEST_LEVEL = 5;

const widthOf = (text: string) => CHARACTER_WIDTH * text.length + 2 * LABEL_PADDING;

/** @param covered the parts of the map that labels must avoid */
export function placeLabels(
  frame: MapFrame,
  cells: readonly AreaCell[],
  tiers: readonly GuideTierRow[],
  covered: readonly Box[]
): MapLabel[] {
  const labels: MapLabel[] = [];
  const taken = [...tierBoundaries(frame, tiers), ...covered];
  const byPosition = new Map(cells.map((cell) => [`${cell.column}/${cell.row}`, cell]));

  function cellAt(point: Point): AreaCell | undefined {
    const fleet = fleetAtPoint(frame, point);
    const position = fleet.machines >= fleet.clusters ? findMapCell(frame.axes, fleet) : undefined;
    return position && byPosition.get(`${position.column}/${position.row}`);
  }

  /** Adds a label at the free candidate that is closest to a target. Returns false if there is none. */
  function place(text: string, candidates: readonly Point[], target: Point, owner?: string): boolean {
    const fits = (center: Point) => {
      const box = boxAround(center, widthOf(text), LABEL_HEIGHT);
      const isInside = outlineOf(box).every((point) => {
        const cell = contains(frame.bounds, point) ? cellAt(point) : undefined;
        return cell && (owner === undefined || (cell.area.label === owner && !cell.isOverLimit));
      });
      return isInside && !taken.some((other) => overlaps(box, other));
    };
    const center = sort(candidates, ({x, y}) => Math.hypot(x - target.x, y - target.y)).find(fits);
    if (!center) return false;

    const isOnDark = cellAt(center)?.area.level === DARKEST_LEVEL;
    labels.push({...fleetAtPoint(frame, center), text, isTier: owner === undefined, isOnDark});
    taken.push(boxAround(center, widthOf(text), LABEL_HEIGHT));
    return true;
  }

  // A tier's name goes as close to its upper right corner as it can. On a phone, only its initial may fit.
  const anchors = cells.flatMap((cell) => anchorsOf(frame, cell));
  for (const [index, tier] of tiers.entries()) {
    const corner = cornerOf(frame, tier);
    const smaller = tiers[index - 1];
    const inner = smaller && cornerOf(frame, smaller);
    const candidates = anchors.filter(
      ({x, y}) => x < corner.x && y > corner.y && (!inner || x > inner.x || y < inner.y)
    );
    if (!place(tier.label, candidates, corner)) place(tier.label.charAt(0), candidates, corner);
  }

  const {left, right} = frame.bounds;
  for (const [label, own] of groups(cells, ({area}) => area.label)) {
    const candidates = own.flatMap((cell) => anchorsOf(frame, cell));
    const target = {x: left + PREFERRED_POSITION[frame.kind] * (right - left), y: mean(candidates, ({y}) => y) ?? 0};
    const shortLabel = own[0]?.area.shortLabel;
    if (!place(label, candidates, target, label) && shortLabel) place(shortLabel, candidates, target, label);
  }
  return labels;
}

/** Returns the upper right corner of a tier in pixels. The largest tier ends where the map ends. */
function cornerOf({x, y, bounds}: MapFrame, {clustersTo, machinesTo}: GuideTierRow): Point {
  return {
    x: clustersTo === null ? bounds.right : x.apply(clustersTo),
    y: machinesTo === null ? bounds.top : y.apply(machinesTo)
  };
}

function tierBoundaries(frame: MapFrame, tiers: readonly GuideTierRow[]): Box[] {
  return tiers.flatMap((tier) => {
    const {x, y} = cornerOf(frame, tier);
    return [
      {left: 0, top: y - 1, right: x, bottom: y + 1},
      {left: x - 1, top: y, right: x + 1, bottom: frame.height}
    ];
  });
}

/** Returns the points of a cell on which a label may be centered. */
function anchorsOf(frame: MapFrame, cell: AreaCell): Point[] {
  const {left, top, right, bottom} = boxOfCell(frame, cell);
  return [top, (top + bottom) / 2].map((y) => ({x: (left + right) / 2, y}));
}

/** Returns the corners of a box and the middle of its upper and lower edge. */
function outlineOf({left, top, right, bottom}: Box): Point[] {
  return [left, (left + right) / 2, right].flatMap((x) => [top, bottom].map((y) => ({x, y})));
}
