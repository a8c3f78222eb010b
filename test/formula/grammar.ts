import jsep from "jsep";
import {functions, hull, type Interval, operators, point} from "./interval.js";

/** What a text says, to be worked out with the intervals of terms that are left open in it. */
export interface ParsedFormula {
  readonly evaluate: (terms?: readonly Interval[]) => Interval;
  /** Words behind the formula that no number follows from. */
  readonly remark: string;
  /** How many terms the text says there are, where it writes only the first ones. */
  readonly count: number | undefined;
}

type Evaluate = (terms: readonly Interval[], rest: Interval) => Interval;

const GB_IN_GIB = 1e9 / 1_024 ** 3;

/** What stands behind a number and changes it. */
const suffixes: readonly (readonly [text: string, of: (x: Interval) => Interval])[] = [
  ["%", (x) => by(x, 0.01)],
  ["²", (x) => squared(x)],
  [" GB in GiB", (x) => by(x, GB_IN_GIB)],
  [" MB in GiB", (x) => by(x, GB_IN_GIB / 1_000)],
  [" GiB in GB", (x) => by(x, 1 / GB_IN_GIB)],
  [" GiB in MB", (x) => by(x, 1_000 / GB_IN_GIB)]
];

/** What is done with the number that the formula before it gives. */
const endings: Readonly<Record<string, string>> = {
  "to the cent": "cents",
  "rounded down to the cent": "centsDown",
  "rounded up to the cent": "centsUp",
  "or 0 if the total is 0": "orNone"
};

/** Units that stand behind a number for the reader. */
const units = /(?<=[\d)]) (?:h|seconds|minutes|parts|months|for gaps|in reserve|GiB(?! in))(?!\w)/g;

const by = (x: Interval, factor: number) => binary("*")(x, point(factor));
const squared = ([low, high]: Interval): Interval =>
  low < 0 && high > 0 ? [0, Math.max(low * low, high * high)] : hull(point(low * low), point(high * high));

const SUFFIX = 20; // binds more strongly than any operator
for (const [index] of suffixes.entries()) jsep.addBinaryOp(`@${index}`, SUFFIX);
jsep.addBinaryOp("^", 15, true);

/** How an open term is written in a text, by its place. */
export const openTerm = (index: number) => `t${index}`;

/** What a number of a text stands for. */
type Numbers = (value: number, digits: string) => Interval;

/** Numbers of six digits may have had more. */
export const sixDigits: Numbers = (value, digits) => {
  const significant = digits.replace(/e.*$/, "").replace(".", "").replace(/^0+/, "");
  const half = significant.length < 6 ? 0 : (value / Number(significant)) * 0.5;
  return [value - half, value + half];
};

/**
 * Reads the text of a formula.
 *
 * @param numbers what its numbers stand for: themselves, unless given
 * @throws Error where the text is no formula
 */
export function readFormula(text: string, numbers: Numbers = point): ParsedFormula {
  const [formula, ...words] = splitAtCommas(text).flatMap((part) => part.split(/ (?=so that )/));
  const ending = endings[words[0] ?? ""];
  const [, count] = /… \((\d+) terms\)$/.exec(formula ?? "") ?? [];
  const compiled = compile(jsep(translated(formula ?? "")) as jsep.CoreExpression, {text, numbers});
  const rounded = ending ? called(ending) : (x: Interval) => x;
  const written = new Set((formula ?? "").match(/\bt\d+\b/g) ?? []).size;
  return {
    evaluate: (terms = []) => rounded(compiled(terms, total(terms.slice(written)))),
    remark: (ending ? words.slice(1) : words).join(", "),
    count: count === undefined ? undefined : Number(count)
  };
}

function total(terms: readonly Interval[]): Interval {
  return terms.reduce(binary("+"), point(0));
}

/** The parts of a text between commas that are in no parentheses. */
function splitAtCommas(text: string): string[] {
  let depth = 0;
  const parts = [""];
  for (const character of text) {
    depth += character === "(" ? 1 : character === ")" ? -1 : 0;
    if (character === "," && depth === 0) parts.push("");
    else parts[parts.length - 1] += character;
  }
  return joinThousands(parts).map((part) => part.trim());
}

