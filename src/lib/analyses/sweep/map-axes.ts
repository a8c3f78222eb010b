// Chooses the grid lines of the scale map and its close-up. They are round numbers, because most limits are too.

import {extent, range, tickStep} from "d3-array";
import {scenarioFields} from "../../inputs/scenario/fields.js";
import type {ScaleMapFleetSize} from "./fleet-summary.js";

/** The cluster counts and machine counts at the scale map's grid lines, in ascending order. */
export interface ScaleMapAxes {
  readonly clusters: readonly number[];
  readonly machines: readonly number[];
}

type Dimension = keyof ScaleMapAxes;

/**
 * The grid lines from 10 to 99 on each logarithmic axis. The pattern repeats for every power of ten. The machine axis
 * has more lines, because the machine count usually determines the sizing.
 */
const logSteps: Readonly<Record<Dimension, readonly number[]>> = {
  clusters: [10, 15, 20, 30, 40, 50, 70],
  machines: [10, 12, 15, 20, 25, 30, 40, 50, 60, 70, 80, 90]
};

/** The default range of each axis, which covers all five scale tiers of the NKP scaling guide. */
const defaultRange: Readonly<Record<Dimension, {readonly from: number; readonly to: number}>> = {
  clusters: {from: 5, to: 10_000},
  machines: {from: 100, to: 250_000}
};

const ZOOM_CELLS = 16;
/** The margin around the forecast fleet sizes in the zoomed-in map, as a fraction of the largest size. */
const ZOOM_MARGIN = 0.15;
/** The smallest margin around the forecast fleet sizes in the zoomed-in map, in clusters or machines. */
const MIN_ZOOM_MARGIN = 3;

/** Returns the logarithmic axes of the full scale map. They cover a default range, extended to include all `fleets`. */
export function computeFullMapAxes(fleets: readonly ScaleMapFleetSize[]): ScaleMapAxes {
  const computeStops = (dimension: Dimension): number[] => {
    const {max} = scenarioFields[dimension];
    const [smallest = 1, largest = 1] = extent(fleets, (fleet) => fleet[dimension]);
    const {from, to} = defaultRange[dimension];
    const all = range(String(max).length)
      .flatMap((power) => logSteps[dimension].map((tenths) => (tenths * 10 ** power) / 10))
      .filter((stop) => Number.isInteger(stop) && stop <= max);

    const first = smallest > from ? from : 10 ** Math.max(0, Math.ceil(Math.log10(smallest)) - 1);
    const last = all.find((stop) => stop >= Math.max(to, largest)) ?? max;
    return all.filter((stop) => stop >= first && stop <= last);
  };
  return {clusters: computeStops("clusters"), machines: computeStops("machines")};
}

/**
 * Returns the linear axes of the scale map when zoomed in on a fleet's forecast sizes (`path`). They also cover the
 * `baseline` fleet that the user compares with, if it is within a factor of two of today's size.
 */
export function computeZoomedMapAxes(path: readonly ScaleMapFleetSize[], baseline: ScaleMapFleetSize): ScaleMapAxes {
  const [today = baseline] = path;
  const isNearby = (dimension: Dimension) => Math.abs(Math.log2(baseline[dimension] / today[dimension])) <= 1;
  const fleets = isNearby("clusters") && isNearby("machines") ? [...path, baseline] : path;

  const computeStops = (dimension: Dimension): number[] => {
    const [smallest = 1, largest = 1] = extent(fleets, (fleet) => fleet[dimension]);
    const margin = Math.max(MIN_ZOOM_MARGIN, ZOOM_MARGIN * largest);
    const from = Math.max(0, smallest - margin);
    const to = Math.min(scenarioFields[dimension].max, largest + margin);
    const step = Math.max(1, tickStep(from, to, ZOOM_CELLS));
    return range(Math.floor(from / step), Math.ceil(to / step) + 1).map((index) => index * step);
  };
  return {clusters: computeStops("clusters"), machines: computeStops("machines")};
}
