// Copies an object one property at a time, so that a caller pays only for the properties that it reads.

import {defineLazyProperties, lazy} from "./value.js";

/** Node.js calls the method with this key to print an object. Without it, a getter prints as "[Getter/Setter]". */
const NODE_INSPECT = Symbol.for("nodejs.util.inspect.custom");

/** Returns a shallow copy with added properties. Unlike a spread, it does not compute the lazy properties of `source`. */
export function extendLazily<T extends object, Added extends object>(source: T, added: Added): T & Added {
  const getters = Object.keys(source).map((key) => [key, () => source[key as keyof T]]);
  return Object.assign(defineLazyProperties<object, T>({}, Object.fromEntries(getters)), added);
}

/**
 * Returns a deep copy whose properties are each read from `source` and cloned on first access. It can be modified,
 * spread, cloned, serialized and printed like a plain object. `source` must not change afterward.
 */
export function copyLazily<T extends object>(source: T): T {
  const copy = {};
  for (const key of Object.keys(source) as (keyof T)[]) {
    let read = lazy<unknown>(() => structuredClone(source[key]));
    Object.defineProperty(copy, key, {
      get: () => read(),
      set(value: unknown) {
        if (Object.isFrozen(copy)) throw new TypeError(`Cannot assign to property ${String(key)} of a frozen object`);
        read = () => value;
      },
      enumerable: true,
      configurable: true
    });
  }
  return Object.defineProperty(copy, NODE_INSPECT, {value: () => ({...copy})}) as T;
}
