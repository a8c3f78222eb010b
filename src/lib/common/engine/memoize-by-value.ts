// Caches function results by the contents of their arguments.

import {isValue} from "./value.js";

interface Entry<T> {
  readonly args: readonly unknown[];
  readonly result: T;
  /** The previous entry with the same hash. */
  readonly next: Entry<T> | undefined;
}

/** The hash covers the arguments, their properties and the bounds of a range. Equality covers every level. */
const HASH_DEPTH = 3;

/**
 * Returns a version of a function that reuses its result for equal arguments, as defined by `isSameData()`. The
 * arguments must not be modified afterward.
 *
 * @param capacity The number of recently used results that are always kept. The cache holds at most twice as many.
 */
export function memoizeByValue<Args extends unknown[], T>(
  compute: (...args: Args) => T,
  capacity = 200
): (...args: Args) => T {
  let recent = new Map<number, Entry<T>>();
  let older = new Map<number, Entry<T>>();
  let count = 0;

  return (...args) => {
    const hash = hashData(args, HASH_DEPTH);
    const found = findEntry(recent.get(hash), args);
    if (found) return found.result;

    const aged = findEntry(older.get(hash), args);
    const result = aged ? aged.result : compute(...args);
    if (++count > capacity) {
      older = recent;
      recent = new Map();
      count = 1;
    }
    recent.set(hash, {args, result, next: recent.get(hash)});
    return result;
  };
}

function findEntry<T>(first: Entry<T> | undefined, args: readonly unknown[]): Entry<T> | undefined {
  let entry = first;
  while (entry && !isSameData(entry.args, args)) entry = entry.next;
  return entry;
}

/**
 * Compares arrays and plain objects by content, including the order of their keys. Everything else is compared by
 * identity: class instances, functions, explanations and samples.
 */
export function isSameData(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (Array.isArray(a))
    return Array.isArray(b) && a.length === b.length && a.every((item, index) => isSameData(item, b[index]));
  if (!isPlainObject(a) || !isPlainObject(b) || isValue(a)) return false;

  const keys = Object.keys(b);
  let index = 0;
  for (const key in a) if (key !== keys[index++] || !isSameData(a[key], b[key])) return false;
  return index === keys.length;
}

function isPlainObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && value.constructor === Object;
}

function hashData(value: unknown, depth: number): number {
  if (typeof value === "number") return (value * 1_021) | 0;
  if (typeof value === "string") return value ? 31 * value.length + value.charCodeAt(value.length - 1) : 0;
  if (!depth) return 0;

  let hash = 0;
  if (Array.isArray(value)) for (const item of value) hash = (Math.imul(hash, 31) + hashData(item, depth - 1)) | 0;
  else if (isPlainObject(value))
    for (const key in value) hash = (Math.imul(hash, 31) + hashData(value[key], depth - 1)) | 0;
  return hash;
}
