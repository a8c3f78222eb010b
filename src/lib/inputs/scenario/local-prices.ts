// Handles server and VM prices in the plan's currency, such as "32x512:7.68TB@14500EUR". The model only sees USD.

import {getDisplayCurrency, USD} from "../../common/text/currency.js";
import {quoteForMessage} from "../../common/text/parse.js";

type Validation = {value: string[]} | {readonly problem: string};

interface PricedSettings {
  readonly server?: readonly string[];
  readonly vmSizes?: readonly string[];
  readonly currency?: Readonly<Record<string, number>>;
}

const pricedKeys = ["server", "vmSizes"] as const;
const LOCAL_PRICE = /@ ?(\d+(?:\.\d+)?) ?([a-z]{3})$/i;

/** Extends the validation of entries with prices in USD to those that name their currency. */
export const acceptLocalPrices =
  (validate: (entries: readonly string[]) => Validation) =>
  (entries: readonly string[]): Validation => {
    // The range of a price depends on the exchange rate, so findLocalPriceProblem() checks it.
    const checked = validate(entries.map((entry) => entry.replace(LOCAL_PRICE, "@0")));
    if ("problem" in checked) {
      const asTyped = (text: string, entry: string) => text.replace(entry.replace(LOCAL_PRICE, "@0"), () => entry);
      return {problem: entries.reduce(asTyped, checked.problem)};
    }

    const value = checked.value.map((entry, index) => {
      const [, amount, code] = LOCAL_PRICE.exec(entries[index] ?? "") ?? [];
      return code ? entry.replace(/@0$/, `@${Number(amount)}${code.toUpperCase()}`) : entry;
    });
    return {value};
  };

/** Converts an amount to USD, precisely enough that converting it back gives the same cents. */
export const convertToUsd = (amount: number, rate: number): number =>
  Number((amount / rate).toFixed(Math.max(2, 3 + Math.ceil(Math.log10(rate)))));

/** Returns the settings with their prices in USD. A price in another currency than the plan's stays as it is. */
export function convertLocalPrices<Settings extends PricedSettings>(input: Settings): Settings {
  const keys = pricedKeys.filter((key) => input[key]?.some((entry) => LOCAL_PRICE.test(entry)));
  if (!keys.length) return input;

  const currencies = [USD, getDisplayCurrency(input)];
  const convert = (price: string, amount: string, code: string) => {
    const currency = currencies.find((candidate) => candidate.code === code.toUpperCase());
    return currency ? `@${convertToUsd(Number(amount), currency.rate)}` : price;
  };
  const entries = keys.map((key) => [key, input[key]?.map((entry) => entry.replace(LOCAL_PRICE, convert))]);
  return {...input, ...Object.fromEntries(entries)};
}

/** Finds a price that has no exchange rate, or that `validate` rejects once it is in USD. */
export function findLocalPriceProblem(
  input: PricedSettings,
  validate: (key: (typeof pricedKeys)[number], entries: readonly string[]) => Validation
): {field: (typeof pricedKeys)[number]; message: string} | undefined {
  const converted = convertLocalPrices(input);
  if (converted === input) return undefined;

  for (const field of pricedKeys) {
    const entries = converted[field] ?? [];
    const [price, , code] = entries.map((entry) => LOCAL_PRICE.exec(entry)).find(Boolean) ?? [];
    if (price) {
      const message = `has the price ${quoteForMessage(price.slice(1))}, so the plan's currency must be ${code} with an exchange rate, such as ${code}:0.92`;
      return {field, message};
    }
    const checked = validate(field, entries);
    if ("problem" in checked) return {field, message: checked.problem};
  }
  return undefined;
}
