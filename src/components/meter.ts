// Draws the small bars that appear in table cells.

import type {ResourceHeadroomRow} from "../lib/analyses/growth/capacity-table.js";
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

/**
 * Renders a utilization bar whose full length is the maximum, with a tick where the resource runs out.
 * @param later a forecast or a P90 of the usage, which appears as a lighter bar
 */
export function renderUtilizationBar(
  {used, capacity, maximum}: Pick<ResourceHeadroomRow, "used" | "capacity" | "maximum">,
  later = 0
): HTMLElement {
  const toWidth = (amount: number) => `${100 * Math.min(1, amount / maximum || 0)}%`;
  return el(
    "span",
    {
      class: `meter${used > capacity + 1e-6 ? " over" : ""}`,
      "aria-hidden": "true",
      style: `--full: ${toWidth(capacity)}`
    },
    el("i", {class: "later", style: `width: ${toWidth(later)}`}),
    el("i", {style: `width: ${toWidth(used)}`})
  );
}
