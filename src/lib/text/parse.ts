/** What a terminal or a page acts upon instead of showing it: control characters, and those that turn the direction. */
const CONTROL = /[\p{Cc}\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu;

export function hasControl(text: string): boolean {
  return text.search(CONTROL) >= 0;
}

/**
 * A text as a plain keyboard writes it: blanks, hyphens, apostrophes and full-width signs of all kinds become one kind, and
 * the marks that nobody sees, which come along from chats and web pages, are gone.
 */
export function plainText(text: string): string {
  return text
    .replace(/[\uff01-\uff5e]/g, (wide) => String.fromCharCode(wide.charCodeAt(0) - 0xfee0))
    .replace(/\p{Cf}/gu, "")
    .replace(/\p{Zs}/gu, " ")
    .replace(/[\u2010-\u2015\u2212]/g, "-")
    .replace(/[’‘ʼ]/g, "'")
    .trim();
}

export const errorMessage = (error: unknown) => (error instanceof Error ? error.message : String(error));

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** A line with its control characters written out, such as \u{1b}: nothing of it can be anything but text. */
export function withoutControl(line: string): string {
  return line.replace(CONTROL, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);
}

/** What container logs and kubectl put before each line: a time, and the stream that it is of. */
const LOGGED = /^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[-+]\d\d:\d\d) (?:std(?:out|err) [FP] )?/gm;

/**
 * The documents of JSON in a text that has other lines as well, such as notes, a report in words, or logs. A document
 * begins a line; one that does not end goes on to the end of the text. Each character is looked at once.
 */
