// Renders the paragraph below the Overview's heading.

import {describeClusterCountReason, describeProblemForLead} from "../../lib/notices/summary.js";
import {el} from "../dom.js";
import type {PlanRenderContext} from "../state/live-plan.js";

/** Renders the Overview's lead: why the plan cannot be built, or else the reason for its design. */
export function renderOverviewLeadParagraph({plan, catalog}: PlanRenderContext): HTMLElement {
  const problem = describeProblemForLead(plan, catalog);
  return problem ? el("b", "warning", problem) : el("span", "", describeClusterCountReason(plan, catalog));
}
