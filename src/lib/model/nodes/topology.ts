// Decides whether a scenario's settings allow the compact topology, which has no workers.

import {getSizingMethodTraits} from "../base/basis-traits.js";
import type {ClusterContext} from "../base/context.js";
import type {TraceableManagementClusterDemand} from "../demand/demand.js";
import {countHostedControlPlanes} from "../demand/hosted-control-planes.js";
import {getPlatformWithEnabledComponents} from "../demand/platform.js";

/**
 * Why a management cluster cannot run without worker nodes:
 * - "guide": it is sized from the NKP scaling guide
 * - "managed": a cloud service runs its control plane
 * - "platform": the platform requires workers
 * - "hosted": it runs hosted control planes
 * - "dedicated": a component has dedicated nodes
 * - "members": a single node cannot run the requested number of etcd members
 */
export type WorkerNodesRequiredReason = "guide" | "managed" | "platform" | "hosted" | "dedicated" | "members";

/**
 * Returns the setting that prevents a management cluster from running without worker nodes, or `undefined` if none
 * does. The load is not checked, and may still require workers.
 */
export function findSettingRequiringWorkerNodes(
  demand: TraceableManagementClusterDemand,
  context: ClusterContext
): WorkerNodesRequiredReason | undefined {
  const {scenario} = context;
  if (getSizingMethodTraits(scenario).usesScaleTiers) return "guide";
  if (scenario.managedControlPlane) return "managed";

  const {sizedBy, workers} = getPlatformWithEnabledComponents(context).row;
  if (sizedBy === "sizes" || sizedBy === "use" || workers !== null) return "platform";
  if (countHostedControlPlanes(demand, context) !== null) return "hosted";

  const placements = [scenario.etcdNodes, scenario.observabilityNodes, scenario.controllerNodes];
  if (placements.includes("own")) return "dedicated";
  return scenario.managementTopology === "single-node" && scenario.etcdMembers !== "auto" ? "members" : undefined;
}
