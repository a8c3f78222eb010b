// Renders a note of the BOM page that a worker prices, such as that on another server model.

import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {dimElementWhenStale, el} from "../dom.js";
import {isCurrentScenario} from "../page-scenario.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";

/** Returns "" if the plan has no such note, and until the worker has answered. */
export function renderPricedNote(note: BackgroundCalculationResult<string> | undefined): HTMLElement | string {
  if (!note?.value) return "";
  return dimElementWhenStale(
    el("p", "footnote", convertDollarAmountsInText(note.value, note.currency)),
    isCurrentScenario(note.input)
  );
}
