// Finds the formulas that src/lib implements in code, so that tests can check that each one is exercised.

import {readdirSync, readFileSync} from "node:fs";
import {fileURLToPath} from "node:url";
import type {Formula} from "../../src/lib/engine/formula.js";

/** A formula that is implemented in code rather than compiled from text. */
export interface DeclaredFormula {
  /** The file within src/lib and the export name, separated by a space. */
  readonly name: string;
  /** The formula, or a sample from its factory function. */
  readonly rule: Formula;
  readonly isFromFactory: boolean;
}

const library = fileURLToPath(new URL("../../src/lib/", import.meta.url));

/** Lists every formula that src/lib declares in code, directly or through a factory function. */
export async function declaredRules(): Promise<DeclaredFormula[]> {
  const files = readdirSync(library, {recursive: true, encoding: "utf8"}).filter(
    (file) => file.endsWith(".ts") && file !== "model/formula.ts" // This module compiles formulas from text.
  );
  const found = await Promise.all(files.sort().map(rulesIn));
  return found.flat();
}

/** Patterns for the properties that every formula has, each on its own line. */
const parts = [/^ +names(?:: |,$)/gm, /^ +write(?:: |,$)/gm, /^ +apply(?:: |,$)/gm];

async function rulesIn(file: string): Promise<DeclaredFormula[]> {
  const source = readFileSync(`${library}${file}`, "utf8");
  const written = Math.min(...parts.map((part) => [...source.matchAll(part)].length));
  const typed = [...source.matchAll(/: Rule (?:=|\{|=> )/g)].length;
  if (written > typed) throw new Error(`${file}: ${written} rules are written, and ${typed} are said to be one`);
  const names = [...source.matchAll(/^(?:export )?(const|function) (\w+)(?:: Rule =|\(.*\): Rule \{$)/gm)];
  if (!names.length) return [];
  const module: Record<string, unknown> = await import(`${library}${file}`);
  return names.map(([, kind = "", name = ""]) => {
    const isMade = kind === "function";
    return {name: `${file} ${name}`, rule: ruleFrom(module[name], `${file} ${name}`), isMade};
  });
}

function ruleFrom(value: unknown, name: string): Formula {
  const made: unknown = typeof value === "function" ? value(1, 1, {above: 0, upTo: null}) : value;
  if (isRule(made)) return made;
  throw new Error(`${name}: is not exported, so that no test can know it`);
}

function isRule(value: unknown): value is Formula {
  return typeof value === "object" && value !== null && "names" in value && "write" in value && "apply" in value;
}

/** Returns a formula's source code, which is the same for all formulas from one factory. */
export const formulaSource = ({write, apply}: Formula): string => `${write} ${apply}`;

/** Returns a function that finds the declaration of a formula. */
export function declarationFinder(
  declared: readonly DeclaredFormula[]
): (rule: Formula) => DeclaredFormula | undefined {
  const constants = new Map(declared.filter(({isFromFactory: isMade}) => !isMade).map((each) => [each.rule, each]));
  const made = new Map(
    declared.filter(({isFromFactory: isMade}) => isMade).map((each) => [formulaSource(each.rule), each])
  );
  return (rule) => constants.get(rule) ?? made.get(formulaSource(rule));
}
