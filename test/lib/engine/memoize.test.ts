import {expect, test, vi} from "vitest";
import {memoize} from "../../../src/lib/engine/memoize.js";

test("once(make) works out once for the same arguments, objects by identity, undefined results too", () => {
  const make = vi.fn((_table: object, _id: string) => undefined);
  const [found, table] = [memoize(make), {}];
  for (const id of ["a", "b", "a"]) found(table, id);
  expect(make).toHaveBeenCalledTimes(2);
  found({}, "a");
  expect(make).toHaveBeenCalledTimes(3);
});

test("once(make) keeps fewer arguments apart from more", () => {
  const joined = memoize((...words: string[]) => words.join(" "));
  expect([joined("a", "b"), joined("a"), joined()]).toEqual(["a b", "a", ""]);
});

test("once(make, keysOf) gives the first result for equal keys", () => {
  const first = memoize(
    (word: string) => word,
    (word) => [word.length]
  );
  expect(["one", "two", "three"].map((word) => first(word))).toEqual(["one", "one", "three"]);
});

test("once(make, keysOf, most) forgets beyond so many keys", () => {
  const make = vi.fn((number: number) => number);
  const found = memoize(make, undefined, 2);
  for (const number of [1, 2, 1, 3, 1]) found(number);
  expect(make.mock.calls.flat()).toEqual([1, 2, 3, 1]);
});

test("once(make) tries again after an error", () => {
  const found = memoize(
    vi
      .fn()
      .mockImplementationOnce(() => JSON.parse("{"))
      .mockReturnValue(1)
  );
  expect(() => found()).toThrow(SyntaxError);
  expect(found()).toBe(1);
});
