import type {Formula} from "../../src/lib/engine/formula.js";
import {type Explanation, getExplanationFormula} from "../../src/lib/model/explanation.js";
import {openTerm, type ParsedFormula, readFormula} from "./grammar.js";
import {hull, type Interval, point} from "./interval.js";

/** What is found of the texts of explanations. */
export interface Findings {
  /** Texts that say something else than the number, one for each way of writing it. */
  readonly lies: string[];
  readonly rules: Set<Formula>;
  readonly remarks: Set<string>;
  /** Different texts that were worked out. */
  texts: number;
  /** Those of them that a reader gets a number from that is more than 0.01 % off, as the terms shown are rounded. */
  roundedOff: number;
}

export const nothingFound = (): Findings => ({
  lies: [],
  rules: new Set(),
  remarks: new Set(),
  texts: 0,
  roundedOff: 0
});

const READABLE = 1e-4;

/** A number as it stands in a text: six digits, and in parentheses below 0. */
export function shown(value: number): string {
  const text = String(Number(value.toPrecision(6)));
  return value < 0 ? `(${text})` : text;
}

/** Looks at the text of every explanation below a value, once for each rule and its terms. */
export function textChecker(findings: Findings): (value: unknown) => void {
  const seen = new Map<string, Set<string>>();
  const lying = new Set<string>();
  const check = (explanation: Explanation) => {
    const rule = getExplanationFormula(explanation);
    if (!rule) return;
    findings.rules.add(rule);
    const template = templateOf(rule, explanation.terms?.length ?? 0);
    const known = seen.get(template) ?? new Set();
    seen.set(template, known);
    const key = `${explanation.value} of ${explanation.terms?.map(({value}) => value).join()}`; // rules may be written alike
    if (known.has(key)) return;
    known.add(key);
    findings.texts++;
    const wording = template.replace(/(?:t\d+ \+ )+/g, "t + ").replace(/\d+ terms/, "terms");
    const [lie] = liesOf(explanation, rule, template, findings);
    if (lie === undefined || lying.has(wording)) return;
    lying.add(wording);
    findings.lies.push(`${explanation.label} is ${explanation.value}, not ${explanation.substituted}: ${lie}`);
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

/** The text of a rule with its terms left open. */
function templateOf(rule: Formula, count: number): string {
  const known = templates.get(rule) ?? new Map<number, string>();
  templates.set(rule, known);
  const template = known.get(count) ?? rule.format(...Array.from({length: count}, (_, index) => openTerm(index)));
  known.set(count, template);
  return template;
}

const written = new Set<string>();

/** Texts that differ in their digits alone are read alike: one of them is read, the others by the template. */
function isNewlyWritten(text: string): boolean {
  const form = text.replace(/\d+/g, "0");
  return !written.has(form) && Boolean(written.add(form));
}

const formulas = new Map<string, ParsedFormula>();

function formulaOf(template: string): ParsedFormula {
  const formula = formulas.get(template) ?? readFormula(template);
  formulas.set(template, formula);
  return formula;
}

const filled = (template: string, terms: readonly string[]) =>
  template.replace(/\bt(\d+)\b/g, (_, index) => terms[Number(index)] ?? "");

function liesOf(explanation: Explanation, rule: Formula, template: string, findings: Findings): string[] {
  const {formula, substituted = "", terms = []} = explanation;
  // terms of one name are told apart by their places
  const areAlike = terms.length > 1 && terms.every(({label, place}) => place && label === terms[0]?.label);
  const names = rule.names.length ? rule.names : terms.map(({label, place}) => (areAlike ? `${place} value` : label));
  const words = [
    ...(formula === filled(template, names) ? [] : [`the formula is ${formula}`]),
    ...(substituted ===
    filled(
      template,
      terms.map(({value}) => shown(value))
    )
      ? []
      : [`the rule writes ${template}`])
  ];
  return rule.prose
    ? [...words, ...notProse(substituted)]
    : [...words, ...liesOfFormula(explanation, template, findings)];
}

/** What can be worked out is no prose. */
function notProse(text: string): string[] {
  try {
    readFormula(text);
    return ["this can be worked out, though it calls itself prose"];
  } catch {
    return [];
  }
}

function liesOfFormula({value, substituted = "", terms = []}: Explanation, template: string, findings: Findings) {
  try {
    const formula = formulaOf(template);
    findings.remarks.add(formula.remark);
    const exact = formula.evaluate(terms.map((term) => point(term.value)));
    const read = terms.map((term) => Number(term.value.toPrecision(6)));
    const rounded = formula.evaluate(terms.map((term, index) => hull(point(term.value), point(read[index] ?? 0))));
    const isRead = formula.count === undefined && isNewlyWritten(substituted);
    const seen = isRead ? readFormula(substituted).evaluate() : formula.evaluate(read.map(point));
    if (Math.abs((seen[0] + seen[1]) / 2 - value) > READABLE * Math.abs(value)) findings.roundedOff++;
    return [
      ...(holds(exact, value) ? [] : [`with exact terms it gives ${exact}`]),
      ...(holds(rounded, value) && meet(rounded, seen) ? [] : [`with the terms shown it gives ${seen}`]),
      ...(formula.count === undefined || formula.count === terms.length ? [] : [`there are ${terms.length} terms`])
    ];
  } catch (error) {
    return [String(error)];
  }
}

const holds = ([low, high]: Interval, value: number) => low <= value && value <= high;
const meet = (a: Interval, b: Interval) => a[0] <= b[1] && b[0] <= a[1];
