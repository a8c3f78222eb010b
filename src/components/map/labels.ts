// Places the labels of a map by importance, each where it crosses the fewest arcs.

import {least, max, sort, sum} from "d3-array";
import type {SceneRegion} from "../../lib/analyses/failure/scene.js";
import {formatMs} from "../../lib/analyses/regions/round-trips.js";
import {memoize} from "../../lib/common/engine/memoize.js";
import {formatNumber} from "../../lib/common/text/format.js";
import type {Circle, Point, Size} from "./frame.js";

interface Text {
  readonly text: string;
  readonly color: string;
  readonly isBold: boolean;
}

/** A rectangle in pixels, by its center. */
interface Box extends Size {
  readonly x: number;
  readonly y: number;
}

export interface Label extends Text, Box {
  /** The region that it describes. */
  readonly name: string;
}

export const FONT_PX = 13;
const LINE_PX = 14;
const WIDTH_PER_ROUND_TRIP_PX = 44;
const AREA_PER_LABEL_PX = 5_000;
const DIRECTIONS: readonly Point[] = [
  [1, 0],
  [-1, 0],
  [0, 1],
  [0, -1],
  [1, 1],
  [1, -1],
  [-1, 1],
  [-1, -1]
];

export const overlaps = (a: Box, b: Box): boolean =>
  2 * Math.abs(a.x - b.x) < a.width + b.width && 2 * Math.abs(a.y - b.y) < a.height + b.height;

/**
 * Labels the hubs and the regions that need attention, and then the others while there is room.
 *
 * @param featured the regions to label in full, such as the selected one
 */
export function placeLabels(
  circles: readonly Circle[],
  arcs: readonly (readonly Point[])[],
  {width, height}: Size,
  featured: readonly string[]
): Label[] {
  const taken: Box[] = circles.map(({x, y, outer}) => ({x, y, width: 1.8 * outer + 2, height: 1.8 * outer + 2}));
  const arcPoints = arcs.flat().map(([x, y]): Box => ({x, y, width: 4, height: 4}));
  const isInside = (box: Box) =>
    2 * Math.min(box.x, width - box.x) > box.width && 2 * Math.min(box.y, height - box.y) > box.height;
  const isRequired = ({name, role, isSlow, state}: SceneRegion) =>
    role !== "remote" || isSlow || state !== "up" || featured.includes(name);
  const labels: Label[] = [];

  function place(circle: Circle, lines: readonly Text[], obstacles = taken): boolean {
    const widths = lines.map(({text, isBold}) => measureText(text, isBold) + 6);
    const size = {width: max(widths) ?? 0, height: lines.length * LINE_PX + 1};
    const gap = circle.outer + 2;
    const free = DIRECTIONS.map(([side, level], rank) => ({
      ...size,
      x: circle.x + side * (size.width / 2 + (level ? 0 : gap)),
      y: circle.y + level * (size.height / 2 + gap),
      side,
      rank
    })).filter((box) => isInside(box) && !obstacles.some((other) => overlaps(box, other)));

    // A label that touches another region seems to name that one.
    const touchesOther = (box: Box) => {
      const padded = {...box, width: box.width + 10, height: box.height + 4};
      return circles.some((other, index) => other !== circle && overlaps(padded, taken[index] as Box));
    };
    const clear = free.filter((box) => !touchesOther(box));
    const box = least(
      clear.length || !isRequired(circle.region) ? clear : free,
      (each) => each.rank / 8 + sum(arcPoints, (point) => Number(overlaps(each, point)))
    );
    if (!box) return false;

    taken.push(box);
    for (const [index, line] of lines.entries()) {
      const own = widths[index] ?? 0;
      const x = box.x - (box.side * (size.width - own)) / 2;
      const y = box.y + (index - (lines.length - 1) / 2) * LINE_PX;
      labels.push({...line, name: circle.region.name, x, y, width: own, height: LINE_PX});
    }
    return true;
  }

  const hasRoomForDetails = arcs.length <= width / WIDTH_PER_ROUND_TRIP_PX;
  const ranked = sort(
    circles,
    ({region}) => region.role === "remote",
    ({region}) => !isRequired(region),
    ({region}) => -region.clusters
  );
  for (const [rank, circle] of ranked.entries()) {
    const {region} = circle;
    if (!isRequired(region) && rank >= (width * height) / AREA_PER_LABEL_PX) break;

    const name = {text: region.name, color: "var(--ink)", isBold: region.role !== "remote"};
    const detail = (hasRoomForDetails || isRequired(region)) && describeRegion(region);
    if ((detail && place(circle, [name, detail])) || place(circle, [name]) || region.role === "remote") continue;

    // On a crowded map, a hub's name matters more than the regions that it covers.
    place(
      circle,
      [name],
      taken.filter((_, index) => circles[index]?.region.role !== "remote")
    );
  }
  return labels;
}

function describeRegion({role, state, manages, roundTripMs, isSlow}: SceneRegion): Text | undefined {
  if (state !== "up") return {text: state, color: "var(--warm)", isBold: true};
  if (role !== "remote") {
    const text = role === "standby" && !manages ? "standby" : `manages ${formatNumber(manages)}`;
    return {text, color: "var(--accent)", isBold: false};
  }
  if (roundTripMs === null) return undefined;
  return {text: formatMs(roundTripMs), color: isSlow ? "var(--warm)" : "var(--soft)", isBold: isSlow};
}

const getCanvas = memoize(() => document.createElement("canvas").getContext("2d") as CanvasRenderingContext2D);
const getFontFamily = memoize(() => getComputedStyle(document.body).fontFamily);

const measureText = memoize((text: string, isBold: boolean): number => {
  const canvas = getCanvas();
  canvas.font = `${isBold ? 700 : 400} ${FONT_PX}px ${getFontFamily()}`;
  return canvas.measureText(text).width;
});
