// Renders the BOM page's note on the NKP scaling guide's clusters per management cluster.

import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {dimElementWhenStale, el} from "../dom.js";
import {isCurrentScenario} from "../page-scenario.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";

/** Returns "" for other platforms, and until the worker has priced the guide's figure. */
export function renderNkpGuidance(guidance: BackgroundCalculationResult<string> | undefined): HTMLElement | string {
  if (!guidance?.value) return "";
  return dimElementWhenStale(
    el("p", "footnote", convertDollarAmountsInText(guidance.value, guidance.currency)),
    isCurrentScenario(guidance.input)
  );
}
