/** A figure that rests on uncertain constants: low <= likely <= high. */
export interface Estimate<V = number> {
  readonly low: V;
  readonly likely: V;
  readonly high: V;
}

export const levels = ["low", "likely", "high"] as const;
export type Level = (typeof levels)[number];

export function eachLevel<V>(value: (level: Level) => V): Estimate<V> {
  return {low: value("low"), likely: value("likely"), high: value("high")};
}

export function certain<V>(value: V): Estimate<V> {
  return {low: value, likely: value, high: value};
}

/** A figure of the bill: what the plan has, with its bounds. It may lie above what is likely, where the basis or a minimum asks for more. */
export interface Range<V = number> {
  readonly low: V;
  readonly plan: V;
  readonly high: V;
}

export const bounds = ["low", "plan", "high"] as const;
export type Bound = (typeof bounds)[number];

export function eachBound<V>(value: (bound: Bound) => V): Range<V> {
  return {low: value("low"), plan: value("plan"), high: value("high")};
}

export function fixedRange<V>(value: V): Range<V> {
  return {low: value, plan: value, high: value};
}

export const levelOf: Readonly<Record<keyof Range, Level>> = {low: "low", plan: "likely", high: "high"};
