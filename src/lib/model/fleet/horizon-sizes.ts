// Gives the Observability pool of a first order on new servers the node size that it needs at the planning horizon. Its
// nodes spread over the servers, so a pool that began one size too small would decide which server is bought. Other
// workers pack well at any size, and would only stand idle.

import {mapCpuAndMemory} from "../base/resources.js";
import type {ClusterDemand} from "../design/demand.js";
import type {NodePool} from "../design/design.js";
import {buildWorkerPool} from "../nodes/worker-pools.js";
import {holds} from "../sizes/node-catalog.js";
import {findPool, planned} from "./resize-pool.js";

/** Rebuilds an automatic Observability pool whose counterpart in `atHorizon` has larger nodes. */
export function withHorizonSizes(
  pools: readonly NodePool[],
  atHorizon: readonly NodePool[],
  demand: ClusterDemand
): readonly NodePool[] {
  const getSize = (pool: NodePool) => mapCpuAndMemory((key) => planned(pool[key]));

  return pools.map((pool) => {
    const later = findPool(atHorizon, pool.role);
    if (!later || pool.choice || pool.role !== "observability") return pool;

    // More memory per vCPU would stand idle until the horizon.
    const [now, size] = [getSize(pool), getSize(later)];
    if (size.vcpu <= now.vcpu || size.memoryGiB / size.vcpu > now.memoryGiB / now.vcpu || !holds(size, now))
      return pool;

    const choices = {pools: {[pool.role]: {size}}, canGrow: true};
    return {
      ...buildWorkerPool(pool, pools, {demand: demand.load(), context: demand.context, choices}),
      choice: undefined
    };
  });
}
