// Checks that explanation trees are consistent with their values.

import {type Explanation, getExplanationFormula} from "../../src/lib/model/base/explanation.js";

/**
 * Returns a predicate that checks that an explanation follows by its formulas from leaves that satisfy `isLeaf`.
 * Results are memoized, because a plan's values share most of their terms.
 */
export function createExplanationChecker(
  isLeaf: (leaf: Explanation) => boolean
): (explanation: Explanation) => boolean {
  const known = new Map<Explanation, boolean>();
  const follows = (explanation: Explanation): boolean => {
    const found = known.get(explanation) ?? followsFrom(explanation);
    known.set(explanation, found);
    return found;
  };
  const followsFrom = (explanation: Explanation): boolean => {
    const {value, terms} = explanation;
    const rule = getExplanationFormula(explanation);
    if (!rule || !terms) return isLeaf(explanation);
    return terms.every(follows) && Object.is(rule.apply(...terms.map((term) => term.value)), value);
  };
  return (explanation) => hasLeaf(explanation) && follows(explanation);
}

/** Returns whether an explanation has any leaf. An empty sum has none. */
function hasLeaf({terms}: Explanation): boolean {
  return terms ? terms.some(hasLeaf) : true;
}

/** Recomputes an explanation from its leaves, evaluating each term once. The result should equal its value. */
export function evaluate(explanation: Explanation, known = new Map<Explanation, number>()): number {
  const {terms = [], value} = explanation;
  const found =
    known.get(explanation) ??
    getExplanationFormula(explanation)?.apply(...terms.map((term) => evaluate(term, known))) ??
    value;
  known.set(explanation, found);
  return found;
}
