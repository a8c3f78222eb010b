// Generates the files that create the first management cluster with Cluster API, starting from a kind cluster.

import {max, sum} from "d3-array";
import {listRequiredAddons} from "./clusters/addons.js";
import {type ClusterReplicaCounts, MANAGEMENT_CLUSTER_TEMPLATE_ID} from "./clusters/sizes.js";
import {
  findUpstreamClusterTemplate,
  generateUpstreamTemplatePatches,
  resolveInfrastructureTemplate
} from "./clusters/templates.js";
import type {ConfigFile} from "./config-file.js";
import {
  type ConfigGenerationInputs,
  type ConfigInputsWithAlerts,
  findPlatformInstaller,
  hasStackedEtcd,
  listLargestClusterBomLines,
  listManagementClusterLocations
} from "./context.js";
import {buildKubeadmExtraArgs, computeStackedControlPlaneFlags} from "./control-plane.js";
import {needsClusterTemplates} from "./providers.js";
import {findVariableReferences, renderKubernetesObjectsByTemplateId, renderScriptFile} from "./template-renderer.js";
import {resolveCapiObjectApiVersion} from "./versions.js";

/** The template parameters for the node counts and node sizes of a management cluster. */
type ManagementMachineParams = Record<
  `${"control" | "worker"}${"Count" | "Vcpu" | "Cores" | "GiB" | "MiB"}` | "mostVcpu" | "mostGiB" | "diskGB",
  number
>;

/**
 * Returns the node counts and node sizes of the largest management cluster as template parameters, for a control plane
 * and a single worker group. If the BOM has several node sizes for a group, the largest is used.
 */
export function buildManagementNodeSizeParams(context: ConfigGenerationInputs): ManagementMachineParams {
  const allLines = listLargestClusterBomLines(context);
  const control = allLines.filter(({role}) => role === "control-plane");
  const workers = allLines.filter((line) => !control.includes(line));
  const largest = (lines: typeof allLines, resource: "vcpu" | "memoryGiB" | "storageGB") =>
    max(lines.length ? lines : allLines, (line) => line[resource].plan) ?? 0;

  return {
    controlCount: sum(control, ({nodes}) => nodes.plan),
    controlVcpu: largest(control, "vcpu"),
    controlCores: Math.ceil(largest(control, "vcpu") / 2),
    controlGiB: largest(control, "memoryGiB"),
    controlMiB: 1_024 * largest(control, "memoryGiB"),
    workerCount: sum(workers, ({nodes}) => nodes.plan),
    workerVcpu: largest(workers, "vcpu"),
    workerCores: Math.ceil(largest(workers, "vcpu") / 2),
    workerGiB: largest(workers, "memoryGiB"),
    workerMiB: 1_024 * largest(workers, "memoryGiB"),
    mostVcpu: largest(allLines, "vcpu"),
    mostGiB: largest(allLines, "memoryGiB"),
    diskGB: largest(control, "storageGB")
  };
}

/**
 * Returns the control plane and worker replica counts with which the bootstrap script creates a management cluster.
 * Returns `undefined` if the script cannot create the planned cluster, as with sharded controllers (which `clusterctl
 * move` does not support) or external etcd (which provider templates do not support).
 */
export function findManagementClusterReplicaCounts(context: ConfigGenerationInputs): ClusterReplicaCounts | undefined {
  const {controlCount: controlPlaneMachines, workerCount} = buildManagementNodeSizeParams(context);
  const size = {
    id: MANAGEMENT_CLUSTER_TEMPLATE_ID,
    title: "a management cluster",
    controlPlaneMachines,
    workers: [workerCount]
  };
  const {management, scenario} = context.plan;
  const hasSizePatches = context.tables.objects.some(({id}) => id === `bootstrap/${scenario.provider}`);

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
export function generateBootstrapFiles(context: ConfigInputsWithAlerts): ConfigFile[] {
  const size = findManagementClusterReplicaCounts(context);
  if (!size) return [];
  const {plan, tables} = context;
  const machines = buildManagementNodeSizeParams(context);
  const values = computeStackedControlPlaneFlags(context);
  const {controllerManagerArgs: providerArgs, storage, manager} = resolveInfrastructureTemplate(context) ?? {};
  const flags = [...new Set(["v1beta1", resolveCapiObjectApiVersion(context).version])].flatMap((api) =>
    renderKubernetesObjectsByTemplateId(tables, "bootstrap", {
      ...machines,
      ...buildKubeadmExtraArgs(values, api !== "v1beta1", providerArgs),
      api
    })
  );
  const sizes = renderKubernetesObjectsByTemplateId(tables, `bootstrap/${plan.scenario.provider}`, machines);

  const hasTypes = findVariableReferences(JSON.stringify(sizes)).length > 0;
  const params = {
    ...machines,
    hasTypes,
    size: size.id,
    severalSites: listManagementClusterLocations(plan).length > 1,
    driver: storage?.driver,
    driverName: listRequiredAddons(context).find(({addon}) => addon === "csi")?.name,
    bringsDriver: storage?.comesWithCluster,
    parameters: JSON.stringify(storage?.parameters ?? {}),
    keysOfKind: manager?.keysOfKind
  };

  return [
    renderScriptFile("management.sh", context, {params, values}),
    ...generateUpstreamTemplatePatches(context, [size], [...flags, ...sizes])
  ];
}
