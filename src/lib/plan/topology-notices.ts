// Builds the notices about the compact topology: where it applies, and why a management cluster cannot use it.

import {toConcreteNumber} from "../engine/value.js";
import type {Notice} from "../model/bill.js";
import {createNotice} from "../model/messages.js";
import {getConfiguredPlatform} from "../sizing/demand/platform.js";
import type {FleetSizing} from "../sizing/fleet/size-fleet.js";
import {getEtcdMemberCount} from "../sizing/nodes/node-sizes.js";
import {findCompactObstacle} from "../sizing/nodes/topology.js";

/** The code of the notice that a plan has if at least one management cluster, besides the canary, is compact. */
export const COMPACT_NOTICE_CODE = "compact-topology";

/** The code of the notice that a plan has if at least one management cluster cannot be compact. */
export const COMPACT_UNAVAILABLE_NOTICE_CODE = "compact-unavailable";

/** Returns the notices for a scenario that requests the compact topology, and none for any other scenario. */
export function buildTopologyNotices({sized, context}: FleetSizing): Notice[] {
  const {scenario, catalog} = context;
  if (scenario.managementTopology !== "compact") return [];

  const outcomes = sized.map((cluster) => {
    const obstacle = findCompactObstacle(cluster.sharedDemand(), cluster.context);
    return obstacle ?? (cluster.rows().length > 1 ? "load" : "compact");
  });
  const platform = getConfiguredPlatform(context).row.label;
  const nodes = toConcreteNumber(getEtcdMemberCount(context));

  return [...new Set(outcomes)].map((outcome) => {
    const count = outcomes.filter((other) => other === outcome).length;
    const share = count < outcomes.length && `${count} of ${outcomes.length}`;
    const id = outcome === "compact" ? COMPACT_NOTICE_CODE : `compact-unavailable/${outcome}`;
    return createNotice(catalog, id, {nodes, platform, share});
  });
}
