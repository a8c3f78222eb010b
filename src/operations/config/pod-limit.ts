// Configures the kubelet and the pod network for the number of pods per node that the plan assumes.

import {groups, sum} from "d3-array";
import {formatList} from "../../lib/common/text/format.js";
import {getModelParameterRow} from "../../lib/inputs/catalog/lookup.js";
import type {BomComponentRole} from "../../lib/inputs/tiers/registry.js";
import {createSizingContext} from "../../lib/model/base/context.js";
import {findPlannedPodLimit} from "../../lib/model/plan/pod-limit.js";
import type {ClusterTemplatePatch} from "./clusters/patches.js";
import {type ConfigGenerationInputs, findPlatformInstaller} from "./context.js";
import {hasWorkerNodes, listNodePools} from "./node-pools.js";
import type {ManifestTemplateParams} from "./template-renderer.js";

const KUBELET_MAX_PODS = 110;
const NKP_MAX_PODS = 250;
const DEFAULT_NODE_MASK = 24;
/** The pod network of NKP and of the cluster templates. */
const DEFAULT_POD_NETWORK = "192.168.0.0/16";
const DEFAULT_NETWORK_MASK = 16;
/** This private range avoids the networks of Docker, kind and Services. */
const LARGER_POD_NETWORK = "172.24.0.0/13";

/** Returns the kubelet's maxPods for a node pool, or `undefined` if the default applies. */
export function findMaxPods(role: BomComponentRole, context: ConfigGenerationInputs): number | undefined {
  if (role === "control-plane" && hasWorkerNodes(context)) return undefined;
  const catalog = createSizingContext(context.plan.scenario, context.catalog).catalog;
  const value =
    role === "hosted-control-planes" || role === "control-plane"
      ? getModelParameterRow(catalog, role === "control-plane" ? "node-pods" : "hosted-node-pods").value
      : findPlannedPodLimit(context.plan, context.catalog);
  return value === KUBELET_MAX_PODS ? undefined : Math.floor(value);
}

/** Returns the prefix length that gives a node two addresses per pod, or `undefined` if the default does or NKP sets it. */
export function findNodeMask(context: ConfigGenerationInputs): number | undefined {
  const mask = 32 - Math.ceil(Math.log2(2 * (findMaxPods("platform", context) ?? KUBELET_MAX_PODS)));
  return mask < DEFAULT_NODE_MASK && !findPlatformInstaller(context) ? mask : undefined;
}

/**
 * Returns a pod network for a cluster that would use over half of the default's node ranges, and otherwise `undefined`.
 * The other half is for growth and upgrades, because a pod network cannot be enlarged later.
 */
export function findLargerPodNetwork(context: ConfigGenerationInputs): string | undefined {
  const ranges = 2 ** ((findNodeMask(context) ?? DEFAULT_NODE_MASK) - DEFAULT_NETWORK_MASK);
  const nodes = sum(listNodePools(context), ({role, count}) => (role === "etcd" ? 0 : count));
  return 2 * nodes > ranges ? LARGER_POD_NETWORK : undefined;
}

/** Returns kubeadm's pod subnet if the plan depends on the size of each node's range, which requires one. */
export const findPodSubnet = (context: ConfigGenerationInputs): string | undefined =>
  findNodeMask(context) ? (findLargerPodNetwork(context) ?? DEFAULT_POD_NETWORK) : undefined;

/** Returns the patches that add --max-pods to a pool's kubelet flags, which are a map in v1beta1 and later a list. */
export function buildMaxPodsPatches(
  role: BomComponentRole,
  versions: readonly string[],
  context: ConfigGenerationInputs
): ClusterTemplatePatch[] {
  const maxPods = findMaxPods(role, context);
  if (maxPods === undefined) return [];

  const isControlPlane = role === "control-plane";
  const configurations = isControlPlane
    ? ["/spec/kubeadmConfigSpec/initConfiguration", "/spec/kubeadmConfigSpec/joinConfiguration"]
    : ["/spec/template/spec/joinConfiguration"];
  return versions.map((version) => ({
    kind: isControlPlane ? "KubeadmControlPlane" : "KubeadmConfigTemplate",
    version,
    operations: configurations.map((configuration) => ({
      op: "add",
      path: `${configuration}/nodeRegistration/kubeletExtraArgs/${version === "v1beta1" ? "max-pods" : "-"}`,
      value: version === "v1beta1" ? String(maxPods) : {name: "max-pods", value: String(maxPods)}
    }))
  }));
}

/** Lists the pod limits that differ from the default, such as "250 on the platform nodes". It can be "". */
export function describePodLimits(context: ConfigGenerationInputs): string {
  const pools = listNodePools(context).filter(({role}) => role !== "etcd" && findMaxPods(role, context));
  const byLimit = groups(pools, ({role}) => findMaxPods(role, context));
  return formatList(byLimit.map(([limit, same]) => `${limit} on the ${formatList(same.map(({role}) => role))} nodes`));
}

/** Returns the parameters of the notices about a pod limit other than the default. */
export function buildPodLimitParams(context: ConfigGenerationInputs): ManifestTemplateParams {
  const maxPods = findMaxPods("platform", context);
  const nodeMask = findNodeMask(context) ?? DEFAULT_NODE_MASK;
  return {
    maxPods,
    nodeMask,
    podNetwork: maxPods && findLargerPodNetwork(context),
    exceedsNkpPods: (maxPods ?? 0) > NKP_MAX_PODS && findPlatformInstaller(context) !== undefined
  };
}
