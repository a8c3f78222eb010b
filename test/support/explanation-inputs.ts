// Finds the leaves of an explanation tree.

import type {Explanation} from "../../src/lib/model/base/explanation.js";

/** Returns the scenario inputs and table cells that an explanation depends on. */
export function collectExplanationInputs(explanation: Explanation, seen = new Set<Explanation>()): Explanation[] {
  if (seen.has(explanation)) return [];
  seen.add(explanation);
  return explanation.terms ? explanation.terms.flatMap((term) => collectExplanationInputs(term, seen)) : [explanation];
}
