import {describe, expect, test} from "vitest";
import {
  convertDollarAmountsInText,
  formatCurrencyAmount,
  formatCurrencyWithDecimals,
  formatUsdInCurrency,
  getDisplayCurrency,
  USD
} from "../../../../src/lib/common/text/currency.js";
import {formatUnitPrice} from "../../../../src/lib/common/text/format.js";

const EUR = {code: "EUR", rate: 0.92};
const CHF = {code: "CHF", rate: 0.8};

describe("display currency", () => {
  test("defaults to USD", () => {
    expect(getDisplayCurrency({})).toEqual({code: "USD", rate: 1});
    expect(getDisplayCurrency({currency: {}})).toEqual({code: "USD", rate: 1});
  });

  test("capitalizes a three-letter code and keeps any other name", () => {
    expect(getDisplayCurrency({currency: {eur: 0.92}})).toEqual(EUR);
    expect(getDisplayCurrency({currency: {credits: 10}})).toEqual({code: "credits", rate: 10});
  });
});

describe("formatting whole currency amounts", () => {
  test.each(["USD", "EUR", "GBP", "JPY", "INR", "CHF"])("formats %s like Intl.NumberFormat", (code) => {
    const intl = new Intl.NumberFormat("en-US", {style: "currency", currency: code, maximumFractionDigits: 0});
    expect(formatCurrencyAmount(1_234_567.6, {code, rate: 3})).toBe(intl.format(1_234_567.6));
  });

  test("puts the minus sign before the symbol, and never on zero", () => {
    expect(formatCurrencyAmount(-37, EUR)).toBe("−€37");
    expect(formatCurrencyAmount(-0.4, EUR)).toBe("€0");
  });

  test('accepts a currency named after an Object property, such as "constructor"', () => {
    expect(formatCurrencyAmount(5, {code: "constructor", rate: 1})).toBe("constructor\u00a05");
  });
});

describe("formatting fractional currency amounts", () => {
  test("shows two decimals by default, and more for a unit price", () => {
    expect(formatCurrencyWithDecimals(1_234.5, EUR)).toBe("€1,234.50");
    expect(formatCurrencyWithDecimals(0.304128, USD, formatUnitPrice)).toBe("$0.304128");
  });

  test("puts the minus sign before the symbol, and never on zero", () => {
    expect(formatCurrencyWithDecimals(-2.8, EUR)).toBe("−€2.80");
    expect(formatCurrencyWithDecimals(-0.001, EUR)).toBe("€0.00");
  });
});

describe("currency conversion", () => {
  test("converts before it rounds", () => {
    expect(formatUsdInCurrency(30_577, EUR)).toBe("€28,131");
    expect(formatUsdInCurrency(10.4, {code: "JPY", rate: 150})).toBe("¥1,560");
  });
});

describe("currency conversion in text", () => {
  test("converts every dollar amount and keeps its decimals", () => {
    expect(convertDollarAmountsInText("Adds $1,000 to $2,500/month, or $6.25 each.", EUR)).toBe(
      "Adds €920 to €2,300/month, or €5.75 each."
    );
  });

  test("keeps signs and the punctuation after an amount", () => {
    expect(convertDollarAmountsInText("+$100, then −$50.", CHF)).toBe("+CHF\u00a080, then −CHF\u00a040.");
  });

  test("leaves other numbers and USD text alone", () => {
    expect(convertDollarAmountsInText("1,800 clusters need $KUBECONFIG", EUR)).toBe("1,800 clusters need $KUBECONFIG");
    expect(convertDollarAmountsInText("$1,000.50", USD)).toBe("$1,000.50");
  });
});
