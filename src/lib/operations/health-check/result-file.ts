import {MAX_FILE_BYTES, sizeProblem} from "../../text/files.js";
import {errorMessage, isObject, jsonInText} from "../../text/parse.js";

type JsonObject = Readonly<Record<string, unknown>>;

interface Reading {
  /** In bytes. */
  readonly most?: number;
  /** How to get such a file: said of one that has no JSON in it. */
  readonly instead: string;
  /** A key that each result has: what else is JSON in the file, such as lines of a log, may be anything. */
  readonly key: string;
}

export type JsonDocument = JsonObject | readonly unknown[];

/**
 * Reads a file of JSON that was written elsewhere: every document in it, as of several nodes or namespaces one after the
 * other. Lines around them are left aside.
 *
 * @throws Error with one line of what is wrong: too large, empty, cut off, NaN, no JSON, or a key that no such file has
 */
export function readDocuments(text: string, {most = MAX_FILE_BYTES, instead, key}: Reading): JsonDocument[] {
  const whole = textOf(text, most, instead);
  const found = jsonInText(whole);
  if (found.length < 2) return [readDocument(found[0] ?? whole, instead)];
  const documents = found.flatMap((json, index) => {
    try {
      const document = readDocument(json, instead);
      return Array.isArray(document) && !document.some(isObject) ? [] : [document]; // "[1]" is a line of a shell
    } catch (error) {
      if (!json.includes(`"${key}"`)) return [];
      throw new Error(`result ${index + 1} of ${found.length}: ${errorMessage(error)}`);
    }
  });
  return documents.length ? documents : [readDocument(found.at(-1) ?? whole, instead)];
}

/** @throws Error where it is too large or empty */
export function textOf(text: string, most: number, instead: string): string {
  const problem = sizeProblem(text.length, most);
  if (problem) throw new Error(problem);
  const whole = text.replace(/^\ufeff/, "").trim();
  if (!whole) throw new Error(`the file is empty. ${instead}`);
  return whole;
}

function readDocument(json: string, instead: string): JsonDocument {
  const content = parse(json, instead);
  if (Array.isArray(content)) return content;
  if (!isObject(content)) throw new Error("expected a JSON object");
  return content;
}

/** A number of a file, also where a program has put it into quotes; NaN where it is none. */
export function numberOf(value: unknown): number {
  if (typeof value === "string" && /^-?\d+(?:\.\d+)?$/.test(value)) return Number(value);
  return typeof value === "number" ? value : Number.NaN;
}

function parse(json: string, instead: string): unknown {
  try {
    return JSON.parse(json, refuse);
  } catch (error) {
    throw new Error(
      problemOf(json, error) ?? `invalid JSON, starting with ${JSON.stringify(json.slice(0, 20))}. ${instead}`
    );
  }
}

class Refused extends Error {}

/** `JSON.parse` makes it a key like any other; but who writes it means to harm. */
function refuse(key: string, value: unknown): unknown {
  if (key === "__proto__") throw new Refused('the JSON key "__proto__" is not allowed');
  return value;
}

/** Undefined where a text is no JSON at all. */
function problemOf(json: string, error: unknown): string | undefined {
  if (error instanceof Refused) return error.message;
  if (error instanceof RangeError) return "the JSON is nested too deeply";
  if (/[:[,]\s*[-+]?(?:nan|inf(?:inity)?)\b/i.test(json)) return "invalid JSON: a number is NaN or infinite";
  const bare = json.replace(/"(?:[^"\\]|\\.)*"/gs, "");
  if (/^[{[]/.test(json) && !closes(bare)) return "invalid JSON: the file appears to be truncated";
  const [, bracket] = /,\s*([}\]])/.exec(bare) ?? [];
  return bracket && `invalid JSON: trailing comma before ${bracket}`;
}

function closes(bare: string): boolean {
  const count = (pattern: RegExp) => bare.match(pattern)?.length ?? 0;
  return !bare.includes('"') && count(/[{[]/g) <= count(/[}\]]/g);
}
