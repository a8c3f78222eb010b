// Places the names of the scale tiers and the labels of the areas on a map, clear of each other and of the growth path.

import {cross, groups, mean, range, sort} from "d3-array";
import type {ScaleMapFleetSize} from "../../lib/analyses/sweep/fleet-summary.js";
import type {ScaleMapCellPosition} from "../../lib/analyses/sweep/map-grid.js";
import {findPatch} from "../../lib/analyses/sweep/map-patches.js";
import type {ScalingGuideTierRow} from "../../lib/inputs/catalog/schemas.js";
import type {ColoredPatch} from "./calculate-map.js";
import {
  boxContainsPoint,
  convertPixelToFleetSize,
  createCenteredBox,
  doBoxesOverlap,
  getCellPixelBox,
  type PixelBox,
  type PixelPoint,
  type ScaleMapGeometry
} from "./map-frame.js";

export interface ScaleMapLabel extends ScaleMapFleetSize {
  readonly text: string;
  readonly isTier: boolean;
  /** Whether the label lies on the map's darkest color, and so needs white text. */
  readonly isOnDark: boolean;
}

// These constants estimate the size of a label, in pixels.
const CHARACTER_WIDTH = 7;
const LABEL_HEIGHT = 13;
const LABEL_PADDING = 6;
/** The horizontal position at which area labels line up on the map, from 0 (left edge) to 1 (right edge). */
const PREFERRED_POSITION = 0.3;
const DARKEST_LEVEL = 5;

const estimateLabelWidth = (text: string) => CHARACTER_WIDTH * text.length + 2 * LABEL_PADDING;

/**
 * Positions the labels of the map's colored areas and fleet size classes (`tiers`). Labels overlap neither each other
 * nor the `covered` rectangles. A label that fits nowhere is omitted.
 */
export function placeScaleMapLabels(
  frame: ScaleMapGeometry,
  patches: readonly ColoredPatch[],
  tiers: readonly ScalingGuideTierRow[],
  covered: readonly PixelBox[]
): ScaleMapLabel[] {
  const labels: ScaleMapLabel[] = [];
  const occupied = [...listTierBoundaryBoxes(frame, tiers), ...covered];

  function findPatchAt(point: PixelPoint): ColoredPatch | undefined {
    const fleet = convertPixelToFleetSize(frame, point);
    return boxContainsPoint(frame.bounds, point) && fleet.machines >= fleet.clusters
      ? findPatch(patches, fleet)
      : undefined;
  }

  /**
   * Adds a label at the unobstructed candidate position closest to `target`. Returns false if the label fits nowhere.
   */
  function place(text: string, candidates: readonly PixelPoint[], target: PixelPoint, areaLabel?: string): boolean {
    const fits = (center: PixelPoint) => {
      const box = createCenteredBox(center, estimateLabelWidth(text), LABEL_HEIGHT);
      if (occupied.some((other) => doBoxesOverlap(box, other))) return false;
      return listOutlinePoints(box).every((point) => {
        const patch = findPatchAt(point);
        return patch && (areaLabel === undefined || (patch.area.label === areaLabel && !patch.isOverLimit));
      });
    };
    const center = sort(candidates, ({x, y}) => Math.hypot(x - target.x, y - target.y)).find(fits);
    if (!center) return false;

    const isOnDark = findPatchAt(center)?.area.level === DARKEST_LEVEL;
    labels.push({...convertPixelToFleetSize(frame, center), text, isTier: areaLabel === undefined, isOnDark});
    occupied.push(createCenteredBox(center, estimateLabelWidth(text), LABEL_HEIGHT));
    return true;
  }

  // A tier's name goes as close to its upper right corner as it can. On a phone, only its initial may fit.
  const {clusters, machines} = frame.axes;
  const cells = cross(range(1, clusters.length), range(1, machines.length), (column, row) => ({column, row}));
  const anchors = cells.flatMap((cell) => listLabelAnchors(frame, cell));
  for (const [index, tier] of tiers.entries()) {
    const corner = getTierCorner(frame, tier);
    const smaller = tiers[index - 1];
    const inner = smaller && getTierCorner(frame, smaller);
    const candidates = anchors.filter(
      ({x, y}) => x < corner.x && y > corner.y && (!inner || x > inner.x || y < inner.y)
    );
    if (!place(tier.label, candidates, corner)) place(tier.label.replace(/[a-z]/g, ""), candidates, corner);
  }

  const {left, right} = frame.bounds;
  const areas = anchors.flatMap((point) => {
    const area = findPatchAt(point)?.area;
    return area ? {...point, area} : [];
  });
  for (const [label, candidates] of groups(areas, ({area}) => area.label)) {
    const target = {x: left + PREFERRED_POSITION * (right - left), y: mean(candidates, ({y}) => y) ?? 0};
    const shortLabel = candidates[0]?.area.shortLabel;
    if (!place(label, candidates, target, label) && shortLabel) place(shortLabel, candidates, target, label);
  }
  return labels;
}

/**
 * Returns the pixel position of the largest fleet in a size class, such as Medium. A class with no upper bound extends
 * to the map's edge.
 */
function getTierCorner({x, y, bounds}: ScaleMapGeometry, {clustersTo, machinesTo}: ScalingGuideTierRow): PixelPoint {
  return {
    x: clustersTo === null ? bounds.right : x.apply(clustersTo),
    y: machinesTo === null ? bounds.top : y.apply(machinesTo)
  };
}

function listTierBoundaryBoxes(frame: ScaleMapGeometry, tiers: readonly ScalingGuideTierRow[]): PixelBox[] {
  return tiers.flatMap((tier) => {
    const {x, y} = getTierCorner(frame, tier);
    return [
      {left: 0, top: y - 1, right: x, bottom: y + 1},
      {left: x - 1, top: y, right: x + 1, bottom: frame.height}
    ];
  });
}

/** Returns the pixel positions in a map cell at which a label can be centered. */
function listLabelAnchors(frame: ScaleMapGeometry, cell: ScaleMapCellPosition): PixelPoint[] {
  const {left, top, right, bottom} = getCellPixelBox(frame, cell);
  return [top, (top + bottom) / 2].map((y) => ({x: (left + right) / 2, y}));
}

/** Returns the corners of a box and the middle of its upper and lower edge. */
function listOutlinePoints({left, top, right, bottom}: PixelBox): PixelPoint[] {
  return [left, (left + right) / 2, right].flatMap((x) => [top, bottom].map((y) => ({x, y})));
}
