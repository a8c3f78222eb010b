// Computes the depreciation of existing hosts, which belongs in the TCO although nothing is paid for it.

import {sum} from "d3-array";
import {measureListedShare, sumAddedHostCost} from "../../model/cost/added-hosts.js";
import type {PlanCostBreakdown} from "../../model/cost/cost.js";
import {hasExistingHostInventory} from "../../model/cost/existing-hosts.js";
import type {Plan} from "../../model/plan/plan.js";
import {isOnExistingHosts} from "../../notices/headline.js";

/**
 * Returns one month's depreciation, in USD, of the existing hosts that a plan uses. It is 0 for clouds and new servers.
 * Only the load that fits on those hosts counts, because the TCO has the purchase price of the hosts for the rest.
 */
export function computeExistingHostDepreciation(plan: Plan): number {
  const {cost, scenario} = plan;
  if (cost?.priceBook !== "onprem" || scenario.hosts !== "existing") return 0;

  const share = hasExistingHostInventory(scenario) ? measureListedShare(plan.design) : 1;
  return (sumHostDepreciation(cost) - sumAddedHostCost(cost.lines)) * share;
}

/** Returns the part of the amortized monthly cost, in USD, that is neither paid each month nor prepaid. */
export function sumHostDepreciation(cost: PlanCostBreakdown): number {
  if (!isOnExistingHosts(cost)) return 0;
  return cost.month.plan - cost.eachMonth.plan - sum(cost.lines, ({upfront, month}) => (upfront ? month.plan : 0));
}
