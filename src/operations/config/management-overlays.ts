// Generates the Kustomize overlays that turn the provider's cluster template into the management cluster on the BOM.
// A shared base has the common patches. One overlay keeps the control plane, and one per node pool keeps the workers.
// A MachineDeployment has a single failure domain, so a pool has another overlay for each further zone.

import {formatCount} from "../../lib/common/text/format.js";
import {usesThanos} from "../../lib/model/fleet/size-fleet.js";
import {
  buildMachineTemplatePatch,
  type ClusterTemplatePatch,
  toKustomizePatch,
  toObjectDeletionPatch,
  WORKER_TEMPLATE_NAME_PATTERN
} from "./clusters/patches.js";
import {groupPortsByTrafficKind} from "./clusters/ports.js";
import {type ClusterReplicaCounts, MANAGEMENT_CLUSTER_TEMPLATE_ID} from "./clusters/sizes.js";
import {
  buildUpstreamTemplatePatches,
  type CapiManifestRenderer,
  createCapiManifestRenderer,
  listUpstreamTemplateApiVersions
} from "./clusters/templates.js";
import {buildClusterNamePrefixReplacements} from "./clusters/upstream-rendering.js";
import type {ConfigFile} from "./config-file.js";
import {
  type ConfigAndAlertGenerationInputs,
  type ConfigGenerationInputs,
  formatEnvsubstPlaceholder,
  hasSeveralManagementClusters
} from "./context.js";
import {buildKubeadmExtraArgs, computeStackedControlPlaneFlags} from "./control-plane.js";
import {listHostedBuckets} from "./monitoring/ingestion.js";
import {
  buildPoolMachineTemplateFields,
  doesPriceBookMatchProvider,
  formatZoneVariableName,
  hasWorkerNodes,
  isThanosPool,
  isWorkerPool,
  listNodePools,
  type NodePool
} from "./node-pools.js";
import {buildMaxPodsPatches} from "./pod-limit.js";
import {createKustomizationFile, renderObjectsIfTemplateExists} from "./template-renderer.js";

const FOLDER = `clusters/upstream/${MANAGEMENT_CLUSTER_TEMPLATE_ID}`;

/** A management cluster that also runs the Thanos pools of a bucket, and so needs a cluster template of its own. */
export interface ThanosHost {
  readonly siteId: string;
  readonly templateId: string;
  readonly pools: readonly NodePool[];
}

/**
 * Splits the worker pools into `common`, which every management cluster has, and the Thanos pools of each bucket's
 * first management cluster. With a single management cluster, all pools are `common`.
 */
export function splitCommonAndThanosNodePools(context: ConfigGenerationInputs): {
  common: NodePool[];
  hosts: ThanosHost[];
} {
  const pools = listNodePools(context).filter(isWorkerPool);
  if (!hasSeveralManagementClusters(context.plan)) return {common: pools, hosts: []};
  const hosts = listHostedBuckets(context).map(({region, slug, sites}) => ({
    siteId: sites[0]?.id ?? "",
    templateId: `${MANAGEMENT_CLUSTER_TEMPLATE_ID}-thanos${slug && `-${slug}`}`,
    pools: pools.filter((pool) => isThanosPool(pool) && pool.region === region)
  }));
  return {common: pools.filter((pool) => !isThanosPool(pool)), hosts: hosts.filter((host) => host.pools.length)};
}

/** Returns the name of the shell variable that overrides a node pool's instance type. */
export const formatInstanceTypeVariableName = ({id}: NodePool): string =>
  `MANAGEMENT_${id.toUpperCase().replaceAll("-", "_")}_TYPE`;

function buildMachine(pool: NodePool, context: ConfigGenerationInputs): object {
  const fallback = doesPriceBookMatchProvider(context) && pool.instanceType ? `:=${pool.instanceType}` : "";
  const instanceType = formatEnvsubstPlaceholder(formatInstanceTypeVariableName(pool) + fallback);
  const [identity] = renderObjectsIfTemplateExists(
    context.tables,
    `management-identity/${context.plan.scenario.provider}`,
    {isWorker: isWorkerPool(pool), needsBucket: isWorkerPool(pool) && usesThanos(context.plan)}
  );
  return {...buildPoolMachineTemplateFields(pool, instanceType, context), ...identity};
}

