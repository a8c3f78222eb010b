// Offers a second copy of the metrics bucket, which keeps the history if its region is lost.

import {formatMessage} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../inputs/scenario/fields.js";
import {plan} from "../../../model/plan/plan.js";
import {findBucketReplica} from "../../../model/tiers/object-storage/bucket-replica.js";
import {type Offer, priceOffer} from "./offer.js";

/** Offers a replica of the metrics bucket to a plan that must survive a region, unless it has one or cannot place one. */
export function offerBucketReplica(input: ScenarioInput, catalog: Catalog, today: string): Offer | undefined {
  return input.survive === "region" ? priceBucketReplica(input, catalog, today) : undefined;
}

/** Prices a replica of the metrics bucket, unless the plan has one or cannot place one. */
export function priceBucketReplica(input: ScenarioInput, catalog: Catalog, today: string): Offer | undefined {
  if (input.replicateMetrics) return undefined;

  const changes = {replicateMetrics: true};
  const {bill, cost} = plan({...input, ...changes}, catalog);
  const replica = findBucketReplica(bill);
  if (!replica || !cost) return undefined;

  const offer = priceOffer(input, changes, catalog, today);
  return {...offer, label: formatMessage(catalog, "replica-offer", {region: replica.region, price: offer.price})};
}
