// Implements exact decimal arithmetic as integer multiples of 10^-24, so that half cents round correctly. It shares no
// code with the cost model.

const PLACES = 24;
const ONE = 10n ** BigInt(PLACES);

export type Decimal = bigint;

/** Converts a number by its printed digits, so that 0.1 is exactly one tenth. */
export function decimal(value: number | string): Decimal {
  const [mantissa = "0", exponent = "0"] = String(value).toLowerCase().split("e");
  const [whole = "0", fraction = ""] = mantissa.split(".");
  const shift = PLACES - fraction.length + Number(exponent);
  const digits = BigInt(`${whole}${fraction}`);
  return shift >= 0 ? digits * 10n ** BigInt(shift) : digits / 10n ** BigInt(-shift);
}

export function times(first: Decimal, ...others: Decimal[]): Decimal {
  return others.reduce((product, factor) => (product * factor) / ONE, first);
}

/** Rounds a nonnegative amount to whole cents, with halves rounded up. */
export function toCents(usd: Decimal): number {
  const cent = ONE / 100n;
  return Number((usd + cent / 2n) / cent);
}

export const total = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);
