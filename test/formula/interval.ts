// Implements interval arithmetic for the operators and functions of formulas.

/** The range of values that a quantity can have, given that its terms are rounded. */
export type Interval = readonly [low: number, high: number];

/** The maximum relative error of one floating-point operation. */
const EPSILON = 2 ** -50;
/** The tolerance of integer functions and comparisons. As in the model, 2.9999999999 counts as 3. */
const TINY = 1e-9;

export const point = (value: number): Interval => [value, value];

/** Returns the smallest interval that contains all the given intervals. */
export const hull = (...intervals: Interval[]): Interval => [
  Math.min(...intervals.map(([low]) => low)),
  Math.max(...intervals.map(([, high]) => high))
];

const widen = (values: readonly number[]): Interval => {
  const low = Math.min(...values);
  const high = Math.max(...values);
  return [low - Math.abs(low) * EPSILON, high + Math.abs(high) * EPSILON];
};

const corners = ([a, b]: Interval, [c, d]: Interval, operation: (x: number, y: number) => number): Interval =>
  widen([operation(a, c), operation(a, d), operation(b, c), operation(b, d)]);

const monotone =
  (operation: (x: number) => number) =>
  ([low, high]: Interval): Interval => [operation(low), operation(high)];

const rounded = (operation: (x: number) => number) => (x: Interval) => widen(monotone(operation)(x));

function quotient(a: Interval, b: Interval): Interval {
  const [low, high] = b;
  return low < 0 && high > 0 ? [Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY] : corners(a, b, (x, y) => x / y);
}

/** Returns a generous bound on a number's accumulated floating-point error. */
const roundingError = (x: number) => Math.min(TINY, Math.abs(x) * 2 ** -43);

/** Evaluates to 1 or 0, or to both if the operands are too imprecise to compare. */
const exceeds = ([a, b]: Interval, [c, d]: Interval): Interval => [
  a - d > TINY ? 1 : 0,
  b - c > roundingError(b) ? 1 : 0
];
const not = ([low, high]: Interval): Interval => [1 - high, 1 - low];

/** Binary operators of formulas. */
export const operators: Readonly<Record<string, (a: Interval, b: Interval) => Interval>> = {
  "+": (a, b) => corners(a, b, (x, y) => x + y),
  "-": (a, b) => corners(a, b, (x, y) => x - y),
  "*": (a, b) => corners(a, b, (x, y) => x * y),
  "/": quotient,
  "^": (a, b) => corners(a, b, (x, y) => x ** y),
  ">": exceeds,
  "<": (a, b) => exceeds(b, a),
  "<=": (a, b) => not(exceeds(a, b))
};

const ceil = (x: number) => Math.ceil(x - TINY);
const floor = (x: number) => Math.floor(x + TINY);
/** Near an integer, the model may or may not apply its tolerance, so both results are allowed. */
const ceiling = ([low, high]: Interval): Interval => [ceil(low), Math.ceil(high - roundingError(high))];
const flooring = ([low, high]: Interval): Interval => [Math.floor(low + roundingError(low)), floor(high)];
const nextOdd = (x: number) => (Math.round(x) % 2 === 0 ? Math.round(x) + 1 : Math.round(x));
const inCents = (operation: (x: number) => number) => (x: number) => operation(x * 100) / 100;
const roundHalfUp = (x: number) => floor(x + 0.5);

function absolute([low, high]: Interval): Interval {
  const ends = [Math.abs(low), Math.abs(high)];
  return low < 0 && high > 0 ? [0, Math.max(...ends)] : hull(...ends.map(point));
}

/** The functions of formulas. Those that return integers have a tolerance of one billionth. */
export const functions: Readonly<Record<string, (...terms: Interval[]) => Interval>> = {
  max: (...terms) => [Math.max(...terms.map(([low]) => low)), Math.max(...terms.map(([, high]) => high))],
  min: (...terms) => [Math.min(...terms.map(([low]) => low)), Math.min(...terms.map(([, high]) => high))],
  abs: (x = point(Number.NaN)) => absolute(x),
  ...Object.fromEntries(
    Object.entries({
      ceil: ceiling,
      floor: flooring,
      round: monotone(roundHalfUp),
      nextOdd: monotone(nextOdd),
      upToOdd: monotone((x) => nextOdd(ceil(x))),
      ln: rounded(Math.log),
      log2: rounded(Math.log2),
      cents: rounded(inCents(roundHalfUp)),
      centsDown: rounded(inCents(floor)),
      centsUp: rounded(inCents(ceil)),
      orNone: ([low, high]: Interval): Interval => (Number.isFinite(low + high) ? [low, high] : point(0))
    }).map(([name, operation]) => [name, (x: Interval = point(Number.NaN)) => operation(x)])
  )
};
