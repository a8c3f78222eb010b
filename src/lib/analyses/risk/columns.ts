// Evaluates the model for many simulations at once. Each uncertain number is a column with one value per simulation,
// and simulations that take a different branch are set aside for a later run.

import {maxFormula, minFormula, productFormula, sumFormula} from "../../common/engine/common-formulas.js";
import type {Formula} from "../../common/engine/formula.js";
import {evaluateFormulaOnSamples} from "../../common/engine/formula-compiler.js";
import {memoize} from "../../common/engine/memoize.js";
import {
  type DataRowWithCitation,
  type Evaluator,
  type MonteCarloSamples,
  numberEvaluator
} from "../../common/engine/value.js";
import {type Scenario, scenarioFields} from "../../inputs/scenario/fields.js";
import {linearInterpolationFormula, roundedInterpolationFormula} from "../../model/base/guide.js";
import type {UncertainModelParameter, UncertainScenarioField} from "./parameters.js";

/** A model value across simulations: one number if it is the same in all of them, or else one value per simulation. */
export type ScalarOrMonteCarloSamples = number | MonteCarloSamples;

/**
 * Decisions with more inputs than this are cached across simulations. Such decisions select instance types or bin-pack
 * hosts, which is slow enough to be worth caching.
 */
const MAX_UNCACHED_OPERANDS = 6;

/**
 * One vectorized evaluation of the model over a batch of Monte Carlo simulations. Where the simulations take different
 * conditional branches, the largest group continues and the rest are deferred to later runs.
 */
export interface VectorizedMonteCarloBatch {
  readonly evaluator: Evaluator<ScalarOrMonteCarloSamples>;
  /** Returns the indexes of the simulations still in this batch: those that took the most common branch every time. */
  readonly active: () => Int32Array;
  /** Returns the batch indexes of the simulations that must be run again, grouped by the branch that they took. */
  readonly deferred: () => readonly Int32Array[];
}

/**
 * Starts a vectorized evaluation of the model, in which each uncertain number is an array with one value per
 * simulation. A value that is the same in all simulations stays a plain number. Each formula is computed only once for
 * the same operands.
 *
 * @param leaves creates the functions that read scenario inputs and data table values, substituting sampled values
 * @param draws the number of simulations in the run
 */
export function startVectorizedMonteCarloBatch(
  leaves: (apply: ApplyFormula) => ModelInputs,
  draws: number,
  nextColumn: () => MonteCarloSamples
): VectorizedMonteCarloBatch {
  let active: Int32Array = Int32Array.from({length: draws}, (_, index) => index);
  const deferred: Int32Array[] = [];

  const first = ({values}: MonteCarloSamples) => values[active[0] ?? 0] ?? 0;
  const compute = (formula: Formula, operands: readonly ScalarOrMonteCarloSamples[]): ScalarOrMonteCarloSamples => {
    const column = nextColumn();
    fillColumn(column.values, formula, operands, active);
    return isConstant(column.values, active) ? first(column) : column;
  };

  const computeCached = cacheByOperands(compute);
  const apply: ApplyFormula = (formula, operands) =>
    operands.every(isNumber) ? formula.apply(...operands) : computeCached(formula, operands);

  /** Returns the branch that most simulations take, and defers the simulations that take any other. */
  const followMajority = <T>(choiceAt: (draw: number) => T): T => {
    const firstChoice = choiceAt(active[0] as number);
    const firstDissenter = active.findIndex((draw, index) => index > 0 && choiceAt(draw) !== firstChoice);
    if (firstDissenter < 0) return firstChoice; // In the common case, all simulations agree.

    const byChoice = new Map([[firstChoice, Array.from(active.subarray(0, firstDissenter))]]);
    for (const draw of active.subarray(firstDissenter)) {
      const choice = choiceAt(draw);
      if (!byChoice.get(choice)?.push(draw)) byChoice.set(choice, [draw]);
    }

    const [majority, ...others] = [...byChoice].sort(([, a], [, b]) => b.length - a.length);
    const [choice, draws] = majority as [T, number[]];
    deferred.push(...others.map(([, draws]) => Int32Array.from(draws)));
    active = Int32Array.from(draws);
    return choice;
  };

  const evaluator: Evaluator<ScalarOrMonteCarloSamples> = {
    ...leaves(apply),
    apply,
    branch: (pick, operands) =>
      operands.every(isNumber) ? pick(...operands) : followMajority(createChoiceReader(pick, operands, active)),
    isAlwaysTrue: (test, operands) => {
      if (operands.every(isNumber)) return test(...operands);
      const numbers = createOperandReader(operands);
      return active.every((draw) => test(...numbers(draw)));
    },
    withLocation: (_place, value) => value,
    pickRepresentative: first
  };
  return {evaluator, active: () => active, deferred: () => deferred};
}

