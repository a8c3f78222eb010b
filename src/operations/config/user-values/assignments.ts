// Reads variable assignments from a shell file without running it.

export interface ShellAssignment {
  readonly name: string;
  /** The value without its quotes, and without the `${NAME:-…}` that lets the environment override it. */
  readonly value: string;
  /** Whether `value` is literal text, with no variable or command for the shell to expand. */
  readonly isLiteral: boolean;
  /** The assignment as written in the script, up to the end of its last line. */
  readonly statement: string;
  /** The line above the statement, which is usually its comment. */
  readonly previousLine: string;
}

const SINGLE_QUOTED = /'[^']*'/.source;
const DOUBLE_QUOTED = /"(?:[^"\\]|\\[\s\S])*"/.source;
const WORD = `(?:${SINGLE_QUOTED}|${DOUBLE_QUOTED}|\\\\[\\s\\S]|[^\\s'"\\\\;])*`;
const ASSIGNMENT = new RegExp(`^[ \\t]*(?:export[ \\t]+)?([A-Z][A-Z0-9_]*)=(${WORD}).*`, "gm");

/** Returns the assignments to uppercase variables, in file order. */
export function parseShellAssignments(text: string): ShellAssignment[] {
  return [...text.matchAll(ASSIGNMENT)].map(({0: statement, 1: name = "", 2: word = "", index}) => ({
    name,
    ...parseValue(name, word),
    statement,
    previousLine: text.slice(0, index).split("\n").at(-2) ?? ""
  }));
}

function parseValue(name: string, word: string): Pick<ShellAssignment, "value" | "isLiteral"> {
  if (new RegExp(`^${SINGLE_QUOTED}$`).test(word)) return {value: word.slice(1, -1), isLiteral: true};

  const unquoted = removeDoubleQuotes(word);
  const fallback = new RegExp(`^\\$\\{${name}:-(.*)\\}$`, "s").exec(unquoted)?.[1];
  const value = fallback === undefined ? unquoted : removeDoubleQuotes(fallback);
  return {value, isLiteral: !/[$`\\'"]/.test(value)};
}

const removeDoubleQuotes = (text: string): string => text.replace(/^"(.*)"$/s, "$1");

/** Returns the last assignment that gives the variable a value, or undefined if there is none. */
export function findLastNonEmptyAssignment(
  assignments: readonly ShellAssignment[],
  name: string
): ShellAssignment | undefined {
  return assignments.findLast((assignment) => assignment.name === name && assignment.value !== "");
}

/** Formats a shell `export` statement whose value applies only if the environment does not already set the variable. */
export function formatShellExport(name: string, value = ""): string {
  return `export ${name}="\${${name}:-${value}}"`;
}

/** Quotes text so that the shell reads it literally. */
export function quoteForShell(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}
