// Reads lists that consist of records instead of rows: JSON, YAML and blocks of "key: value" lines.

import {parseAllDocuments} from "yaml";
import {isObject, parseJson, tryParseJson, withErrorPrefix} from "../text/parse.js";

export type ParsedJsonOrYamlObject = Readonly<Record<string, unknown>>;

export interface ParsedJsonOrYamlRecords {
  readonly syntax: string;
  readonly records: readonly ParsedJsonOrYamlObject[];
}

/** The size limit for YAML, which takes far more time and memory to parse than JSON. */
const MAX_YAML_LENGTH = 10_000_000;
/**
 * The number of leading characters to search for the first JSON or YAML record, which may follow a shell prompt or a
 * title.
 */
const MAX_PREAMBLE_LENGTH = 5_000;

/** Parses JSON or YAML into records. Returns `undefined` for other text, and throws if the syntax is invalid. */
export function parseJsonOrYamlRecords(text: string): ParsedJsonOrYamlRecords | undefined {
  const head = text.slice(0, MAX_PREAMBLE_LENGTH);
  const jsonStart = head.search(/^[ \t]*(?:\[\s*[[{\]]|\{\s*["}])/m);
  const yamlStart = head.search(/^(?:apiVersion: |kind: |- \w[\w ]*:\s|(?:---\r?\n)\w+:\s|\w+:\r?\n *(?:- | \w+:))/m);

  if (jsonStart >= 0 && (yamlStart < 0 || jsonStart < yamlStart))
    return {syntax: "JSON", records: parseJsonDocuments(text.slice(jsonStart)).flatMap(unwrapRecords)};
  if (yamlStart < 0) return undefined;

  if (text.length > MAX_YAML_LENGTH) throw new Error("is YAML larger than 10 MB. Export the list as JSON instead");
  const start = Math.min(yamlStart, Math.max(0, head.search(/^(?:---|- |\w+:\s)/m)));
  const blankPreamble = text.slice(0, start).replace(/[^\n]/g, "");
  const documents = parseAllDocuments(blankPreamble + text.slice(start), {logLevel: "error"}).map((document) => {
    const [error] = document.errors;
    if (error) throw new Error(`is not valid YAML: ${error.message.split(":\n")[0]}`);
    return withErrorPrefix("is not valid YAML:", () => document.toJS());
  });
  return {syntax: "YAML", records: documents.flatMap(unwrapRecords)};
}

/** Parses one JSON document, or several that a shell loop has concatenated. */
function parseJsonDocuments(text: string): unknown[] {
  const single = tryParseJson(text);
  return single === undefined ? text.split(/(?<=[\]}])\s*\n(?=[[{])/).map(parseJson) : [single];
}

/**
 * Returns the objects in a parsed JSON or YAML document: the elements of an array, the items of a wrapper such as a
 * Kubernetes List, or else the document itself.
 */
function unwrapRecords(document: unknown): ParsedJsonOrYamlObject[] {
  if (Array.isArray(document)) return document.filter(isObject);
  if (!isObject(document)) return [];
  const arrays = Object.values(document).filter(Array.isArray);
  const isWrapper = arrays.length === 1 && !("name" in document || "Name" in document);
  return isWrapper ? arrays.flat().filter(isObject) : [document];
}

/**
 * Parses blocks of "key: value" lines, as PowerShell's Format-List and Cloud Shell print them, into one record per
 * block. A key that the current record already has starts the next record.
 */
export function parseKeyValueRecords(text: string, maxRecords: number): ParsedJsonOrYamlObject[] {
  const records: Map<string, string>[] = [];
  for (const [, label = "", value = ""] of text.matchAll(/^(\w[\w %#()]{0,80}):(?: (.*))?$/gm)) {
    if (records.at(-1)?.has(label.trim()) ?? true) records.push(new Map());
    records.at(-1)?.set(label.trim(), value.trim());
    if (records.length > maxRecords) break;
  }
  return records.map((record) => Object.fromEntries(record));
}

const MAX_PROPERTY_DEPTH = 2;

/**
 * Flattens a record into cells with dotted headings. An array yields its length and the sum of each numeric property,
 * so "pools" is the number of node pools and "pools.count" is their total size.
 */
export function flattenRecord(record: ParsedJsonOrYamlObject): Map<string, string> {
  const cells = new Map<string, string>();

  const addArray = (path: string, items: readonly unknown[]) => {
    const isText = items.length > 0 && items.every((item) => typeof item === "string");
    cells.set(path, isText && /roles?$/i.test(path) ? items.join() : String(items.length));
    for (const [key, value] of items.filter(isObject).flatMap(Object.entries))
      if (typeof value === "number")
        cells.set(`${path}.${key}`, String(Number(cells.get(`${path}.${key}`) ?? 0) + value));
  };
  const addProperties = (object: ParsedJsonOrYamlObject, prefix: string, depth: number) => {
    for (const [key, value] of Object.entries(object)) {
      if (Array.isArray(value)) addArray(prefix + key, value);
      else if (!isObject(value)) cells.set(prefix + key, String(value ?? ""));
      else if (depth < MAX_PROPERTY_DEPTH) addProperties(value, `${prefix}${key}.`, depth + 1);
    }
  };

  addProperties(record, "", 1);
  return cells;
}
