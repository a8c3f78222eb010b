import {type Estimate, eachBound, eachLevel, type Level, levelOf, type Range} from "./estimates.js";
import {type Formula, formulaFromTemplate} from "./formula.js";
import {evaluateFormula} from "./formula-compiler.js";
import {memoize} from "./memoize.js";

export interface SampleColumn {
  readonly id: number;
  readonly values: Float64Array;
}

/**
 * Where a number comes from: an input of the scenario (`field`), a cell of data/ (`cell`), or a formula over other
 * explanations (`terms`).
 */
export interface Explanation {
  readonly label: string;
  /** Where it stands, such as the line of the bill, for values that share a label. */
  readonly place?: string | undefined;
  readonly value: number;
  readonly unit: string;
  /** The formula with the names of its terms. */
  readonly formula?: string;
  /** The formula with their values put in. */
  readonly substituted?: string;
  readonly terms?: readonly Explanation[];
  readonly field?: string;
  readonly cell?: {readonly file: string; readonly row: string; readonly column: string};
  readonly source?: string;
  readonly section?: string;
  readonly kind?: string;
  /** Over which range the constant was measured; empty where nobody measured it. */
  readonly measuredRange?: string;
  /** What the table says of a cell: why it is taken, and what speaks against it. */
  readonly why?: string;
  /** When a price held, where its source says so. */
  readonly asOf?: string;
  /** How sure a price is: high, medium or low. */
  readonly confidence?: string;
}

/**
 * A number of the model. It is plain in a plan; where a plan is explained, it knows the formula and the terms it follows
 * from; where draws are planned at once, it has a value for each of them. The model is written once for all three.
 */
export type Value = number | Explanation | SampleColumn;

export type Evaluated<T> = Holding<T, number>;

export type Holding<T, Kind extends Value> = [Value] extends [T]
  ? Kind | Exclude<T, Value>
  : T extends Whole
    ? T
    : {[K in keyof T]: Holding<T[K], Kind>};

type Whole =
  | string
  | number
  | boolean
  | null
  | undefined
  | ReadonlyMap<unknown, unknown>
  | ((...given: never[]) => unknown);

/** A number that is sure, or one with a low and a high end. */
export type Operand = Value | Estimate<Value> | Range<Value>;

/** What formulas over some terms give: a range or an estimate where one of the terms is one. */
export type Result<Terms extends readonly Operand[]> = [Terms[number]] extends [Value]
  ? Value
  : [Operand] extends [Terms[number]]
    ? Operand
    : [Terms[number]] extends [Value | Estimate<Value>]
      ? Estimate<Value>
      : Range<Value>;

export type FormulaTag = <Terms extends readonly Operand[]>(
  template: TemplateStringsArray,
  ...terms: Terms
) => Result<Terms>;

/**
 * Works a formula out. It stands in a template, where a term may have a name before it, or is a rule that others use as well:
 * figure("Hours", "h")`{machines}${machines} × {seconds each}${seconds} / 3600`.
 */
export function figure(label: string, unit: string): FormulaTag;
export function figure<Terms extends readonly Operand[]>(
  label: string,
  unit: string,
  rule: Formula,
  ...terms: Terms
): Result<Terms>;
export function figure(label: string, unit: string, rule?: Formula, ...terms: Operand[]): unknown {
  if (rule) return applyFormula(rule, terms, label, unit);
  return (template: TemplateStringsArray, ...inIt: Operand[]) =>
    applyFormula(formulaFromTemplate(template), inIt, label, unit);
}

function applyFormula(rule: Formula, terms: readonly Operand[], label: string, unit: string): Operand {
  let areUncertain = false;
  let middle: "plan" | "likely" | undefined;
  for (let index = 0; index < terms.length; index++) {
    const term = terms[index] as Operand;
    if (!hasBounds(term)) continue;
    areUncertain ||= term.low !== term.high || term.low !== valueAt(term, "likely");
    if (middle !== "plan") middle = "plan" in term ? "plan" : "likely";
  }
  if (!middle) return way.apply(rule, terms as readonly Value[], label, unit);
  const value = way.apply(rule, valuesOf(terms, "likely"), label, unit);
  const least = areUncertain ? way.apply(rule, valuesOf(terms, "low"), label, unit) : value; // the same where all terms are sure
  const most = areUncertain ? way.apply(rule, valuesOf(terms, "high"), label, unit) : value;
  return middle === "plan" ? {low: least, plan: value, high: most} : {low: least, likely: value, high: most};
}