export function generateManagementClusterOverlays(
  size: ClusterReplicaCounts,
  context: ConfigAndAlertGenerationInputs
): ConfigFile[] {
  const builder = createCapiManifestRenderer(context);
  if (!builder) return [];
  const {common, hosts} = splitCommonAndThanosNodePools(context);
  const base = {
    resources: ["template.yaml"],
    patches: buildUpstreamTemplatePatches(size, builder, context).map(toKustomizePatch),
    replacements: buildClusterNamePrefixReplacements(builder.infrastructure.upstream)
  };
  const resources = ["control-plane", ...common.flatMap(listPoolFolders), "health-checks.yaml"];

  const files = [
    createKustomizationFile(FOLDER, {resources}, "The management cluster, with one overlay per BOM line."),
    createKustomizationFile(
      `${FOLDER}/base`,
      base,
      "Patches that all overlays share. The script render.sh supplies template.yaml and fills in the variables.",
      builder.values
    ),
    generateControlPlaneOverlay(builder, context),
    ...[...common, ...hosts.flatMap(({pools}) => pools)].flatMap((pool) => generatePoolOverlays(pool, builder, context))
  ];

  const shared = `../${MANAGEMENT_CLUSTER_TEMPLATE_ID}`;
  const withThanos = hosts.map(({siteId, templateId, pools}) =>
    createKustomizationFile(
      `clusters/upstream/${templateId}`,
      {resources: [shared, ...pools.flatMap(listPoolFolders).map((folder) => `${shared}/${folder}`)]},
      `Management cluster ${siteId}, which also has the node pools for Thanos.`
    )
  );
  return [...files, ...withThanos];
}

const createOverlay = (role: string, changes: readonly ClusterTemplatePatch[], about: string) =>
  createKustomizationFile(`${FOLDER}/${role}`, {resources: ["../base"], patches: changes.map(toKustomizePatch)}, about);

function generateControlPlaneOverlay(
  builder: CapiManifestRenderer,
  context: ConfigAndAlertGenerationInputs
): ConfigFile {
  const {machineKind} = builder.infrastructure.row;
  const workerObjects = [
    {kind: "MachineDeployment"},
    {kind: "KubeadmConfigTemplate"},
    {kind: machineKind, name: WORKER_TEMPLATE_NAME_PATTERN}
  ];
  const machines = listNodePools(context)
    .filter(({role}) => role === "control-plane")
    .map((pool) => buildMachineTemplatePatch(machineKind, buildMachine(pool, context)));
  const changes = [
    ...workerObjects.map(toObjectDeletionPatch),
    ...machines,
    ...buildMaxPodsPatches("control-plane", listUpstreamTemplateApiVersions(builder, context), context),
    ...listUpstreamTemplateApiVersions(builder, context).flatMap((api) => listFlagChanges(api, builder, context)),
    ...renderObjectsIfTemplateExists(
      context.tables,
      `bootstrap/${context.plan.scenario.provider}`,
      groupPortsByTrafficKind(context)
    )
  ];
  return createOverlay(
    "control-plane",
    changes,
    "The cluster and its control plane, with the planned machines and flags."
  );
}

/**
 * Returns the changes that add the planned control plane flags to the provider's cluster template, without removing the
 * flags that the template already sets.
 */
