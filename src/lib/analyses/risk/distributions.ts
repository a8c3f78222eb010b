// Defines the probability distributions of uncertain parameters and computes their quantiles.

import type {LowLikelyHigh} from "../../common/engine/estimates.js";

/** The uncertainty of a parameter, as a PERT distribution or as three known percentiles. */
export type ParameterDistribution = PertDistribution | PercentileDistribution;

/** A PERT distribution, defined by its lowest, most likely and highest value. */
export type PertDistribution = {readonly kind: "pert"} & LowLikelyHigh;

/** A distribution that is defined by its 10th, 50th and 90th percentiles. */
type PercentileDistribution = {readonly kind: "quantiles"} & Readonly<Record<"p10" | "p50" | "p90", number>>;

/** The ratio of high to low estimate above which a model constant is sampled on a logarithmic scale. */
const LOG_SCALE_RATIO = 10;
/** The weight that PERT gives the most likely value, relative to the lowest and highest values. */
const PERT_WEIGHT = 4;
/**
 * The number of intervals in the piecewise linear approximation of the PERT density. It is accurate to a millionth of
 * the range.
 */
const DENSITY_INTERVALS = 400;
const LOGIT_OF_P90 = Math.log(9);

/** Returns the central value of a distribution: the mode for PERT, or else the median. */
export const getModeOrMedian = (distribution: ParameterDistribution): number => getThreePointEstimate(distribution)[1];

/** Returns whether a distribution has only one possible value. */
export function isSingleValued(distribution: ParameterDistribution): boolean {
  const [from, , to] = getThreePointEstimate(distribution);
  return from === to;
}

/** Returns the three values that define a distribution, in ascending order. */
export function getThreePointEstimate(distribution: ParameterDistribution): [number, number, number] {
  return distribution.kind === "pert"
    ? [distribution.low, distribution.likely, distribution.high]
    : [distribution.p10, distribution.p50, distribution.p90];
}

/** Returns an error message if a distribution's three values are incomplete or not ascending, or else `undefined`. */
export function findThreePointEstimateError(distribution: ParameterDistribution): string | undefined {
  const names = distribution.kind === "pert" ? ["low", "likely", "high"] : ["P10", "P50", "P90"];
  const points = getThreePointEstimate(distribution);
  const missing = points.findIndex((point) => !Number.isFinite(point));
  if (missing >= 0) return `must have a number for ${names[missing]}, got ${points[missing]}`;
  const unordered = points.findIndex((point, index) => index > 0 && point < (points[index - 1] ?? point));
  if (unordered < 0) return undefined;
  return `must have ${names[unordered - 1]} no greater than ${names[unordered]}, got ${points[unordered - 1]} and ${points[unordered]}`;
}

/**
 * Returns the quantiles of a distribution at the given cumulative probabilities.
 *
 * PERT is the beta distribution with a = 1 + 4 (likely - low) / (high - low) and b = 6 - a. Three percentiles are
 * fitted with two half logistic curves that meet at the median, which pass through any three points exactly.
 * Source: Malcolm and others, Application of a Technique for Research and Development Program Evaluation, 1959.
 *
 * @param probabilities probabilities between 0 and 1, in ascending order
 */
export function computeQuantiles(distribution: ParameterDistribution, probabilities: Float64Array): Float64Array {
  if (isSingleValued(distribution)) return new Float64Array(probabilities.length).fill(getModeOrMedian(distribution));
  return distribution.kind === "pert"
    ? pertQuantiles(distribution, probabilities)
    : logisticQuantiles(distribution, probabilities);
}

/**
 * Returns the quantiles of a model constant. A range that spans orders of magnitude is sampled on a logarithmic scale,
 * so that its high estimate, often a single old measurement, does not outweigh the likely estimate.
 */
export function computeQuantilesLogScaledIfWide(
  distribution: ParameterDistribution,
  probabilities: Float64Array
): Float64Array {
  if (
    distribution.kind === "quantiles" ||
    distribution.low <= 0 ||
    distribution.high <= LOG_SCALE_RATIO * distribution.low
  )
    return computeQuantiles(distribution, probabilities);
  const {kind, low, likely, high} = distribution;
  return computeQuantiles(
    {kind, low: Math.log(low), likely: Math.log(likely), high: Math.log(high)},
    probabilities
  ).map(Math.exp);
}

/**
 * Returns the quantiles of a price, adjusted so that the likely estimate is the median. Most buyers pay the likely
 * price, so half of the simulations should fall below it even though prices can rise further than they can fall.
 */
