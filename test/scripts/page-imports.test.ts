import {describe, expect, test} from "vitest";
import {generateEntry, importFromBundle} from "../../scripts/page-imports.js";

describe("page imports", () => {
  test("come from the page's bundle, under their local names", () => {
    const page = 'import {a, b as c} from "../components/x.js";';
    expect(generateEntry(page)).toContain('export {a, b as c} from "../components/x.js";');
    expect(importFromBundle(page, "/pages/cost")).toBe('import {a, c} from "/bundle/page-cost.js";');
  });

  test("are rejected if the bundle cannot export them", () => {
    expect(() => importFromBundle('import * as x from "./x.js";', "/index")).toThrow(
      /\/index: .* found import \* as x/
    );
  });
});
