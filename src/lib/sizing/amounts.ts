import type {Rule} from "../model/formula.js";
import {figure, type InTemplate, type Term, type Value} from "../model/value.js";

export interface Amount<Each = Value> {
  readonly vcpu: Each;
  readonly memoryGiB: Each;
}

export type AmountKey = keyof Amount;

export const amountUnits = {vcpu: "cores", memoryGiB: "GiB"} as const satisfies Record<AmountKey, string>;
export const amountWords = {vcpu: "CPU", memoryGiB: "memory"} as const satisfies Record<AmountKey, string>;

export function amountOf<Each>(of: (key: AmountKey) => Each): Amount<Each> {
  return {vcpu: of("vcpu"), memoryGiB: of("memoryGiB")};
}

/** A figure of CPU and one of memory, each by the formula that is written behind `of`. */
export function eachAmount<Each>(what: string, make: (of: InTemplate, key: AmountKey) => Each): Amount<Each> {
  return amountOf((key) => make(figure(`${what}: ${amountWords[key]}`, amountUnits[key]), key));
}

/** The same by a rule, from amounts and from terms that hold for both. */
export function amountBy<Each extends Term>(what: string, rule: Rule, ...terms: (Amount<Each> | Each)[]) {
  return amountOf((key) => {
    const own = terms.map((term) => (typeof term === "object" && "vcpu" in term ? term[key] : term)) as Each[];
    return figure(`${what}: ${amountWords[key]}`, amountUnits[key], rule, ...own);
  });
}
