// Caches asynchronous results, but not failures.

import {memoize} from "../../lib/common/engine/memoize.js";

/** Works like `memoize()`, except that a rejected promise is forgotten, so that the next call tries again. */
export function memoizeAsync<Args extends unknown[], T>(
  load: (...args: Args) => Promise<T>
): (...args: Args) => Promise<T> {
  const getEntry = memoize<Args, {promise?: Promise<T> | undefined}>(() => ({}));
  return (...args) => {
    const entry = getEntry(...args);
    entry.promise ??= load(...args).catch((error: unknown) => {
      entry.promise = undefined;
      throw error;
    });
    return entry.promise;
  };
}
