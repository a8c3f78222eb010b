// Defines the pair of CPU and memory amounts, with helpers that apply one calculation to both.

import type {Formula} from "../../engine/formula.js";
import {type FormulaResult, type FormulaTag, figure, type Operand, type Value} from "../../engine/value.js";

/** An amount of CPU (cores) and memory (GiB). */
export interface Resources<T = Value> {
  readonly vcpu: T;
  readonly memoryGiB: T;
}

export type ResourceKey = keyof Resources;

export const resourceUnits = {vcpu: "cores", memoryGiB: "GiB"} as const satisfies Record<ResourceKey, string>;
export const resourceLabels = {vcpu: "CPU", memoryGiB: "memory"} as const satisfies Record<ResourceKey, string>;

export function mapResources<T>(compute: (key: ResourceKey) => T): Resources<T> {
  return {vcpu: compute("vcpu"), memoryGiB: compute("memoryGiB")};
}

/**
 * Returns a CPU and memory pair by calling `build` once for each. `build` receives a template literal tag that
 * evaluates a formula and labels the result, for example "<label>: CPU" in cores.
 */
export function computeCpuAndMemory<T>(label: string, build: (tag: FormulaTag, key: ResourceKey) => T): Resources<T> {
  return mapResources((key) => build(figure(`${label}: ${resourceLabels[key]}`, resourceUnits[key]), key));
}

/** Applies a formula once to CPU and once to memory. An operand that is not a `Resources` pair is used for both. */
export function applyFormulaToResources<T extends Operand>(
  label: string,
  rule: Formula,
  ...terms: (Resources<T> | T)[]
): Resources<FormulaResult<T[]>> {
  return mapResources((key) => {
    const operands = terms.map((term) => (typeof term === "object" && "vcpu" in term ? term[key] : term)) as T[];
    return figure(`${label}: ${resourceLabels[key]}`, resourceUnits[key], rule, ...operands);
  });
}
