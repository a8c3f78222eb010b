// Renders the heading and the lead paragraph of the Layouts page.

import {hasRequirements} from "../../lib/analyses/designs/assessment/requirements.js";
import {describeLayout, describeWorstRegionFailure} from "../../lib/analyses/designs/candidates/describe.js";
import {computeBlastRadiusPerFailureDomain} from "../../lib/analyses/failure/losses.js";
import {evaluateAsNumbers} from "../../lib/common/engine/value.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {isInfeasible} from "../../lib/notices/headline.js";
import type {SearchResult} from "../designs/search.js";
import {dimElementWhenStale, el} from "../dom.js";
import type {PlanRenderContext} from "../state/live-plan.js";

const showsFinding = ({plan}: PlanRenderContext, search: SearchResult) =>
  hasRequirements(plan.scenario) && search?.value.hasRequirements;

/** Renders the search's finding if the scenario has requirements, and otherwise the plan's layout. */
export function renderLayoutsHeading(live: PlanRenderContext, search: SearchResult): HTMLElement | string {
  if (!search || !showsFinding(live, search)) return describeLayout(live.plan, live.catalog);

  const text = convertDollarAmountsInText(search.value.headline, search.currency);
  return dimElementWhenStale(el("span", "", text), search.input === live.input);
}

/** Renders the plan's worst region failure, after its layout if the heading does not name that. */
export function renderLayoutsLeadParagraph(live: PlanRenderContext, search: SearchResult): HTMLElement {
  const {plan, catalog} = live;
  const losses = evaluateAsNumbers(() => computeBlastRadiusPerFailureDomain(plan, catalog));
  return el(
    "span",
    "",
    showsFinding(live, search) ? `This plan uses the ${describeLayout(plan, catalog)}. ` : "",
    el("span", isInfeasible(plan) ? "warning" : "", describeWorstRegionFailure(plan, losses, catalog))
  );
}
