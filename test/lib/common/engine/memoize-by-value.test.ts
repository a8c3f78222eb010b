import {describe, expect, test} from "vitest";
import {memoizeByValue} from "../../../../src/lib/common/engine/memoize-by-value.js";

describe("memoizeByValue", () => {
  test("reuses the result for a copy of the arguments", () => {
    const create = memoizeByValue((_: unknown) => ({}));
    expect(create({a: [1, Number.NaN, {b: null}]})).toBe(create({a: [1, Number.NaN, {b: null}]}));
  });

  test.each([
    ["close numbers", 1, 1 + 1e-9],
    ["deep values", [[[[1]]]], [[[[2]]]]],
    ["an added key", {a: 0}, {a: 0, b: 0}],
    ["the order of keys", {a: 1, b: 1}, {b: 1, a: 1}],
    ["maps", new Map([[1, 1]]), new Map([[1, 2]])],
    ["explanations", {label: "a", value: 1, unit: ""}, {label: "a", value: 1, unit: ""}]
  ])("distinguishes %s", (_, a, b) => {
    const create = memoizeByValue((_: unknown) => ({}));
    expect(create(a)).not.toBe(create(b));
  });

  test("evicts the results that are not used", () => {
    const create = memoizeByValue((_: number) => ({}), 2);
    const used = create(0);
    const unused = create(1);
    for (const key of [2, 3, 4, 5]) {
      create(key);
      expect(create(0)).toBe(used);
    }
    expect(create(1)).not.toBe(unused);
  });
});
