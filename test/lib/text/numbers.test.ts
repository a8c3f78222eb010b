import fc from "fast-check";
import {expect, test} from "vitest";
import {detectDecimalSeparator, type NumberParseOptions, parseLocalizedNumber} from "../../../src/lib/text/numbers.js";
import {realInRange} from "../../distributions.js";

const numberOf = (text: string, options?: NumberParseOptions) => {
  const read = parseLocalizedNumber(text, options);
  return "value" in read ? read.value : undefined;
};
const problemOf = (text: string, options?: NumberParseOptions) => {
  const read = parseLocalizedNumber(text, options);
  return "problem" in read ? read.problem : undefined;
};

test("readNumber(text) reads what can mean only one number", () => {
  expect(numberOf("2,5")).toBe(2.5);
  expect(numberOf("0,5")).toBe(0.5);
  expect(numberOf("0,125")).toBe(0.125);
  expect(numberOf(",5")).toBe(0.5);
  expect(numberOf("1234,567")).toBe(1234.567);
  expect(numberOf("1,234,567")).toBe(1_234_567);
  expect(numberOf("1.234.567")).toBe(1_234_567);
  expect(numberOf("30.000,50")).toBe(30_000.5);
  expect(numberOf("30,000.50")).toBe(30_000.5);
  expect(numberOf("43'750")).toBe(43_750);
  expect(numberOf("43’750.20")).toBe(43_750.2);
  for (const blank of [" ", "\u00a0", "\u2009", "\u202f"]) expect(numberOf(`1${blank}500`)).toBe(1500);
  expect(numberOf("1 500,250")).toBe(1500.25);
  expect(numberOf("－１２．５")).toBe(-12.5);
  expect(numberOf("\u22123")).toBe(-3);
  expect(numberOf("\u200e1500\u200b")).toBe(1500); // with marks that nobody sees, from a chat
  expect(numberOf(" 7 ")).toBe(7);
  expect(Object.is(numberOf("-0"), 0)).toBe(true);
});

test("readNumber(text) asks about what can mean two numbers, and takes both answers", () => {
  expect(problemOf("43,750")).toBe('must be written as 43750 or 43.75 to avoid ambiguity, got "43,750"');
  expect(problemOf("43.750")).toBe('must be written as 43750 or 43.75 to avoid ambiguity, got "43.750"');
  expect(problemOf("43.125")).toBe('must be written as 43125 or 43.1250 to avoid ambiguity, got "43.125"');
  expect(numberOf("43.1250")).toBe(43.125);
});

test("readNumber(text, {decimal, written, whole, min, max}) goes by what is known of the number", () => {
  expect(numberOf("43,750", {decimal: ","})).toBe(43.75);
  expect(numberOf("43,750", {decimal: "."})).toBe(43_750);
  expect(numberOf("43.750", {decimal: ","})).toBe(43_750);
  expect(numberOf("43.125", {written: "program"})).toBe(43.125);
  expect(numberOf("43.750", {written: "program"})).toBeUndefined(); // no program ends in 0
  expect(numberOf("1,500", {whole: true})).toBe(1500);
  expect(numberOf("2.000", {whole: true, written: "program"})).toBe(2000);
  for (const range of [{max: 1000}, {min: 100}, {max: 1000, written: "program"} as const])
    expect(problemOf("1,500", range), "whether or not one of them fits").toBe(
      'must be written as 1500 or 1.5 to avoid ambiguity, got "1,500"'
    );
});

test("readNumber(text) refuses a whole number with a part, and never makes 1 of 1,000", () => {
  const clusters = {whole: true, min: 1, max: 50_000};
  expect(parseLocalizedNumber("100,000", clusters)).toEqual({
    problem: 'must be a whole number from 1 to 50000, got "100,000"',
    nearest: 50_000
  });
  expect(problemOf("1,000", {min: 1, max: 365})).toBe('must be a number from 1 to 365, got "1,000"');
  expect(problemOf("2,5", clusters)).toBe('must be a whole number from 1 to 50000, got "2,5"');
  expect(problemOf("1.536", {...clusters, written: "program"})).toBe(
    "must be a whole number from 1 to 50000, got 1.536 (did you mean 1536?)"
  );
});

