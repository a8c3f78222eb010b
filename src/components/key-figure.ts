// Renders one card of a page's key figures.

import {type ElementChild, el} from "./dom.js";

/** Returns an entry for a `dl.key-figures`. The first note always has its line, so that a card keeps its height. */
export function renderKeyFigure(
  name: string,
  value: ElementChild,
  note: ElementChild = "\u00a0",
  ...more: readonly ElementChild[]
): HTMLElement {
  const notes = [note || "\u00a0", ...more].map((text) => text && el("small", "", text));
  return el("div", "", el("dt", "", name), el("dd", "", el("b", "", value), notes));
}
