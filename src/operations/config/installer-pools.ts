// Selects the node pools that the NKP installer builds, and formats them for its scripts.

import {isOmittedByNkpInstaller} from "../../lib/analyses/bom/installer-support.js";
import {formatCount, formatList} from "../../lib/common/text/format.js";
import {getBundledScriptOrManifest} from "../../lib/inputs/catalog/flags.js";
import {bomTiers, getBomTierContainingRole, includesBomTier} from "../../lib/inputs/tiers/registry.js";
import {usesThanos} from "../../lib/model/fleet/size-fleet.js";
import {targetConfigFilesAtManagementCluster} from "../selected-cluster.js";
import {formatBashArray} from "./config-file.js";
import {
  type ConfigGenerationInputs,
  findPlatformInstaller,
  hasSeveralManagementClusters,
  listManagementClusterLocations,
  needsManualInstall,
  toKubernetesSlug
} from "./context.js";
import {coversRegion} from "./folder-scope.js";
import {splitCommonAndThanosNodePools} from "./management-overlays.js";
import {listFleetControllerPools, listNodePools, type NodePool} from "./node-pools.js";
import {findLargerPodNetwork, findMaxPods} from "./pod-limit.js";

/** Returns one pool per BOM line that the installer builds. `nkp create nodepool nutanix` has no flag for taints. */
export function listInstallerNodePools(context: ConfigGenerationInputs): NodePool[] {
  return listNodePools(context)
    .filter(({role}) => !isOmittedByNkpInstaller(getBomTierContainingRole(role).id, context.plan.scenario))
    .map((pool) => ({...pool, taints: undefined}));
}

/** Returns the names of the tiers that are on the BOM but that the installer does not build. */
export function listTiersOmittedByInstaller({plan}: ConfigGenerationInputs): string[] {
  return bomTiers
    .filter(({id}) => includesBomTier(plan.bill, id) && isOmittedByNkpInstaller(id, plan.scenario))
    .map(({name}) => name);
}

/**
 * Returns two Bash arrays: the size flags for `nkp create cluster`, and the pools to add afterward. The cluster starts
 * with the platform pool, because that command also installs NKP's applications.
 */
export function formatInstallerNodePools(context: ConfigGenerationInputs): {sizeFlags: string; addedPools: string} {
  const pools = listInstallerNodePools(context);
  const controlPlane = pools.find(({role}) => role === "control-plane");
  const workers = splitCommonAndThanosNodePools(context).common;
  const podNetwork = findLargerPodNetwork(context);
  const initial = workers.find(({role}) => role === "platform") ?? workers[0];
  const added = workers.filter((pool) => pool !== initial);

  return {
    sizeFlags: formatBashArray([
      ...(controlPlane ? [formatSizeFlags("--control-plane-", controlPlane)] : []),
      ...(initial ? [formatSizeFlags("--worker-", initial)] : []),
      ...(podNetwork ? [`--kubernetes-pod-network-cidr ${podNetwork}`] : [])
    ]),
    addedPools: formatBashArray(added.map(formatAddedPool))
  };
}

/** Returns the lines of up.sh that give a management cluster its own pools, if they differ from those in variables.sh. */
export function formatInstallerSitePools(context: ConfigGenerationInputs): string[] {
  if (!findPlatformInstaller(context) || needsManualInstall(context)) return [];

  const shared = formatInstallerNodePools(context);
  const indent = (text: string) => `  ${text.replaceAll("\n", "\n  ")}`;
  return listManagementClusterLocations(context.plan).flatMap(({id}) => {
    const own = formatInstallerNodePools({...context, plan: targetConfigFilesAtManagementCluster(context.plan, id)});
    if (own.sizeFlags === shared.sizeFlags && own.addedPools === shared.addedPools) return [];

    const arrays = indent(`management=${own.sizeFlags}\nnode_pools=${own.addedPools}`).split("\n");
    return [`if [[ \${site##*/} == ${toKubernetesSlug(id)} ]]; then`, ...arrays, "fi"];
  });
}

/** Returns whether the installer's up.sh must be told which management cluster it sets up. */
export const installerNeedsName = (context: ConfigGenerationInputs): boolean =>
  hasSeveralManagementClusters(context.plan) &&
  (usesThanos(context.plan) || formatInstallerSitePools(context).length > 0);

const formatAddedPool = (pool: NodePool): string => `"${pool.role} ${formatSizeFlags("--", pool)}"`;

/** Returns the lines of up.sh that add the Thanos pools to the management clusters that host them. */
export function formatInstallerThanosPools(context: ConfigGenerationInputs): string[] {
  if (!findPlatformInstaller(context) || needsManualInstall(context)) return [];
  return splitCommonAndThanosNodePools(context).hosts.flatMap(({siteId, pools}) => [
    `if [[ \${site##*/} == ${toKubernetesSlug(siteId)} ]]; then`,
    ...pools.map((pool) => `  node_pools+=(${formatAddedPool(pool)})`),
    "fi"
  ]);
}

/** Returns the size flags that make cluster.sh create the fleet controller, or none if the directory has no such cluster. */
export function listFleetControllerFlags(context: ConfigGenerationInputs): string[] {
  if (!findPlatformInstaller(context) || needsManualInstall(context)) return [];
  return listFleetControllerPools(context)
    .filter(({region}) => coversRegion(region, context.plan))
    .map((pool) => formatSizeFlags(pool.role === "fleet-control-plane" ? "--control-plane-" : "--worker-", pool));
}

/** Describes the fleet controller's nodes, if the directory has such a cluster and no script gives it those sizes. */
export function describeManualFleetController(context: ConfigGenerationInputs): string {
  if (listFleetControllerFlags(context).length) return "";
  const pools = listFleetControllerPools(context).filter(({region}) => coversRegion(region, context.plan));
  return formatList(
    pools.map(({role, count, instanceType, vcpu, memoryGiB, rootDisk}) => {
      const nodes = formatCount(count, role === "fleet-control-plane" ? "control plane nodes" : "workers");
      return `${nodes} (${instanceType ?? `${vcpu} vCPU, ${memoryGiB} GiB RAM`}, ${rootDisk.sizeGiB} GiB disk)`;
    })
  );
}

function formatSizeFlags(prefix: string, {count, vcpu, memoryGiB, rootDisk}: NodePool): string {
  const values = {replicas: count, vcpus: vcpu, memory: memoryGiB, "disk-size": rootDisk.sizeGiB};
  return Object.entries(values)
    .map(([name, value]) => `${prefix}${name} ${value}`)
    .join(" ");
}

/** Returns the part of up.sh that sets maxPods on the installer's pools, or "" if all of them use the default. */
export function formatInstallerPodLimit(context: ConfigGenerationInputs): string {
  if (!findPlatformInstaller(context)) return "";
  const hasHosted = context.plan.bill.some(({role}) => role === "hosted-control-planes");
  const maxPods = findMaxPods("platform", context) ?? "";
  const hostedPods = (hasHosted && findMaxPods("hosted-control-planes", context)) || "";
  if (!maxPods && !hostedPods) return "";

  const script = getBundledScriptOrManifest(context.tables.scripts, "pod-limit-nkp.sh");
  return `default_pods=${maxPods}\nhosted_pods=${hostedPods}\n${script.trimEnd()}`;
}
