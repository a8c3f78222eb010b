// Draws the small stacked bars that appear in table cells.

import {el} from "./dom.js";

/** One colored segment of a stacked bar. */
export interface StackedBarSegment {
  /** The segment's length as a fraction of the whole bar, from 0 to 1. */
  readonly share: number;
  readonly color: string;
}

/** Renders a small horizontal stacked bar. Screen readers skip it, so the text next to it must state the value. */
export function renderInlineStackedBar(segments: readonly StackedBarSegment[]): HTMLElement {
  const bars = segments.map(({share, color}) =>
    el("i", {style: `width: ${100 * Math.min(1, Math.max(0, share))}%; background: ${color}`})
  );
  return el("span", {class: "bar-meter", "aria-hidden": "true"}, bars);
}
