// Selects the node pools that the NKP installer builds, and formats them for its scripts.

import {isOmittedByNkpInstaller} from "../../lib/analyses/bom/installer-support.js";
import {getBundledScriptOrManifest} from "../../lib/inputs/catalog/flags.js";
import {bomTiers, getBomTierContainingRole, includesBomTier} from "../../lib/inputs/tiers/registry.js";
import {formatBashArray} from "./config-file.js";
import {type ConfigGenerationInputs, findPlatformInstaller} from "./context.js";
import {isWorkerPool, listNodePools, type NodePool} from "./node-pools.js";
import {findMaxPods} from "./pod-limit.js";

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
  const workers = pools.filter(isWorkerPool);
  const initial = workers.find(({role}) => role === "platform") ?? workers[0];
  const added = workers.filter((pool) => pool !== initial);

  return {
    sizeFlags: formatBashArray([
      ...(controlPlane ? [formatSizeFlags("--control-plane-", controlPlane)] : []),
      ...(initial ? [formatSizeFlags("--worker-", initial)] : [])
    ]),
    addedPools: formatBashArray(added.map((pool) => `"${pool.role} ${formatSizeFlags("--", pool)}"`))
  };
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
