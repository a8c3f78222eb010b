// Computes the node size that a pool needs at its given node count, with headroom and one node down. Sizing applies the
// same margins, and then adds minimum sizes and rounds up.

import {sum} from "d3-array";
import {
  createValueCitingScenarioField,
  type ModelValue,
  type Operand,
  toLowLikelyHigh,
  toNumberFromOneSample
} from "../../common/engine/value.js";
import type {BomComponentRole} from "../../inputs/tiers/registry.js";
import {type CpuAndMemory, mapCpuAndMemory} from "../base/resources.js";
import {computeHostedControlPlaneResourceTotals} from "../demand/hosted-control-planes.js";
import {
  getPlatformWithEnabledComponents,
  type PlatformWithEnabledComponents,
  sumPlatformRequests
} from "../demand/platform.js";
import type {ClusterDemand} from "../design/demand.js";
import type {NodePool} from "../design/design.js";
import {computeCompactNodeLoad} from "../nodes/compact-nodes.js";
import {findDedicatedTiers} from "../nodes/dedicated-nodes.js";
import {computeControlPlaneSizeForWorkers} from "../nodes/hosted-node-load.js";
import {
  computeVendorRequirement,
  getMaxNodeSize,
  hasVendorRecommendedNodeSize,
  isPlatformOnControlPlane
} from "../nodes/node-groups.js";
import {
  computeApiServerCapacity,
  computeControllerCapacity,
  computeEtcdMemberCapacity,
  computePrometheusReplicaCapacity,
  estimateLargestPodMemoryGiB,
  type NodeGroupSizingInput,
  sumWorkerRequests
} from "../nodes/node-sizes.js";

/** A node pool with everything that determines its load. */
interface LoadedPool {
  readonly nodes: number;
  /** The nodes that remain when one is down. A single node has no failover, so it counts as 1. */
  readonly survivors: number;
  readonly group: NodeGroupSizingInput;
  readonly platform: PlatformWithEnabledComponents;
}

type Size = CpuAndMemory<number>;

const NO_LOAD: Size = {vcpu: 0, memoryGiB: 0};

const likely = (value: Operand): number => toNumberFromOneSample(toLowLikelyHigh(value).likely);
const largest = (...sizes: CpuAndMemory<Operand>[]): Size =>
  mapCpuAndMemory((key) => Math.max(...sizes.map((size) => likely(size[key]))));
const total = (...sizes: CpuAndMemory<Operand>[]): Size =>
  mapCpuAndMemory((key) => sum(sizes, (size) => likely(size[key])));
const divide = (size: CpuAndMemory<Operand>, divisor: number): Size =>
  mapCpuAndMemory((key) => likely(size[key]) / divisor);

/**
 * Returns the unrounded vCPU and memory (GiB) that each node of `pool` requires for the likely load. Pods that have no
 * dedicated pool among `pools` run on the workers, or on the control plane if there are no workers.
 */
export function computeRequiredNodeSize(pool: NodePool, pools: readonly NodePool[], demand: ClusterDemand): Size {
  const {context} = demand;
  const hasPool = (role: BomComponentRole) => pools.some((other) => other.role === role);
  const nodes = toNumberFromOneSample(pool.nodes.plan);
  const loaded: LoadedPool = {
    nodes,
    survivors: Math.max(1, nodes - 1),
    group: {
      row: pool,
      demand: demand.load(),
      context,
      maxNodeSize: getMaxNodeSize(context),
      dedicated: findDedicatedTiers(pools)
    },
    platform: getPlatformWithEnabledComponents(context)
  };

  if (pool.role === "etcd") return largest(computeEtcdMemberCapacity(loaded.group));
  if (pool.role === "observability") return total(sizeForPrometheus(loaded), loaded.platform.perNode);
  if (pool.role === "controllers") return total(sizeForControllers(loaded), loaded.platform.perNode);

  // An existing cluster has no separate pool for hosted control planes.
  const hostingNodes = demand.hostingNodes();
  const runsOtherPods = pool.role === "platform" || !hasPool("platform");
  const hosted =
    hostingNodes && runsOtherPods && !hasPool("hosted-control-planes") ? sizeForHostedControlPlanes(loaded) : NO_LOAD;
  if (pool.role === "platform") return total(sizeWorker(loaded), hosted);

  return largest(
    sizeForApiServer(loaded),
    total(sizeForPodsOnControlPlane(loaded, runsOtherPods), hosted),
    hostingNodes ? computeControlPlaneSizeForWorkers(hostingNodes, context) : NO_LOAD
  );
}

