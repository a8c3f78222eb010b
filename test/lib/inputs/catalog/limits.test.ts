import {describe, expect, test} from "vitest";
import {fieldKeys} from "../../../../src/lib/inputs/scenario/fields.js";
import {catalog} from "../../../support/library.js";

describe("capacity limit catalog", () => {
  test("gives every limit a related scenario field and a name to use in messages", () => {
    expect(catalog.limits.length).toBeGreaterThan(15);
    for (const {id, field, noun} of catalog.limits) {
      expect([id, (fieldKeys as readonly string[]).includes(field)]).toEqual([id, true]);
      expect(noun).not.toBe("");
    }
  });
});
