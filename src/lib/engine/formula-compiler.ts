/** A formula that was read: steps over numbered places, of which the first are its terms. */
export type CompiledFormula = ReturnType<typeof compileFormula>;

type Operator = (a: number, b: number, c: number) => number;

interface Step extends Readonly<Record<"a" | "b" | "c" | "to", number>> {
  readonly operator: Operator;
}

export const GB_PER_GIB = 1.073741824;
const MB_PER_GIB = 1_073.741824;
const TINY = 1e-9; // forgiven where a number is made whole: 3.0000000004 counts as 3

const add: Operator = (a, b) => a + b;
const multiply: Operator = (a, b) => a * b;
const divide: Operator = (a, b) => a / b;
const ceil = (a: number) => Math.ceil(a - TINY) + 0; // never −0

/** Signs with how strongly they bind. Those of one operand stand behind it: conversions take the product before them. */
const signs: Readonly<Record<string, readonly [strength: number, operator: Operator]>> = {
  "?": [1, (a, b, c) => (a ? b : c)],
  ">": [2, (a, b) => Number(a > b + TINY)],
  "<": [2, (a, b) => Number(a < b - TINY)],
  "≤": [2, (a, b) => Number(a <= b + TINY)],
  "+": [3, add],
  "−": [3, (a, b) => a - b],
  "×": [4, multiply],
  "/": [4, divide],
  "GB in GiB": [4, gbToGib],
  "MB in GiB": [4, (a) => a / MB_PER_GIB],
  "GiB in GB": [4, (a) => a * GB_PER_GIB],
  "GiB in MB": [4, (a) => a * MB_PER_GIB],
  "^": [5, (a, b) => a ** b],
  "%": [6, (a) => a / 100],
  "²": [6, (a) => a * a]
};

const functions: Readonly<Record<string, Operator>> = {
  max: (a, b) => Math.max(a, b),
  min: (a, b) => Math.min(a, b),
  ceil,
  floor: (a) => Math.floor(a + TINY),
  round: roundHalfUp,
  "next odd": nextOdd,
  "up to odd": (a) => nextOdd(ceil(a)),
  ln: Math.log,
  log2: Math.log2
};

const endings: Readonly<Record<string, Operator>> = {
  "to the cent": toCents,
  "or 0 if the total is 0": (a) => (Number.isFinite(a) ? a : 0)
};

/** Most steps are one of three, which take half the time without a call. */
function operate(operator: Operator, a: number, b: number, c: number): number {
  if (operator === multiply) return a * b;
  if (operator === add) return a + b;
  return operator === divide ? a / b : operator(a, b, c);
}

/** Rounds half up: 2.5 gives 3. A billionth is forgiven, so that a sum such as 2.4999999999999996 counts as 2.5. */
export function roundHalfUp(value: number): number {
  return Math.floor(value + 0.5 + 1e-9);
}

/** The next odd whole number: an even number of etcd members tolerates no more failures than one member fewer. */
export function nextOdd(value: number): number {
  return value % 2 === 0 ? value + 1 : value;
}

const LEAST_MISSING = 1e-4;

/** Rounds USD of at least 0 to whole cents, half up; products such as 1.005 count as the half cent they are written as. */
export function toCents(usd: number): number {
  const missing = Math.min(LEAST_MISSING, usd * 100 * 4 * Number.EPSILON);
  return Math.floor(usd * 100 + missing + 0.5) / 100;
}

export function gbToGib(gb: number): number {
  return gb / GB_PER_GIB;
}

export function evaluateFormula({steps, places, result}: CompiledFormula, terms: readonly number[]): number {
  for (let index = 0; index < terms.length; index++) places[index] = terms[index] as number;
  for (let index = 0; index < steps.length; index++) {
    const {operator, a, b, c, to} = steps[index] as Step;
    places[to] = operate(operator, places[a] as number, places[b] as number, places[c] as number);
  }
  return places[result] as number;
}

/** Values of a number in some draws; one that is the same in all of them has a single value and a step of 0. */
export interface Series {
  readonly values: Float64Array;
  readonly step: 0 | 1;
}

const FIRST = Int32Array.of(0);