test("readNumber(text, {unit}) takes the unit as people add it, and no other", () => {
  expect(numberOf("64 GiB", {unit: "GiB"})).toBe(64);
  expect(numberOf("64gi", {unit: "GiB"})).toBe(64);
  expect(numberOf("2.5 ms", {unit: "ms"})).toBe(2.5);
  expect(numberOf("1 cluster", {unit: "clusters"})).toBe(1);
  expect(numberOf("$ 1,500.50", {unit: "USD/month"})).toBe(1500.5);
  expect(numberOf("20%", {unit: "%"})).toBe(20);
  expect(problemOf("2 s", {unit: "ms", min: 0, max: 1000})).toBe('must be a number from 0 to 1000 (in ms), got "2 s"');
  expect(problemOf("5 €", {unit: "USD"})).toBeDefined();
  expect(problemOf("20%", {unit: "clusters"})).toBeDefined();
});

test("readNumber(text, {percent}) reads a share, and refuses one above its bound with what to write", () => {
  const share = {percent: true, min: 0, max: 1};
  expect(numberOf("10%", share)).toBe(0.1);
  expect(numberOf("12,3 %", share)).toBe(0.123);
  expect(numberOf("0.1", share)).toBe(0.1);
  expect(problemOf("10", share)).toBe("must be a fraction from 0 to 1, got 10 (use 0.1 or 10%)");
});

test("readNumber(text, {percents}) asks whether 0.2 is a cell with 20%", () => {
  const percents = {unit: "%", percents: true};
  expect(problemOf("0.2", percents)).toBe('must be written as 20% or 0.2% to avoid ambiguity, got "0.2"');
  expect(["20%", "0.2 %", "0", "1.5"].map((text) => numberOf(text, percents))).toEqual([20, 0.2, 0, 1.5]);
});

test("readNumber(text) has no thousands before an exponent", () => {
  expect(numberOf("1.200E+01", {whole: true, min: 1, max: 50_000})).toBe(12);
  expect(numberOf("1,200E+03")).toBe(1200);
  expect(detectDecimalSeparator(["4.375E+04", "43,750"])).toBe(".");
});

test("readNumber(text) refuses all else", () => {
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

test("readNumber(String(number), {written: program}) is that number", () => {
  fc.assert(
    fc.property(fc.double({noNaN: true, noDefaultInfinity: true}), (number) => {
      expect(numberOf(String(number), {written: "program"})).toBe(number + 0);
    })
  );
});

test("readNumber(text) is never another number than that which a language writes", () => {
  const number = fc
    .tuple(fc.constantFrom(1, -1), realInRange(0, 1e12))
    .map(([sign, size]) => Number((sign * size).toFixed(2)) + 0);
  fc.assert(
    fc.property(
      number,
      fc.constantFrom("en-US", "de-DE", "de-CH", "fr-FR", "sv-SE", "es-ES", "ja-JP"),
      (value, language) => {
        const text = value.toLocaleString(language, {minimumFractionDigits: 2});
        expect(numberOf(text), text).toBe(value);
      }
    )
  );
});

test("decimalMarkOf(cells) finds the sign that a table uses", () => {
  expect(detectDecimalSeparator(["43,750", "0,5"])).toBe(",");
  expect(detectDecimalSeparator(["43,750", "1,234,567"])).toBe(".");
  expect(detectDecimalSeparator(["43,750", "30.000,50"])).toBe(",");
  expect(detectDecimalSeparator(["43,750", "7", "x", ""])).toBeUndefined();
  expect(detectDecimalSeparator(["0,5", "0.5"])).toBeUndefined();
});
