/** A formula that was read: steps over numbered places, of which the first are its terms. */
export interface Calculation {
  /** Of each step the operator, the places of its operands, and that of what it gives. */
  readonly steps: Uint16Array;
  readonly places: Float64Array;
  readonly result: number;
}

const STEP = 5;

/** What a formula may be written with, each at the place of its case below: a list of functions takes twice as long. */
const signs = ["+", "−", "×", "/", "^", ">", "<", "≤", "?", "%", "²"];
const conversions = ["GB in GiB", "MB in GiB", "GiB in GB", "GiB in MB"];
const functions = ["max", "min", "ceil", "floor", "round", "next odd", "up to odd", "ln", "log2", "|"];
const endings = ["to the cent", "or 0 where there is none"];
const operators = [...signs, ...conversions, ...functions, ...endings];

export const GB_PER_GIB = 1.073741824;
const MB_PER_GIB = 1_073.741824;
const TINY = 1e-9; // forgiven where a number is made whole: 3.0000000004 counts as 3

function operate(operator: number, a: number, b: number, c: number): number {
  switch (operator) {
    case 0:
      return a + b;
    case 1:
      return a - b;
    case 2:
      return a * b;
    case 3:
      return a / b;
    case 4:
      return a ** b;
    case 5:
      return a > b + TINY ? 1 : 0;
    case 6:
      return a < b - TINY ? 1 : 0;
    case 7:
      return a <= b + TINY ? 1 : 0;
    case 8:
      return a ? b : c;
    case 9:
      return a / 100;
    case 10:
      return a * a;
    case 11:
      return a / GB_PER_GIB;
    case 12:
      return a / MB_PER_GIB;
    case 13:
      return a * GB_PER_GIB;
    case 14:
      return a * MB_PER_GIB;
    case 15:
      return Math.max(a, b);
    case 16:
      return Math.min(a, b);
    case 17:
      return Math.ceil(a - TINY) + 0; // never −0
    case 18:
      return Math.floor(a + TINY);
    case 19:
      return roundHalfUp(a);
    case 20:
      return nextOdd(a);
    case 21:
      return nextOdd(Math.ceil(a - TINY));
    case 22:
      return Math.log(a);
    case 23:
      return Math.log2(a);
    case 24:
      return Math.abs(a);
    case 25:
      return toCents(a);
    default:
      return Number.isFinite(a) ? a : 0;
  }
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

export function workOut({steps, places, result}: Calculation, terms: readonly number[]): number {
  for (let index = 0; index < terms.length; index++) places[index] = terms[index] as number;
  for (let at = 0; at < steps.length; at += STEP) {
    const a = places[steps[at + 1] as number] as number;
    const b = places[steps[at + 2] as number] as number;
    const c = places[steps[at + 3] as number] as number;
    places[steps[at + 4] as number] = operate(steps[at] as number, a, b, c);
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
  {steps, places, result}: Calculation,
  terms: readonly Series[],
  draws: Int32Array
): void {
  const series = Array.from(places, (_, place): Series => terms[place] ?? {values: places.subarray(place), step: 0});
  for (let at = 0; at < steps.length; at += STEP) {
    const [operator = 0, a = 0, b = 0, c = 0, to = 0] = steps.subarray(at, at + STEP);
    const operands = [series[a], series[b], series[c]] as [Series, Series, Series];
    const varies = to === result || operands.some(({step}) => step === 1);
    const values = to === result ? out : varies ? spareColumn(to, out.length) : new Float64Array(1);
    fillStep(values, operator, operands, varies ? draws : FIRST);
    series[to] = {values, step: varies ? 1 : 0};
  }
  if (!steps.length) for (const draw of draws) out[draw] = valueIn(series[result] as Series, draw);
}

function fillStep(out: Float64Array, operator: number, [a, b, c]: readonly Series[], draws: Int32Array): void {
  const [x, y, z] = [a, b, c] as [Series, Series, Series];
  for (let index = 0; index < draws.length; index++) {
    const draw = draws[index] as number;
    out[draw] = operate(operator, valueIn(x, draw), valueIn(y, draw), valueIn(z, draw));
  }
}

function valueIn({values, step}: Series, draw: number): number {
  return values[draw * step] as number;
}

const spare: Float64Array[] = [];

function spareColumn(place: number, length: number): Float64Array {
  const known = spare[place];
  if (known && known.length >= length) return known;
  const made = new Float64Array(length);
  spare[place] = made;
  return made;
}

const token = / *(t\d+|\d+(?:,\d{3})*(?:\.\d+)?(?:e[-+]\d+)?|[GM]i?B in [GM]i?B|next odd|up to odd|\w+|.)/gy;
/** Words behind a number that only the reader needs. */
const units = / (?:h|parts|months|for gaps|in reserve)\b/g;

/** How strongly a sign binds; conversions take the product before them. */
const strengths: Readonly<Record<string, number>> = {
  "?": 1,
  ">": 2,
  "<": 2,
  "≤": 2,
  "+": 3,
  "−": 3,
  "×": 4,
  "/": 4,
  "^": 5,
  "%": 6,
  "²": 6,
  ...Object.fromEntries(conversions.map((conversion) => [conversion, 4]))
};

/**
 * Reads a formula in which terms are called t0, t1, and so on.
 *
 * @throws Error where the text is none
 */
export function readFormula(text: string, terms: number): Calculation {
  const tokens = Array.from(text.replace(units, "").matchAll(token), ([, found = ""]) => found);
  const constants: [place: number, value: number][] = [];
  const steps: number[] = [];
  let [next, places] = [0, terms];

  const step = (name: string, a: number, b = a, c = a): number => {
    const operator = operators.indexOf(name);
    if (operator < 0) return refuse(name);
    steps.push(operator, a, b, c, places);
    return places++;
  };
  const refuse = (what = "its end"): never => {
    throw new Error(`${JSON.stringify(text)} is no formula: ${JSON.stringify(what)}`);
  };
  const expect = (sign: string) => (tokens[next] === sign ? next++ : refuse(tokens[next]));

  const operand = (): number => {
    const found = tokens[next++] ?? refuse();
    if (/^t\d/.test(found)) return Number(found.slice(1));
    if (/^\d/.test(found)) {
      constants.push([places, Number(found.replaceAll(",", ""))]);
      return places++;
    }
    if (found === "(") return closed(")");
    return found === "|" ? step(found, closed("|")) : called(found);
  };
  const closed = (end: string): number => {
    const inside = expression(0);
    expect(end);
    return inside;
  };
  /** Of several numbers max and min take two at a time. */
  const called = (name: string): number => {
    if (!functions.includes(name)) refuse(name);
    expect("(");
    let value = expression(0);
    if (tokens[next] !== ",") value = step(name, value);
    while (tokens[next] === ",") {
      next++;
      value = step(name, value, expression(0));
    }
    expect(")");
    return value;
  };
  const expression = (least: number): number => {
    let left = operand();
    for (let sign = tokens[next] ?? ""; (strengths[sign] ?? 0) > least; sign = tokens[next] ?? "") {
      next++;
      const strength = strengths[sign] ?? 0;
      if (strength === 6 || conversions.includes(sign)) left = step(sign, left);
      else if (sign === "?") left = step(sign, left, closed(":"), expression(0));
      else left = step(sign, left, expression(sign === "^" ? strength - 1 : strength)); // powers of powers from the right
    }
    return left;
  };

  let result = expression(0);
  if (next < tokens.length) expect(",");
  for (const ending of endings) if (text.includes(`, ${ending}`)) result = step(ending, result);
  const all = new Float64Array(places);
  for (const [place, value] of constants) all[place] = value;
  return {steps: Uint16Array.from(steps), places: all, result};
}
