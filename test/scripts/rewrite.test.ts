import {describe, expect, test} from "vitest";
import {replaceRequired, requireMatch} from "../../scripts/rewrite.js";

const step = {purpose: "mask the numbers", pattern: /\d+/g};

describe("requireMatch", () => {
  test("passes if any one text matches", () => {
    expect(() => requireMatch(step, ["none", "42"])).not.toThrow();
  });

  test("names the step and its pattern if nothing matches", () => {
    expect(() => requireMatch(step, ["none"])).toThrow(/Cannot mask the numbers: .* matches \/\\d\+\/g/);
  });

  test("fails if there are no texts", () => {
    expect(() => requireMatch(step, [])).toThrow("Cannot mask the numbers");
  });

  test("can use a global pattern more than once", () => {
    requireMatch(step, ["late match 1"]);
    expect(() => requireMatch(step, ["1"])).not.toThrow();
  });
});

describe("replaceRequired", () => {
  test("replaces every match of a global pattern", () => {
    expect(replaceRequired(step, "1 and 23", ({length}) => "#".repeat(length))).toBe("# and ##");
  });

  test("inserts the replacement literally", () => {
    expect(replaceRequired(step, "5", () => "$&")).toBe("$&");
  });

  test("fails instead of returning the text unchanged", () => {
    expect(() => replaceRequired(step, "none", () => "#")).toThrow("Cannot mask the numbers");
  });
});
