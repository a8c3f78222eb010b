// Lists the object storage beside running management clusters on existing hosts. Nobody reserves capacity for those
// clusters, so no reservation includes their buckets.

import {getOwnedHardware} from "../../../inputs/scenario/approval.js";
import {includesBomTier} from "../../../inputs/tiers/registry.js";
import type {Period} from "../../../model/plan/periods.js";
import type {Plan} from "../../../model/plan/values.js";
import {listCapacityHoldings} from "./host-capacity.js";
import type {Holding} from "./item.js";

export function listRunningBuckets({plan, design}: Pick<Period, "plan" | "design">): Holding[] {
  if (design.hosts.length || plan.design.hosts[0]?.kind !== "reserved") return [];
  return listCapacityHoldings(plan.design.hosts, plan).filter(({product}) => product.kind === "objectTB");
}

/** Lists the part of the first period's buckets that the user has. A running bucket of unknown size is large enough. */
export function listOwnedBuckets(first: Period, installed: Plan | undefined): Holding[] {
  if (!installed || !includesBomTier(installed.bill, "object-storage")) return [];

  const recorded = getOwnedHardware(installed.scenario)?.buckets;
  return listRunningBuckets(first).map((holding) => {
    const {objectTB = Infinity} = recorded?.find(({region}) => region === holding.product.region) ?? {};
    return {...holding, quantity: Math.min(objectTB, holding.quantity)};
  });
}
