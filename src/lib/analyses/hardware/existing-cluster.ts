// Presents the nodes of a running management cluster as locked hardware, so that they get the view of any other pools.

import {memoize} from "../../common/engine/memoize.js";
import {formatCount, formatList} from "../../common/text/format.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {listPoolChoices} from "../../inputs/scenario/pool-choices.js";
import {formatNodeShape} from "../../inputs/scenario/vm-sizes.js";
import {listExistingNodeGroups} from "../../model/nodes/existing-nodes.js";
import {findRequiredNodePoolResizes, getInstalledCapacity} from "../../model/plan/existing-design.js";
import {plan} from "../../model/plan/plan.js";
import type {Plan} from "../../model/plan/values.js";
import {nameBottleneck} from "../../notices/resources.js";

/**
 * Returns the plan of a fleet on the user's existing nodes. Returns `undefined` if the scenario has none, or if the user
 * chose the pools that replace them.
 */
export const planOnExistingNodes = memoize(({scenario}: Plan, catalog: Catalog): Plan | undefined => {
  const nodes = listExistingNodeGroups(scenario);
  const pools = nodes.map(
    (group) => `${group.role === "worker" ? "platform" : group.role}=${group.nodes}:${formatNodeShape(group)}`
  );
  const choices = listPoolChoices(pools);
  if (scenario.pools.length || choices.length < pools.length || !choices.some(({pool}) => pool === "control-plane"))
    return undefined;

  const layout = scenario.layout === "sharded" ? "sharded" : "single";
  return plan({...scenario, pools, lockHardware: true, basis: "demand", layout, managementClusters: "auto"}, catalog);
});

/** Returns a headline such as "Full at 374 clusters; add 1 worker first", or `undefined` without existing nodes. */
export const describeExistingNodesOutlook = memoize((planned: Plan, catalog: Catalog): string | undefined => {
  const capacity = getInstalledCapacity(planned);
  if (!capacity) return undefined;

  const ceiling = capacity.within();
  const {clusters, bottleneck} = ceiling;
  const fleet = planned.scenario.clusters;
  const isShort = clusters < fleet;
  const resizes =
    bottleneck?.pool || isShort ? findRequiredNodePoolResizes(planned, Math.max(fleet, clusters + 1)) : [];
  const steps = resizes.map(({current, needed}) => {
    if (current.role === "control-plane") return "enlarge the control plane";
    const isLarger = current.nodes > 0 && (needed.vcpu > current.vcpu || needed.memoryGiB > current.memoryGiB);
    return isLarger ? "enlarge the workers" : `add ${formatCount(needed.nodes - current.nodes, "workers")}`;
  });

  const full = `Full at ${formatCount(clusters, "clusters")}`;
  if (!steps.length) return bottleneck ? `${full}, limited by ${nameBottleneck(ceiling, capacity, catalog)}` : full;
  return isShort
    ? `Your nodes are too small for ${formatCount(fleet, "clusters")}; ${formatList(steps)}`
    : `${full}; ${formatList(steps)} first`;
});
