// Lists the formulas that size each global tier.

import type {BomTierId, GlobalTierId} from "../../inputs/tiers/registry.js";
import {sizeFleetCluster} from "./fleet-cluster.js";
import type {BucketFormulas, ServiceFormulas} from "./global-tier-types.js";
import {estimateMetricsBucketRequests, sizeMetricsBucket} from "./thanos-bucket.js";
import {sizeCompactors, sizeQueriers, sizeStoreGateways} from "./thanos-components.js";

const services: Record<GlobalTierId<"block">, ServiceFormulas> = {
  fleet: {sizeComponents: sizeFleetCluster},
  thanos: {sizeComponents: (context) => [sizeQueriers(context), sizeStoreGateways(context), sizeCompactors(context)]}
};

const buckets: Record<GlobalTierId<"object">, BucketFormulas> = {
  "object-storage": {sizeBucket: sizeMetricsBucket, estimateRequests: estimateMetricsBucketRequests}
};

export const getServiceFormulas = (id: BomTierId): ServiceFormulas => services[id as GlobalTierId<"block">];

export const getBucketFormulas = (id: BomTierId): BucketFormulas => buckets[id as GlobalTierId<"object">];
