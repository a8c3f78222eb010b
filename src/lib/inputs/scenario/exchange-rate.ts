// Corrects the exchange rate of a plan. Users enter amounts in the plan's currency, but a scenario stores them in USD.

import type {Currency} from "../../common/text/currency.js";
import type {ScenarioInput} from "./fields.js";
import {getInputUnit, getPriceIdUnit, showListedPrices, storeListedPrices} from "./input-units.js";

/** Returns the changes that set another rate, and keep every amount that the user entered or approved as it is shown. */
export function changeExchangeRate(input: ScenarioInput, before: Currency, rate: number): ScenarioInput {
  const after = {...before, rate};
  const convert = (amount: number, unit = "USD") =>
    getInputUnit(unit, after).toStored(getInputUnit(unit, before).toShown(amount), amount);
  const changes: Record<string, unknown> = {currency: {[before.code]: rate}};

  for (const key of ["budget", "totalBudget", "wanPrice"] as const) {
    const amount = input[key];
    if (typeof amount === "number") changes[key] = convert(amount);
  }

  for (const key of ["prices", "licences", "ownCosts", "oneTimeCosts"] as const) {
    const amounts = Object.entries(input[key] ?? {}).map(([id, amount]) => [
      id,
      convert(amount, key === "prices" ? getPriceIdUnit(id) : "USD")
    ]);
    if (amounts.length) changes[key] = Object.fromEntries(amounts);
  }

  for (const key of ["server", "vmSizes"] as const) {
    const entries = input[key]?.map((entry) => storeListedPrices(showListedPrices(entry, before), entry, after));
    if (entries?.length) changes[key] = entries;
  }
  for (const key of ["approved", "owned"] as const)
    if (input[key]) changes[key] = scaleAmounts(input[key], before.rate / rate);
  return changes;
}

/** The fields of an approval and of owned hardware that are amounts in USD. */
const amountKeys = ["upfront", "monthly", "tco", "depreciation", "upfrontPerUnit", "monthlyPerUnit"];

/** Multiplies every amount in a record, including those of the approvals that it replaced. */
const scaleAmounts = (record: unknown, factor: number): unknown =>
  JSON.parse(
    JSON.stringify(record, (key, value) =>
      amountKeys.includes(key) && typeof value === "number" ? Number((value * factor).toPrecision(12)) : value
    )
  );
