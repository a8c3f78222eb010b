// Lists source files and their imports, for tests of the module structure.

import {readdirSync} from "node:fs";
import {dirname, join, normalize} from "node:path";

/** One import of a module by a source file. */
export interface Import {
  readonly file: string;
  readonly target: string;
  /** The imported names, or "*" if the import can reach every export. */
  readonly names: readonly string[];
}

const importPattern = /\b(?:(?:import|export)\s+(?:type\s+)?([\w*{][^;"]*?)\s+from\s*|import\s*\(?\s*)"(\.[^"]+)"/g;

/** Lists the relative imports in a TypeScript file or in a page's JavaScript. */
export function parseImports(file: string, text: string): Import[] {
  return [...text.matchAll(importPattern)].map(([, clause, to = ""]) => ({
    file,
    target: normalize(join(dirname(file), to)),
    names: parseImportedNames(clause)
  }));
}

function parseImportedNames(clause = "*"): string[] {
  const [, braced] = /\{([^}]*)\}/.exec(clause) ?? [];
  if (braced === undefined) return ["*"];
  return braced.split(",").flatMap((name) => /^\s*(?:type\s+)?(\w+)/.exec(name)?.[1] ?? []);
}

/** Lists all files under a directory that have the given extension. */
export function sourceFiles(folder: string, ending = ".ts"): string[] {
  return readdirSync(folder, {recursive: true, encoding: "utf8"})
    .filter((file) => file.endsWith(ending))
    .map((file) => join(folder, file));
}
