import {describe, expect, test} from "vitest";
import {openTerm, readFormula, sixDigits} from "./grammar.js";
import type {Interval} from "./interval.js";

const evaluateText = (text: string) => {
  const [low, high] = readFormula(text).evaluate();
  expect(high - low).toBeLessThanOrEqual(1e-9 * Math.max(1, Math.abs(low)));
  return (low + high) / 2;
};

describe("formula text parser", () => {
  test("evaluates operators, functions, unit conversions and rounding phrases", () => {
    const cases: readonly (readonly [string, number])[] = [
      ["2 + 3 × 4 − 1", 13],
      ["12 / 3 / 2", 2],
      ["(-5) × 2 − (-1)", -9],
      ["86,400 × 1,073.741824 / 10^6", 92.7712935936],
      ["max(3, 400) + min(1, 2, 0.5)", 400.5],
      ["ceil(7 / 2) + floor(7 / 2) + round(2.5) + round(2.4999999999999996)", 13],
      ["next odd(4) + next odd(5) + up to odd(3.2)", 15],
      ["75% × 8 GiB in MB", 6442.450944],
      ["3 × 2 GiB in GB", 6.442450944],
      ["(1.073741824 GB in GiB + 1) / 50%", 4],
      ["2 × 1,073.741824 MB in GiB", 2],
      ["0.5 × (3² − 2²)", 2.5],
      ["2^(32 − 24) − 2", 254],
      ["ln(100 / 10) / ln(1000 / 10)", 0.5],
      ["log2(8)", 3],
      ["|0.5 / 1 − 1| ≤ 60 / 100 ? 7 : 9", 7],
      ["3 > 4 ? 7 : (3 < 4) × 9", 9],
      ["3 × 2 parts × 730 h", 4380],
      ["0.333 × 1.5, to the cent", 0.5],
      ["10 × 1 / 3, rounded down to the cent so that the shares add up", 3.33],
      ["10 × 1 / 3, rounded up to the cent", 3.34],
      ["0 / 0, or 0 if the total is 0", 0],
      ["max(4, 5) + 1 for gaps + ceil(1) in reserve", 7],
      ["1e-7 × 1e+21", 1e14]
    ];
    for (const [text, value] of cases) expect(evaluateText(text), text).toBeCloseTo(value, 9);
  });

  test('includes the operands that an ellipsis hides, as in "a + b + … (4 terms)"', () => {
    const {evaluate, count} = readFormula(`${openTerm(0)} + ${openTerm(1)} + … (4 terms)`);
    const terms = [1, 2, 3, 4].map((value): Interval => [value, value]);
    expect(count).toBe(4);
    expect(evaluate(terms)[0]).toBeCloseTo(10, 9);
  });

  test("propagates intervals through arithmetic, rounding and conditionals", () => {
    const between = (text: string, ...terms: Interval[]) => readFormula(text).evaluate(terms);
    expect(between("ceil(t0 / 10)", [99.9, 100.1])).toEqual([10, 11]);
    expect(between("t0 > 1 ? 5 : 7", [0.9, 1.1])).toEqual([5, 7]);
    expect(between("t0 > 1", [1, 1])).toEqual([0, 0]);
    const [low, high] = between("t0 − t1", [9, 10], [8, 9]);
    expect([low, high].map(Math.round)).toEqual([0, 2]);
    expect(between("ceil(t0)", [6, 6])).toEqual([6, 6]);
    expect(between("ceil(t0)", [1e-30, 1e-30]).map(Math.abs)).toEqual([0, 1]);
    expect(readFormula("123.456 × 1", sixDigits).evaluate()[1]).toBeCloseTo(123.4565, 9);
    expect(readFormula("123 × 1", sixDigits).evaluate()[1]).toBeCloseTo(123, 9);
  });

  test("rejects prose, unknown names and malformed expressions", () => {
    const invalidTexts = [
      "one for each of 3",
      "the first of 2, twice that",
      "up(3)",
      "3 hosts",
      "a + b",
      "3 & 4",
      "",
      "2 × ",
      '"3"'
    ];
    for (const text of invalidTexts) expect(() => readFormula(text).evaluate(), text).toThrow();
  });

  test('returns trailing prose as a remark, as in "3, since nothing is known"', () => {
    expect(readFormula("3, since nothing is known").remark).toBe("since nothing is known");
  });
});