const isNumber = (value: ScalarOrMonteCarloSamples) => typeof value === "number";

interface CachedResult {
  readonly formula: Formula;
  readonly operands: readonly ScalarOrMonteCarloSamples[];
  readonly result: ScalarOrMonteCarloSamples;
  /** The next entry in the same hash bucket: an earlier result whose operands have the same hash. */
  readonly next: CachedResult | undefined;
}

/**
 * Caches a formula's result for each list of operands. It uses a hash table instead of `memoize()`, because most
 * lookups miss, and building a key for each one costs more than evaluating a small batch.
 */
function cacheByOperands(compute: ApplyFormula): ApplyFormula {
  const resultsByHash = new Map<number, CachedResult>();
  return (formula, operands) => {
    const hash = hashOperands(operands);
    const first = resultsByHash.get(hash);
    for (let cached = first; cached; cached = cached.next)
      if (cached.formula === formula && areSameOperands(cached.operands, operands)) return cached.result;

    const result = compute(formula, operands);
    resultsByHash.set(hash, {formula, operands, result, next: first});
    return result;
  };
}

/** Hashes a formula's operands to a 30-bit integer, which V8 stores without a heap allocation. */
function hashOperands(operands: readonly ScalarOrMonteCarloSamples[]): number {
  let hash = 0;
  for (const operand of operands) hash = Math.imul(hash, 8_191) + (isNumber(operand) ? operand * 1_024 : operand.id);
  return hash & 0x3fff_ffff;
}

function areSameOperands(a: readonly ScalarOrMonteCarloSamples[], b: readonly ScalarOrMonteCarloSamples[]): boolean {
  return a.length === b.length && a.every((operand, index) => operand === b[index]);
}

function isConstant(values: Float64Array, active: Int32Array): boolean {
  const first = values[active[0] ?? 0];
  for (let i = 1; i < active.length; i++) if (values[active[i] as number] !== first) return false;
  return true;
}

function fillColumn(
  out: Float64Array,
  formula: Formula,
  operands: readonly ScalarOrMonteCarloSamples[],
  active: Int32Array
): void {
  const {apply, calculation} = formula;
  if (formula === sumFormula || formula === maxFormula) {
    foldColumns(out, formula === sumFormula, operands, active);
    return;
  }
  if (calculation) {
    evaluateFormulaOnSamples(out, calculation(operands.length), operands, active);
    return;
  }
  const numbers = createOperandReader(operands);
  for (const draw of active) out[draw] = apply(...numbers(draw));
}

/** Writes each simulation's sum or maximum of the operands to `out`, without a function call per simulation. */
function foldColumns(
  out: Float64Array,
  isSum: boolean,
  operands: readonly ScalarOrMonteCarloSamples[],
  active: Int32Array
): void {
  for (let index = 0; index < active.length; index++) {
    const draw = active[index] as number;
    let result = isSum ? 0 : Number.NEGATIVE_INFINITY;
    for (let position = 0; position < operands.length; position++) {
      const operand = operands[position] as ScalarOrMonteCarloSamples;
      const value = typeof operand === "number" ? operand : (operand.values[draw] as number);
      result = isSum ? result + value : Math.max(result, value);
    }
    out[draw] = result;
  }
}

/**
 * Returns a function that looks up a formula's operand values in simulation number `draw`. To avoid allocations, each
 * call overwrites and returns the same array.
 */
function createOperandReader(operands: readonly ScalarOrMonteCarloSamples[]): (draw: number) => number[] {
  const numbers = operands.map((operand) => (isNumber(operand) ? operand : 0));
  const sampled = operands.map((_, position) => position).filter((position) => typeof operands[position] !== "number");
  return (draw) => {
    for (let index = 0; index < sampled.length; index++) {
      const position = sampled[index] as number;
      numbers[position] = (operands[position] as MonteCarloSamples).values[draw] as number;
    }
    return numbers;
  };
}

