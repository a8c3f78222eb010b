import {type Explanation, getExplanationFormula} from "../src/lib/model/explanation.js";

/**
 * Tells whether an explanation follows by its rules from leaves, all of them good ones. Numbers of a plan share most of
 * their terms, and each of these is looked at once.
 */
export function soundness(isLeaf: (leaf: Explanation) => boolean): (explanation: Explanation) => boolean {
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

/** A sum of nothing has no leaves. */
function hasLeaf({terms}: Explanation): boolean {
  return terms ? terms.some(hasLeaf) : true;
}

/** Computes an explanation anew from its leaves, each of its terms once; equals its value. */
export function evaluate(explanation: Explanation, known = new Map<Explanation, number>()): number {
  const {terms = [], value} = explanation;
  const found =
    known.get(explanation) ??
    getExplanationFormula(explanation)?.apply(...terms.map((term) => evaluate(term, known))) ??
    value;
  known.set(explanation, found);
  return found;
}
