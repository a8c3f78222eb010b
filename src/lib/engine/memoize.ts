/** What is known for some keys: the result for these, and what is known for one key more. */
interface Memory<T> {
  isKnown: boolean;
  result: T | undefined;
  byObject: WeakMap<object, Memory<T>> | undefined;
  byValue: Map<unknown, Memory<T>> | undefined;
}

const empty = <T>(): Memory<T> => ({isKnown: false, result: undefined, byObject: undefined, byValue: undefined});

/**
 * The same function, worked out once for the same arguments. Objects count by identity, and what follows from one is
 * forgotten with it.
 *
 * @param keysOf what the result depends on, where that is not the arguments as they are
 * @param most beyond so many texts or numbers in the place of one key, all of them are forgotten
 */
export function memoize<Given extends unknown[], T>(
  make: (...given: Given) => T,
  keysOf?: NoInfer<(...given: Given) => readonly unknown[]>,
  most = 2_000
): (...given: Given) => T {
  const root = empty<T>();
  return (...given) => {
    const keys = keysOf ? keysOf(...given) : given;
    let memory = root;
    for (let index = 0; index < keys.length; index++) {
      const key = keys[index];
      const known = typeof key === "object" && key ? memory.byObject?.get(key) : memory.byValue?.get(key);
      memory = known ?? added(memory, key, most);
    }
    if (!memory.isKnown) memory.result = make(...given);
    memory.isKnown = true;
    return memory.result as T;
  };
}

function added<T>(memory: Memory<T>, key: unknown, most: number): Memory<T> {
  const next = empty<T>();
  if (typeof key === "object" && key) memory.byObject = (memory.byObject ?? new WeakMap()).set(key, next);
  else memory.byValue = (memory.byValue && memory.byValue.size < most ? memory.byValue : new Map()).set(key, next);
  return next;
}