/** The terms at one level; a copy has the right length at once, where pushing would reserve much more. */
function valuesOf(terms: readonly Operand[], level: Level): Value[] {
  const values = terms.slice();
  for (let index = 0; index < terms.length; index++) values[index] = valueAt(terms[index] as Operand, level);
  return values as Value[];
}

function valueAt(term: Operand, level: Level): Value {
  if (!hasBounds(term)) return term;
  if (level !== "likely") return level === "low" ? term.low : term.high;
  return "plan" in term ? term.plan : term.likely;
}

export const estimateOf = (term: Operand): Estimate<Value> =>
  hasBounds(term) && "likely" in term ? term : eachLevel((level) => valueAt(term, level));

export const rangeOf = (term: Operand): Range<Value> => eachBound((bound) => valueAt(term, levelOf[bound]));

function hasBounds(term: Operand): term is Estimate<Value> | Range<Value> {
  return typeof term === "object" && "low" in term;
}

export interface SourcedRow {
  readonly id: string;
  readonly source: string;
  readonly section: string;
  readonly kind: string;
}

export type NumberColumn<R> = {[K in keyof R]: R[K] extends number | null ? K : never}[keyof R] & string;

export function fromScenario(field: string, label: string, unit: string, value: number): Value {
  return way.fromScenario(field, label, unit, value);
}

/** A number that stands in data/; an empty cell counts as 0. */
export function fromTable<R extends SourcedRow>(file: string, row: R, column: NumberColumn<R>): Value {
  return way.fromTable(file, row, column);
}

/** The same value, told apart from others of its name by where it stands. */
export function withLocation<T extends Operand>(place: string, term: T): Result<[T]>;
export function withLocation(place: string, term: Operand): Operand {
  if (isPlain()) return term;
  if (!hasBounds(term)) return way.placedAt(place, term);
  const placed = eachLevel((level) => way.placedAt(place, valueAt(term, level)));
  return "plan" in term ? rangeOf(placed) : placed;
}

type Makers<T> = {readonly [Key in keyof T]: () => T[Key]};

/**
 * Adds fields that are worked out when first asked for, to an object that nobody else has yet. To who writes, sends or
 * copies it, the object is plain data.
 */
export function defineLazyProperties<Given extends object, More extends object>(
  given: Given,
  make: Makers<More>
): Omit<Given, keyof More> & More {
  const makers: Record<string, () => unknown> = {...(given as Waiting)[waiting]};
  for (const key in make) makers[key] = lazy(make[key]);
  Object.defineProperty(given, waiting, {value: makers, configurable: true});
  for (const key in make) Object.defineProperty(given, key, getterOf(key));
  return given as unknown as Omit<Given, keyof More> & More;
}

const waiting = Symbol("waiting");

interface Waiting {
  readonly [waiting]?: Readonly<Record<string, () => unknown>>;
}

/** The same getter for a name on all objects, so that these have the same shape. */
const getterOf = memoize(
  (key: string): PropertyDescriptor => ({
    get(this: Waiting) {
      return this[waiting]?.[key]?.();
    },
    enumerable: true,
    configurable: true
  })
);

/**
 * A choice that follows from numbers: which row counts, how many there are, whether at all. The same numbers lead to the
 * same choice; choices are told apart by identity. Of draws, those that choose alike are planned together.
 */
export function branchOn<T>(pick: (...numbers: number[]) => T, ...terms: Value[]): T {
  return way.choose(pick, terms);
}

/** The same from all numbers of a structure, which `pick` gets by their names; it has to keep none of it. */
export function branchOnFields<Of extends object, T>(of: Of, pick: (numbers: Evaluated<Of>) => T): T {
  if (isPlain()) return pick(of as Evaluated<Of>);
  const {terms, at} = termsIn(of);
  return way.choose((...numbers) => pick(at(numbers)), terms);
}

/** All numbers of a structure, as those of one of the draws. */
export function shownNumbers<Of extends object>(of: Of): Evaluated<Of> {
  if (isPlain()) return of as Evaluated<Of>;
  const {terms, at} = termsIn(of);
  return at(terms.map(representativeNumber));
}