export function computePriceQuantiles(distribution: ParameterDistribution, probabilities: Float64Array): Float64Array {
  if (distribution.kind === "quantiles" || isSingleValued(distribution))
    return computeQuantiles(distribution, probabilities);
  const below = probabilityBelowMode(distribution);
  const recentered = probabilities.map((probability) =>
    probability < 0.5 ? 2 * probability * below : below + (2 * probability - 1) * (1 - below)
  );
  return pertQuantiles(distribution, recentered);
}

function probabilityBelowMode({low, likely, high}: PertDistribution): number {
  const mode = (likely - low) / (high - low);
  const {density, cumulative} = tabulatePert(mode);
  let cell = 0;
  while (cell < DENSITY_INTERVALS - 1 && (boundaries[cell + 1] ?? 0) < mode) cell++;
  const from = density[cell] ?? 0;
  const offset = mode - (boundaries[cell] ?? 0);
  const slope = ((density[cell + 1] ?? 0) - from) / ((boundaries[cell + 1] ?? 0) - (boundaries[cell] ?? 0));
  return (cumulative[cell] ?? 0) + offset * (from + (slope * offset) / 2);
}

function logisticQuantiles({p10, p50, p90}: PercentileDistribution, probabilities: Float64Array): Float64Array {
  return probabilities.map((probability) => {
    const logit = Math.log(probability / (1 - probability)) / LOGIT_OF_P90;
    return p50 + logit * (probability < 0.5 ? p50 - p10 : p90 - p50);
  });
}

function pertQuantiles({low, likely, high}: PertDistribution, probabilities: Float64Array): Float64Array {
  const span = high - low;
  const {density, cumulative} = tabulatePert((likely - low) / span);
  const values = new Float64Array(probabilities.length);
  for (let index = 0, cell = 0; index < probabilities.length; index++) {
    const probability = probabilities[index] ?? 0;
    while (cell < DENSITY_INTERVALS - 1 && (cumulative[cell + 1] ?? 0) < probability) cell++;
    const width = (boundaries[cell + 1] ?? 0) - (boundaries[cell] ?? 0);
    const offset = solveWithinInterval(
      (probability - (cumulative[cell] ?? 0)) / width,
      density[cell] ?? 0,
      density[cell + 1] ?? 0
    );
    values[index] = low + span * Math.min(1, (boundaries[cell] ?? 0) + offset * width);
  }
  return values;
}

/**
 * The points from 0 to 1 at which the PERT density is tabulated. They are closer together near 0 and 1, where the
 * density can be steep.
 */
const boundaries = Float64Array.from(
  {length: DENSITY_INTERVALS + 1},
  (_, index) => Math.sin((Math.PI * index) / (2 * DENSITY_INTERVALS)) ** 2
);

/** Holds log(x) for each x in `boundaries`. Those points are symmetric, so reading backward gives log(1 - x). */
const logBoundaries = boundaries.map(Math.log);

/** Tabulates the PERT density x^p (1 - x)^q and its cumulative probability at each interval boundary. */
function tabulatePert(mode: number): {density: Float64Array; cumulative: Float64Array} {
  const p = PERT_WEIGHT * mode;
  const q = PERT_WEIGHT * (1 - mode);
  const density = new Float64Array(DENSITY_INTERVALS + 1);
  const cumulative = new Float64Array(DENSITY_INTERVALS + 1);

  for (let end = 0; end <= DENSITY_INTERVALS; end++)
    density[end] = Math.exp(
      logOfPower(p, logBoundaries[end] ?? 0) + logOfPower(q, logBoundaries[DENSITY_INTERVALS - end] ?? 0)
    );
  for (let cell = 0; cell < DENSITY_INTERVALS; cell++) {
    const width = (boundaries[cell + 1] ?? 0) - (boundaries[cell] ?? 0);
    cumulative[cell + 1] = (cumulative[cell] ?? 0) + (width * ((density[cell] ?? 0) + (density[cell + 1] ?? 0))) / 2;
  }

  const total = cumulative[DENSITY_INTERVALS] ?? 0;
  return {density: density.map((value) => value / total), cumulative: cumulative.map((value) => value / total)};
}

/** Returns the logarithm of x^power given log x, treating 0^0 as 1. */
function logOfPower(power: number, log: number): number {
  return power === 0 ? 0 : power * log;
}

/**
 * Inverts the cumulative probability of a linear density: returns the x in [0, 1] at which the area under the line from
 * (0, `from`) to (1, `to`) equals `probability`.
 */
function solveWithinInterval(probability: number, from: number, to: number): number {
  const slope = to - from;
  const root = Math.sqrt(Math.max(0, from * from + 2 * slope * probability));
  const denominator = from + root;
  return denominator > 0 ? Math.min(1, (2 * probability) / denominator) : 0;
}
