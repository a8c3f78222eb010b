// Converts between fleets, cells and pixels for the map at one width.

import * as Plot from "@observablehq/plot";
import type {ScaleMapFleetSize} from "../../lib/analyses/sweep/fleet-summary.js";
import type {ScaleMapAxes} from "../../lib/analyses/sweep/map-axes.js";
import type {ScaleMapCellPosition} from "../../lib/analyses/sweep/map-grid.js";

/** A position on a scale map, in pixels from its top left corner. */
export interface PixelPoint {
  readonly x: number;
  readonly y: number;
}

/** A rectangle on a scale map, with its edges in pixels from the map's top left corner. */
export interface PixelBox {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** The pixel dimensions and axis scales of a scale map, as rendered at a given width. */
export interface ScaleMapGeometry {
  readonly axes: ScaleMapAxes;
  readonly width: number;
  readonly height: number;
  /** The plot area inside the axes, in pixels. */
  readonly bounds: PixelBox;
  readonly x: Plot.Scale;
  readonly y: Plot.Scale;
}

const margins = {left: 50, top: 28, right: 18, bottom: 44};
const MIN_HEIGHT = 400;
const MAX_HEIGHT = 560;
const HEIGHT_PER_WIDTH = 0.68;

export function computeScaleMapGeometry(axes: ScaleMapAxes, width: number): ScaleMapGeometry {
  const height = Math.round(Math.max(MIN_HEIGHT, Math.min(MAX_HEIGHT, HEIGHT_PER_WIDTH * width)));
  const bounds = {left: margins.left, top: margins.top, right: width - margins.right, bottom: height - margins.bottom};

  const getDomain = (stops: readonly number[]) => [stops[0], stops.at(-1)];
  const x = Plot.scale({x: {type: "log", domain: getDomain(axes.clusters), range: [bounds.left, bounds.right]}});
  const y = Plot.scale({y: {type: "log", domain: getDomain(axes.machines), range: [bounds.bottom, bounds.top]}});
  return {axes, width, height, bounds, x, y};
}

export function convertFleetSizeToPixel({x, y}: ScaleMapGeometry, {clusters, machines}: ScaleMapFleetSize): PixelPoint {
  return {x: x.apply(clusters), y: y.apply(machines)};
}

/** Converts a pixel position on the map to cluster and machine counts, without rounding them. */
export function convertPixelToFleetSize({x, y}: ScaleMapGeometry, point: PixelPoint): ScaleMapFleetSize {
  return {clusters: x.invert?.(point.x), machines: y.invert?.(point.y)};
}

export function getCellPixelBox({axes, x, y}: ScaleMapGeometry, {column, row}: ScaleMapCellPosition): PixelBox {
  return {
    left: x.apply(axes.clusters[column - 1]),
    top: y.apply(axes.machines[row]),
    right: x.apply(axes.clusters[column]),
    bottom: y.apply(axes.machines[row - 1])
  };
}

export function createCenteredBox({x, y}: PixelPoint, width: number, height: number): PixelBox {
  return {left: x - width / 2, top: y - height / 2, right: x + width / 2, bottom: y + height / 2};
}

export function doBoxesOverlap(a: PixelBox, b: PixelBox): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

export function boxContainsPoint({left, top, right, bottom}: PixelBox, {x, y}: PixelPoint): boolean {
  const tolerance = 0.01;
  return x >= left - tolerance && x <= right + tolerance && y >= top - tolerance && y <= bottom + tolerance;
}
