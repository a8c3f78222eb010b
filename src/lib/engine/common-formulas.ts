// Defines the general-purpose formulas, such as sums, products and ratios, that the whole model shares.

import {type Formula, formula, inGroups, variadicFormula} from "./formula.js";
import {figure, fromScenario, type Operand, type Result, withLocation} from "./value.js";

const MAX_DISPLAYED_TERMS = 8;

export const largest: Formula = {
  names: [],
  write: (...terms) => `max(${terms.join(", ")})`,
  apply: Math.max
};

export const smallest: Formula = {
  names: [],
  write: (...terms) => `min(${terms.join(", ")})`,
  apply: Math.min
};

/** Adds any number of operands. The text of a long sum shows only the first operands and their total count. */
export const sum: Formula = {
  names: [],
  write: (...terms) => {
    const ellipsis = terms.length > MAX_DISPLAYED_TERMS ? [`… (${terms.length} terms)`] : [];
    return [...terms.slice(0, MAX_DISPLAYED_TERMS), ...ellipsis].join(" + ") || "0";
  },
  apply: (...terms) => {
    let total = 0; // A plain loop is fastest, and simulations call this thousands of times.
    for (const term of terms) total += term;
    return total;
  }
};

export const product = formula("{count} × {amount per unit}");

/** Multiplies operands in pairs and adds the products: a × b + c × d. */
export const sumOfProducts = variadicFormula((...terms) => inGroups(2, terms, (a, b) => `${a} × ${b}`).join(" + "));

/** Computes (a × b + c × d + …) / 1000, for example to total sizes in kB as MB. */
export const thousandthsOfProducts = variadicFormula((...terms) => `(${sumOfProducts.write(...terms)}) / 1000`);

export const productOf = variadicFormula((...terms) => terms.join(" × "));

export const clampedDifference = formula("max(0, {total} − {part})");

export const difference = formula("{total} − {part}");

/** Computes ceil(load / capacity) without a rounding tolerance, so any load above zero requires at least one unit. */
export const ceilingOfRatio: Formula = {
  names: ["load", "capacity"],
  write: (load, capacity) => `ceil(${load} / ${capacity})`,
  apply: (load, capacity) => Math.ceil(load / capacity)
};

/** Cloud providers bill a month as one twelfth of a 365-day year. */
export const HOURS_PER_MONTH = 730;
export const MONTHS_PER_YEAR = 12;

export const cents = formula("{unit price} × {quantity}, to the cent");

/** Adds USD amounts as whole cents, so that the total is exact and does not depend on their order. */
export const sumOfCents: Formula = {
  write: sum.write,
  names: [],
  apply: (...terms) => terms.reduce((total, term) => total + Math.round(term * 100), 0) / 100
};

export const fractionOf = formula("{part} / {total}, or 0 if the total is 0");

/** Returns the sum of the values under a new label. A single value is returned as is, with its own label. */
export function sumValues<T extends Operand>(label: string, unit: string, values: readonly T[]): Result<T[]>;
export function sumValues(label: string, unit: string, values: readonly Operand[]): Operand {
  const [only] = values;
  return values.length === 1 && only !== undefined ? only : figure(label, unit, sum, ...values);
}

type Identifiable = {readonly id: string} | {readonly name: string};

/** Sums one value per item, or returns 0 for no items. Explanations identify each term by its item's ID or name. */
export function sumOver<Item extends Identifiable, T extends Operand>(
  label: string,
  unit: string,
  items: readonly Item[],
  getValue: (item: Item) => T
): Result<T[]> {
  const terms = items.map((item) => withLocation("id" in item ? item.id : item.name, getValue(item) as Operand));
  const termsOrZero = terms.length ? terms : [fromScenario("layout", `${label}: none`, unit, 0)];
  return sumValues(label, unit, termsOrZero) as Result<T[]>;
}

export const percentOf = formula("{share}% × {total}");
