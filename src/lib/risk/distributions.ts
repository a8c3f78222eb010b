import type {Estimate} from "../engine/estimates.js";

/** How sure a figure is: three points of a PERT distribution, or three quantiles somebody vouches for. */
export type Distribution = PertSpread | QuantileSpread;

export type PertSpread = {readonly kind: "pert"} & Estimate;

/** Values that lie above the figure with 10, 50 and 90 per cent chance. */
type QuantileSpread = {readonly kind: "quantiles"} & Readonly<Record<"p10" | "p50" | "p90", number>>;

/** From so many times its low end on, a range spans orders of magnitude. */
const WIDE = 10;
/** PERT puts four sixths of the weight on the likeliest value. */
const PERT_WEIGHT = 4;
/** Cells in which the density counts as a straight line: quantiles are then right to a millionth of the span. */
const CELLS = 400;
const LOGIT_OF_P90 = Math.log(9);

export const middleOf = (spread: Distribution) => pointsOf(spread)[1];

export function isFixed(spread: Distribution): boolean {
  const [from, , to] = pointsOf(spread);
  return from === to;
}

export function pointsOf(spread: Distribution): [number, number, number] {
  return spread.kind === "pert" ? [spread.low, spread.likely, spread.high] : [spread.p10, spread.p50, spread.p90];
}

export function spreadProblem(spread: Distribution): string | undefined {
  const names = spread.kind === "pert" ? ["low", "likely", "high"] : ["P10", "P50", "P90"];
  const points = pointsOf(spread);
  const missing = points.findIndex((point) => !Number.isFinite(point));
  if (missing >= 0) return `must have a number for ${names[missing]}, got ${points[missing]}`;
  const at = points.findIndex((point, index) => index > 0 && point < (points[index - 1] ?? point));
  if (at < 0) return undefined;
  return `must have ${names[at - 1]} no greater than ${names[at]}, got ${points[at - 1]} and ${points[at]}`;
}

/**
 * The quantiles of a spread at shares of the probability.
 *
 * PERT is the beta distribution with a = 1 + 4 (likely - low) / (high - low) and b = 6 - a. Through three quantiles go
 * two halves of logistic curves, one below and one above the middle: they meet the three points whatever those are.
 * Source: Malcolm and others, Application of a Technique for Research and Development Program Evaluation, 1959.
 *
 * @param shares between 0 and 1, in rising order
 */
export function quantilesOf(spread: Distribution, shares: Float64Array): Float64Array {
  if (isFixed(spread)) return new Float64Array(shares.length).fill(middleOf(spread));
  return spread.kind === "pert" ? pertQuantiles(spread, shares) : logisticQuantiles(spread, shares);
}

/**
 * The quantiles of a figure that may be known to orders of magnitude only. Over such a range the logarithm has the PERT
 * distribution: else the likeliest value drowns in the high end, which often is one old measurement.
 */
export function quantilesOfFigure(spread: Distribution, shares: Float64Array): Float64Array {
  if (spread.kind === "quantiles" || spread.low <= 0 || spread.high <= WIDE * spread.low)
    return quantilesOf(spread, shares);
  const {kind, low, likely, high} = spread;
  return quantilesOf({kind, low: Math.log(low), likely: Math.log(likely), high: Math.log(high)}, shares).map(Math.exp);
}

/**
 * The quantiles of a price. A price can rise further than it can fall, and likely is what most pay: as many draws lie below
 * it as above, so that a plan at likely prices stands in the middle of its draws.
 */
export function quantilesOfPrice(spread: Distribution, shares: Float64Array): Float64Array {
  if (spread.kind === "quantiles" || isFixed(spread)) return quantilesOf(spread, shares);
  const below = shareBelowLikely(spread);
  const around = shares.map((share) => (share < 0.5 ? 2 * share * below : below + (2 * share - 1) * (1 - below)));
  return pertQuantiles(spread, around);
}

function shareBelowLikely({low, likely, high}: PertSpread): number {
  const mode = (likely - low) / (high - low);
  const {density, reached} = pertTable(mode);
  let cell = 0;
  while (cell < CELLS - 1 && at(ends, cell + 1) < mode) cell++;
  const [from, within] = [at(density, cell), mode - at(ends, cell)];
  const slope = (at(density, cell + 1) - from) / (at(ends, cell + 1) - at(ends, cell));
  return at(reached, cell) + within * (from + (slope * within) / 2);
}

function logisticQuantiles({p10, p50, p90}: QuantileSpread, shares: Float64Array): Float64Array {
  return shares.map((share) => {
    const logit = Math.log(share / (1 - share)) / LOGIT_OF_P90;
    return p50 + logit * (share < 0.5 ? p50 - p10 : p90 - p50);
  });
}

function pertQuantiles({low, likely, high}: PertSpread, shares: Float64Array): Float64Array {
  const span = high - low;
  const {density, reached} = pertTable((likely - low) / span);
  const values = new Float64Array(shares.length);
  for (let index = 0, cell = 0; index < shares.length; index++) {
    const share = at(shares, index);
    while (cell < CELLS - 1 && at(reached, cell + 1) < share) cell++;
    const width = at(ends, cell + 1) - at(ends, cell);
    const within = inCell((share - at(reached, cell)) / width, at(density, cell), at(density, cell + 1));
    values[index] = low + span * Math.min(1, at(ends, cell) + within * width);
  }
  return values;
}

/** Ends of the cells between 0 and 1, which lie close where the density may be steep. */
const ends = Float64Array.from({length: CELLS + 1}, (_, index) => Math.sin((Math.PI * index) / (2 * CELLS)) ** 2);

/** Logarithms of the ends; those of 1 - x are the same ones from the other side. */
const logs = ends.map(Math.log);

/** Density at the ends of the cells, and the probability reached there, of x^p (1 - x)^q between 0 and 1. */
function pertTable(mode: number): {density: Float64Array; reached: Float64Array} {
  const [p, q] = [PERT_WEIGHT * mode, PERT_WEIGHT * (1 - mode)];
  const [density, reached] = [new Float64Array(CELLS + 1), new Float64Array(CELLS + 1)];
  for (let end = 0; end <= CELLS; end++)
    density[end] = Math.exp(times(p, at(logs, end)) + times(q, at(logs, CELLS - end)));
  for (let cell = 0; cell < CELLS; cell++) {
    const width = at(ends, cell + 1) - at(ends, cell);
    reached[cell + 1] = at(reached, cell) + (width * (at(density, cell) + at(density, cell + 1))) / 2;
  }
  const all = at(reached, CELLS);
  return {density: density.map((value) => value / all), reached: reached.map((value) => value / all)};
}

/** The logarithm of a power, of which the power 0 makes 1 also of 0. */
function times(power: number, log: number): number {
  return power === 0 ? 0 : power * log;
}

/** How far into a cell a probability lies, for its width, when the density goes from one value to another in a straight line. */
function inCell(probability: number, from: number, to: number): number {
  const slope = to - from;
  const root = Math.sqrt(Math.max(0, from * from + 2 * slope * probability));
  const far = from + root;
  return far > 0 ? Math.min(1, (2 * probability) / far) : 0;
}

function at(values: Float64Array, index: number): number {
  return values[index] ?? 0;
}
