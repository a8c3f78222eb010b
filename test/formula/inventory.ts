import {readdirSync, readFileSync} from "node:fs";
import {fileURLToPath} from "node:url";
import type {Formula} from "../../src/lib/engine/formula.js";

/** A rule that gives its number by code of its own, as the sources declare it. */
export interface Declared {
  /** The file below src/lib and the name in it: "model/rules.ts largest". */
  readonly name: string;
  /** The rule, or one that its function makes. */
  readonly rule: Formula;
  readonly isMade: boolean;
}

const library = fileURLToPath(new URL("../../src/lib/", import.meta.url));

/** Every rule in code that a file below src/lib declares, by itself or by a function that makes rules. */
export async function declaredRules(): Promise<Declared[]> {
  const files = readdirSync(library, {recursive: true, encoding: "utf8"}).filter(
    (file) => file.endsWith(".ts") && file !== "model/formula.ts" // which makes rules of texts
  );
  const found = await Promise.all(files.sort().map(rulesIn));
  return found.flat();
}

/** What every rule has, each on a line of its own. */
const parts = [/^ +names(?:: |,$)/gm, /^ +write(?:: |,$)/gm, /^ +apply(?:: |,$)/gm];

async function rulesIn(file: string): Promise<Declared[]> {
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

/** The code of a rule: those that one function makes have it in common. */
export const codeOf = ({format: write, apply}: Formula) => `${write} ${apply}`;

/** Finds the declaration of a rule that was met. */
export function declarationFinder(declared: readonly Declared[]): (rule: Formula) => Declared | undefined {
  const constants = new Map(declared.filter(({isMade}) => !isMade).map((each) => [each.rule, each]));
  const made = new Map(declared.filter(({isMade}) => isMade).map((each) => [codeOf(each.rule), each]));
  return (rule) => constants.get(rule) ?? made.get(codeOf(rule));
}
