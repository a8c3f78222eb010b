import type {Formula} from "../../engine/formula.js";
import {type FormulaTag, figure, type Operand, type Value} from "../../engine/value.js";

export interface Resources<Each = Value> {
  readonly vcpu: Each;
  readonly memoryGiB: Each;
}

export type AmountKey = keyof Resources;

export const amountUnits = {vcpu: "cores", memoryGiB: "GiB"} as const satisfies Record<AmountKey, string>;
export const amountWords = {vcpu: "CPU", memoryGiB: "memory"} as const satisfies Record<AmountKey, string>;

export function mapResources<Each>(of: (key: AmountKey) => Each): Resources<Each> {
  return {vcpu: of("vcpu"), memoryGiB: of("memoryGiB")};
}

/** A figure of CPU and one of memory, each by the formula that is written behind `of`. */
export function eachAmount<Each>(what: string, make: (of: FormulaTag, key: AmountKey) => Each): Resources<Each> {
  return mapResources((key) => make(figure(`${what}: ${amountWords[key]}`, amountUnits[key]), key));
}

/** The same by a rule, from amounts and from terms that hold for both. */
export function amountBy<Each extends Operand>(what: string, rule: Formula, ...terms: (Resources<Each> | Each)[]) {
  return mapResources((key) => {
    const own = terms.map((term) => (typeof term === "object" && "vcpu" in term ? term[key] : term)) as Each[];
    return figure(`${what}: ${amountWords[key]}`, amountUnits[key], rule, ...own);
  });
}
