import {describe, expect, test, vi} from "vitest";
import {memoize} from "../../../../src/lib/common/engine/memoize.js";

describe("memoization", () => {
  test("caches results, including undefined, by argument identity", () => {
    const compute = vi.fn((_table: object, _id: string) => undefined);
    const memoized = memoize(compute);
    const table = {};
    for (const id of ["a", "b", "a"]) memoized(table, id);
    expect(compute).toHaveBeenCalledTimes(2);
    memoized({}, "a");
    expect(compute).toHaveBeenCalledTimes(3);
  });

  test("caches calls with different argument counts separately", () => {
    const joined = memoize((...words: string[]) => words.join(" "));
    expect([joined("a", "b"), joined("a"), joined()]).toEqual(["a b", "a", ""]);
  });

  test.each([undefined, null, Number.NaN])("caches a call that has %s as its first or a later argument", (key) => {
    for (const keys of [
      [key, 1],
      [1, key]
    ]) {
      const compute = vi.fn((value: unknown) => value);
      const memoized = memoize(compute);
      expect([...keys, ...keys].map((value) => memoized(value))).toEqual([...keys, ...keys]);
      expect(compute).toHaveBeenCalledTimes(2);
    }
  });

  test("returns the cached result for different arguments that map to the same custom key", () => {
    const first = memoize(
      (word: string) => word,
      (word) => [word.length]
    );
    expect(["one", "two", "three"].map((word) => first(word))).toEqual(["one", "one", "three"]);
  });

  test("evicts entries when the cache exceeds its size limit", () => {
    const compute = vi.fn((number: number) => number);
    const memoized = memoize(compute, undefined, 2);
    for (const number of [1, 2, 1, 3, 1]) memoized(number);
    expect(compute.mock.calls.flat()).toEqual([1, 2, 3, 1]);
  });

  test("does not cache a call that throws", () => {
    const memoized = memoize(
      vi
        .fn()
        .mockImplementationOnce(() => JSON.parse("{"))
        .mockReturnValue(1)
    );
    expect(() => memoized()).toThrow(SyntaxError);
    expect(memoized()).toBe(1);
  });
});
