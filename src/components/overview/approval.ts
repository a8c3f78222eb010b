// Renders the Overview's control for approving the plan on screen.

import {formatApprovalDate} from "../../lib/inputs/scenario/approval.js";
import {el} from "../dom.js";
import {createApproveButton} from "../orders/approve-button.js";
import {getSiteRootUrl} from "../site-root.js";
import type {PlanRenderContext} from "../state/live-plan.js";

export function renderApproval({input, plan}: PlanRenderContext): HTMLElement {
  const {approved} = plan.scenario;
  return approved
    ? el("a", {href: `${getSiteRootUrl()}pages/orders.html#approved`}, `Approved on ${formatApprovalDate(approved)}`)
    : createApproveButton(input, "site-only");
}
