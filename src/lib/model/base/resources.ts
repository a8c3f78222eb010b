// Defines the pair of CPU and memory amounts, with helpers that apply one calculation to both.

import type {Formula} from "../../common/engine/formula.js";
import {
  type FormulaResultForOperands,
  type FormulaTemplateLiteralTag,
  figure,
  type ModelValue,
  type Operand
} from "../../common/engine/value.js";

/** An amount of CPU (cores) and memory (GiB). */
export interface CpuAndMemory<T = ModelValue> {
  readonly vcpu: T;
  readonly memoryGiB: T;
}

export type CpuOrMemoryKey = keyof CpuAndMemory;

export const cpuAndMemoryUnits = {vcpu: "cores", memoryGiB: "GiB"} as const satisfies Record<CpuOrMemoryKey, string>;
export const cpuAndMemoryLabels = {vcpu: "CPU", memoryGiB: "memory"} as const satisfies Record<CpuOrMemoryKey, string>;

export function mapCpuAndMemory<T>(compute: (key: CpuOrMemoryKey) => T): CpuAndMemory<T> {
  return {vcpu: compute("vcpu"), memoryGiB: compute("memoryGiB")};
}

/**
 * Returns a CPU and memory pair by calling `build` once for each. `build` receives a template literal tag that
 * evaluates a formula and labels the result, for example "<label>: CPU" in cores.
 */
export function evaluateCpuAndMemoryFormulas<T>(
  label: string,
  build: (tag: FormulaTemplateLiteralTag, key: CpuOrMemoryKey) => T
): CpuAndMemory<T> {
  return mapCpuAndMemory((key) => build(figure(`${label}: ${cpuAndMemoryLabels[key]}`, cpuAndMemoryUnits[key]), key));
}

/** Applies a formula once to CPU and once to memory. An operand that is not a `CpuAndMemory` pair is used for both. */
export function applyFormulaToCpuAndMemory<T extends Operand>(
  label: string,
  rule: Formula,
  ...terms: (CpuAndMemory<T> | T)[]
): CpuAndMemory<FormulaResultForOperands<T[]>> {
  return mapCpuAndMemory((key) => {
    const operands = terms.map((term) => (typeof term === "object" && "vcpu" in term ? term[key] : term)) as T[];
    return figure(`${label}: ${cpuAndMemoryLabels[key]}`, cpuAndMemoryUnits[key], rule, ...operands);
  });
}
