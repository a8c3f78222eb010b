import {el} from "./dom.js";

export interface MeterPart {
  /** The length as a share of the whole meter. */
  readonly share: number;
  readonly color: string;
}

/** Draws a small horizontal bar for a table cell, with its parts stacked from the left. The cell's text states the value. */
export function meter(parts: readonly MeterPart[]): HTMLElement {
  const bars = parts.map(({share, color}) =>
    el("i", {style: `width: ${100 * Math.min(1, Math.max(0, share))}%; background: ${color}`})
  );
  return el("span", {class: "bar-meter", "aria-hidden": "true"}, bars);
}
