// Builds formulas from text, so that one definition provides both the calculation and the text shown in explanations.

import {type CompiledFormula, compileFormula, evaluateFormula} from "./formula-compiler.js";
import {memoize, memoizeUnbounded} from "./memoize.js";

/**
 * A calculation together with the text that is shown when a user asks how a number is calculated. Unless the formula is
 * described in words (`prose`), a test evaluates the text and checks that it matches the calculation.
 */
export interface Formula {
  /** The kind of procedure, such as "looked-up", for a formula described in words. It is absent for arithmetic. */
  readonly prose?: ProcedureKind;
  /** Returns the formula text with the given operand names or values filled in. */
  readonly format: (...terms: string[]) => string;
  /** The operand names. A formula with any number of operands, such as a sum, has none. */
  readonly names: readonly string[];
  readonly apply: (...terms: number[]) => number;
  /**
   * Compiles the formula text into a function of `operandCount` numbers. It is absent if the formula's calculation
   * (`apply`) is handwritten code instead of compiled text.
   */
  readonly calculation?: (operandCount: number) => CompiledFormula;
}

const PLACEHOLDER = /\{([^}]*)\}/g;
const OPTIONAL_SECTION = /\[([^\]]*\{([^}]*)\}[^\]]*)\]/g;

/**
 * Defines a formula from text with named operands, such as "{machines} × {seconds each} / 3600". A section in square
 * brackets applies only if its operand is passed: "{memory}[ + {etcd memory}]".
 *
 * @param names The operand names in argument order. By default, operands are in order of first appearance.
 */
export const formula = memoize((text: string, ...names: string[]): Formula => {
  const operandNames = names.length
    ? names
    : [...new Set(Array.from(text.matchAll(PLACEHOLDER), ([, name = ""]) => name))];
  const findPosition = (name = "") => operandNames.indexOf(name);

  const formatText = (...operands: string[]) =>
    text
      .replace(OPTIONAL_SECTION, (_, section, name) => (findPosition(name) < operands.length ? section : ""))
      .replace(PLACEHOLDER, (_, name) => operands[findPosition(name)] ?? "");
  return defineVariadicFormula(formatText, operandNames);
});

/**
 * Defines a formula whose text depends on the number of operands. The text is compiled once per operand count. Without
 * `names`, explanations refer to each operand by its label.
 */
export function defineVariadicFormula(format: Formula["format"], names: readonly string[] = []): Formula {
  const compiledByOperandCount: CompiledFormula[] = [];
  const compile = (operandCount: number) => {
    compiledByOperandCount[operandCount] ??= compileFormula(
      format(...Array.from({length: operandCount}, (_, index) => `t${index}`)),
      operandCount
    );
    return compiledByOperandCount[operandCount];
  };
  return {
    names,
    format,
    calculation: compile,
    apply: (...terms) => evaluateFormula(compile(terms.length), terms)
  };
}

/**
 * Defines a formula from the strings of a tagged template, such as `{machines}${machines} × {seconds each}${seconds}`.
 * Text in braces names the operand that follows it. Without such names, the displayed formula uses operand labels.
 */
export const defineFormulaFromTemplate = memoizeUnbounded((template: readonly string[]): Formula => {
  const segments = template.map((segment) => segment.replace(/\s+/g, " "));
  const text = segments.join("").trim();
  const interleave = (terms: readonly string[]) =>
    segments.map((segment, index) => segment + (terms[index] ?? "")).join("");
  return text.includes("{") ? formula(text) : defineVariadicFormula((...terms) => interleave(terms).trim());
});

/** Splits a flat list of operands into consecutive groups of `size`, and returns the formatted text of each group. */
export function formatOperandsInChunks(
  size: number,
  terms: readonly string[],
  formatGroup: (...group: string[]) => string
): string[] {
  return Array.from({length: terms.length / size}, (_, index) =>
    formatGroup(...terms.slice(index * size, (index + 1) * size))
  );
}

/** The kinds of calculation that a formula describes in words instead of arithmetic. */
type ProcedureKind = "apportioned" | "distance" | "fitted" | "looked-up" | "searched";
