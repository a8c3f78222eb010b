import {describe, expect, test} from "vitest";
import {
  getChecklistStorageKey,
  parseCompletedStepIds,
  serializeCompletedStepIds
} from "../../src/operations/checklists/checklists.js";

describe("saved checklist progress", () => {
  test("round-trips the completed step IDs", () => {
    expect(parseCompletedStepIds(serializeCompletedStepIds(new Set(["b", "a"])))).toEqual(new Set(["a", "b"]));
  });

  test("ignores malformed stored data", () => {
    for (const text of [null, "", "{", "null", "3", '{"a":1}']) expect(parseCompletedStepIds(text)).toEqual(new Set());
    expect(parseCompletedStepIds('["a", 3, null]')).toEqual(new Set(["a"]));
  });

  test("has a separate storage key for each plan name and scale tier", () => {
    const key = (name: string, id: string) =>
      getChecklistStorageKey({scenario: {name}, tier: {id}} as Parameters<typeof getChecklistStorageKey>[0]);
    expect(key("", "large")).toBe("ticks.1.large.");
    expect(key("a b", "large")).toBe("ticks.1.large.a%20b");
    expect(new Set([key("a", "large"), key("b", "large"), key("a", "xl")]).size).toBe(3);
  });
});
