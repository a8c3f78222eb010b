// Formats money in the display currency. Prices and plans are always in USD, and only displayed amounts are converted.

import {formatDecimal, formatNumber, formatTwoDecimals} from "./format.js";

export interface Currency {
  /** An ISO 4217 code such as "EUR", or any other name that the user entered. */
  readonly code: string;
  /** The value of 1 USD in this currency. */
  readonly rate: number;
}

export const USD: Currency = {code: "USD", rate: 1};

const symbols: Readonly<Record<string, string>> = {USD: "$", EUR: "€", GBP: "£", JPY: "¥", INR: "₹"};

/** Returns the display currency of a scenario, or USD if it sets none. */
export function getDisplayCurrency({currency = {}}: {readonly currency?: Readonly<Record<string, number>>}): Currency {
  const [entry] = Object.entries(currency);
  if (!entry) return USD;
  const [name, rate] = entry;
  return {code: /^[a-z]{3}$/i.test(name) ? name.toUpperCase() : name, rate};
}

/** Formats an amount in whole currency units without converting it: "€1,234" or "CHF 1,234". */
export function formatCurrencyAmount(amount: number, currency: Currency): string {
  const whole = Math.round(amount);
  return `${whole < 0 ? "−" : ""}${getCurrencyPrefix(currency)}${formatNumber(Math.abs(whole))}`;
}

/** Formats a currency amount with decimals, two by default, without converting it: "€4.26". */
export function formatCurrencyWithDecimals(
  amount: number,
  currency: Currency,
  formatDigits = formatTwoDecimals
): string {
  const digits = formatDigits(Math.abs(amount));
  const isNegative = amount < 0 && /[1-9]/.test(digits);
  return `${isNegative ? "−" : ""}${getCurrencyPrefix(currency)}${digits}`;
}

/** Converts a USD amount to the given currency and formats it without decimals. */
export function formatUsdInCurrency(usd: number, currency: Currency): string {
  return formatCurrencyAmount(usd * currency.rate, currency);
}

/** Converts every dollar amount in a message, keeping its number of decimals: "costs $100" becomes "costs €92". */
export function convertDollarAmountsInText(text: string, currency: Currency): string {
  if (currency.code === USD.code) return text;
  return text.replace(/\$(\d+(?:,\d{3})*)(?:\.(\d+))?/g, (_, whole: string, decimals = "") => {
    const usd = Number(`${whole.replaceAll(",", "")}.${decimals}`);
    return getCurrencyPrefix(currency) + formatDecimal(usd * currency.rate, decimals.length, decimals.length);
  });
}

export function getCurrencyPrefix({code}: Pick<Currency, "code">): string {
  return Object.hasOwn(symbols, code) ? (symbols[code] as string) : `${code}\u00a0`;
}

const shortNumber = new Intl.NumberFormat("en-US", {notation: "compact"});

/** Converts an amount in USD and formats it like "$1.4M" or "$108k". */
export const formatShortAmount = (usd: number, currency: Currency): string =>
  formatCurrencyWithDecimals(usd * currency.rate, currency, (amount) => shortNumber.format(amount).replace("K", "k"));