function sizeForHostedControlPlanes({group: {demand, context}, survivors}: LoadedPool): Size {
  const totals = computeHostedControlPlaneResourceTotals(demand, context);
  const requests = mapCpuAndMemory((key) => totals.find(({resource}) => resource === key)?.used ?? 0);
  return divide(requests, (survivors * likely(context.rule("hosted-node-use"))) / 100);
}

function sizeForApiServer({group, survivors}: LoadedPool): Size {
  const {cores, gib} = computeApiServerCapacity(group);
  return {vcpu: likely(cores) / survivors, memoryGiB: likely(gib)};
}

function sizeForControllers({group, survivors}: LoadedPool): Size {
  return divide(computeControllerCapacity(group), survivors);
}

/** Spreads the Prometheus replicas over all nodes. Each replica has every series, so a failure moves no load. */
function sizeForPrometheus({group, nodes}: LoadedPool): Size {
  return divide(computePrometheusReplicaCapacity(group), nodes / likely(group.context.rule("prometheus-replicas")));
}

function sizeForPodsOnControlPlane({group, platform, nodes}: LoadedPool, runsOtherPods: boolean): Size {
  const {context, dedicated} = group;
  if (isPlatformOnControlPlane(platform, context))
    return sizeForVendor({group, platform, nodes}, sumWorkerRequests(group, platform));

  const hasOtherPods = platform.components.length > 0 || !dedicated?.controllers || !dedicated.observability;
  if (!runsOtherPods || !hasOtherPods) return NO_LOAD;

  const compact = computeCompactNodeLoad(group, platform, asInput(nodes));
  return hasVendorRecommendedNodeSize(platform, "platform", context)
    ? largest(compact, sizeForVendor({group, platform, nodes}, null))
    : largest(compact);
}

function sizeWorker(loaded: LoadedPool): Size {
  const {group, platform, survivors} = loaded;
  const {demand, context, dedicated} = group;
  if (isPlatformOnControlPlane(platform, context)) return NO_LOAD;

  const hasComponents = platform.components.length > 0;
  const hasVendorSize = hasVendorRecommendedNodeSize(platform, "platform", context);
  if (hasComponents && !hasVendorSize) {
    const requests = divide(
      sumWorkerRequests(group, platform),
      survivors * (1 - context.scenario.headroomPercent / 100)
    );
    const largestPod = dedicated?.controllers
      ? NO_LOAD
      : {vcpu: 0, memoryGiB: estimateLargestPodMemoryGiB(demand, context)};
    return total(largest(requests, largestPod), platform.perNode);
  }

  const forClusterApi = total(
    dedicated?.controllers ? NO_LOAD : sizeForControllers(loaded),
    dedicated?.observability ? NO_LOAD : sizeForPrometheus(loaded),
    platform.perNode
  );
  if (!hasVendorSize) return forClusterApi;
  return largest(
    forClusterApi,
    sizeForVendor(loaded, hasComponents ? sumPlatformRequests(platform, demand, context) : null)
  );
}

/** Returns the size that the platform's vendor publishes or has benchmarked, spread over the pool's nodes. */
function sizeForVendor(
  {group, platform, nodes}: Omit<LoadedPool, "survivors">,
  otherRequests: CpuAndMemory<Operand> | null
): Size {
  const vendor = computeVendorRequirement(asInput(nodes), group, platform, otherRequests);
  const capped = mapCpuAndMemory((key) => Math.min(likely(vendor[key]), likely(group.maxNodeSize[key])));
  return divide(capped, nodes / likely(vendor.nodes));
}

const asInput = (nodes: number): ModelValue =>
  createValueCitingScenarioField("ownNodes", "Nodes in the pool", "nodes", nodes);