/** "86,400" is one number. */
function joinThousands(parts: readonly string[]): string[] {
  return parts.reduce<string[]>((joined, part) => {
    const last = joined.at(-1);
    if (last !== undefined && /\d$/.test(last) && /^\d{3}(?!\d)/.test(part)) joined[joined.length - 1] = last + part;
    else joined.push(part);
    return joined;
  }, []);
}

/** The text in the words of the parser. */
function translated(text: string): string {
  let expression = text
    .replace(/… \(\d+ terms\)$/, "rest")
    .replace(/(?<=\d),(?=\d{3}(?!\d))/g, "")
    .replace(/\|([^|]+)\|/g, "abs($1)")
    .replaceAll("next odd(", "nextOdd(")
    .replaceAll("up to odd(", "upToOdd(")
    .replaceAll("×", "*")
    .replaceAll("−", "-")
    .replaceAll("≤", "<=")
    .replace(units, "");
  for (const [index, [suffix]] of suffixes.entries()) expression = expression.replaceAll(suffix, ` @${index} 0`);
  return expression;
}

interface Read {
  readonly text: string;
  readonly numbers: Numbers;
}

function compile(node: jsep.CoreExpression, read: Read): Evaluate {
  const {text} = read;
  const inner = (child: jsep.Expression) => compile(child as jsep.CoreExpression, read);
  switch (node.type) {
    case "Literal":
      return constant(node.value, node.raw, read);
    case "Identifier":
      return open(node.name, text);
    case "UnaryExpression":
      return node.operator === "-" ? negative(inner(node.argument)) : notAFormula(text, node.operator);
    case "BinaryExpression":
      return chain(node, inner);
    case "ConditionalExpression":
      return chosen(inner(node.test), inner(node.consequent), inner(node.alternate));
    case "CallExpression": {
      const of = called(node.callee.type === "Identifier" ? String(node.callee.name) : "");
      const parts = node.arguments.map(inner);
      return (terms, rest) => of(...parts.map((part) => part(terms, rest)));
    }
    default:
      return notAFormula(text, node.type);
  }
}

function constant(value: unknown, digits: string, {text, numbers}: Read): Evaluate {
  if (typeof value !== "number") return notAFormula(text, String(value));
  const number = numbers(value, digits);
  return () => number;
}

function open(name: string, text: string): Evaluate {
  if (name === "rest") return (_, rest) => rest;
  const [, index] = /^t(\d+)$/.exec(name) ?? [];
  if (index === undefined) return notAFormula(text, name);
  return (terms) => terms[Number(index)] ?? notAFormula(text, name);
}

const negative =
  (of: Evaluate): Evaluate =>
  (terms, rest) =>
    binary("-")(point(0), of(terms, rest));

/** From left to right in a loop: a sum over a thousand management clusters is deeper than the stack. */
function chain(last: jsep.Expression, inner: (child: jsep.Expression) => Evaluate): Evaluate {
  const steps: [ReturnType<typeof binary>, Evaluate][] = [];
  let node = last as jsep.CoreExpression;
  for (; node.type === "BinaryExpression"; node = node.left as jsep.CoreExpression)
    steps.push([binary(node.operator), inner(node.right)]);
  const first = inner(node);
  return (terms, rest) => steps.reduceRight((left, [of, right]) => of(left, right(terms, rest)), first(terms, rest));
}

/** Where it is not certain which case holds, the result may be either. */
const chosen =
  (test: Evaluate, yes: Evaluate, no: Evaluate): Evaluate =>
  (terms, rest) => {
    const [low, high] = test(terms, rest);
    if (low > 0) return yes(terms, rest);
    return high > 0 ? hull(yes(terms, rest), no(terms, rest)) : no(terms, rest);
  };

function binary(operator: string): (a: Interval, b: Interval) => Interval {
  const [, suffix] = /^@(\d)$/.exec(operator) ?? [];
  const of = suffix === undefined ? operators[operator] : suffixes[Number(suffix)]?.[1];
  return of ?? notAFormula(operator, operator);
}

function called(name: string): (...terms: Interval[]) => Interval {
  return functions[name] ?? notAFormula(name, name);
}

function notAFormula(text: string, what: string): never {
  throw new Error(`${JSON.stringify(text)} is no formula: ${what}`);
}
