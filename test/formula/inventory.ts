// Finds the formulas that src/lib implements in code, so that tests can check that each one is exercised.

import {readdirSync, readFileSync} from "node:fs";
import {fileURLToPath} from "node:url";
import type {Formula} from "../../src/lib/common/engine/formula.js";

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
export async function listDeclaredFormulas(): Promise<DeclaredFormula[]> {
  const files = readdirSync(library, {recursive: true, encoding: "utf8"}).filter(
    (file) => file.endsWith(".ts") && file !== "common/engine/formula.ts" // This module compiles formulas from text.
  );
  const found = await Promise.all(files.sort().map(findFormulasInFile));
  return found.flat();
}

/** Patterns for the properties that every formula has, each on its own line. */
const parts = [/^ +names(?:: |,$)/gm, /^ +format(?:: |,$)/gm, /^ +apply(?:: |,$)/gm];

async function findFormulasInFile(file: string): Promise<DeclaredFormula[]> {
  const source = readFileSync(`${library}${file}`, "utf8");
  const written = Math.min(...parts.map((part) => [...source.matchAll(part)].length));
  const typed = [...source.matchAll(/: Formula (?:=|\{|=> )/g)].length;
  if (written > typed)
    throw new Error(`${file}: ${written} formulas are defined, but only ${typed} have the type Formula`);
  const names = [...source.matchAll(/^(?:export )?(const|function) (\w+)(?:: Formula =|\(.*\): Formula \{$)/gm)];
  if (!names.length) return [];
  const module: Record<string, unknown> = await import(`${library}${file}`);
  return names.map(([, kind = "", name = ""]) => {
    const isFromFactory = kind === "function";
    return {name: `${file} ${name}`, rule: toFormula(module[name], `${file} ${name}`), isFromFactory};
  });
}

function toFormula(value: unknown, name: string): Formula {
  const made: unknown = typeof value === "function" ? value(1, 1, {above: 0, upTo: null}) : value;
  if (isFormula(made)) return made;
  throw new Error(`${name}: must be exported, so that tests can exercise it`);
}

function isFormula(value: unknown): value is Formula {
  return typeof value === "object" && value !== null && "names" in value && "format" in value && "apply" in value;
}

/** Returns a formula's source code, which is the same for all formulas from one factory. */
export const formulaSource = ({format, apply}: Formula): string => `${format} ${apply}`;

/** Returns a function that finds the declaration of a formula. */
export function declarationFinder(
  declared: readonly DeclaredFormula[]
): (rule: Formula) => DeclaredFormula | undefined {
  const constants = new Map(declared.filter(({isFromFactory}) => !isFromFactory).map((each) => [each.rule, each]));
  const made = new Map(
    declared.filter(({isFromFactory}) => isFromFactory).map((each) => [formulaSource(each.rule), each])
  );
  return (rule) => constants.get(rule) ?? made.get(formulaSource(rule));
}
