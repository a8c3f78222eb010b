import {largest, product, smallest} from "../engine/common-formulas.js";
import type {Formula} from "../engine/formula.js";
import {type Series, workOutAll} from "../engine/formula-compiler.js";
import {memoize} from "../engine/memoize.js";
import {type Evaluator, numberEvaluator, type SampleColumn, type SourcedRow} from "../engine/value.js";
import {fields, type Scenario} from "../scenario/fields.js";
import {interpolated, unrounded} from "../sizing/base/guide.js";
import type {Parameter, UncertainField} from "./parameters.js";

/** A number of the model in many draws: the same in all of them, or a column with a value for each. */
export type Drawn = number | SampleColumn;

/** Choices with more terms than these are worth remembering by their terms: they fit instances or pack hosts. */
const CHEAP_TERMS = 6;

/**
 * A way of working out over columns. Numbers that are the same in all draws stay numbers, and the same formula over the same
 * terms is computed once.
 *
 * @param leaves the inputs and cells of the model: drawn ones as columns, the others as they are
 * @param draws the number of draws in the run
 */
export function startRun(leaves: (apply: Apply) => ModelInputs, draws: number, nextColumn: () => SampleColumn) {
  let alive: Int32Array = Int32Array.from({length: draws}, (_, index) => index);
  const aside: Int32Array[] = [];

  const first = ({values}: SampleColumn) => values[alive[0] ?? 0] ?? 0;
  const compute = (rule: Formula, terms: readonly Drawn[]): Drawn => {
    const column = nextColumn();
    fill(column.values, rule, terms, alive);
    return sameEverywhere(column.values, alive) ? first(column) : column;
  };

  const known = memoize(compute, (rule, terms) => [rule, terms.map(nameOf).join()], Infinity);
  const apply: Apply = (rule, terms) => (terms.every(isNumber) ? rule.apply(...terms) : known(rule, terms));

  /** Goes on with the draws that choose as most do, and puts the others aside. */
  const most = <T>(choiceAt: (draw: number) => T): T => {
    const usual = choiceAt(alive[0] as number);
    const agreeing = alive.findIndex((draw, index) => index > 0 && choiceAt(draw) !== usual);
    if (agreeing < 0) return usual; // as most often
    const byChoice = new Map([[usual, Array.from(alive.subarray(0, agreeing))]]);
    for (const draw of alive.subarray(agreeing)) {
      const choice = choiceAt(draw);
      if (!byChoice.get(choice)?.push(draw)) byChoice.set(choice, [draw]);
    }
    const [likeliest, ...others] = [...byChoice].sort(([, a], [, b]) => b.length - a.length);
    const [choice, draws] = likeliest as [T, number[]];
    aside.push(...others.map(([, draws]) => Int32Array.from(draws)));
    alive = Int32Array.from(draws);
    return choice;
  };

  const way: Evaluator<Drawn> = {
    ...leaves(apply),
    apply,
    choose: (pick, terms) => (terms.every(isNumber) ? pick(...terms) : most(choiceAt(pick, terms, alive))),
    always: (test, terms) => {
      if (terms.every(isNumber)) return test(...terms);
      const numbers = numbersAt(terms);
      return alive.every((draw) => test(...numbers(draw)));
    },
    placedAt: (_place, value) => value,
    shown: first
  };
  return {
    way,
    alive: () => alive,
    /** Positions of those that choose otherwise than most, together as long as they chose alike, to be run again. */
    aside: () => aside as readonly Int32Array[]
  };
}

const isNumber = (value: Drawn) => typeof value === "number";

const nameOf = (value: Drawn) => (isNumber(value) ? value : `#${value.id}`);

function sameEverywhere(values: Float64Array, alive: Int32Array): boolean {
  const first = values[alive[0] ?? 0];
  for (let i = 1; i < alive.length; i++) if (values[alive[i] as number] !== first) return false;
  return true;
}

function seriesOf(term: Drawn): Series {
  return isNumber(term) ? {values: Float64Array.of(term), step: 0} : {values: term.values, step: 1};
}

function fill(out: Float64Array, {apply, calculation}: Formula, terms: readonly Drawn[], alive: Int32Array): void {
  const numbers = numbersAt(terms);
  if (calculation) workOutAll(out, calculation(terms.length), terms.map(seriesOf), alive);
  else for (const draw of alive) out[draw] = apply(...numbers(draw));
}

