// Chooses the range of a fleet slider.

/** The stops of a slider: `min`, `min + step` and so on up to `max`. */
export interface SliderRange {
  readonly min: number;
  readonly max: number;
  readonly step: number;
}

const MAX_STOPS = 100;
/** Even for a very small fleet, the slider extends at least to this value. */
const MIN_UPPER_END = 10;

/** Returns a range from about half to twice a value, within bounds. Its stops are round numbers. */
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
