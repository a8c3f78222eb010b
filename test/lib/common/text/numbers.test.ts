import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {
  detectDecimalSeparator,
  type NumberParseOptions,
  parseLocalizedNumber
} from "../../../../src/lib/common/text/numbers.js";
import {realInRange} from "../../../support/distributions.js";

const parseValue = (text: string, options?: NumberParseOptions) => {
  const result = parseLocalizedNumber(text, options);
  return "value" in result ? result.value : undefined;
};
const parseError = (text: string, options?: NumberParseOptions) => {
  const result = parseLocalizedNumber(text, options);
  return "problem" in result ? result.problem : undefined;
};

describe("number parsing", () => {
  test("accepts unambiguous numbers in any locale's notation", () => {
    expect(parseValue("2,5")).toBe(2.5);
    expect(parseValue("0,5")).toBe(0.5);
    expect(parseValue("0,125")).toBe(0.125);
    expect(parseValue(",5")).toBe(0.5);
    expect(parseValue("1234,567")).toBe(1234.567);
    expect(parseValue("1,234,567")).toBe(1_234_567);
    expect(parseValue("1.234.567")).toBe(1_234_567);
    expect(parseValue("30.000,50")).toBe(30_000.5);
    expect(parseValue("30,000.50")).toBe(30_000.5);
    expect(parseValue("43'750")).toBe(43_750);
    expect(parseValue("43’750.20")).toBe(43_750.2);
    for (const blank of [" ", "\u00a0", "\u2009", "\u202f"]) expect(parseValue(`1${blank}500`)).toBe(1500);
    expect(parseValue("1 500,250")).toBe(1500.25);
    expect(parseValue("－１２．５")).toBe(-12.5);
    expect(parseValue("\u22123")).toBe(-3);
    expect(parseValue("\u200e1500\u200b")).toBe(1500); // Text pasted from a chat can contain invisible characters.
    expect(parseValue(" 7 ")).toBe(7);
    expect(Object.is(parseValue("-0"), 0)).toBe(true);
  });

  test("rejects an ambiguous separator and suggests both spellings", () => {
    expect(parseError("43,750")).toBe('must be written as 43750 or 43.75 to avoid ambiguity, got "43,750"');
    expect(parseError("43.750")).toBe('must be written as 43750 or 43.75 to avoid ambiguity, got "43.750"');
    expect(parseError("43.125")).toBe('must be written as 43125 or 43.1250 to avoid ambiguity, got "43.125"');
    expect(parseValue("43.1250")).toBe(43.125);
  });

  test('uses the known number format, not the allowed range, to read "1,500" as 1500 or 1.5', () => {
    expect(parseValue("43,750", {decimal: ","})).toBe(43.75);
    expect(parseValue("43,750", {decimal: "."})).toBe(43_750);
    expect(parseValue("43.750", {decimal: ","})).toBe(43_750);
    expect(parseValue("43.125", {written: "program"})).toBe(43.125);
    expect(parseValue("43.750", {written: "program"})).toBeUndefined(); // Programs do not write trailing zeros.
    expect(parseValue("1,500", {integer: true})).toBe(1500);
    expect(parseValue("2.000", {integer: true, written: "program"})).toBe(2000);
    for (const range of [{max: 1000}, {min: 100}, {max: 1000, written: "program"} as const])
      expect(parseError("1,500", range), "whether or not one of them fits").toBe(
        'must be written as 1500 or 1.5 to avoid ambiguity, got "1,500"'
      );
  });

  test("rejects out-of-range or fractional counts without reinterpreting them", () => {
    const clusters = {integer: true, min: 1, max: 50_000};
    expect(parseLocalizedNumber("100,000", clusters)).toEqual({
      problem: 'must be a whole number from 1 to 50000, got "100,000"',
      nearest: 50_000
    });
    expect(parseError("1,000", {min: 1, max: 365})).toBe('must be a number from 1 to 365, got "1,000"');
    expect(parseError("2,5", clusters)).toBe('must be a whole number from 1 to 50000, got "2,5"');
    expect(parseError("1.536", {...clusters, written: "program"})).toBe(
      "must be a whole number from 1 to 50000, got 1.536 (did you mean 1536?)"
    );
  });

  test("accepts the expected unit and rejects other units", () => {
    expect(parseValue("64 GiB", {unit: "GiB"})).toBe(64);
    expect(parseValue("64gi", {unit: "GiB"})).toBe(64);
    expect(parseValue("2.5 ms", {unit: "ms"})).toBe(2.5);
    expect(parseValue("1 cluster", {unit: "clusters"})).toBe(1);
    expect(parseValue("$ 1,500.50", {unit: "USD/month"})).toBe(1500.5);
    expect(parseValue("20%", {unit: "%"})).toBe(20);
    expect(parseError("2 s", {unit: "ms", min: 0, max: 1000})).toBe(
      'must be a number from 0 to 1000 (in ms), got "2 s"'
    );
    expect(parseError("5 €", {unit: "USD"})).toBeDefined();
    expect(parseError("20%", {unit: "clusters"})).toBeDefined();
  });

  test("accepts 0.1 or 10% for a fraction, and suggests both when it rejects 10", () => {
    const share = {percent: true, min: 0, max: 1};
    expect(parseValue("10%", share)).toBe(0.1);
    expect(parseValue("12,3 %", share)).toBe(0.123);
    expect(parseValue("0.1", share)).toBe(0.1);
    expect(parseError("10", share)).toBe("must be a fraction from 0 to 1, got 10 (use 0.1 or 10%)");
  });

  test("rejects 0.2 in a percentage field because it could mean 20%", () => {
    const percents = {unit: "%", percents: true};
    expect(parseError("0.2", percents)).toBe('must be written as 20% or 0.2% to avoid ambiguity, got "0.2"');
    expect(["20%", "0.2 %", "0", "1.5"].map((text) => parseValue(text, percents))).toEqual([20, 0.2, 0, 1.5]);
  });

  test("treats a separator before an exponent as a decimal separator", () => {
    expect(parseValue("1.200E+01", {integer: true, min: 1, max: 50_000})).toBe(12);
    expect(parseValue("1,200E+03")).toBe(1200);
    expect(detectDecimalSeparator(["4.375E+04", "43,750"])).toBe(".");
  });

  test("rejects malformed and non-finite numbers", () => {
    for (const text of [
      "",
      " ",
      "x",
      "300\t600",
      "300;600",
      "300\n600",
      "1,2,3",
      "1 2",
      "12 34",
      "1,23,456",
      "--5",
      "1-2",
      "."
    ])
      expect(parseLocalizedNumber(text), text).toHaveProperty("problem");
    expect(parseLocalizedNumber("9".repeat(200_000))).toHaveProperty("problem");
    expect(parseLocalizedNumber("1e999")).toHaveProperty("problem");
  });

  test("round-trips any finite JavaScript number", async () => {
    await fc.assert(
      fc.property(fc.double({noNaN: true, noDefaultInfinity: true}), (number) => {
        expect(parseValue(String(number), {written: "program"})).toBe(number + 0);
      })
    );
  });

  test("reads numbers formatted for seven locales", async () => {
    const number = fc
      .tuple(fc.constantFrom(1, -1), realInRange(0, 1e12))
      .map(([sign, size]) => Number((sign * size).toFixed(2)) + 0);
    await fc.assert(
      fc.property(
        number,
        fc.constantFrom("en-US", "de-DE", "de-CH", "fr-FR", "sv-SE", "es-ES", "ja-JP"),
        (value, language) => {
          const text = value.toLocaleString(language, {minimumFractionDigits: 2});
          expect(parseValue(text), text).toBe(value);
        }
      )
    );
  });

  test("detects the decimal separator from a table's cells", () => {
    expect(detectDecimalSeparator(["43,750", "0,5"])).toBe(",");
    expect(detectDecimalSeparator(["43,750", "1,234,567"])).toBe(".");
    expect(detectDecimalSeparator(["43,750", "30.000,50"])).toBe(",");
    expect(detectDecimalSeparator(["43,750", "7", "x", ""])).toBeUndefined();
    expect(detectDecimalSeparator(["0,5", "0.5"])).toBeUndefined();
  });
});
