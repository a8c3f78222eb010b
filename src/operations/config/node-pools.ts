// Converts the BOM lines of a management cluster to node pools, with the instance types and disks that were priced.

import {greatest, range} from "d3-array";
import {GB_PER_GIB} from "../../lib/common/engine/formula-compiler.js";
import {formatCount, formatNumber} from "../../lib/common/text/format.js";
import type {BomComponentRole} from "../../lib/inputs/catalog/vocabulary.js";
import {poolRoles} from "../../lib/inputs/scenario/pool-choices.js";
import {getBomTierContainingRole} from "../../lib/inputs/tiers/registry.js";
import {getNodeOrInstanceCount, type PlanBomLine} from "../../lib/model/base/bill.js";
import {findMachines} from "../../lib/model/cost/bom-costs.js";
import {findPrometheusNodeRole} from "../../lib/model/nodes/pool-pods.js";
import {buildMachineTemplateSizeFields} from "./clusters/machine-sizes.js";
import {getSystemDiskSizeParameter, resolveInfrastructureProviderTemplates} from "./clusters/templates.js";
import {type ConfigGenerationInputs, findPlatformInstaller, listLargestManagementClusterBomLines} from "./context.js";
import {coversRegion} from "./folder-scope.js";
import {listMetricsSites} from "./monitoring/ingestion.js";
import {countZones} from "./monitoring/zones.js";
import {renderObjectsIfTemplateExists} from "./template-renderer.js";

interface NodeDisk {
  readonly sizeGiB: number;
  /** The volume type in the price book, such as gp3. It is absent on premises. */
  readonly type?: string;
  /** The IOPS to provision. It is absent if the volume type includes enough. */
  readonly iops?: number | undefined;
}

/** A group of identical management plane nodes, which corresponds to one BOM line. */
export interface NodePool {
  /** The role, with a suffix for the Thanos pools of a region with data residency. */
  readonly id: string;
  readonly region: string;
  readonly role: BomComponentRole;
  readonly count: number;
  /** The nodes in each of the plan's zones. It is absent if the generated machines all run in one zone. */
  readonly nodesPerZone: readonly number[] | undefined;
  readonly vcpu: number;
  readonly memoryGiB: number;
  /** The instance type that the plan's cost is based on. It is absent unless the plan is priced in a cloud. */
  readonly instanceType: string | undefined;
  readonly rootDisk: NodeDisk;
  /** The part of the BOM's storage that is not on the root disk: an etcd disk, or persistent volumes. */
  readonly dataDisk: NodeDisk | undefined;
  readonly requiredIops: number | undefined;
  readonly labels: Readonly<Record<string, string>>;
  readonly taints: readonly {key: string; effect: string}[] | undefined;
}

export const isThanosPool = ({role}: Pick<NodePool, "role">): boolean => role.startsWith("thanos-");

export const isWorkerPool = ({role}: Pick<NodePool, "role">): boolean => role !== "control-plane" && role !== "etcd";

/** Returns whether the management cluster has workers. If not, all pods run on the control plane. */
export const hasWorkerNodes = (context: ConfigGenerationInputs): boolean =>
  context.plan.scenario.managedControlPlane || listLargestManagementClusterBomLines(context).some(isWorkerPool);

/** Returns one pool for each BOM line of the management cluster, followed by its provider's pools for Thanos. */
export function listNodePools(context: ConfigGenerationInputs): NodePool[] {
  const {bill, scenario, selectedClusterId} = context.plan;
  const lines = listLargestManagementClusterBomLines(context).filter(
    (line) => !scenario.managedControlPlane || isWorkerPool(line)
  );
  // With bare-metal nodes, Thanos shares servers and has no machines of its own.
  const isPod = ({id}: PlanBomLine) => findMachines(context.plan, id)?.item === "pod";
  // The scaling guide lists Prometheus as instances. Its Thanos sidecar runs in the same pod, so it gets no pool.
  const isService = (line: PlanBomLine) =>
    line.managementCluster === null
      ? isThanosPool(line) && coversRegion(line.region, context.plan)
      : line.role === "prometheus" && line.managementCluster === selectedClusterId;
  const services = bill.filter((line) => isService(line) && line.vcpu.plan > 0 && !isPod(line));

  // Without other workers, the Prometheus nodes also run the controllers and the platform.
  const hasGeneralWorkers = lines.some(({role}) => role === "platform" || role === "controllers");
  return [...lines, ...services].map((line) =>
    buildNodePool(line, isThanosPool(line) || (hasGeneralWorkers && line.role === "observability"), context)
  );
}

/** An installer that builds no etcd nodes runs etcd on the control plane, whose disks must then meet etcd's target. */
function findStackedEtcdIops({role}: PlanBomLine, context: ConfigGenerationInputs): number | null | undefined {
  if (role !== "control-plane" || !findPlatformInstaller(context)) return undefined;
  return listLargestManagementClusterBomLines(context).find((line) => line.role === "etcd")?.iops;
}

