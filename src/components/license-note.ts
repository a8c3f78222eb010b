// Says next to a cost figure that it excludes licenses, which can exceed all other costs.

import {nameMissingLicenses} from "../lib/model/cost/cost.js";
import type {Plan} from "../lib/model/plan/plan.js";
import {el} from "./dom.js";
import {getSiteRootUrl} from "./site-root.js";

/** Renders a link to the license price fields, or nothing if every license has a price. */
export function renderLicenseNote({cost}: Pick<Plan, "cost">, prefix = "Excludes"): HTMLElement | undefined {
  const missing = cost && nameMissingLicenses(cost);
  if (!missing) return undefined;
  const href = `${getSiteRootUrl()}pages/cost.html#not-included`;
  return el("a", {href, class: "license-note", title: "Enter license prices"}, `${prefix} ${missing}`);
}
