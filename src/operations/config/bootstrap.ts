// Generates the files that create the first management cluster with Cluster API, starting from a kind cluster.

import {sum} from "d3-array";
import {usesThanos} from "../../lib/model/fleet/size-fleet.js";
import {listRequiredAddons} from "./clusters/addons.js";
import {buildMachineTemplateSizeFields} from "./clusters/machine-sizes.js";
import {type ClusterReplicaCounts, MANAGEMENT_CLUSTER_TEMPLATE_ID} from "./clusters/sizes.js";
import {
  findUpstreamClusterTemplate,
  generateUpstreamTemplateOverlays,
  resolveInfrastructureProviderTemplates
} from "./clusters/templates.js";
import type {ConfigFile} from "./config-file.js";
import {
  type ConfigAndAlertGenerationInputs,
  type ConfigGenerationInputs,
  findPlatformInstaller,
  formatEnvsubstPlaceholder,
  hasSeveralManagementClusters,
  hasStackedEtcd,
  listLargestManagementClusterBomLines
} from "./context.js";
import {computeStackedControlPlaneFlags} from "./control-plane.js";
import {
  formatInstanceTypeVariableName,
  generateManagementClusterOverlays,
  splitCommonAndThanosNodePools
} from "./management-overlays.js";
import {
  buildStorageClassParameters,
  doesPriceBookMatchProvider,
  isWorkerPool,
  listNodePools,
  type NodePool
} from "./node-pools.js";
import {needsClusterTemplates} from "./providers.js";
import {renderScriptFile} from "./template-renderer.js";

/** Counts the control plane nodes and the workers of the largest management cluster. */
export function countManagementNodes(context: ConfigGenerationInputs): {controlCount: number; workerCount: number} {
  const lines = listLargestManagementClusterBomLines(context);
  return {
    controlCount: sum(lines, ({role, nodes}) => (role === "control-plane" ? nodes.plan : 0)),
    workerCount: sum(lines.filter(isWorkerPool), ({nodes}) => nodes.plan)
  };
}

/**
 * Returns the control plane and worker replica counts with which the bootstrap script creates a management cluster.
 * Returns `undefined` if the script cannot create the planned cluster, as with sharded controllers (which `clusterctl
 * move` does not support) or external etcd (which provider templates do not support).
 */
export function findManagementClusterReplicaCounts(context: ConfigGenerationInputs): ClusterReplicaCounts | undefined {
  const {controlCount: controlPlaneMachines, workerCount} = countManagementNodes(context);
  const size = {
    id: MANAGEMENT_CLUSTER_TEMPLATE_ID,
    title: "a management cluster",
    controlPlaneMachines,
    workers: [workerCount]
  };
  const {management, scenario} = context.plan;
  const hasSizePatches = context.tables.objects.some(({id}) => id === `machine/${scenario.provider}`);

  const isSupported =
    !findPlatformInstaller(context) &&
    hasStackedEtcd(context) &&
    management.shards === 1 &&
    needsClusterTemplates(context);
  return hasSizePatches && isSupported && findUpstreamClusterTemplate(size, context)
    ? {...size, values: []}
    : undefined;
}

/**
 * Generates the bootstrap script, and the patches that apply the planned nodes and flags to the provider's template.
 */
export function generateBootstrapFiles(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  const size = findManagementClusterReplicaCounts(context);
  if (!size) return [];
  const {plan} = context;
  const {storage, manager, beforeManagement, enableLoadBalancers, zones} =
    resolveInfrastructureProviderTemplates(context) ?? {};
  const params = {
    instanceTypes: listNodePools(context).flatMap((pool) => formatInstanceTypeExport(pool, context)),
    size: size.id,
    thanosSizes: splitCommonAndThanosNodePools(context).hosts.map(
      ({siteId, templateId}) => `  if [[ $1 == ${siteId} ]]; then size=${templateId}; fi`
    ),
    severalSites: hasSeveralManagementClusters(plan),
    driver: storage?.driver,
    driverName: listRequiredAddons(context).find(({addon}) => addon === "csi")?.name,
    bringsDriver: storage?.comesWithCluster,
    parameters: JSON.stringify(buildStorageClassParameters(context)),
    keysOfKind: manager?.keysOfKind,
    zones,
    beforeManagement,
    enableLoadBalancers: usesThanos(plan) && enableLoadBalancers
  };

  return [
    renderScriptFile("management.sh", context, {params, values: computeStackedControlPlaneFlags(context)}),
    ...generateUpstreamTemplateOverlays(context, [size]).filter(
      ({path}) => !path.endsWith(`/${size.id}/kustomization.yaml`)
    ),
    ...generateManagementClusterOverlays(size, context)
  ];
}

/**
 * Returns the node counts of each kind of management cluster that the bootstrap script creates: the standard kind and,
 * if needed, one with extra workers for Thanos. The list is empty if the script does not support the plan.
 */
export function listManagementClusterSizes(context: ConfigGenerationInputs): ClusterReplicaCounts[] {
  const size = findManagementClusterReplicaCounts(context);
  if (!size) return [];
  const {common, hosts} = splitCommonAndThanosNodePools(context);
  const withPools = (id: string, pools: readonly NodePool[]) => ({...size, id, workers: pools.map(({count}) => count)});
  return [
    withPools(size.id, common),
    ...hosts.map(({templateId, pools}) => withPools(templateId, [...common, ...pools]))
  ];
}

/**
 * Returns the shell lines that default a node pool's instance type to the type that the plan was priced with. If there
 * is no such type, the lines require the user to set one.
 */
function formatInstanceTypeExport(pool: NodePool, context: ConfigGenerationInputs): string[] {
  if (buildMachineTemplateSizeFields(pool, context)) return [];
  const name = formatInstanceTypeVariableName(pool);
  const priced = (doesPriceBookMatchProvider(context) && pool.instanceType) || "";
  const fallback = isWorkerPool(pool) ? formatEnvsubstPlaceholder(`MANAGEMENT_WORKER_TYPE:-${priced}`) : priced;
  const requirement = `${name}:?"set it to a machine type with ${pool.vcpu} vCPU and ${pool.memoryGiB} GiB"`;
  return [
    ...(fallback ? [`: "${formatEnvsubstPlaceholder(`${name}:=${fallback}`)}"`] : []),
    ...(priced ? [] : [`: "${formatEnvsubstPlaceholder(requirement)}"`]),
    `export ${name}`
  ];
}
