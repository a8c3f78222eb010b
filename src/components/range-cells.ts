// Renders the P10 and P90 cells of a table of simulated loads.

import {type P10P90Interval, roundSimulatedValue} from "../lib/analyses/risk/summary.js";
import {formatToAboutThreeDigits} from "../lib/common/text/format.js";
import {dimElementWhenStale, el} from "./dom.js";

/** Renders one end of a simulated range, or returns `undefined` if the value is the same in every simulation. */
export function renderRangeEnd(
  range: P10P90Interval | undefined,
  end: keyof P10P90Interval,
  isCurrent: boolean
): HTMLElement | undefined {
  if (!range || range.p10 === range.p90) return undefined;
  return dimElementWhenStale(
    el("span", "numeric", formatToAboutThreeDigits(roundSimulatedValue(range[end]))),
    isCurrent
  );
}
