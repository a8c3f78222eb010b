// Reads lists that consist of records instead of rows: JSON, YAML and blocks of "key: value" lines.

import {
  extractJsonDocuments,
  findNestedObjects,
  isObject,
  JSON_LABEL,
  parseJson,
  quoteForMessage,
  tryParseJson
} from "../../lib/common/text/parse.js";
import {parseYamlDocuments, type YamlOptions} from "./yaml-documents.js";

export type ParsedJsonOrYamlObject = Readonly<Record<string, unknown>>;

export interface ParsedJsonOrYamlRecords {
  readonly syntax: string;
  readonly records: readonly ParsedJsonOrYamlObject[];
  readonly notes: readonly string[];
  /** The notes that say that records are missing. */
  readonly omissions: readonly string[];
}

/** Returns whether a record has the properties that a row of the list requires. */
type RowTest = (record: ParsedJsonOrYamlObject) => boolean;

/**
 * The number of leading characters to search for the first JSON or YAML record, which may follow a shell prompt or a
 * title.
 */
const MAX_PREAMBLE_LENGTH = 5_000;

/** Parses JSON or YAML into records. Returns `undefined` for other text, and throws if the syntax is invalid. */
export function parseJsonOrYamlRecords(
  text: string,
  maxRows: number,
  isRow: RowTest,
  options?: YamlOptions
): ParsedJsonOrYamlRecords | undefined {
  const head = text.slice(0, MAX_PREAMBLE_LENGTH);
  const jsonStart = head.search(/^[ \t]*(?:\[\s*[[{\]]|\{\s*["}])/m);
  const yamlStart = head.search(
    /^(?:apiVersion: |kind: |- \w[\w ]*:\s|(?:---\r?\n)\w+:\s|- &\w|[\w.-]+: &\w|\w+:\r?\n *(?:- | \w+:)|[\w.-]+:(?: +#.*)?\r?\n(?: *(?:#.*)?\r?\n)* +"?[\w.-]+"?:\s|[\w.-]+: \{ ?\w+: |- \{ ?\w+: )/m
  );

  const isJson = yamlStart < 0 ? jsonStart >= 0 || JSON_LABEL.test(head) : jsonStart >= 0 && jsonStart < yamlStart;
  if (isJson) return collectRecords("JSON", parseJsonDocuments(text), isRow);
  if (yamlStart < 0) return undefined;

  const start = Math.min(yamlStart, Math.max(0, head.search(/^(?:---|- |\w+:\s)/m)));
  const blankPreamble = text.slice(0, start).replace(/[^\n]/g, "");
  return collectRecords("YAML", parseYamlDocuments(blankPreamble + text.slice(start), maxRows, options), isRow);
}

/** Parses one JSON document, or several that a shell loop has concatenated, and ignores the text around them. */
function parseJsonDocuments(text: string): unknown[] {
  const single = tryParseJson(text);
  if (single !== undefined) return [single];
  // Bracketed text such as "[2026-03-01 09:00]" is log output.
  const found = extractJsonDocuments(text).filter((json) => json.includes('"') || !/^.\s*\w/.test(json));
  return (found.length ? found : [text]).map(parseJson);
}

/** Collects the rows of all documents, with notes on skipped documents and missing pages. */
function collectRecords(syntax: string, parsed: readonly unknown[], isRow: RowTest): ParsedJsonOrYamlRecords {
  const documents = parsed.flatMap((document) => (isPageArray(document, isRow) ? document : [document]));
  const lists = documents.map((document) => unwrapRecords(document, isRow)).filter((records) => records.length > 0);
  // A named record is kept even without counts, so that it is reported as invalid.
  const relevant = lists.filter((records) => records.some((record) => hasName(record) || isRow(record)));
  const kept = relevant.length ? relevant : lists;

  const notes: string[] = [];
  if (kept.length < lists.length)
    notes.push(`skipped ${syntax} documents that have no rows (${lists.length - kept.length})`);
  const records = kept.flat();
  const omissions = findNestedObjects(documents.at(-1), (object) => hasMorePages(object, records.length), 2).length
    ? ["the response has more pages, so the list is incomplete. Append the remaining pages to the file"]
    : [];
  return {syntax, records, notes: [...notes, ...omissions], omissions};
}

/** Returns whether a document is an array of API responses, as `jq -s` writes it, instead of an array of rows. */
function isPageArray(document: unknown, isRow: RowTest): document is unknown[] {
  const isPage = (item: unknown) =>
    (Array.isArray(item) || (isObject(item) && (Array.isArray(item.items) || !isRow(item)))) &&
    unwrapRecords(item, isRow).some((record) => record !== item && isRow(record));
  return Array.isArray(document) && document.slice(0, SAMPLED_ITEMS).some(isPage);
}

const hasName = (record: ParsedJsonOrYamlObject) => "name" in record || "Name" in record;
/** The number of leading items that decide whether an array is the list. */
const SAMPLED_ITEMS = 20;
const NEXT_PAGE_KEY = /^(?:continue|next_?(?:page)?_?(?:token|link)?)$/i;
/** Matches the properties in which Prism's APIs state the number of results on all pages. */
const TOTAL_KEY = /^(?:total_?entities|total_matches|totalAvailableResults)$/i;

function hasMorePages(object: ParsedJsonOrYamlObject, count: number): boolean {
  const pointsToMore = ([key, value]: [string, unknown]) =>
    (value && NEXT_PAGE_KEY.test(key)) || (TOTAL_KEY.test(key) && Number(value) > count);
  return object.rel === "next" || Object.entries(object).some(pointsToMore);
}

/**
 * Returns the objects in a parsed JSON or YAML document: the elements of an array, the items of a wrapper such as a
 * Kubernetes List or an API response, or else the document itself. Throws if several arrays could be the list.
 */
function unwrapRecords(document: unknown, isRow: RowTest): ParsedJsonOrYamlObject[] {
  if (Array.isArray(document)) return document.filter(isObject);
  if (!isObject(document)) return [];
  if (hasName(document) || "spec" in document) return [document];

  const isList = (value: unknown): value is unknown[] =>
    Array.isArray(value) && value.slice(0, SAMPLED_ITEMS).filter(isObject).some(isRow);
  const lists = findNestedObjects(document, (object) => hasName(object) || Object.values(object).some(isList))
    .filter((object) => !hasName(object))
    .flatMap(Object.entries)
    .filter(([, value]) => isList(value));
  if (new Set(lists.map(([key]) => key)).size > 1)
    throw new Error(
      `has several lists (${quoteForMessage(lists.map(([key]) => key).join(", "))}). Keep only the list to import`
    );
  if (lists.length) return lists.flatMap(([, items]) => items).filter(isObject);

  const [keyed] = findNestedObjects(document, (object) => isKeyedByName(object, isRow), 2);
  if (keyed) return Object.entries(keyed).map(([name, record]) => ({name, ...(record as object)}));

  // Without recognized properties, return the likeliest records so that the user can map their columns.
  const arrays = Object.entries(document).flatMap(([key, value]) =>
    Array.isArray(value) && !/links$/i.test(key) ? [value] : []
  );
  const isWrapper = arrays.length === 1;
  return isWrapper ? arrays.flat().filter(isObject) : [document];
}

/** Returns whether an object maps names to rows, as `{shop: {nodes: 12}}` does. */
function isKeyedByName(object: ParsedJsonOrYamlObject, isRow: RowTest): boolean {
  const records = Object.values(object);
  if (!records.length || !records.every(isObject)) return false;
  const sample = records.slice(0, SAMPLED_ITEMS);
  const isShared = (key: string) => sample.every((record) => key in record && !isObject(record[key]));
  return (
    sample.some((record) => isRow({name: "", ...record})) ||
    (sample.length > 1 && Object.keys(sample[0] ?? {}).some(isShared))
  );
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
/** The deeper objects that describe a host in Prism Central's API v3, or the size of a vSphere VM class. */
const DEEPER_OBJECTS = new Set(["status.resources", "status.cluster_reference", "spec.hardware"]);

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
      else if (depth < MAX_PROPERTY_DEPTH || DEEPER_OBJECTS.has(prefix + key))
        addProperties(value, `${prefix}${key}.`, depth + 1);
    }
  };

  addProperties(record, "", 1);
  return cells;
}

/** Returns a nested property, or `undefined` if any part of its path is missing. */
export const getPath = (value: unknown, ...path: string[]): unknown =>
  path.reduce((parent, key) => (isObject(parent) ? parent[key] : undefined), value);
export const toText = (value: unknown): string =>
  typeof value === "string" || typeof value === "number" ? String(value) : "";
export const toArray = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