function createChoiceReader<T>(
  pick: (...numbers: number[]) => T,
  operands: readonly ScalarOrMonteCarloSamples[],
  active: Int32Array
): (draw: number) => T {
  const numbers = createOperandReader(operands);
  const choice = (draw: number) => pick(...numbers(draw));
  if (operands.length <= MAX_UNCACHED_OPERANDS) return choice;
  const columns = [...new Set(operands.flatMap((operand) => (isNumber(operand) ? [] : operand.values)))];
  const valuesAt = (draw: number) => columns.map((values) => values[draw]);
  return columns.every((values) => hasRepeats(values, active)) ? memoize(choice, valuesAt, Infinity) : choice;
}

/** The number of simulations to inspect when deciding whether sampled values repeat enough to be worth caching. */
const REPEAT_SAMPLE_SIZE = 64;

function hasRepeats(values: Float64Array, active: Int32Array): boolean {
  const sample = active.subarray(0, REPEAT_SAMPLE_SIZE);
  return new Set(Array.from(sample, (draw) => values[draw])).size < sample.length;
}

type ApplyFormula = (formula: Formula, operands: readonly ScalarOrMonteCarloSamples[]) => ScalarOrMonteCarloSamples;

type ModelInputs = Pick<Evaluator<ScalarOrMonteCarloSamples>, "fromScenario" | "fromTable">;

const levels: readonly string[] = ["low", "likely", "high"];
const rangeColumn = /^(nodes|vcpu|memoryGiB|storageGB|objectTB|overhead)(Low|High)$/;

/**
 * Creates the functions through which the model reads scenario inputs and data table values during a simulation. For an
 * uncertain parameter, they return its sampled values.
 *
 * @param density the machines per cluster, or `undefined` if the scenario sets its own machine count
 * @param value returns the sampled value of the parameter at an index
 */
export function createMonteCarloInputReaders(
  scenario: Scenario,
  density: number | undefined,
  parameters: readonly UncertainModelParameter[],
  value: (parameter: number) => ScalarOrMonteCarloSamples,
  apply: ApplyFormula
): ModelInputs {
  const {rows, drawn: sampledFields, factors} = indexParameters(parameters);
  const readField = (field: UncertainScenarioField): ScalarOrMonteCarloSamples => {
    const parameter = sampledFields.get(field);
    return parameter === undefined ? Number(scenario[field]) : value(parameter);
  };
  const machines = (): ScalarOrMonteCarloSamples => {
    if (density === undefined || sampledFields.has("machines"))
      return apply(maxFormula, [readField("clusters"), readField("machines")]);
    return apply(minFormula, [apply(productFormula, [readField("clusters"), density]), scenarioFields.machines.max]);
  };
  const inRange = (
    parameter: number,
    file: string,
    row: DataRowWithCitation,
    column: string
  ): ScalarOrMonteCarloSamples | undefined => {
    const [, stem] = rangeColumn.exec(column) ?? [];
    if (stem === undefined) return undefined;
    const end = (name: "Low" | "High") => numberEvaluator.fromTable(file, row, `${stem}${name}` as never);
    const between = stem === "overhead" ? linearInterpolationFormula : roundedInterpolationFormula;
    return apply(between, [value(parameter), end("Low"), end("High")]);
  };

  return {
    fromScenario: (field, _label, _unit, baseValue) => {
      if (baseValue !== scenario[field as UncertainScenarioField]) return baseValue;
      if (field === "machines" && (sampledFields.has("clusters") || sampledFields.has("machines"))) return machines();
      return sampledFields.has(field) ? readField(field as UncertainScenarioField) : baseValue;
    },
    fromTable: (file, row, column) => {
      const baseValue = numberEvaluator.fromTable(file, row, column);
      const entry = rows.get(row);
      if (entry?.way === "value" && levels.includes(column)) return value(entry.parameter);
      if (entry?.way === "share") return inRange(entry.parameter, file, row, column) ?? baseValue;
      if (column !== "usd") return baseValue;
      return factors.reduce<ScalarOrMonteCarloSamples>(
        (usd, factor) => apply(productFormula, [usd, value(factor)]),
        baseValue
      );
    }
  };
}

function indexParameters(parameters: readonly UncertainModelParameter[]) {
  const rows = new Map<DataRowWithCitation, {parameter: number; way: "value" | "share"}>();
  const sampledFields = new Map<string, number>();
  const factors: number[] = [];
  parameters.forEach(({enters}, parameter) => {
    if (enters.way === "factor") factors.push(parameter);
    else if (enters.way === "input") sampledFields.set(enters.field, parameter);
    else if (enters.way !== "growth") rows.set(enters.row, {parameter, way: enters.way});
  });
  return {rows, drawn: sampledFields, factors};
}
