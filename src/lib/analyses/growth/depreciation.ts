// Computes the depreciation of existing hosts, which belongs in the TCO although nothing is paid for it.

import {mean, min, sum} from "d3-array";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {PlanCostBreakdown} from "../../model/cost/cost.js";
import {checkExistingHostCapacityByRegion} from "../../model/cost/existing-hosts.js";
import type {Plan} from "../../model/plan/plan.js";
import {isOnExistingHosts} from "../../notices/headline.js";

/**
 * Returns one month's depreciation, in USD, of the existing hosts that a plan uses. It is 0 for clouds and new servers.
 */
export function computeExistingHostDepreciation(plan: Plan, catalog: Catalog): number {
  const {cost, scenario} = plan;
  if (cost?.priceBook !== "onprem" || scenario.hosts !== "existing") return 0;

  return sumHostDepreciation(cost) * shareOnExistingHosts(plan, catalog);
}

/** Returns the part of the amortized monthly cost, in USD, that is neither paid each month nor prepaid. */
export function sumHostDepreciation(cost: PlanCostBreakdown): number {
  if (!isOnExistingHosts(cost)) return 0;
  return cost.month.plan - cost.eachMonth.plan - sum(cost.lines, ({upfront, month}) => (upfront ? month.plan : 0));
}

/**
 * Returns the fraction of the load that fits on the existing hosts. Only this fraction is depreciated, because the
 * hosts bought for the rest are counted at their purchase price.
 */
function shareOnExistingHosts(plan: Plan, catalog: Catalog): number {
  const shares = checkExistingHostCapacityByRegion(plan, catalog).map(({uses}) => {
    const fitting = uses.filter(({used}) => used > 0).map(({used, capacity}) => Math.max(0, capacity) / used);
    return min([1, ...fitting]);
  });
  return mean(shares) ?? 1;
}