/** The terms in a draw; one list serves all draws, so that none is made for each. */
function numbersAt(terms: readonly Drawn[]): (draw: number) => number[] {
  const numbers = terms.map((term) => (isNumber(term) ? term : 0));
  const columns = terms.flatMap((term, place) => (isNumber(term) ? [] : [{place, values: term.values}]));
  return (draw) => {
    for (const {place, values} of columns) numbers[place] = values[draw] as number;
    return numbers;
  };
}

function choiceAt<T>(
  pick: (...numbers: number[]) => T,
  terms: readonly Drawn[],
  alive: Int32Array
): (draw: number) => T {
  const numbers = numbersAt(terms);
  const choice = (draw: number) => pick(...numbers(draw));
  if (terms.length <= CHEAP_TERMS) return choice;
  const columns = [...new Set(terms.flatMap((term) => (isNumber(term) ? [] : term.values)))];
  const valuesAt = (draw: number) => columns.map((values) => values[draw]);
  return columns.every((values) => repeats(values, alive)) ? memoize(choice, valuesAt, Infinity) : choice;
}

/** So many draws show whether the values of a column repeat. */
const TRIAL = 64;

function repeats(values: Float64Array, alive: Int32Array): boolean {
  const tried = alive.subarray(0, TRIAL);
  return new Set(Array.from(tried, (draw) => values[draw])).size < tried.length;
}

type Apply = (rule: Formula, terms: readonly Drawn[]) => Drawn;

type ModelInputs = Pick<Evaluator<Drawn>, "fromScenario" | "fromTable">;

const levels: readonly string[] = ["low", "likely", "high"];
const rangeColumn = /^(nodes|vcpu|memoryGiB|storageGB|objectTB|overhead)(Low|High)$/;

/**
 * Inputs and cells in which parameters have their drawn values, and all others are as they are.
 *
 * @param density machines for each cluster, where the scenario gives no machines of its own
 * @param value the drawn value of a parameter, by its place in the list
 */
export function modelInputsFrom(
  scenario: Scenario,
  density: number | undefined,
  parameters: readonly Parameter[],
  value: (parameter: number) => Drawn,
  apply: Apply
): ModelInputs {
  const {rows, drawn, factor} = placesOf(parameters);
  const given = (field: UncertainField): Drawn => {
    const parameter = drawn.get(field);
    return parameter === undefined ? Number(scenario[field]) : value(parameter);
  };
  const machines = (): Drawn => {
    if (density === undefined || drawn.has("machines")) return apply(largest, [given("clusters"), given("machines")]);
    return apply(smallest, [apply(product, [given("clusters"), density]), fields.machines.max]);
  };
  const inRange = (parameter: number, file: string, row: SourcedRow, column: string): Drawn | undefined => {
    const [, stem] = rangeColumn.exec(column) ?? [];
    if (stem === undefined) return undefined;
    const end = (name: "Low" | "High") => numberEvaluator.fromTable(file, row, `${stem}${name}` as never);
    const between = stem === "overhead" ? unrounded : interpolated;
    return apply(between, [value(parameter), end("Low"), end("High")]);
  };
  return {
    fromScenario: (field, _label, _unit, plain) => {
      if (plain !== scenario[field as UncertainField]) return plain;
      if (field === "machines" && (drawn.has("clusters") || drawn.has("machines"))) return machines();
      return drawn.has(field) ? given(field as UncertainField) : plain;
    },
    fromTable: (file, row, column) => {
      const plain = numberEvaluator.fromTable(file, row, column);
      const place = rows.get(row);
      if (place?.way === "value" && levels.includes(column)) return value(place.parameter);
      if (place?.way === "share") return inRange(place.parameter, file, row, column) ?? plain;
      return factor !== undefined && column === "usd" ? apply(product, [plain, value(factor)]) : plain;
    }
  };
}

function placesOf(parameters: readonly Parameter[]) {
  const rows = new Map<SourcedRow, {parameter: number; way: "value" | "share"}>();
  const drawn = new Map<string, number>();
  let factor: number | undefined;
  parameters.forEach(({enters}, parameter) => {
    if (enters.way === "factor") factor = parameter;
    else if (enters.way === "input") drawn.set(enters.field, parameter);
    else if (enters.way !== "growth") rows.set(enters.row, {parameter, way: enters.way});
  });
  return {rows, drawn, factor};
}