export function jsonInText(logged: string): string[] {
  const text = logged.replace(LOGGED, "");
  const documents: string[] = [];
  const beginnings = /^[ \t]*(?=\{|\[\s*[{[\d\]])/gm;
  for (let found = beginnings.exec(text); found; found = beginnings.exec(text)) {
    const start = beginnings.lastIndex;
    const {end} = bracketsAt(text, start);
    documents.push(text.slice(start, end));
    beginnings.lastIndex = end;
  }
  return documents;
}

/** Where the first bracket from a place on closes, and how many are open at once until then. */
function bracketsAt(text: string, start: number): {end: number; deepest: number} {
  let [depth, deepest] = [0, 0];
  for (let at = start; at < text.length; at++) {
    const character = text[at];
    if (character === '"') at = quoteAfter(text, at);
    else if (character === "{" || character === "[") deepest = Math.max(deepest, ++depth);
    else if ((character === "}" || character === "]") && --depth === 0) return {end: at + 1, deepest};
  }
  return {end: text.length, deepest};
}

function quoteAfter(text: string, start: number): number {
  for (let at = start + 1; at < text.length; at++) {
    if (text[at] === "\\") at++;
    else if (text[at] === '"') return at;
  }
  return text.length;
}

export const quantityPattern = /^\d+(\.\d+)?$/;

export const signedPattern = /^-?\d+(\.\d+)?$/;

export const datePattern = /^\d{4}(-(0[1-9]|1[0-2])(-(0[1-9]|[12]\d|3[01]))?)?$/;

/** Twelve hexadecimal digits that change with any byte of the texts, in whatever order they come. */
export async function digest(texts: readonly string[]): Promise<string> {
  const bytes = await crypto.subtle.digest("SHA-256", new TextEncoder().encode([...texts].sort().join("\n")));
  return Array.from(new Uint8Array(bytes).slice(0, 6), (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** Eight hexadecimal digits that change with the text (FNV-1a), at once: for a text that a page has just been given. */
export function checksum(text: string): string {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, "0");
}

/**
 * The parts of a list. Commas part them; where those stand within numbers alone, semicolons, new lines or tabs may do so.
 * A mark may stand behind the last part.
 */
export function splitList(text: string): string[] {
  const list = text.trim().replace(/[、，]/g, ",");
  const hasOwnComma = /(?:^|\D),|,(?!\d)/.test(list);
  const mark = hasOwnComma ? "," : ([";", "\n", "\t"].find((one) => list.includes(one)) ?? ",");
  const parts = list.split(mark).map((part) => part.trim());
  return parts.length > 1 && parts.at(-1) === "" ? parts.slice(0, -1) : parts;
}

/** Writes a list that `splitList` takes apart again, whatever marks its parts have beside commas. */
export function joinList(parts: readonly string[]): string {
  return parts.join(",") + (parts.some((part) => part.includes(";")) ? "," : "");
}

/** The option that a text names in any letter case, by what a form calls it, or as a version; undefined where none is. */
export function optionNamed<T extends string>(
  text: string,
  options: readonly T[],
  words: Readonly<Record<string, string>> = {}
): T | undefined {
  const named = plainWord(text);
  return (
    options.find((option) => plainWord(option) === named) ??
    options.find((option) => plainWord(words[option] ?? option) === named) ??
    versionNamed(text, options)
  );
}

const plainWord = (text: string) =>
  text
    .trim()
    .toLowerCase()
    .replace(/[\s_-]+/g, "-");

/** The version that a text names as tools print it: 1.10, v1.10.4 and v1.10.4+k3s1 are v1.10 where only that is known. */
export function versionNamed<T extends string>(text: string, known: readonly T[]): T | undefined {
  const [, minor, patch = ""] = VERSION.exec(text.trim()) ?? [];
  return known.find((version) => version === `v${minor}${patch}`) ?? known.find((version) => version === `v${minor}`);
}

const VERSION = /^v?(\d+\.\d+)(\.\d+)?(?:[-+][\w.+-]*)?$/i;

export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

const DEEPEST = 100;

/** @throws Error in words that follow the name of the file */
export function parseJson(text: string): unknown {
  if (text.trim() === "") throw new Error("is empty");
  if (bracketsAt(text, 0).deepest > DEEPEST) throw new Error(`exceeds the maximum JSON nesting depth of ${DEEPEST}`);
  return withErrorPrefix("is not valid JSON:", () => JSON.parse(text));
}

/** Puts a flag, a file or a place in front of what is wrong with it; nothing where the name is empty. */
export function withErrorPrefix<Value>(name: string, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    throw name ? new Error(`${name} ${errorMessage(error)}`) : error;
  }
}

export function valueOrThrow<Value>(read: {readonly value: Value} | {readonly problem: string}): Value {
  if ("problem" in read) throw new Error(read.problem);
  return read.value;
}

export function throwInvalidValue(takes: string, given: unknown): never {
  throw new Error(`${takes}, got ${JSON.stringify(given)}`);
}

/** A value as a message names it: in JSON, and cut where it is long. */
export function quoted(value: unknown, most = 60): string {
  if (typeof value === "number") return String(value); // JSON has no NaN and no Infinity
  const cut = (text: string) => (text.length > most ? `${text.slice(0, most - 3)}...` : text);
  return typeof value === "string" ? JSON.stringify(cut(value)) : cut(JSON.stringify(value) ?? String(value));
}

export const MOST_NAME = 40;

/** @param signs what parts the list that the name stands in, with blanks between */
export function nameProblem(name: string, signs: string, most = MOST_NAME): string | undefined {
  const isName =
    name && name.length <= most && !hasControl(name) && !signs.split(" ").some((sign) => name.includes(sign));
  const rule = `must have names of 1 to ${most} characters, without control characters or separators (${signs})`;
  return isName ? undefined : `${rule}, got ${quoted(name)}`;
}

export function repeatedName(names: readonly string[]): string | undefined {
  const repeated = names.find((name, index) => names.indexOf(name) < index);
  return repeated === undefined ? undefined : `must have unique names, got ${JSON.stringify(repeated)} twice`;
}

/** A name of at most so many characters that is not taken: "edge", or else "edge (2)". */
export function freeName(name: string, taken: readonly string[], most: number, number = 1): string {
  const next = number > 1 ? `${name.slice(0, most - 5)} (${number})` : name.slice(0, most).trim();
  return taken.includes(next) ? freeName(name, taken, most, number + 1) : next;
}
