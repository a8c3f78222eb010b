// Compares an NKP plan with the scaling guide's workload clusters per management cluster, and prices that figure.

import {evaluateAsNumbers} from "../../../common/engine/value.js";
import {formatCount, formatNumber} from "../../../common/text/format.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {findNkpEditionRow} from "../../../model/base/guide.js";
import {resolvePlatformId} from "../../../model/demand/platform.js";
import {splitFleetAmongManagementClusters} from "../../../model/placement/fleet-shares.js";
import type {BomPlan} from "../../../model/plan/bom-plan.js";
import {replan} from "../../../model/plan/bom-plan.js";
import type {Plan} from "../../../model/plan/plan.js";
import {priceOffer} from "./offer.js";

const countPeakClusters = ({management}: Plan): number =>
  Math.max(...evaluateAsNumbers(() => splitFleetAmongManagementClusters(management)).map(({clusters}) => clusters));

/**
 * States the guide's figure and, if the plan exceeds it, the cost of following it. Returns "" for other platforms.
 *
 * @param today the ISO date to forecast from. Without it, the cost is omitted.
 */
export function describeNkpClusterGuidance(bomPlan: BomPlan, catalog: Catalog, today?: string): string {
  const planned = bomPlan.ordered;
  const {scenario} = planned;
  const edition = findNkpEditionRow(scenario.edition === "pro" ? "pro" : "ultimate", catalog);
  if (!edition || resolvePlatformId(scenario) !== "nkp") return "";

  const {clustersLow, clustersHigh: policyCap, openEnded, label} = edition;
  const peak = countPeakClusters(planned);
  const guidance = `For NKP ${label}, the unofficial guide suggests ${clustersLow} to ${policyCap}${openEnded ? "+" : ""} clusters per management cluster; this plan has ${formatNumber(peak)}.`;
  if (peak <= policyCap) return guidance;

  const layout = scenario.layout === "single" || scenario.layout === "sharded" ? "auto" : scenario.layout;
  const changes = {layout, managementClusters: "auto", policyCap} as const;
  const capped = replan(bomPlan, changes, catalog);
  if (countPeakClusters(capped.ordered) > policyCap) {
    const minimum = formatCount(Math.ceil(scenario.clusters / policyCap), "management clusters");
    return `${guidance} A cap of ${policyCap} requires at least ${minimum}.`;
  }

  const count = formatCount(capped.ordered.management.clusters, "management clusters");
  const cost = planned.cost && today ? ` (${priceOffer(bomPlan.inputs, changes, catalog, today).price})` : "";
  return `${guidance} A cap of ${policyCap} requires ${count}${cost}.`;
}
