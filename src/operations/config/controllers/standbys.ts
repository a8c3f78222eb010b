// Decides whether the controllers get a standby replica. The plan counts one replica of each, so the standbys must fit in
// the headroom of their pool.

import {sum} from "d3-array";
import {capiControllerManagerDisplayNames} from "../../../lib/inputs/catalog/vocabulary.js";
import type {Plan} from "../../../lib/model/plan/values.js";

/** Pods do not pack perfectly, and their requests are rounded up. */
const MAX_SHARE = 0.95;

const controllerNames: readonly string[] = Object.values(capiControllerManagerDisplayNames);

/**
 * Returns whether the other pods still fit beside the standbys while a node is down. The standbys are
 * cluster-critical, so they would evict those pods. In a two-node pool, a standby waits for a new node instead.
 */
export function hasRoomForStandbys({poolLoads}: Pick<Plan, "poolLoads">, line: Plan["bill"][number]): boolean {
  const load = poolLoads.find(({lineIds}) => lineIds.includes(line.id));
  if (!load || line.role !== "platform" || line.nodes.plan < 3) return true;

  const controllers = load.pods.filter(({name}) => controllerNames.includes(name));
  return (["vcpu", "memoryGiB"] as const).every(
    (key) => load[key].plan + sum(controllers, (pod) => pod[key]) / (line.nodes.plan - 1) <= MAX_SHARE * line[key].plan
  );
}
