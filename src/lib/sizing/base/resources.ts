// Defines the pair of CPU and memory amounts, with helpers that apply one calculation to both.

import type {Formula} from "../../engine/formula.js";
import {type FormulaTag, figure, type Operand, type Result, type Value} from "../../engine/value.js";

/** An amount of CPU (cores) and memory (GiB). */
export interface Resources<T = Value> {
  readonly vcpu: T;
  readonly memoryGiB: T;
}

export type AmountKey = keyof Resources;

export const amountUnits = {vcpu: "cores", memoryGiB: "GiB"} as const satisfies Record<AmountKey, string>;
export const amountWords = {vcpu: "CPU", memoryGiB: "memory"} as const satisfies Record<AmountKey, string>;

export function mapResources<T>(compute: (key: AmountKey) => T): Resources<T> {
  return {vcpu: compute("vcpu"), memoryGiB: compute("memoryGiB")};
}

/** Builds a CPU figure and a memory figure. The callback receives a formula tag with the resource's label and unit. */
export function eachAmount<T>(label: string, build: (tag: FormulaTag, key: AmountKey) => T): Resources<T> {
  return mapResources((key) => build(figure(`${label}: ${amountWords[key]}`, amountUnits[key]), key));
}

/** Applies a formula once to CPU and once to memory. An operand that is not a `Resources` pair is used for both. */
export function amountBy<T extends Operand>(
  label: string,
  rule: Formula,
  ...terms: (Resources<T> | T)[]
): Resources<Result<T[]>> {
  return mapResources((key) => {
    const operands = terms.map((term) => (typeof term === "object" && "vcpu" in term ? term[key] : term)) as T[];
    return figure(`${label}: ${amountWords[key]}`, amountUnits[key], rule, ...operands);
  });
}
