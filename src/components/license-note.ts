// Says next to a cost figure that it excludes licenses, which can exceed all other costs.

import {lacksLicenseCosts} from "../lib/model/cost/cost.js";
import type {Plan} from "../lib/model/plan/plan.js";
import {el} from "./dom.js";
import {getSiteRootUrl} from "./explain.js";

/** Renders a link to the license price fields, or nothing if the plan includes a license price. */
export function renderLicenseNote({cost}: Pick<Plan, "cost">, text = "Excludes licenses"): HTMLElement | undefined {
  if (!cost || !lacksLicenseCosts(cost)) return undefined;
  const href = `${getSiteRootUrl()}pages/cost.html#not-included`;
  return el("a", {href, class: "license-note", title: "Enter license prices"}, text);
}
