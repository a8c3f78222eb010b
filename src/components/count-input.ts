// Creates a box for a whole number that the arrow keys step. The browser's own number box drops the characters that it
// does not expect, so that "200,5" would become 2005.

import {type NumberParseOptions, parseLocalizedNumber} from "../lib/common/text/numbers.js";
import {el} from "./dom.js";

const directionsByKey: Readonly<Record<string, number>> = {ArrowUp: 1, ArrowDown: -1};

/** Creates the box. Its `step` property is the change per key. */
export function createCountInput(className: string): HTMLInputElement {
  const input = el("input", {type: "text", inputmode: "numeric", autocomplete: "off", class: className});
  input.addEventListener("keydown", (event) => {
    const direction = directionsByKey[event.key];
    const {count} = readCount(input);
    if (!direction || count === undefined) return;

    event.preventDefault();
    const step = Number(input.step) || 1;
    const next = count + direction * step;
    if (next < 1) return;
    input.value = String(next);
    input.dispatchEvent(new Event("change", {bubbles: true}));
  });
  return input;
}

/** Reads a box. An empty one has neither a count nor a problem. */
export function readCount({value}: HTMLInputElement, options?: NumberParseOptions): {count?: number; problem?: string} {
  if (!value.trim()) return {};
  const parsed = parseLocalizedNumber(value, {integer: true, min: 0, written: "box", ...options});
  return "value" in parsed ? {count: parsed.value} : {problem: parsed.problem};
}
