// Draws a number of machines as squares.

import {memoize} from "../../lib/common/engine/memoize.js";
import {formatCount, formatNumber} from "../../lib/common/text/format.js";
import {el} from "../dom.js";
import {renderInlineStackedBar} from "../meter.js";

/** More machines than this get a number and a bar. */
const MAX_SQUARES = 24;
/** Up to this many fit on one line of a narrow column at full size. */
const MAX_LARGE_SQUARES = 5;

export interface MachineCount {
  readonly count: number;
  /** The machines that the baseline or the user already has. The others are outlined. */
  readonly before: number;
  /** The plural, such as "VMs". */
  readonly noun: string;
}

/** Cloning a cached fragment is faster than creating its squares. */
const getSquares = memoize((count: number, added: number): DocumentFragment => {
  const squares = new DocumentFragment();
  squares.append(...Array.from({length: count}, (_, index) => el("i", index < count - added ? "" : "added")));
  return squares;
});

/** @param largest the largest count in the table, which sets the size of the squares and the scale of the bars */
export function renderSquares({count, before, noun}: MachineCount, largest: number): HTMLElement | undefined {
  if (!count) return undefined;

  const added = Math.max(0, count - before);
  const label = formatCount(count, noun) + (added ? `, ${formatNumber(added)} added` : "");
  const attributes = {role: "img", "aria-label": label, title: label};
  if (count <= MAX_SQUARES)
    return el(
      "div",
      {...attributes, class: largest > MAX_LARGE_SQUARES ? "vms" : "vms few"},
      getSquares(count, added).cloneNode(true)
    );

  const bar = renderInlineStackedBar([
    {share: (count - added) / largest, color: "var(--color)"},
    {share: added / largest, color: "color-mix(in srgb, var(--color) 40%, transparent)"}
  ]);
  return el("div", {...attributes, class: "vms many"}, formatNumber(count), bar);
}
