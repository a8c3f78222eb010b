// Caches function results by argument, without keeping object arguments alive.

/** A node in the cache trie. The path from the root to a node is a sequence of keys. */
interface CacheNode<T> {
  hasResult: boolean;
  result: T | undefined;
  byObject: WeakMap<object, CacheNode<T>> | undefined;
  /** The first primitive key that leads to a child node. Most nodes have only one, so this avoids allocating a map. */
  firstKey: unknown;
  firstChild: CacheNode<T> | undefined;
  byValue: Map<unknown, CacheNode<T>> | undefined;
}

function createNode<T>(): CacheNode<T> {
  return {
    hasResult: false,
    result: undefined,
    byObject: undefined,
    firstKey: undefined,
    firstChild: undefined,
    byValue: undefined
  };
}

/**
 * Returns a version of a function that caches its result for each combination of arguments. Objects are compared by
 * identity and held weakly, so their results are garbage-collected with them.
 *
 * @param getKeys Returns the cache keys for a call. By default, the keys are the arguments. Nothing checks that other
 *   keys cover what the function reads, so use it only for a local cache or to serialize whole arguments.
 * @param maxPrimitiveKeys The most primitive values to cache for one argument. Exceeding it evicts all of them.
 */
export function memoize<Args extends unknown[], T>(
  compute: (...args: Args) => T,
  getKeys?: NoInfer<(...args: Args) => readonly unknown[]>,
  maxPrimitiveKeys = 2_000
): (...args: Args) => T {
  const root = createNode<T>();

  return (...args) => {
    const keys = getKeys ? getKeys(...args) : args;
    let node = root;
    for (let index = 0; index < keys.length; index++) {
      const key = keys[index];
      node = findChild(node, key) ?? addChild(node, key, maxPrimitiveKeys);
    }

    if (!node.hasResult) node.result = compute(...args);
    node.hasResult = true;
    return node.result as T;
  };
}

/**
 * Caches a function of one argument. It is several times faster than `memoize()`, but never evicts a result, so use it
 * only for a fixed set of keys, such as the IDs in a data table.
 */
export function memoizeUnbounded<Key, T extends object | number>(compute: (key: Key) => T): (key: Key) => T {
  const results = new Map<Key, T>();
  return (key) => {
    const cached = results.get(key);
    if (cached !== undefined) return cached;

    const result = compute(key);
    results.set(key, result);
    return result;
  };
}

function findChild<T>(node: CacheNode<T>, key: unknown): CacheNode<T> | undefined {
  if (typeof key === "object" && key) return node.byObject?.get(key);
  const isFirst = key === node.firstKey || (Number.isNaN(key) && Number.isNaN(node.firstKey));
  return isFirst ? node.firstChild : node.byValue?.get(key);
}

function addChild<T>(node: CacheNode<T>, key: unknown, maxPrimitiveKeys: number): CacheNode<T> {
  const child = createNode<T>();
  if (typeof key === "object" && key) {
    node.byObject ??= new WeakMap();
    node.byObject.set(key, child);
  } else if (!node.firstChild || 1 + (node.byValue?.size ?? 0) >= maxPrimitiveKeys) {
    node.firstKey = key;
    node.firstChild = child;
    node.byValue = undefined;
  } else {
    node.byValue ??= new Map();
    node.byValue.set(key, child);
  }
  return child;
}
