// Chooses the range of a fleet slider.

/** The values that a slider can select: `min`, `min + step` and so on up to `max`. */
export interface SliderRange {
  readonly min: number;
  readonly max: number;
  readonly step: number;
}

const MAX_STOPS = 100;
/** The smallest maximum that a slider can have, even for a very small fleet. */
const MIN_UPPER_END = 10;

/** Returns a slider range from about half to twice a value, within the given limits. Its steps are round numbers. */
export function computeSliderRange(value: number, lowerBound: number, upperBound: number): SliderRange {
  const low = Math.max(lowerBound, value / 2);
  const high = Math.min(upperBound, Math.max(2 * value, MIN_UPPER_END));

  const smallestStep = Math.max(1, (high - low) / MAX_STOPS);
  const decade = 10 ** Math.floor(Math.log10(smallestStep));
  const step = [1, 2, 5, 10].map((factor) => factor * decade).find((candidate) => candidate >= smallestStep) ?? decade;

  const min = Math.max(step * Math.floor(low / step), step * Math.ceil(lowerBound / step));
  const max = Math.min(step * Math.ceil(high / step), step * Math.floor(upperBound / step));
  return {min: Math.min(min, max - step), max, step};
}
