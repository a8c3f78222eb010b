import {type CompiledFormula, compileFormula, evaluateFormula} from "./formula-compiler.js";
import {memoize} from "./memoize.js";

/**
 * A formula the model uses: how it is written and what it gives. Its terms are numbers of the model. A test works the
 * text out and compares the two, but for texts that are no formula, whose `prose` says what they are.
 */
export interface Formula {
  /** What a text in words tells of, where the number is not to be worked out from it. */
  readonly prose?: Prose;
  /** The formula, with names or with values put in. */
  readonly write: (...terms: string[]) => string;
  /** The names of the terms; a sum of any number of terms has none. */
  readonly names: readonly string[];
  readonly apply: (...terms: number[]) => number;
  /** The formula as it was read, for so many terms, where its text gives the number. */
  readonly calculation?: (terms: number) => CompiledFormula;
}

/**
 * A formula as a reader sees it, which gives the number as well: "{machines} × {seconds each} / 3600". What stands in
 * square brackets is there where its term is: "{memory}[ + {of etcd}]".
 *
 * @param names the names of its terms in their order, where that is not the order of the text
 */
export const formula = memoize((text: string, ...names: string[]): Formula => {
  const terms = names.length ? names : [...new Set(Array.from(text.matchAll(/\{([^}]*)\}/g), ([, name = ""]) => name))];
  const place = (name = "") => terms.indexOf(name);
  const write: Formula["write"] = (...given) =>
    text
      .replace(/\[([^\]]*\{([^}]*)\}[^\]]*)\]/g, (_, part, name) => (place(name) < given.length ? part : ""))
      .replace(/\{([^}]*)\}/g, (_, name) => given[place(name)] ?? "");
  return variadicFormula(write, terms);
});

/** The same where the text depends on how many terms there are; those without names are called as their values are. */
export function variadicFormula(write: Formula["write"], names: readonly string[] = []): Formula {
  const calculations: CompiledFormula[] = [];
  const calculation = (terms: number) => {
    calculations[terms] ??= compileFormula(write(...Array.from({length: terms}, (_, index) => `t${index}`)), terms);
    return calculations[terms];
  };
  return {names, write, calculation, apply: (...terms) => evaluateFormula(calculation(terms.length), terms)};
}

/**
 * The formula of a template whose terms stand behind their names: `{machines}${machines} × {seconds each}${seconds}`. Terms
 * without names are called as their values are.
 */
export const formulaFromTemplate = memoize((template: readonly string[]): Formula => {
  const parts = template.map((part) => part.replace(/\s+/g, " "));
  const text = parts.join("").trim();
  const withTerms = (terms: readonly string[]) => parts.map((part, index) => part + (terms[index] ?? "")).join("");
  return text.includes("{") ? formula(text) : variadicFormula((...terms) => withTerms(terms).trim());
});

export function inGroups(size: number, terms: readonly string[], write: (...group: string[]) => string): string[] {
  return Array.from({length: terms.length / size}, (_, index) =>
    write(...terms.slice(index * size, (index + 1) * size))
  );
}

/** Apportioned by a procedure, on a globe, fitted to points, looked up in a table, or searched for step by step. */
type Prose = "apportioned" | "distance" | "fitted" | "looked-up" | "searched";
