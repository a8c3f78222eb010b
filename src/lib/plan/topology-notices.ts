// Builds the notices about the compact topology: where it applies, and why a management cluster cannot use it.

import {toNumberBranchingOnSamples} from "../engine/value.js";
import type {Notice} from "../model/bill.js";
import {createNotice} from "../model/messages.js";
import {getPlatformWithEnabledComponents} from "../sizing/demand/platform.js";
import type {UnpricedPlanWithSizingDetails} from "../sizing/fleet/size-fleet.js";
import {getEtcdMemberCount} from "../sizing/nodes/node-sizes.js";
import {findSettingRequiringWorkerNodes} from "../sizing/nodes/topology.js";

/** The code of the message that reports a compact (no worker nodes) management cluster other than the canary. */
export const COMPACT_CLUSTER_NOTICE_CODE = "compact-topology";

/**
 * Builds the messages that say which management clusters are compact (no worker nodes) and why the rest cannot be.
 * Returns an empty list unless the scenario requests compact management clusters.
 */
export function buildCompactClusterNotices({sized, context}: UnpricedPlanWithSizingDetails): Notice[] {
  const {scenario, catalog} = context;
  if (scenario.managementTopology === "standard") return [];

  const outcomes = sized.map((cluster) => {
    const obstacle = findSettingRequiringWorkerNodes(cluster.sharedDemand(), cluster.context);
    return obstacle ?? (cluster.rows().length > 1 ? "load" : "compact");
  });
  const platform = getPlatformWithEnabledComponents(context).row.label;
  const nodes = toNumberBranchingOnSamples(getEtcdMemberCount(context));
  const topology = scenario.managementTopology;
  const appliedId = topology === "compact" ? COMPACT_CLUSTER_NOTICE_CODE : "compact-topology/single-node";

  return [...new Set(outcomes)].map((outcome) => {
    const count = outcomes.filter((other) => other === outcome).length;
    const share = count < outcomes.length && `${count} of ${outcomes.length}`;
    const id = outcome === "compact" ? appliedId : `compact-unavailable/${outcome}`;
    return createNotice(catalog, id, {nodes, platform, share, topology});
  });
}
