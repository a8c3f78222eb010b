// Renders the lead paragraph below the heading of the Layouts page.

import {computeBlastRadiusPerFailureDomain} from "../../lib/analyses/failure/losses.js";
import {describeWorstRegionFailure} from "../../lib/analyses/layout/compare.js";
import type {ClusterLayoutComparison} from "../../lib/analyses/queries/layout-forecast.js";
import {evaluateAsNumbers} from "../../lib/common/engine/value.js";
import {isInfeasible} from "../../lib/model/plan/headline.js";
import {dimElementWhenStale, el} from "../dom.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";

/**
 * Renders the Layouts page's lead paragraph. It describes the worst region failure immediately, and adds the layouts'
 * cost comparison once that is calculated.
 */
export function renderLayoutsLeadParagraph(
  {plan, catalog, input}: PlanRenderContext,
  layouts?: BackgroundCalculationResult<ClusterLayoutComparison>
): HTMLElement {
  const losses = evaluateAsNumbers(() => computeBlastRadiusPerFailureDomain(plan, catalog));
  return el(
    "span",
    "",
    el("span", isInfeasible(plan) ? "warning" : "", describeWorstRegionFailure(plan, losses, catalog)),
    " ",
    layouts && dimElementWhenStale(el("span", "", layouts.value.sentence), layouts.input === input)
  );
}
