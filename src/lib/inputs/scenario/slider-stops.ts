// Chooses the values that a fleet slider can select.

import {minIndex, range} from "d3-array";

/** A slider's values in ascending order, and those among them that get a label. */
export interface SliderTrack {
  readonly stops: readonly number[];
  readonly ticks: readonly number[];
}

const STOPS_PER_DOUBLING = 10;
/** A stop is rounded by at most half of this share, so that neighbors stay about 7% apart. */
const ROUNDING_SHARE = 0.04;

/** Returns a logarithmic track from half of `anchor` to four times it. The anchor and its doublings are exact stops. */
export function createSliderTrack(anchor: number, upperBound: number): SliderTrack {
  const doublings = anchor < 3 ? 3 : 2; // A tiny fleet would have only a few stops.
  const limit = (value: number) => Math.min(upperBound, Math.max(1, Math.round(value)));
  const stops = range(-STOPS_PER_DOUBLING, doublings * STOPS_PER_DOUBLING + 1).map((step) => {
    const value = anchor * 2 ** (step / STOPS_PER_DOUBLING);
    return limit(step % STOPS_PER_DOUBLING ? roundToStep(value) : value);
  });

  // The label of a doubling that the upper bound cuts short would collide with the one before it.
  const last = stops.at(-1) as number;
  const ticks = range(-1, doublings)
    .map((power) => limit(anchor * 2 ** power))
    .filter((tick) => tick * 1.9 <= last);
  return {stops: [...new Set(stops)], ticks: [...new Set([...ticks, last])]};
}

function roundToStep(value: number): number {
  const largest = value * ROUNDING_SHARE;
  const decade = 10 ** Math.floor(Math.log10(largest));
  const step = decade * ([5, 2].find((factor) => factor * decade <= largest) ?? 1);
  return step * Math.round(value / step);
}

export const isOnTrack = (value: number, {stops}: SliderTrack): boolean =>
  value >= (stops[0] as number) && value <= (stops.at(-1) as number);

export const findNearestStop = (value: number, stops: readonly number[]): number =>
  minIndex(stops, (stop) => Math.abs(Math.log(stop / value)));

/** Returns the stops with `value` in place of the nearest one, so that a drag can return to it. `kept` stays a stop. */
export function includeStop(stops: readonly number[], value: number, kept: number): readonly number[] {
  if (stops.includes(value)) return stops;

  const nearest = findNearestStop(value, stops);
  const index = stops[nearest] === kept ? nearest + Math.sign(value - kept) : nearest;
  return index in stops ? stops.with(index, value) : stops;
}
