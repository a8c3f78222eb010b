// Wraps the long lines of generated shell scripts. Line lengths depend on the plan, so templates cannot do this alone.

const MAX_SHELL_COLUMNS = 120;

/**
 * A long shell command is wrapped at a natural point, such as before a flag, only if the resulting line has at least
 * this many characters. Otherwise it is wrapped as late as possible.
 */
const MIN_PREFERRED_COLUMNS = 50;

/**
 * Matches `echo` and similar commands that print their arguments joined by spaces. A long quoted message after one of
 * them can safely be split across lines as several arguments.
 */
const MESSAGE_COMMAND = /\b(?:echo|say|lacks|refuse) $/;

type Nesting = "single-quote" | "double-quote" | "message" | "parameter" | "parentheses";

interface ScannedLine {
  /** The positions of the spaces between words. */
  readonly wordBreaks: number[];
  /**
   * The indexes of the spaces inside a quoted message, such as the argument of `echo`, where the line can be wrapped.
   */
  readonly messageBreaks: number[];
  readonly commentStart?: number;
}

/** Wraps commands with line continuations. Comments, here-documents and quoted data are left as they are. */
export function wrapShellLines(script: string): string {
  const nesting: Nesting[] = [];
  let hereDocumentEnd: string | undefined;

  const lines = script.split("\n").flatMap((line) => {
    if (hereDocumentEnd) {
      if (line.trim() === hereDocumentEnd) hereDocumentEnd = undefined;
      return line;
    }
    const scanned = scanLine(line, nesting);
    hereDocumentEnd = /(?<!<)<<-?['"]?([A-Z]+)/.exec(line.slice(0, scanned.commentStart))?.[1];
    return line.length > MAX_SHELL_COLUMNS ? wrapLine(line, scanned) : line;
  });
  return lines.join("\n");
}

/** Finds where a line can be broken, and updates `nesting` with the quotes and brackets that remain open. */
function scanLine(line: string, nesting: Nesting[]): ScannedLine {
  const scanned: ScannedLine = {wordBreaks: [], messageBreaks: []};
  for (let index = 0; index < line.length; index++) {
    const character = line[index];
    const inside = nesting.at(-1) ?? "parentheses";
    const isCode = inside === "parentheses";

    if (character === CLOSERS[inside]) nesting.pop();
    else if (inside === "single-quote") continue;
    else if (character === "\\") index++;
    else if (isCode && character === "#" && (line[index - 1] ?? " ") === " ") return {...scanned, commentStart: index};
    else if (character === " " && isCode) scanned.wordBreaks.push(index);
    else if (character === " " && inside === "message") scanned.messageBreaks.push(index);
    else nesting.push(...findOpenedNesting(line, index, isCode));
  }
  return scanned;
}

const CLOSERS: Record<Nesting, string> = {
  "single-quote": "'",
  "double-quote": '"',
  message: '"',
  parameter: "}",
  parentheses: ")"
};

function findOpenedNesting(line: string, index: number, isCode: boolean): Nesting[] {
  const character = line[index];
  const followsDollar = line[index - 1] === "$";
  if (character === '"') return [MESSAGE_COMMAND.test(line.slice(0, index)) ? "message" : "double-quote"];
  if (character === "'" && isCode) return ["single-quote"];
  if (character === "{" && followsDollar) return ["parameter"];
  return character === "(" && (isCode || followsDollar) ? ["parentheses"] : [];
}

function wrapLine(line: string, scanned: ScannedLine): string[] {
  const code = line.slice(0, scanned.commentStart).trimEnd();
  if (!code) return [line];
  const indent = " ".repeat(line.search(/\S/));
  const lines = scanned.commentStart === undefined ? [] : [indent + line.slice(scanned.commentStart)];

  let start = indent.length;
  let prefix = indent;
  while (prefix.length + code.length - start > MAX_SHELL_COLUMNS) {
    const end = chooseBreak(code, scanned, start, start + MAX_SHELL_COLUMNS - prefix.length - '" \\'.length);
    if (end === undefined) break;
    const quote = scanned.messageBreaks.includes(end) ? '"' : "";
    lines.push(`${prefix}${code.slice(start, end)}${quote} \\`);
    prefix = `${indent}  ${quote}`;
    start = end + 1;
  }
  return [...lines, prefix + code.slice(start)];
}

/** Chooses the most readable break: after an operator, before a flag, after a sentence, or else as late as possible. */
function chooseBreak(code: string, scanned: ScannedLine, start: number, limit: number): number | undefined {
  const fits = (index: number) => index > start && index <= limit;
  const words = scanned.wordBreaks.filter(fits);
  const messages = scanned.messageBreaks.filter(fits);
  const preferred = [
    words.findLast((index) => /(?:\||&&|; then|; do)$/.test(code.slice(0, index))),
    words.findLast((index) => /^ --?[a-z]/.test(code.slice(index))),
    messages.findLast((index) => /[.,:]/.test(code[index - 1] ?? ""))
  ];
  const latest = [...words, ...messages].sort((a, b) => a - b).at(-1);
  return preferred.find((index) => index !== undefined && index - start >= MIN_PREFERRED_COLUMNS) ?? latest;
}
