// States the result of one plan in a headline and a few sentences. It is fast enough to run on every frame of a
// slider drag.

import {formatCount, formatPercent} from "../common/text/format.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {formatLimitUsage} from "../model/base/limits.js";
import {isBlockingPool, judge} from "../model/evaluation/violations.js";
import {findPeak, findPeriodEnd, resolveGrowth} from "../model/fleet/calendar.js";
import {hasOwnedPools} from "../model/plan/existing-design.js";
import {findHubCounts, getPlanOrigin, hasClustersForGrowth, type Plan, plan} from "../model/plan/plan.js";
import {describeInfeasibility} from "./headline.js";

/**
 * Describes how many management clusters a fleet needs, such as "1,800 clusters need 6 management clusters in 3
 * regions".
 */
export function describeManagementClusterCount({scenario, management}: Plan): string {
  const regions = management.regions.filter(({managementClusters}) => managementClusters > 0).length;
  const fleet = formatCount(scenario.clusters, "clusters");
  const design =
    formatCount(management.clusters, "management clusters") + (regions > 1 ? ` in ${regions} regions` : "");

  if (scenario.basis === "guide") return `The NKP scaling guide recommends ${design} for ${fleet}`;
  if (scenario.managementClusters !== "auto" || scenario.layout !== "auto") return `${fleet} on ${design}`;
  return `${fleet} ${scenario.clusters === 1 ? "needs" : "need"} ${design}`;
}

/** Returns the reason why the plan cannot be built or exceeds a limit, or "" if there is none. */
export function describeInfeasibilityOrExceededLimit(planned: Plan, catalog: Catalog): string {
  const exceeded = planned.limits.find(({status}) => status === "over");
  return describeInfeasibility(planned, catalog) || (exceeded ? `Limit exceeded: ${formatLimitUsage(exceeded)}.` : "");
}

/** Explains in one sentence whether a limit or a setting determines the number of management clusters. */
export function describeClusterCountReason(planned: Plan, catalog: Catalog): string {
  const {scenario, management, limits, scaleOutLimitId} = planned;
  if (findHubCounts(scenario, getPlanOrigin(planned).catalog))
    return "Fewer management clusters would need larger nodes and costlier servers.";
  if (hasClustersForGrowth(planned)) {
    const growth = resolveGrowth(scenario, catalog);
    const months = findPeriodEnd(0, growth);
    const fleet = formatCount(findPeak(0, months, growth).clusters, "clusters");
    return `Growth to ${fleet} within ${formatCount(months, "months")} rules out fewer management clusters.`;
  }

  const deciding = limits.find(({id}) => id === scaleOutLimitId);
  if (deciding) return `The limit on ${deciding.noun} rules out fewer management clusters.`;

  // With existing nodes, the heading names what fills up first, which need not be one of these limits.
  const usage = hasOwnedPools(planned) ? "" : describeClosestLimit(planned);
  const atUsage = usage && `, at ${usage}`;
  if (scenario.basis === "guide") return `The design follows the guide's sizing tables${atUsage}.`;
  if (management.clusters === 1) return `Today's fleet fits on one management cluster${atUsage}.`;
  if (scenario.layout === "auto" && scenario.managementClusters === "auto")
    return "The fleet's size and layout requirements determine the number of management clusters.";

  const automatic = plan({...scenario, layout: "auto", managementClusters: "auto"}, catalog);
  const usageAtMinimum = describeClosestLimit(automatic);
  if (!usageAtMinimum || automatic.management.clusters >= management.clusters)
    return `The design follows your layout settings${atUsage}.`;

  const minimum = formatCount(automatic.management.clusters, "management clusters");
  return `The minimum of ${minimum} would run at ${usageAtMinimum}, with a larger blast radius.`;
}

/** Returns a phrase such as "30% of the limit on namespaces", or "" if no limit applies. */
function describeClosestLimit({limits, binding}: Plan): string {
  const closest = limits.find(({id}) => id === binding);
  return closest ? `${formatPercent(closest.utilisation)} of the limit on ${closest.noun}` : "";
}

/** Returns the problem that a page's lead states. A pool that is too small is left to the banner above every page. */
export function describeProblemForLead(planned: Plan, catalog: Catalog): string {
  const {placement, limits, pools} = planned.evaluation.violations;
  const isOnlyPools = pools.some(isBlockingPool) && judge({placement, limits, pools: [], hosts: []}) !== "infeasible";
  return isOnlyPools ? "" : describeInfeasibilityOrExceededLimit(planned, catalog);
}
