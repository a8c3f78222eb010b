// Implements the evaluator that records how each number was calculated, as a tree of formulas, inputs and table cells.

import type {Formula} from "../../common/engine/formula.js";
import {memoize} from "../../common/engine/memoize.js";
import {
  type DataRowWithCitation,
  type DeepNarrowModelValues,
  type Evaluator,
  type Explanation,
  type NumericColumnKey,
  numberEvaluator,
  withEvaluator
} from "../../common/engine/value.js";
import type {PriceRow} from "../../inputs/catalog/price-schemas.js";
import {getTableCellLabelAndUnit} from "../../inputs/catalog/table-cells.js";
import {getDataFilePathForRow} from "../../inputs/catalog/vocabulary.js";

export type {Explanation};

/**
 * Records how a formula calculated a number. The formula text is built only on access, because a plan has thousands of
 * numbers and only a few of them are ever displayed.
 */
class FormulaExplanation implements Explanation {
  constructor(
    readonly label: string,
    readonly unit: string,
    readonly rule: Formula,
    readonly terms: readonly Explanation[],
    readonly value: number,
    readonly place?: string
  ) {}

  get formula(): string {
    const {names, format: write} = this.rule;
    if (names.length) return write(...names.slice(0, this.terms.length));
    const haveSameLabel =
      this.terms.length > 1 && this.terms.every(({label, place}) => place && label === this.terms[0]?.label);
    return write(...this.terms.map(({label, place}) => (haveSameLabel ? `${place} value` : label)));
  }

  get substituted(): string {
    return this.rule.format(...this.terms.map(({value}) => formatOperand(value)));
  }

  withLocation(place: string): FormulaExplanation {
    return new FormulaExplanation(this.label, this.unit, this.rule, this.terms, this.value, place);
  }

  /** Returns a plain object that includes the getters, which `JSON.stringify()` would otherwise skip. */
  toJSON(): Explanation {
    const {label, value, unit, formula, substituted, terms, place} = this;
    return {label, value, unit, formula, substituted, terms, ...(place !== undefined && {place})};
  }
}

const explanationEvaluator: Evaluator<Explanation> = {
  fromScenario: (field, label, unit, value) => ({label, value, unit, field, source: "scenario"}),
  fromTable: memoize(explainTableCell),
  apply: (rule, terms, label, unit) =>
    new FormulaExplanation(label, unit, rule, terms, numberEvaluator.apply(rule, terms.map(getNumber), label, unit)),
  withLocation: (place, value) => (value instanceof FormulaExplanation ? value.withLocation(place) : {...value, place}),
  branch: (decide, terms) => decide(...terms.map(getNumber)),
  isAlwaysTrue: (test, terms) => test(...terms.map(getNumber)),
  pickRepresentative: numberEvaluator.pickRepresentative
};

/** Returns the explanation to use in place of a scenario input. */
export type InputExplainer = (input: Explanation) => Explanation;

/**
 * Runs model code so that every number in the result is an `Explanation`: a tree of the formulas and sources behind it.
 */
export function evaluateWithExplanations<T>(run: () => T, explainInput?: InputExplainer): WithValuesAsExplanations<T> {
  if (!explainInput) return withEvaluator(explanationEvaluator, run);

  const fromScenario: Evaluator<Explanation>["fromScenario"] = (...input) =>
    explainInput(explanationEvaluator.fromScenario(...input));
  return withEvaluator({...explanationEvaluator, fromScenario}, run);
}

/** The type `T` with every nested `ModelValue` replaced by its explanation. */
export type WithValuesAsExplanations<T> = DeepNarrowModelValues<T, Explanation>;

/** A term is a plain number if it only serves a decision, such as whether a deployed pool carries its load. */
function getNumber(term: Explanation | number): number {
  return typeof term === "number" ? term : term.value;
}

function explainTableCell<R extends DataRowWithCitation>(
  file: string,
  row: R,
  column: NumericColumnKey<R>
): Explanation {
  const {label, unit} = getTableCellLabelAndUnit(row, column);
  const {source, section, kind} = row;
  const measuredRange = "measuredRange" in row ? String(row.measuredRange) : "";
  const value = (row[column] ?? 0) as number;
  const cell = {file: getDataFilePathForRow(file, row), row: row.id, column};
  const defaultValue = row.overriddenDefaults?.[column];
  if (defaultValue !== undefined)
    return {label, value, unit, cell, field: "overrides", source: "scenario", defaultValue};

  const {why, reason, printed} = row as {why?: string; reason?: string; printed?: string};
  const rationale = why || reason || printed;
  return {
    label,
    value,
    unit,
    cell,
    source,
    section,
    kind,
    measuredRange,
    ...(rationale && {why: rationale}),
    ...getPriceMetadata(row),
    ...describeDerivedPrice(row)
  };
}

function describeDerivedPrice({id, derivation, note}: Pick<PriceRow, "id" | "derivation"> & {readonly note?: string}) {
  return derivation && {priceId: id, cell: derivation.cell, why: [derivation.formula, note].filter(Boolean).join(". ")};
}

function getPriceMetadata(row: DataRowWithCitation): Pick<Explanation, "asOf" | "confidence"> {
  if (!("confidence" in row)) return {};
  const asOf = "asOf" in row ? row.asOf : "date" in row ? row.date : null;
  return {asOf: asOf ? String(asOf) : "undated", confidence: String(row.confidence)};
}

/** Returns the formula that produced an explanation's value, or `undefined` for a scenario input or a table cell. */
export function getExplanationFormula(explanation: Explanation): Formula | undefined {
  return explanation instanceof FormulaExplanation ? explanation.rule : undefined;
}

/** Formats an operand with six significant digits, in parentheses if it is negative. */
export function formatOperand(value: number): string {
  const text = String(Number(value.toPrecision(6)));
  return value < 0 ? `(${text})` : text;
}
