// Renders the BOM page's note on the NKP scaling guide's clusters per management cluster.

import type {PoolOutlook} from "../../lib/analyses/queries/pool-outlook.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {dimElementWhenStale, el} from "../dom.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";

/** Returns "" for other platforms, and until the worker has priced the guide's figure. */
export function renderNkpGuidance(outlook: BackgroundCalculationResult<PoolOutlook> | undefined): HTMLElement | string {
  if (!outlook?.value.nkpGuidance) return "";
  return dimElementWhenStale(
    el("p", "footnote", convertDollarAmountsInText(outlook.value.nkpGuidance, outlook.currency))
  );
}