/** Works a formula out in many draws at once, each step in all of them before the next. */
export function workOutAll(
  out: Float64Array,
  {steps, places, result}: CompiledFormula,
  terms: readonly Series[],
  draws: Int32Array
): void {
  const series = Array.from(places, (_, place): Series => terms[place] ?? {values: places.subarray(place), step: 0});
  for (const {operator, a, b, c, to} of steps) {
    const operands = [series[a], series[b], series[c]] as [Series, Series, Series];
    const varies = to === result || operands.some(({step}) => step === 1);
    const values = to === result ? out : varies ? spareColumn(to, out.length) : new Float64Array(1);
    fillStep(values, operator, operands, varies ? draws : FIRST);
    series[to] = {values, step: varies ? 1 : 0};
  }
}

function fillStep(
  out: Float64Array,
  operator: Operator,
  operands: readonly [Series, Series, Series],
  draws: Int32Array
) {
  const [{values: a, step: i}, {values: b, step: j}, {values: c, step: k}] = operands;
  for (let index = 0; index < draws.length; index++) {
    const draw = draws[index] as number;
    out[draw] = operate(operator, a[draw * i] as number, b[draw * j] as number, c[draw * k] as number);
  }
}

const spare: Float64Array[] = [];

function spareColumn(place: number, length: number): Float64Array {
  if ((spare[place]?.length ?? 0) < length) spare[place] = new Float64Array(length);
  return spare[place] as Float64Array;
}

const token = / *(t\d+|\d+(?:,\d{3})*(?:\.\d+)?(?:e[-+]\d+)?|[GM]i?B in [GM]i?B|next odd|up to odd|\w+|.)/gy;
/** Words behind a number that only the reader needs. */
const units = / (?:h|parts|months|for gaps|in reserve)\b/g;

/**
 * Reads a formula in which terms are called t0, t1, and so on.
 *
 * @throws Error where the text is none
 */
export function compileFormula(text: string, terms: number) {
  const tokens = Array.from(text.replace(units, "").matchAll(token), ([, found = ""]) => found);
  const places = new Array<number>(terms).fill(0);
  const steps: Step[] = [];
  let next = 0;

  const step = (operator: Operator, a: number, b = a, c = a): number => {
    steps.push({operator, a, b, c, to: places.length});
    return places.push(0) - 1;
  };
  const refuse = (what = "end of input"): never => {
    throw new Error(`${JSON.stringify(text)} is not a valid formula: unexpected ${JSON.stringify(what)}`);
  };
  const expect = (sign: string) => (tokens[next] === sign ? next++ : refuse(tokens[next]));

  const operand = (): number => {
    const found = tokens[next++] ?? refuse();
    if (/^t\d/.test(found)) return Number(found.slice(1));
    if (/^\d/.test(found)) return places.push(Number(found.replaceAll(",", ""))) - 1;
    if (found === "(") return closed(")");
    return found === "|" ? step(Math.abs, closed("|")) : called(found);
  };
  const closed = (end: string): number => {
    const inside = expression(0);
    expect(end);
    return inside;
  };
  /** Of several numbers max and min take two at a time. */
  const called = (name: string): number => {
    const operator = functions[name] ?? refuse(name);
    expect("(");
    let value = expression(0);
    if (tokens[next] !== ",") value = step(operator, value);
    while (tokens[next] === ",") {
      next++;
      value = step(operator, value, expression(0));
    }
    expect(")");
    return value;
  };
  const expression = (least: number): number => {
    let left = operand();
    for (let sign = tokens[next] ?? ""; ; sign = tokens[next] ?? "") {
      const [strength = 0, operator] = signs[sign] ?? [];
      if (!operator || strength <= least) return left;
      next++;
      if (operator.length === 1) left = step(operator, left);
      else if (sign === "?") left = step(operator, left, closed(":"), expression(0));
      else left = step(operator, left, expression(sign === "^" ? strength - 1 : strength)); // powers of powers from the right
    }
  };

  let result = expression(0);
  if (next < tokens.length) expect(",");
  for (const [words, ending] of Object.entries(endings)) if (text.includes(`, ${words}`)) result = step(ending, result);
  if (!steps.length) result = step((a) => a, result); // in draws the last step fills the column
  return {steps, places: Float64Array.from(places), result};
}
