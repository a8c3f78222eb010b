import {expect, test} from "vitest";
import {
  compileFormula,
  evaluateFormula,
  evaluateFormulaOnSamples,
  roundHalfUp,
  roundUpToOdd
} from "../../../src/lib/engine/formula-compiler.js";

const worth = (text: string, ...terms: number[]) => evaluateFormula(compileFormula(text, terms.length), terms);

test("workOut(formula, terms) works out what the text says", () => {
  expect(worth("t0 + 3 × t1 − 1", 2, 4)).toBe(13);
  expect(worth("12 / 3 / 2")).toBe(2);
  expect(worth("(t0 + t1) × t0", 2, 3)).toBe(10);
  expect(worth("86,400 × 1,000.5 / 10^2")).toBe(864_432);
  expect(worth("max(3, 1,000) + min(1, t0, 0.5)", 2)).toBe(1_000.5);
  expect(worth("t0 × (t1² − 2²)", 0.5, 3)).toBe(2.5);
  expect(worth("2^(32 − t0) − 2", 24)).toBe(254);
  expect(worth("2^3^2")).toBe(512);
  expect(worth("ln(100 / 10) / ln(1000 / 10) + log2(8)")).toBe(3.5);
  expect(worth("t0 × 2 parts × 730 h", 3)).toBe(4_380);
  expect(worth("1e-7 × 1e+21")).toBe(1e14);
});

test("workOut(formula, terms) reads shares, units and cases", () => {
  expect(worth("100 / (1 − t0 %)", 20)).toBe(125);
  expect(worth("75 % × t0 GiB in MB", 8)).toBeCloseTo(6_442.450944, 9);
  expect(worth("t0 × 2 GiB in GB", 3)).toBeCloseTo(6.442450944, 12);
  expect(worth("(t0 GB in GiB + 1) / 50 %", 1.073741824)).toBe(4);
  expect(worth("1 + t0 × 1,073.741824 MB in GiB", 2)).toBe(3);
  expect(worth("|t0 / 1 − 1| ≤ 60 / 100 ? 7 : 9", 0.5)).toBe(7);
  expect(worth("t0 > 4 ? 7 : (t0 < 4) × 9", 3)).toBe(9);
});

test("workOut(formula, terms) rounds as the text says, and forgives a billionth", () => {
  expect(worth("ceil(7 / 2) + floor(7 / 2) + round(2.5)")).toBe(10);
  expect(worth("ceil(t0)", 3.0000000004)).toBe(3);
  expect(worth("floor(t0)", 2.9999999996)).toBe(3);
  expect(worth("ceil(0)")).toBe(0);
  expect(worth("next odd(4) + next odd(5) + up to odd(3.2)")).toBe(15);
  expect(worth("t0 × 1.5, to the cent", 0.333)).toBe(0.5);
  expect(worth("t0 / t0, or 0 if the total is 0", 0)).toBe(0);
  expect(worth("t0 + 1, one node lost", 2)).toBe(3);
});

test("readFormula(text, terms) refuses what is no formula", () => {
  for (const text of ["", "2 ×", "up(3)", "3 hosts", "a + b", "(1 + 2", "3 & 4", "max 3", "1 2"])
    expect(() => compileFormula(text, 0), text).toThrow("is not a valid formula");
  expect(() => compileFormula("2 × hosts", 0)).toThrowErrorMatchingInlineSnapshot(
    `[Error: "2 × hosts" is not a valid formula: unexpected "hosts"]`
  );
});

test("workOutAll(out, formula, terms, draws) gives in every draw what workOut gives, and leaves other draws alone", () => {
  const [a, b] = [Float64Array.of(1, 2, 3, 4), Float64Array.of(10)];
  const terms = [
    {values: a, step: 1},
    {values: b, step: 0}
  ] as const;
  for (const text of ["t0 × t1 + 2 × (3 + t1)", "t0", "t1", "max(2, t0) / t1", "t0 > 2 ? t1 : t0"]) {
    const out = new Float64Array(4).fill(-1);
    evaluateFormulaOnSamples(out, compileFormula(text, 2), terms, Int32Array.of(0, 2, 3));
    expect([...out], text).toEqual([worth(text, 1, 10), -1, worth(text, 3, 10), worth(text, 4, 10)]);
  }
});

test("roundHalfUp(value) rounds halves up, also those that floating point misses", () => {
  expect([2.5, 2.4, 2.6, 0.5, 3].map(roundHalfUp)).toEqual([3, 2, 3, 1, 3]);
  expect(roundHalfUp(2.4999999999999996)).toBe(3);
  expect(roundHalfUp(2.4999)).toBe(2);
});

test("nextOdd(value) leaves odd numbers alone", () => {
  expect([3, 4, 5, 6].map(roundUpToOdd)).toEqual([3, 5, 5, 7]);
});
