import {describe, expect, test} from "vitest";
import {fieldKeys} from "../../../src/lib/scenario/fields.js";
import {catalog} from "../../library.js";

describe("capacity limit catalog", () => {
  test("links every capacity limit to a scenario field and gives it a noun for the things that it counts", () => {
    expect(catalog.limits.length).toBeGreaterThan(15);
    for (const {id, field, noun} of catalog.limits) {
      expect([id, (fieldKeys as readonly string[]).includes(field)]).toEqual([id, true]);
      expect(noun).not.toBe("");
    }
  });
});
