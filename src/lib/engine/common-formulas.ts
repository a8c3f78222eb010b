import {type Formula, formula, inGroups, variadicFormula} from "./formula.js";
import {figure, fromScenario, type Operand, type Result, withLocation} from "./value.js";

const MOST_WRITTEN = 8;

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

/** Long sums are written with their first terms and their number. */
export const sum: Formula = {
  names: [],
  write: (...terms) => {
    const more = terms.length > MOST_WRITTEN ? [`… (${terms.length} terms)`] : [];
    return [...terms.slice(0, MOST_WRITTEN), ...more].join(" + ") || "0";
  },
  apply: (...terms) => {
    let total = 0; // a loop: draws of a plan add up thousands of times
    for (const term of terms) total += term;
    return total;
  }
};

export const product = formula("{count} × {amount per unit}");

export const sumOfProducts = variadicFormula((...terms) => inGroups(2, terms, (a, b) => `${a} × ${b}`).join(" + "));

/** The same in thousandths, as from kB to MB. */
export const thousandthsOfProducts = variadicFormula((...terms) => `(${sumOfProducts.write(...terms)}) / 1000`);

export const productOf = variadicFormula((...terms) => terms.join(" × "));

export const clampedDifference = formula("max(0, {total} − {part})");

export const difference = formula("{total} − {part}");

/** Any load above nothing takes one, however small. */
export const ceilingOfRatio: Formula = {
  names: ["load", "capacity"],
  write: (load, capacity) => `ceil(${load} / ${capacity})`,
  apply: (load, capacity) => Math.ceil(load / capacity)
};

/** A month is a twelfth of a year of 365 days, as cloud providers count it. */
export const HOURS_PER_MONTH = 730;
export const MONTHS_PER_YEAR = 12;

export const cents = formula("{unit price} × {quantity}, to the cent");

/** A sum of amounts in cents: exact, whatever the order. */
export const sumOfCents: Formula = {
  write: sum.write,
  names: [],
  apply: (...terms) => terms.reduce((total, term) => total + Math.round(term * 100), 0) / 100
};

export const fractionOf = formula("{part} / {total}, or 0 if the total is 0");

export function sumValues<T extends Operand>(label: string, unit: string, values: readonly T[]): Result<T[]>;
export function sumValues(label: string, unit: string, values: readonly Operand[]): Operand {
  const [only] = values;
  return values.length === 1 && only !== undefined ? only : figure(label, unit, sum, ...values);
}

type Placed = {readonly id: string} | {readonly name: string};

/** The sum of a figure of several things, each told apart by its id or name; 0 where there are none. */
export function sumOver<Item extends Placed, T extends Operand>(
  label: string,
  unit: string,
  items: readonly Item[],
  of: (item: Item) => T
): Result<T[]> {
  const terms = items.map((item) => withLocation("id" in item ? item.id : item.name, of(item) as Operand));
  return sumValues(label, unit, terms.length ? terms : [fromScenario("layout", `${label}: none`, unit, 0)]) as Result<
    T[]
  >;
}

export const percentOf = formula("{share}% × {total}");