/** Returns the pools of the fleet controller, which is a cluster of its own. */
export function listFleetControllerPools(context: ConfigGenerationInputs): NodePool[] {
  const {bill} = context.plan;
  return bill
    .filter(({id, role}) => getBomTierContainingRole(role).id === "fleet" && findMachines(context.plan, id))
    .map((line) => buildNodePool(line, false, context));
}

/** Returns the numbers of the zones that the plan assumes in each region, starting at 1. */
export const listZoneNumbers = (context: Pick<ConfigGenerationInputs, "catalog">): number[] =>
  range(1, countZones(context) + 1);

/** Returns the name of the shell variable that cluster.sh sets to the name of a zone. */
export const formatZoneVariableName = (zone: number): string => `MANAGEMENT_ZONE_${zone}`;

/** Returns whether the generated machines can be spread over the provider's zones. */
export const supportsZones = (context: ConfigGenerationInputs): boolean =>
  !findPlatformInstaller(context) && resolveInfrastructureProviderTemplates(context)?.zones !== undefined;

/**
 * Spreads a pool's nodes evenly. The first zone depends only on the role, so that small pools do not all start in the
 * same zone, and no node changes its zone when a pool grows.
 */
function spreadOverZones(role: BomComponentRole, count: number, zones: number): number[] {
  const first = Math.max(0, poolRoles.indexOf(role)) % zones;
  return range(zones).map((zone) => Math.ceil((count - ((zone - first + zones) % zones)) / zones) || 0);
}

/** Returns the tolerations and node affinity that put a pod on a pool, or on other nodes while that pool is full. */
export function buildPoolPlacement(role: BomComponentRole): {tolerations: object[]; affinity: object} {
  const expression = {key: `node-role.kubernetes.io/${role}`, operator: "Exists"};
  const preferred = [{weight: 100, preference: {matchExpressions: [{...expression}]}}];
  return {
    tolerations: [expression],
    affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: preferred}}
  };
}

function buildNodePool(line: PlanBomLine, isTainted: boolean, context: ConfigGenerationInputs): NodePool {
  const {cost} = context.plan;
  const provisioned = findMachines(context.plan, line.id);
  const key = `node-role.kubernetes.io/${line.role}`;
  const count = (provisioned?.count ?? getNodeOrInstanceCount(line)).plan;
  return {
    id: line.managementCluster === null ? line.id : line.role,
    region: line.region,
    role: line.role,
    count,
    nodesPerZone: supportsZones(context)
      ? spreadOverZones(line.role, count, listZoneNumbers(context).length)
      : undefined,
    vcpu: Math.ceil((provisioned ?? line).vcpu.plan),
    memoryGiB: Math.ceil((provisioned ?? line).memoryGiB.plan),
    instanceType: cost?.fits.find(({lineId}) => lineId === line.id)?.chosen.plan.instance,
    ...chooseDisks(line, reserveVolumesGiB(line, context), context),
    requiredIops: (line.iops ?? findStackedEtcdIops(line, context)) || undefined,
    labels: {[key]: ""},
    taints: isTainted ? [{key, effect: "NoSchedule"}] : undefined
  };
}

/** Returns how much of each node's storage is for persistent volumes. `Infinity` means all but the smallest root disk. */
function reserveVolumesGiB(line: PlanBomLine, context: ConfigGenerationInputs): number {
  if (!isWorkerPool(line) || getBomTierContainingRole(line.role).id === "fleet") return 0;
  if (line.nodes.plan === 0 || line.role === "observability") return Infinity;
  // NKP's applications claim volumes on any worker.
  if (findPlatformInstaller(context)) return Infinity;
  if (line.role !== findPrometheusNodeRole(listLargestManagementClusterBomLines(context))) return 0;

  // A root disk that followed the claims would change with every plan, so only a chosen disk keeps what they leave.
  if (line.choice?.diskGB === undefined) return Infinity;
  const site = listMetricsSites(context).find(({id}) => id === line.managementCluster);
  return Math.ceil((site?.claimedGB ?? 0) / GB_PER_GIB / line.nodes.plan);
}

/**
 * Divides a BOM line's storage between a root disk and a data disk. Prometheus and Thanos claim persistent volumes, so
 * a full-size root disk on their nodes would be paid for twice.
 */
