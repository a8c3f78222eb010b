import {expect, test} from "vitest";
import {insertNonBreakingCharacters} from "../../../src/lib/text/unbroken.js";

const shown = (text: string) => insertNonBreakingCharacters(text).replaceAll("\u00a0", "~").replaceAll("\u2011", "=");

test("unbroken(text) holds dates, signs and names of regions together, and nothing else", () => {
  expect(shown("")).toBe("");
  expect(shown("Order by August 1, 2027, for March 2028.")).toBe("Order by August~1,~2027, for March~2028.");
  expect(shown("One: − 2,529 USD, + 7 later")).toBe("One: −~2,529 USD, +~7 later");
  expect(shown("If us-west-2 fails, set --kube-api-qps to 200.")).toBe(
    "If us=west=2 fails, set --kube-api-qps to 200."
  );
});
