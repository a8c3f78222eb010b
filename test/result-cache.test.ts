import {describe, expect, test} from "vitest";
import {ResultCache} from "../src/components/workers/result-cache.js";

function createStorage() {
  const items = new Map<string, string>();
  const storage = {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, text: string) => void items.set(key, text),
    removeItem: (key: string) => void items.delete(key)
  };
  return {items, getStorage: () => storage};
}

/** Saves results, and returns the cache of the next page. */
function handOver(results: Readonly<Record<string, unknown>>, nextBuild = "build"): ResultCache {
  const {getStorage} = createStorage();
  const cache = new ResultCache();
  for (const [key, result] of Object.entries(results)) cache.set(key, result);
  cache.save(getStorage, "build");

  const next = new ResultCache();
  next.restore(getStorage, nextBuild);
  return next;
}

describe("ResultCache", () => {
  test("restores the values that JSON would change", () => {
    const result = {changes: {pools: undefined}, numbers: [Number.NaN, Number.POSITIVE_INFINITY, -0, null, undefined]};
    const next = handOver({result, nothing: undefined});

    expect(next.get("result")).toStrictEqual(result);
    expect(next.has("nothing")).toBe(true);
  });

  test("stores only plain data", () => {
    const next = handOver({map: [new Map()], date: {at: new Date(0)}, samples: new Float64Array(1), plain: 1});
    expect(["map", "date", "samples", "plain"].filter((key) => next.has(key))).toEqual(["plain"]);
  });

  test("ignores the results of another build", () => {
    expect(handOver({a: 1}, "newer build").has("a")).toBe(false);
  });

  test("stores the most recent results that fit", () => {
    const large = "x".repeat(200_000);
    const next = handOver({a: large, b: large, c: large, d: large.repeat(3)});
    expect(["a", "b", "c", "d"].filter((key) => next.has(key))).toEqual(["b", "c"]);
  });

  test("drops the least recently used result when it is full", () => {
    const cache = new ResultCache();
    for (let index = 0; index < 1_000; index++) {
      cache.set(String(index), index);
      cache.get("0");
    }
    expect(["0", "1", "999"].filter((key) => cache.has(key))).toEqual(["0", "999"]);
  });

  test("frees its storage once it is restored, and leaves other items alone", () => {
    const {items, getStorage} = createStorage();
    items.set("headroom.snapshot", "text");
    new ResultCache().save(getStorage, "build");
    new ResultCache().restore(getStorage, "build");
    expect([...items.keys()]).toEqual(["headroom.snapshot"]);
  });

  test("works if storage is blocked or damaged", () => {
    const {items, getStorage} = createStorage();
    const refuse = () => {
      throw new Error("blocked");
    };
    const cache = new ResultCache();
    cache.set("a", 1);
    cache.save(refuse, "build");
    cache.restore(refuse, "build");
    items.set("headroom.results", '["build",');
    cache.restore(getStorage, "build");

    expect(cache.get("a")).toBe(1);
  });
});