function chooseDisks(
  line: PlanBomLine,
  volumesGiB: number,
  context: ConfigGenerationInputs
): Pick<NodePool, "rootDisk" | "dataDisk"> {
  const {cost} = context.plan;
  const {disk, system} = cost?.fits.find(({lineId}) => lineId === line.id)?.chosen.plan ?? {};
  const provisioned = findMachines(context.plan, line.id)?.disk;
  const whole: NodeDisk = disk
    ? {sizeGiB: disk.sizeGiB, type: disk.volume, iops: disk.extraIops ? (provisioned?.iops ?? undefined) : undefined}
    : {sizeGiB: Math.ceil((provisioned?.sizeGiB ?? line.storageGB).plan)};
  if (system)
    return {rootDisk: {sizeGiB: system.sizeGiB, type: system.volume}, dataDisk: whole.sizeGiB ? whole : undefined};

  const minGiB = Math.max(
    getSystemDiskSizeParameter(context.catalog).value,
    ((line.managementCluster || isThanosPool(line)) &&
      line.role !== "etcd" &&
      findPlatformInstaller(context)?.rootDiskGiB) ||
      0,
    resolveInfrastructureProviderTemplates(context)?.minDiskGB ?? 0
  );
  const isIncludedInInstance = disk?.usdPerMonth === 0;
  if (!volumesGiB || isIncludedInInstance || whole.sizeGiB <= minGiB)
    return {rootDisk: {...whole, sizeGiB: Math.max(minGiB, whole.sizeGiB)}, dataDisk: undefined};
  const rootGiB = Math.max(minGiB, whole.sizeGiB - volumesGiB);
  return {rootDisk: {...whole, sizeGiB: rootGiB}, dataDisk: {...whole, sizeGiB: whole.sizeGiB - rootGiB}};
}

/**
 * Returns whether the plan uses the prices of its own infrastructure provider. If so, the instance types and volume
 * types chosen for pricing can also be used in the generated templates.
 */
export const doesPriceBookMatchProvider = ({plan}: ConfigGenerationInputs): boolean =>
  plan.cost?.priceBook === plan.scenario.provider;

/** Returns the provider's name for a disk's priced type, or `undefined` if the plan does not use the provider's prices. */
function toProviderDiskType(disk: NodeDisk | undefined, context: ConfigGenerationInputs): string | number | undefined {
  const type = disk?.type;
  if (!doesPriceBookMatchProvider(context) || !type) return undefined;
  const {diskTypes} = resolveInfrastructureProviderTemplates(context) ?? {};
  return diskTypes ? Object.entries(diskTypes).find(([prefix]) => type.startsWith(prefix))?.[1] : type;
}

/**
 * Returns the parameters of the management cluster's default StorageClass. All pools share that class, so it has the
 * volume type of the pool that requires the most IOPS.
 */
export function buildStorageClassParameters(context: ConfigGenerationInputs): object {
  const pools = listNodePools(context).filter((pool) => isWorkerPool(pool) && pool.dataDisk);
  const busiest = greatest(pools, ({requiredIops}) => requiredIops ?? 0);
  const [priced] = renderObjectsIfTemplateExists(context.tables, `storage-class/${context.plan.scenario.provider}`, {
    volumeType: toProviderDiskType(busiest?.dataDisk, context)
  });
  return {...resolveInfrastructureProviderTemplates(context)?.storage?.parameters, ...priced};
}

/**
 * Returns the fields that set a node pool's machine size and disks in the provider's machine template, or `undefined`
 * if Headroom has none for the provider. `instanceType` can be a literal or a `${VARIABLE}` reference.
 */
export function buildPoolMachineTemplateFields(
  pool: NodePool,
  instanceType: string | undefined,
  context: ConfigGenerationInputs
): object | undefined {
  const isPriced = doesPriceBookMatchProvider(context);
  // The price book names a flexible shape with its cores and memory, as in VM.Standard.E5.Flex.2.16.
  const [, flexibleShape, cores] = (isPriced && /^(.*\.Flex)\.(\d+)\./.exec(pool.instanceType ?? "")) || [];
  const etcdDisk = isWorkerPool(pool) && pool.role !== "fleet-control-plane" ? undefined : pool.dataDisk;

  const [fields] = renderObjectsIfTemplateExists(context.tables, `machine/${context.plan.scenario.provider}`, {
    instanceType,
    flexibleShape,
    rootGiB: pool.rootDisk.sizeGiB,
    rootType: toProviderDiskType(pool.rootDisk, context),
    rootIops: isPriced ? pool.rootDisk.iops : undefined,
    etcdGiB: etcdDisk?.sizeGiB,
    etcdType: toProviderDiskType(etcdDisk, context)
  });
  return (
    fields && {
      ...buildMachineTemplateSizeFields({...pool, cores: cores ? Number(cores) : undefined}, context),
      ...fields
    }
  );
}

/** Formats the node pools as the lines of a Markdown table. */
export function formatNodePoolTable(pools: readonly NodePool[]): string[] {
  const formatDisk = (disk?: NodeDisk) =>
    disk ? `${formatNumber(disk.sizeGiB)} GiB ${disk.type ?? ""}`.trim() : "None";
  const rows = pools.map((pool) => [
    pool.role === "etcd" ? "etcd (outside the cluster)" : pool.id,
    `${formatCount(pool.count, "nodes")} (${pool.vcpu} vCPU and ${pool.memoryGiB} GiB per node)`,
    pool.instanceType ?? "Any",
    formatDisk(pool.rootDisk),
    formatDisk(pool.dataDisk),
    pool.requiredIops ? formatNumber(pool.requiredIops) : "Any",
    pool.taints ? "NoSchedule" : "None"
  ]);
  const header = ["Role", "Size", "Instance type", "Root disk", "Data volumes", "IOPS", "Added taint"];
  return [header, header.map(() => "---"), ...rows].map((cells) => `| ${cells.join(" | ")} |`);
}
