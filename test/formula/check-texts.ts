// Checks that the formula text of each explanation evaluates to the value that it explains.

import type {Formula} from "../../src/lib/common/engine/formula.js";
import {type Explanation, getExplanationFormula} from "../../src/lib/model/base/explanation.js";
import {openTerm, type ParsedFormula, readFormula} from "./grammar.js";
import {hull, type Interval, point} from "./interval.js";

/** The accumulated results of checking explanations. */
export interface Findings {
  /** Formula texts that do not evaluate to their value, with one entry per template. */
  readonly mismatches: string[];
  readonly rules: Set<Formula>;
  readonly remarks: Set<string>;
  /** The number of distinct texts that were evaluated. */
  texts: number;
  /** The number of texts that are more than 0.01% off when recomputed from their rounded terms. */
  roundedOff: number;
}

export const emptyFindings = (): Findings => ({
  mismatches: [],
  rules: new Set(),
  remarks: new Set(),
  texts: 0,
  roundedOff: 0
});

const ROUNDING_TOLERANCE = 1e-4;

/** Formats a number as formulas display it: six significant digits, in parentheses if negative. */
export function formatTerm(value: number): string {
  const text = String(Number(value.toPrecision(6)));
  return value < 0 ? `(${text})` : text;
}

/** Returns a function that checks every explanation within a value, once per formula and set of terms. */
export function textChecker(findings: Findings): (value: unknown) => void {
  const seen = new Map<string, Set<string>>();
  const reportedTemplates = new Set<string>();
  const check = (explanation: Explanation) => {
    const rule = getExplanationFormula(explanation);
    if (!rule) return;
    findings.rules.add(rule);
    const template = getTemplate(rule, explanation.terms?.length ?? 0);
    const known = seen.get(template) ?? new Set();
    seen.set(template, known);
    // The key includes the value because different formulas can share a template.
    const key = `${explanation.value} of ${explanation.terms?.map(({value}) => value).join()}`;
    if (known.has(key)) return;
    known.add(key);
    findings.texts++;
    const wording = template.replace(/(?:t\d+ \+ )+/g, "t + ").replace(/\d+ terms/, "terms");
    const [mismatch] = findMismatches(explanation, rule, template, findings);
    if (mismatch === undefined || reportedTemplates.has(wording)) return;
    reportedTemplates.add(wording);
    findings.mismatches.push(
      `${explanation.label} is ${explanation.value}, not ${explanation.substituted}: ${mismatch}`
    );
  };
  return (value) => walk(value, new Set(), check);
}

function walk(value: unknown, visited: Set<unknown>, check: (explanation: Explanation) => void): void {
  if (typeof value !== "object" || value === null || visited.has(value)) return;
  visited.add(value);
  if (!isExplanation(value)) {
    for (const part of Object.values(value)) walk(part, visited, check);
    return;
  }
  check(value);
  for (const term of value.terms ?? []) walk(term, visited, check);
}

export function isExplanation(value: unknown): value is Explanation {
  return typeof value === "object" && value !== null && "label" in value && "value" in value && "unit" in value;
}

const templates = new WeakMap<Formula, Map<number, string>>();

/** Returns a formula's text with placeholders for its terms. */
function getTemplate(rule: Formula, count: number): string {
  const known = templates.get(rule) ?? new Map<number, string>();
  templates.set(rule, known);
  const template = known.get(count) ?? rule.format(...Array.from({length: count}, (_, index) => openTerm(index)));
  known.set(count, template);
  return template;
}

const written = new Set<string>();

/**
 * Returns whether a text has a new shape. Texts that differ only in digits are parsed once; the rest use the template.
 */
function isNewlyWritten(text: string): boolean {
  const form = text.replace(/\d+/g, "0");
  return !written.has(form) && Boolean(written.add(form));
}

const formulas = new Map<string, ParsedFormula>();

function parseTemplate(template: string): ParsedFormula {
  const formula = formulas.get(template) ?? readFormula(template);
  formulas.set(template, formula);
  return formula;
}

const fillTemplate = (template: string, terms: readonly string[]) =>
  template.replace(/\bt(\d+)\b/g, (_, index) => terms[Number(index)] ?? "");

function findMismatches(explanation: Explanation, rule: Formula, template: string, findings: Findings): string[] {
  const {formula, substituted = "", terms = []} = explanation;
  // Terms with the same label are distinguished by their location.
  const areAlike = terms.length > 1 && terms.every(({label, place}) => place && label === terms[0]?.label);
  const names = rule.names.length ? rule.names : terms.map(({label, place}) => (areAlike ? `${place} value` : label));
  const textMismatches = [
    ...(formula === fillTemplate(template, names) ? [] : [`the formula is ${formula}`]),
    ...(substituted ===
    fillTemplate(
      template,
      terms.map(({value}) => formatTerm(value))
    )
      ? []
      : [`the rule writes ${template}`])
  ];
  return rule.prose
    ? [...textMismatches, ...notProse(substituted)]
    : [...textMismatches, ...findValueMismatches(explanation, template, findings)];
}

/** Reports a text that is marked as prose but parses as a formula. */
function notProse(text: string): string[] {
  try {
    readFormula(text);
    return ["this can be worked out, though it calls itself prose"];
  } catch {
    return [];
  }
}

function findValueMismatches({value, substituted = "", terms = []}: Explanation, template: string, findings: Findings) {
  try {
    const formula = parseTemplate(template);
    findings.remarks.add(formula.remark);
    const exact = formula.evaluate(terms.map((term) => point(term.value)));
    const read = terms.map((term) => Number(term.value.toPrecision(6)));
    const rounded = formula.evaluate(terms.map((term, index) => hull(point(term.value), point(read[index] ?? 0))));
    const isRead = formula.count === undefined && isNewlyWritten(substituted);
    const seen = isRead ? readFormula(substituted).evaluate() : formula.evaluate(read.map(point));
    if (Math.abs((seen[0] + seen[1]) / 2 - value) > ROUNDING_TOLERANCE * Math.abs(value)) findings.roundedOff++;
    return [
      ...(contains(exact, value) ? [] : [`with exact terms it gives ${exact}`]),
      ...(contains(rounded, value) && overlap(rounded, seen) ? [] : [`with the terms shown it gives ${seen}`]),
      ...(formula.count === undefined || formula.count === terms.length ? [] : [`there are ${terms.length} terms`])
    ];
  } catch (error) {
    return [String(error)];
  }
}

const contains = ([low, high]: Interval, value: number) => low <= value && value <= high;
const overlap = (a: Interval, b: Interval) => a[0] <= b[1] && b[0] <= a[1];
