import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {tries} from "../support/tries.js";
import {mutated} from "./mutated.js";
import {findReaderFault} from "./reader-fault.js";
import {readers} from "./readers.js";

describe("input fuzzing", () => {
  // `npm run fuzz` tries many more inputs, with a new seed each time.
  for (const reader of readers) {
    test(`parses mutated ${reader.name} or rejects them with a clear error`, async () => {
      for (const text of reader.texts) expect(() => reader.read(text)).not.toThrow();
      const property = fc.property(mutated(reader.texts), (text) => findReaderFault(reader, text) === undefined);
      await fc.assert(property, {seed: 17, numRuns: tries(150)});
    });
  }

  test("treats a TypeError as a crash, but not a validation error", () => {
    const reader = (read: () => unknown) => ({name: "", texts: [], read});
    const broken = reader(() => (undefined as unknown as {a: number}).a);
    const refusing = reader(() => {
      throw new Error("must be a number");
    });
    expect(findReaderFault(broken, "")).toMatch(/^throws TypeError/);
    expect(findReaderFault(refusing, "")).toBeUndefined();
  });
});