/** The values of a structure that are no plain numbers, and the structure with numbers in their places: always the same one, filled anew. */
function termsIn<Of extends object>(of: Of) {
  const terms: Value[] = [];
  const places: {readonly copy: Record<string, unknown>; readonly key: string}[] = [];
  const copied = (part: object): object => {
    const copy = (Array.isArray(part) ? [] : {}) as Record<string, unknown>;
    for (const [key, value] of Object.entries(part)) {
      if (typeof value !== "object" || value === null) copy[key] = value;
      else if (!isValue(value)) copy[key] = copied(value);
      else places[terms.push(value) - 1] = {copy, key};
    }
    return copy;
  };
  const numbers = copied(of) as Evaluated<Of>;
  const at = (all: readonly number[]) => {
    let index = 0;
    for (const {copy, key} of places) copy[key] = all[index++];
    return numbers;
  };
  return {terms, at};
}

function isValue(value: object): value is Explanation | SampleColumn {
  return ("value" in value && "unit" in value) || ("values" in value && value.values instanceof Float64Array);
}

/** The number itself, as a choice: draws with another one are planned apart. */
export function numberOf(value: Value): number {
  const known = cacheKey(value);
  return typeof known === "number" ? known : branchOn((number) => number, known);
}

/** Whether a test holds for sure. Only for short cuts that give the same number by fewer steps. */
export function holdsForAllSamples(test: (...numbers: number[]) => boolean, ...terms: Value[]): boolean {
  return way.always(test, terms);
}

/** The number, or that of one of the draws: for words, and for what need not differ between draws. */
export function representativeNumber(value: Value): number {
  const known = cacheKey(value);
  return typeof known === "number" ? known : way.shown(known);
}

/** What figures are remembered by: values with the same identity lead to the same figures. */
export function cacheKey(value: Value): number | SampleColumn {
  return typeof value === "object" && "value" in value ? value.value : value;
}

/** How the model works numbers out: plainly, with where they come from, or over draws. */
export interface Evaluator<V = Value> {
  readonly fromScenario: (field: string, label: string, unit: string, value: number) => V;
  readonly fromTable: <R extends SourcedRow>(file: string, row: R, column: NumberColumn<R>) => V;
  readonly apply: (rule: Formula, terms: readonly V[], label: string, unit: string) => V;
  readonly placedAt: (place: string, value: V) => V;
  readonly choose: <T>(pick: (...numbers: number[]) => T, terms: readonly V[]) => T;
  readonly always: (test: (...numbers: number[]) => boolean, terms: readonly V[]) => boolean;
  /** One of the numbers of a column. */
  readonly shown: (column: SampleColumn) => number;
}

export const numberEvaluator: Evaluator<number> = {
  fromScenario: (_field, _label, _unit, value) => value,
  fromTable: (_file, row, column) => (row[column] ?? 0) as number,
  apply: ({apply, calculation}, terms) =>
    calculation ? evaluateFormula(calculation(terms.length), terms) : apply(...terms),
  placedAt: (_place, value) => value,
  choose: (pick, terms) => pick(...terms),
  always: (test, terms) => test(...terms),
  shown: ({values: [first = Number.NaN]}) => first
};

let way = numberEvaluator as unknown as Evaluator;

const isPlain = () => way === (numberEvaluator as unknown);

/** Works something out in a way of its own. What is put off until somebody asks is put off by `lazy`, which keeps the way. */
export function withEvaluator<V extends Value, T>(given: Evaluator<V>, work: () => T): Holding<T, V> {
  const before = way;
  way = given as unknown as Evaluator;
  try {
    return work() as Holding<T, V>;
  } finally {
    way = before;
  }
}

/** A key for whoever remembers values: those of one way are of no use in another. */
export const currentEvaluator = (): Evaluator => way;

export function evaluateAsNumbers<T>(work: () => T): Evaluated<T> {
  return withEvaluator(numberEvaluator, work);
}

export function lazy<T>(make: () => T): () => T {
  const own = way;
  let made: {readonly value: T} | undefined;
  return () => {
    made ??= {value: withEvaluator(own, make) as T};
    return made.value;
  };
}
