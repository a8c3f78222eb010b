// Explains the figures on the Deploy page, whose checklists can refer to the canary management cluster.

import type {Catalog} from "../../lib/catalog/tables.js";
import type {Explanation} from "../../lib/model/explanation.js";
import {explain} from "../../lib/plan/explain.js";
import type {Plan} from "../../lib/plan/plan.js";

/** Explains a figure of the plan. It redirects paths to the canary, which is not in the list of management clusters. */
export function explainDeployFigure(plan: Plan, catalog: Catalog, path: string): Explanation {
  return explain(plan, catalog, path.replace("managementClusters.canary", "canary"));
}
