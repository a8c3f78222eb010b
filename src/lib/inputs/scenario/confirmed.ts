// Names the facts that only the user knows. data/assumptions.csv has their labels, ranges and sources.

import {quoteForMessage} from "../../common/text/parse.js";

export const factIds = [
  "license",
  "chargeback",
  "metrics",
  "server",
  "discount",
  "applications",
  "growth",
  "pods",
  "quota"
] as const;

export type FactId = (typeof factIds)[number];

/** Checks the facts that the user has confirmed, and returns them in their standard order. */
export function validateConfirmed(entries: readonly string[]): {value: string[]} | {problem: string} {
  const names = entries.map((entry) => entry.toLowerCase());
  const unknown = names.find((name) => !factIds.some((id) => id === name));
  return unknown === undefined
    ? {value: factIds.filter((id) => names.includes(id))}
    : {problem: `must list some of ${factIds.join(", ")}, got ${quoteForMessage(unknown)}`};
}
