// Renders the Deploy page's heading and lead paragraph.

import {formatCount, formatScaleTierName} from "../../lib/common/text/format.js";
import {getRowById} from "../../lib/inputs/catalog/lookup.js";
import type {OperationsTables} from "../../lib/inputs/catalog/tables.js";
import type {BomPlan} from "../../lib/model/plan/bom-plan.js";
import {describeInfeasibility} from "../../lib/notices/problems.js";
import {el} from "../dom.js";
import {renderSizedFor} from "../sized-for.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {countNewClusters, findDeployed} from "./change-sheet.js";

/** Formats the Deploy page's heading, such as "Roll out 6 management clusters in 12 weeks". */
export function formatDeployPageHeading(bomPlan: BomPlan, {stepLists}: OperationsTables): string {
  const added = countNewClusters(bomPlan);
  const existing = findDeployed(bomPlan)?.management.clusters;
  if (existing) {
    const yours = existing > 1 ? formatCount(existing, "management clusters") : "management cluster";
    return added ? `Add ${formatCount(added, "management clusters")}` : `What to change in your ${yours}`;
  }

  const {title} = getRowById(stepLists, bomPlan.today.tier.id, "operations/lists.csv");
  const [, duration] = /\((.+)\)$/.exec(title) ?? [];
  return `Roll out ${formatCount(added, "management clusters")}${duration ? ` in ${duration}` : ""}`;
}

export function renderDeployLeadParagraph(live: PlanRenderContext): HTMLElement {
  const {plan, bomPlan, catalog} = live;
  const problem = describeInfeasibility(plan, catalog);
  const source = `The schedule follows the NKP scaling guide's recommendations for the ${formatScaleTierName(bomPlan.today.tier.id)} scale tier, using this plan's numbers.`;
  return el(
    "span",
    "",
    problem && el("b", "", `${problem} `),
    renderSizedFor(live),
    countNewClusters(bomPlan) > 0 && source
  );
}
