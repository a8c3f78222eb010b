// Reads JSON from the output files of other tools, ignoring surrounding log lines and explaining syntax errors.

import {findFileTooLargeError, MAX_FILE_BYTES} from "../../lib/common/text/files.js";
import {extractJsonDocuments, getErrorMessage, isObject} from "../../lib/common/text/parse.js";

type JsonObject = Readonly<Record<string, unknown>>;

interface JsonReadOptions {
  /** The maximum file size, in bytes. */
  readonly maxBytes?: number;
  /** Instructions for producing a valid file, which are appended to error messages. */
  readonly hint: string;
  /**
   * A JSON key that identifies the expected output. Malformed JSON is an error if it contains this key, and is
   * otherwise skipped as log output.
   */
  readonly key: string;
}

export type JsonObjectOrArray = JsonObject | readonly unknown[];

/**
 * Parses every JSON document in a tool's output, such as one per node, and ignores the text around them.
 *
 * @throws Error with a one-line description if the file is too large, empty, truncated or not valid JSON
 */
export function parseJsonDocuments(
  text: string,
  {maxBytes = MAX_FILE_BYTES, hint, key}: JsonReadOptions
): JsonObjectOrArray[] {
  const trimmed = trimAndValidateToolOutput(text, maxBytes, hint);
  const found = extractJsonDocuments(trimmed);
  if (found.length < 2) return [readDocument(found[0] ?? trimmed, hint)];

  const documents = found.flatMap((json, index) => {
    try {
      const document = readDocument(json, hint);
      // An array without objects, such as "[1]", is shell job control output.
      return Array.isArray(document) && !document.some(isObject) ? [] : [document];
    } catch (error) {
      if (!json.includes(`"${key}"`)) return [];
      throw new Error(`result ${index + 1} of ${found.length}: ${getErrorMessage(error)}`);
    }
  });
  return documents.length ? documents : [readDocument(found.at(-1) ?? trimmed, hint)];
}

/** Returns a file's text without its byte order mark and outer whitespace. Throws if it is too large or empty. */
export function trimAndValidateToolOutput(text: string, maxBytes: number, hint: string): string {
  const problem = findFileTooLargeError(text.length, maxBytes);
  if (problem) throw new Error(problem);
  const trimmed = text.replace(/^\ufeff/, "").trim();
  if (!trimmed) throw new Error(`the file is empty. ${hint}`);
  return trimmed;
}

function readDocument(json: string, hint: string): JsonObjectOrArray {
  const content = parse(json, hint);
  if (Array.isArray(content)) return content;
  if (!isObject(content)) throw new Error("expected a JSON object");
  return content;
}

/** Converts a JSON number or a quoted decimal to a number, and returns NaN for anything else. */
export function coerceJsonNumber(value: unknown): number {
  if (typeof value === "string" && /^-?\d+(?:\.\d+)?$/.test(value)) return Number(value);
  return typeof value === "number" ? value : Number.NaN;
}

function parse(json: string, hint: string): unknown {
  try {
    return JSON.parse(json, rejectProtoKey);
  } catch (error) {
    throw new Error(
      diagnoseParseError(json, error) ?? `invalid JSON, starting with ${JSON.stringify(json.slice(0, 20))}. ${hint}`
    );
  }
}

class Refused extends Error {}

/**
 * Rejects the key `__proto__`. `JSON.parse` treats it as an ordinary key, but it indicates a prototype pollution
 * attempt.
 */
function rejectProtoKey(key: string, value: unknown): unknown {
  if (key === "__proto__") throw new Refused('the JSON key "__proto__" is not allowed');
  return value;
}

/** Explains why JSON parsing failed, or returns `undefined` if no specific cause is recognized. */
function diagnoseParseError(json: string, error: unknown): string | undefined {
  if (error instanceof Refused) return error.message;
  if (error instanceof RangeError) return "the JSON is nested too deeply";
  if (/[:[,]\s*[-+]?(?:nan|inf(?:inity)?)\b/i.test(json)) return "invalid JSON: a number is NaN or infinite";
  const withoutStrings = json.replace(/"(?:[^"\\]|\\.)*"/gs, "");
  if (/^[{[]/.test(json) && !isBalanced(withoutStrings)) return "invalid JSON: the file appears to be truncated";
  const [, bracket] = /,\s*([}\]])/.exec(withoutStrings) ?? [];
  return bracket && `invalid JSON: trailing comma before ${bracket}`;
}

function isBalanced(withoutStrings: string): boolean {
  const count = (pattern: RegExp) => withoutStrings.match(pattern)?.length ?? 0;
  return !withoutStrings.includes('"') && count(/[{[]/g) <= count(/[}\]]/g);
}
