import {describe, expect, test} from "vitest";
import {insertNonBreakingCharacters} from "../../../../src/lib/common/text/unbroken.js";

const markNonBreaking = (text: string) =>
  insertNonBreakingCharacters(text).replaceAll("\u00a0", "~").replaceAll("\u2011", "=");

describe("non-breaking text", () => {
  test("prevents line breaks only within dates, signed numbers and region names", () => {
    expect(markNonBreaking("")).toBe("");
    expect(markNonBreaking("Order by August 1, 2027, for March 2028.")).toBe(
      "Order by August~1,~2027, for March~2028."
    );
    expect(markNonBreaking("One: − 2,529 USD, + 7 later")).toBe("One: −~2,529 USD, +~7 later");
    expect(markNonBreaking("If us-west-2 fails, set --kube-api-qps to 200.")).toBe(
      "If us=west=2 fails, set --kube-api-qps to 200."
    );
  });
});