function listFlagChanges(
  api: string,
  builder: CapiManifestRenderer,
  context: ConfigAndAlertGenerationInputs
): ClusterTemplatePatch[] {
  const {controllerManagerArgs, upstream} = builder.infrastructure;
  const usesLists = api !== "v1beta1";
  const args = buildKubeadmExtraArgs(computeStackedControlPlaneFlags(context), usesLists, controllerManagerArgs);
  const appended = (usesLists && upstream?.keepsArgsOf) || [];
  const operations = appended.flatMap((component) =>
    (args[component] as object[]).map((value) => ({
      op: "add",
      path: `/spec/kubeadmConfigSpec/clusterConfiguration/${component}/extraArgs/-`,
      value
    }))
  );

  const merged = builder.render("bootstrap", {
    ...args,
    ...Object.fromEntries(appended.map((component) => [component, undefined])),
    api,
    hasWorkers: hasWorkerNodes(context)
  });
  return operations.length ? [...merged, {kind: "KubeadmControlPlane", version: api, operations}] : merged;
}

/** The part of a node pool that runs in one zone. */
interface PoolZone {
  readonly folder: string;
  readonly zone: number;
  readonly replicas: number;
}

/** Lists a pool's zones, including empty ones: applying a smaller pool must scale their MachineDeployments to zero. */
const listPoolZones = ({id, nodesPerZone = []}: NodePool): PoolZone[] =>
  nodesPerZone.map((replicas, index) => ({folder: index ? `${id}-zone-${index + 1}` : id, zone: index + 1, replicas}));

const listPoolFolders = (pool: NodePool): string[] =>
  pool.nodesPerZone ? listPoolZones(pool).map(({folder}) => folder) : [pool.id];

/** Returns the patches that move a pool's MachineDeployment to a zone. */
function buildZonePatches(poolName: string, {zone, replicas}: PoolZone): ClusterTemplatePatch[] {
  const kind = "MachineDeployment";
  const failureDomain = formatEnvsubstPlaceholder(formatZoneVariableName(zone));
  return [
    {kind, fields: {spec: {replicas, template: {spec: {failureDomain}}}}},
    {kind, operations: [{op: "replace", path: "/metadata/name", value: `${poolName}-zone-${zone}`}]}
  ];
}

function generatePoolOverlays(
  pool: NodePool,
  builder: CapiManifestRenderer,
  context: ConfigAndAlertGenerationInputs
): ConfigFile[] {
  const [first, ...others] = listPoolZones(pool);
  const name = `${formatEnvsubstPlaceholder("CLUSTER_NAME")}-${pool.role}`;
  const workerTemplate = builder.infrastructure.upstream?.hasOneMachineTemplate
    ? undefined
    : WORKER_TEMPLATE_NAME_PATTERN;
  const changes = [
    ...builder.render("node-pool", {...pool, name, workerTemplate, machine: buildMachine(pool, context)}),
    ...renderObjectsIfTemplateExists(context.tables, `node-pool/${context.plan.scenario.provider}`, {name}),
    ...buildMaxPodsPatches(pool.role, listUpstreamTemplateApiVersions(builder, context), context),
    toObjectDeletionPatch({labelSelector: "!headroom/node-pool"}),
    {labelSelector: "headroom/node-pool", operations: [{op: "replace", path: "/metadata/name", value: name}]},
    ...(first ? buildZonePatches(name, first) : [])
  ];
  const about = `The ${pool.role} node pool: ${formatCount(pool.count, "nodes")} with ${pool.vcpu} vCPU and ${pool.memoryGiB} GiB. The patches label the template's worker objects, drop all other objects, and rename the rest.${first ? " This overlay has the pool's templates and its nodes in zone 1." : ""}`;

  const templates = [{kind: "KubeadmConfigTemplate"}, {kind: builder.infrastructure.row.machineKind}];
  const zoneOverlays = others.map((zone) => {
    const patches = [...templates.map(toObjectDeletionPatch), ...buildZonePatches(name, zone)].map(toKustomizePatch);
    return createKustomizationFile(
      `${FOLDER}/${zone.folder}`,
      {resources: [`../${pool.id}`], patches},
      `The ${pool.role} node pool in zone ${zone.zone}: ${formatCount(zone.replicas, "nodes")}.`
    );
  });
  return [createOverlay(pool.id, changes, about), ...zoneOverlays];
}
