// Computes the depreciation of existing hosts, which belongs in the TCO although nothing is paid for it.

import {mean, rollups, sum} from "d3-array";
import type {PlanCostBreakdown} from "../../model/cost/cost.js";
import {measureHosts} from "../../model/evaluation/host-usage.js";
import {listInstalledHosts} from "../../model/plan/existing-design.js";
import type {Plan} from "../../model/plan/plan.js";
import {isOnExistingHosts} from "../../notices/headline.js";

/**
 * Returns one month's depreciation, in USD, of the existing hosts that a plan uses. It is 0 for clouds and new servers.
 */
export function computeExistingHostDepreciation(plan: Plan): number {
  const {cost, scenario} = plan;
  if (cost?.priceBook !== "onprem" || scenario.hosts !== "existing") return 0;

  return sumHostDepreciation(cost) * shareOnExistingHosts(plan);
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
function shareOnExistingHosts(plan: Plan): number {
  const hosts = listInstalledHosts(plan);
  const usages = hosts.length ? measureHosts({hosted: plan.design.hosted, hosts}) : [];
  const shares = rollups(
    usages.filter(({resource, used}) => used > 0 && resource !== "objectTB"),
    (inRegion) => Math.min(1, ...inRegion.map(({used, capacity}) => Math.max(0, capacity) / used)),
    ({region}) => region
  );
  return mean(shares, ([, share]) => share) ?? 1;
}
