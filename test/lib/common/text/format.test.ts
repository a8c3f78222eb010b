import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {
  formatCount,
  formatCsv,
  formatDecimal,
  formatDuration,
  formatList,
  formatNumber,
  formatQuantity,
  formatToAboutThreeDigits
} from "../../../../src/lib/common/text/format.js";
import {uniform} from "../../../support/distributions.js";
import {tries} from "../../../support/tries.js";

describe("CSV formatting", () => {
  test("follows RFC 4180, with CRLF and a byte order mark", () => {
    expect(
      formatCsv(
        ["a", "b"],
        [
          {a: 1, b: 'say "x", y'},
          {a: null, b: "two\nlines"}
        ]
      )
    ).toBe('\ufeffa,b\r\n1,"say ""x"", y"\r\n,"two\nlines"\r\n');
    expect(formatCsv(["a"], [])).toBe("\ufeffa\r\n");
  });

  test("escapes text that looks like a formula, but not negative numbers", () => {
    const cells = ["=1+1", "+x", "-x", "@x", "\tx", "x=1", -3, 0.5];
    expect(
      formatCsv(
        ["a"],
        cells.map((a) => ({a}))
      )
    ).toBe("\ufeffa\r\n'=1+1\r\n'+x\r\n'-x\r\n'@x\r\n\"'\tx\"\r\nx=1\r\n-3\r\n0.5\r\n");
  });
});

const decimals = fc.constantFrom([0, 0], [0, 2], [2, 2], [2, 6]);

describe("number and text formatting", () => {
  test("formats decimals like Intl.NumberFormat", async () => {
    const amounts = fc.oneof(
      fc.double(),
      fc.double({min: -10, max: 10}),
      uniform(-10, 10),
      fc.integer({min: -1e8, max: 1e8}).map((tenths) => tenths / 1_000) // These include half cents.
    );
    await fc.assert(
      fc.property(amounts, decimals, (value, [minDigits, maxDigits]) => {
        fc.pre(!Object.is(value, -0));
        const intl = new Intl.NumberFormat("en-US", {
          minimumFractionDigits: minDigits,
          maximumFractionDigits: maxDigits
        });
        expect(formatDecimal(value, minDigits, maxDigits)).toBe(intl.format(value));
      }),
      {numRuns: tries(2_000)}
    );
  });

  test("rounds decimal halves away from zero", () => {
    expect([1.005, -1.005, 0.125, 1e-7, 5e-7].map((value) => formatDecimal(value, 0, 2))).toEqual([
      "1.01",
      "-1.01",
      "0.13",
      "0",
      "0"
    ]);
    expect([5e-7, 999_999.9999996, 1234.5].map((value) => formatDecimal(value, 2, 6))).toEqual([
      "0.000001",
      "1,000,000.00",
      "1,234.50"
    ]);
  });

  test("separates thousands and keeps up to two decimals by default", () => {
    expect([0, 999, 1_000, 1_234_567, 0.5, 1 / 3].map(formatNumber)).toEqual([
      "0",
      "999",
      "1,000",
      "1,234,567",
      "0.5",
      "0.33"
    ]);
  });

  test("uses the singular noun for a count of one", () => {
    expect([formatCount(1, "clusters"), formatCount(2, "management clusters")]).toEqual([
      "1 cluster",
      "2 management clusters"
    ]);
  });

  test('writes "1 cluster" in the singular, but leaves unit symbols such as "ms" unchanged', () => {
    expect([
      formatQuantity(1, "clusters"),
      formatQuantity(2, "nodes"),
      formatQuantity(1, "vCPU"),
      formatQuantity(1, "ms"),
      formatQuantity(0.5, "")
    ]).toEqual(["1 cluster", "2 nodes", "1 vCPU", "1 ms", "0.5"]);
  });

  test('joins a list with commas and "and"', () => {
    expect([[], ["a"], ["a", "b"], ["a", "b", "c"]].map((words) => formatList(words))).toEqual([
      "",
      "a",
      "a and b",
      "a, b and c"
    ]);
  });

  test("shows a duration in minutes, hours or days, depending on its length", () => {
    expect([0, 0.5, 1, 36.8, 89, 90, 597, 600, 1_350, 2_880, 14_400, 100_000].map(formatDuration)).toEqual([
      "less than 1 min",
      "less than 1 min",
      "1 min",
      "37 min",
      "89 min",
      "1.5 h",
      "10 h",
      "10 h",
      "23 h",
      "2 days",
      "10 days",
      "69 days"
    ]);
  });

  test("shows fewer decimals for larger numbers, such as 9.88, 123 and 12,346", () => {
    expect([0.012345, 0.33479, 9.876, 99.96, 123.4, 12_345.6].map(formatToAboutThreeDigits)).toEqual([
      "0.01",
      "0.33",
      "9.88",
      "100",
      "123",
      "12,346"
    ]);
  });
});
