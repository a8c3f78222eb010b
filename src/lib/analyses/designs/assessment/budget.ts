// Finds how many workload clusters a monthly budget covers.

import {formatMessage} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {Scenario} from "../../../inputs/scenario/fields.js";
import {findCapacityByExponentialSearch, MAX_WORKLOAD_CLUSTERS} from "../../../model/fleet/capacity-search.js";
import {scaleScenarioToClusterCount} from "../../../model/placement/placement.js";
import {plan} from "../../../model/plan/plan.js";

/**
 * Returns the number of workload clusters, at today's machines per cluster, whose plan fits the budget while the plan
 * for one more does not. Returns `undefined` if there is no budget.
 */
export function countClustersWithinBudget(scenario: Scenario, catalog: Catalog): number | undefined {
  const {budget, clusters} = scenario;
  if (budget === "none" || !catalog.prices) return undefined;

  const exceedsAt = (count: number) => {
    const {cost} = plan(scaleScenarioToClusterCount(scenario, count), catalog);
    return !cost || cost.unpriced.length > 0 || cost.month.plan > budget;
  };
  // Starting at today's fleet keeps the answer on the right side of it, although the cost has steps in both directions.
  return findCapacityByExponentialSearch(exceedsAt, {fits: 0, guess: clusters, firstStep: Math.ceil(clusters / 4)});
}

/** Returns a phrase such as "The budget covers up to 185 clusters". */
export function describeBudgetCoverage(clusters: number, catalog: Catalog): string {
  return formatMessage(catalog, clusters < MAX_WORKLOAD_CLUSTERS ? "budget/covers" : "budget/unlimited", {clusters});
}
