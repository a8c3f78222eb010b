// Writes the parts of a decision memo that call for action: what to approve, and how to add failover capacity.

import type {Catalog} from "../catalog/tables.js";
import {analyzeZoneClusterAndRegionOutages} from "../failure/failure.js";
import {explainMissingNPlusOneRedundancy} from "../failure/messages.js";
import {buildActionPlan} from "../growth/actions.js";
import type {GrowthForecast} from "../growth/forecast.js";
import {describeCapacityToBorrow} from "../growth/rebalancing.js";
import {formatMessage} from "../model/messages.js";
import {listLargerManagementClusterCounts} from "../plan/design-options.js";
import {type Plan, plan} from "../plan/plan.js";
import {describeInfeasibilityOrExceededLimit} from "../plan/summary.js";
import {diffPlans} from "../plan/tiers.js";
import {scenarioFields} from "../scenario/fields.js";
import {lowerFirst} from "../text/format.js";

/** States what the memo's readers are asked to approve: the design, and the hardware that it requires at the start. */
export function describeRequestedDecision(forecast: GrowthForecast, lacksFailover: boolean): string {
  const {catalog, growth} = forecast;
  const steps = buildActionPlan(forecast, catalog)
    .filter(({kind, neededBy}) => (kind === "order" || kind === "reserve") && neededBy <= growth.start)
    .map(({what}) => lowerFirst(what));
  const decision = formatMessage(catalog, "memo-decision", {steps, lacksFailover});
  return [decision, ...describeCapacityToBorrow(forecast)].join(" ");
}

/**
 * Describes a larger number of management clusters that would have failover capacity, with its price. Returns "" if
 * none of the counts that it tries has any.
 */
export function describeFailoverRemedy(planned: Plan, catalog: Catalog): string {
  const {scenario, management, cost} = planned;
  if (!cost) return "";

  const maxCount = Math.min(scenario.clusters, scenarioFields.managementClusters.max);
  const layout = scenario.layout === "single" || scenario.layout === "sharded" ? "auto" : scenario.layout;
  const counts = new Set([
    ...listLargerManagementClusterCounts(management.clusters, scenario.regions.length),
    4 * management.clusters
  ]);
  for (const managementClusters of counts) {
    if (managementClusters > maxCount) continue;
    const changed = plan({...scenario, layout, managementClusters}, catalog);
    if (describeInfeasibilityOrExceededLimit(changed, catalog)) continue;
    if (explainMissingNPlusOneRedundancy(analyzeZoneClusterAndRegionOutages(changed, catalog), catalog)) continue;

    const {price} = diffPlans(planned, changed, catalog);
    return formatMessage(catalog, "memo-failover", {clusters: changed.management.clusters, price});
  }
  return "";
}
