// Checks that the library's plan, whose properties are computed on first access, behaves like plain data.

import {inspect} from "node:util";
import {describe, expect, test} from "vitest";
import {copyLazily} from "../src/lib/common/engine/lazy-copy.js";
import {plan, planJson} from "../src/library.js";
import {countDesigns} from "./support/count-designs.js";

const fleet = {clusters: 40, provider: "aws", priceBook: "aws"} as const;

describe("the library's plan", () => {
  test("serializes to the plan JSON, in the same order", () => {
    const file = JSON.parse(planJson(fleet, {today: "2027-01-15"}));
    expect(JSON.stringify(plan(fleet, {today: "2027-01-15"}))).toBe(JSON.stringify(file));
  });

  test("forecasts for its summary only when that is read", async () => {
    let result: ReturnType<typeof plan> | undefined;
    const planned = await countDesigns(() => {
      result = plan({...fleet, clusters: 41});
    });
    expect(await countDesigns(() => result?.summary)).toBeGreaterThan(planned);
  });

  test("spreads, clones and prints with every property", () => {
    const plain = structuredClone(plan(fleet));
    expect(JSON.stringify(plain)).toBe(JSON.stringify(plan(fleet)));
    expect({...plan(fleet)}).toEqual(plain);
    expect(inspect(plan(fleet))).toBe(inspect(plain));
    expect(inspect([plan(fleet)])).toBe(inspect([plain]));
  });

  test("is unaffected by later changes to its input or to its other properties", () => {
    const createInput = () => ({
      ...fleet,
      regions: [
        {name: "east", share: 0.5},
        {name: "west", share: 0.5}
      ],
      pools: ["platform=6"]
    });
    const input = createInput();
    const result = plan(input);
    Object.assign(input.regions[0] as object, {name: "north", share: 0.9});
    input.pools.length = 0;
    Object.assign(result.scenario, {clusters: 5_000});

    const expected = plan(createInput());
    expect({...result, scenario: expected.scenario}).toEqual({...expected});
  });
});

describe("a lazy copy", () => {
  test("reads a property of the source once, and only when asked", () => {
    let reads = 0;
    const copy = copyLazily({
      cheap: 1,
      get costly() {
        return {reads: ++reads};
      }
    });
    expect([copy.cheap, reads]).toEqual([1, 0]);
    expect(copy.costly).toBe(copy.costly);
    expect(reads).toBe(1);
  });

  test("can be changed without changing the source, until it is frozen", () => {
    const source = {list: [1], name: "a", extra: true};
    const copy = copyLazily<{list: number[]; name: string; extra?: boolean}>(source);
    copy.list.push(2);
    copy.name = "b";
    delete copy.extra;
    expect({...copy}).toEqual({list: [1, 2], name: "b"});
    expect(source).toEqual({list: [1], name: "a", extra: true});
    expect(() => Object.assign(Object.freeze(copy), {name: "c"})).toThrow(TypeError);
  });
});
