// Assembles the node groups of one management cluster into BOM lines, combining calculated sizes with those from the
// NKP scaling guide, the platform vendor and benchmarks.

import {maxFormula, sumFormula, sumValues} from "../../common/engine/common-formulas.js";
import {type LowPlanHigh, lowPlanHighKeys} from "../../common/engine/estimates.js";
import {formula} from "../../common/engine/formula.js";
import {
  branchOnModelValues,
  createValueCitingTableCell,
  figure,
  holdsForAllSamples,
  type ModelValue,
  type Operand,
  toLowPlanHigh,
  toNumberFromOneSample
} from "../../common/engine/value.js";
import {formatList} from "../../common/text/format.js";
import type {VendorRecommendedNodeSizeRow} from "../../inputs/catalog/platform-schemas.js";
import {getPriceTablePath} from "../../inputs/catalog/price-books.js";
import type {BomComponentRole, PlatformId} from "../../inputs/catalog/vocabulary.js";
import {type BomLineHardware, createBomLineHardware} from "../base/bill.js";
import type {ClusterAndMachineCounts, ClusterContext} from "../base/context.js";
import {
  mapNodeGroupSizeFields,
  type NodeGroupSizeField,
  nodeGroupSizeFieldLabels,
  nodeGroupSizeFields
} from "../base/guide.js";
import {
  applyFormulaToCpuAndMemory,
  type CpuAndMemory,
  type CpuOrMemoryKey,
  cpuAndMemoryLabels,
  cpuAndMemoryUnits,
  mapCpuAndMemory
} from "../base/resources.js";
import type {TraceableManagementClusterDemand} from "../demand/demand.js";
import {interpolateBenchmarkedCpuAndMemory} from "../demand/measured-platform.js";
import {
  computeCpuAndMemoryReservedForPlatform,
  getPlatformWithEnabledComponents,
  type PlatformWithEnabledComponents,
  sumPlatformRequests
} from "../demand/platform.js";
import type {TraceablePerformanceTarget} from "../demand/targets.js";
import {sizeCompactClusterNodes} from "./compact-nodes.js";
import {decideWhichTiersGetDedicatedNodes} from "./dedicated-nodes.js";
import {
  getEtcdMemberCount,
  type HasDedicatedNodesByTier,
  listRequestsOnGeneralPurposeWorkers,
  type NodeCountAndSize,
  type NodeGroupSizingInput,
  sizeControllerNodes,
  sizeControlPlaneNodes,
  sizeDedicatedEtcdNodes,
  sizeDedicatedPrometheusNodes,
  sizeGeneralPurposeWorkerDiskGB,
  sizePlatformWorkerNodes,
  sizePrometheusReplicaNodes,
  sizeWorkersForClusterApiOnly
} from "./node-sizes.js";

const isAtMost = (lower: number, upper: number) => lower <= upper;

type NodeGroupIdentity = Pick<BomLineHardware, "role" | "component" | "hostsEtcd">;

/**
 * Builds a management cluster's BOM lines from its estimated load. Unless they have dedicated nodes, etcd runs on the
 * control plane nodes, and the controllers and Prometheus run on the worker nodes. Nodes are never smaller than the
 * platform vendor's published size or the platform's benchmarked usage.
 */
export function sizeNodeGroupsForEstimatedLoad(
  demand: TraceableManagementClusterDemand,
  context: ClusterContext,
  dedicated: HasDedicatedNodesByTier = decideWhichTiersGetDedicatedNodes(demand, context)
): BomLineHardware[] {
  const maxNodeSize = getMaxNodeSize(context);
  const members = getEtcdMemberCount(context);
  const platform = getPlatformWithEnabledComponents(context);
  const {label, source} = platform.row;
  const buildLine = (row: NodeGroupIdentity, sizes: (group: NodeGroupSizingInput) => NodeCountAndSize) =>
    buildCalculatedLine({storageClass: "SSD", ...row}, sizes({row, demand, context, maxNodeSize, dedicated}));

  const runsOnControlPlane = isPlatformOnControlPlane(platform, context);
  const hostsEtcd = !dedicated.etcd;
  const withEtcd = hostsEtcd ? ["Control plane", "etcd"] : ["Control plane"];
  const component = runsOnControlPlane ? formatList([...withEtcd, label]) : withEtcd.join(" with ");
  const controlPlane = {role: "control-plane", component, hostsEtcd} as const;

  const hasDedicatedNodes = dedicated.etcd || dedicated.observability || dedicated.controllers;
  const workloads = platform.components.length ? label : "Cluster API";
  const allInOne = {...controlPlane, component: `Control plane, etcd and ${workloads}`};
  const allInOneSize =
    !hasDedicatedNodes && sizeCompactClusterNodes({row: allInOne, demand, context, maxNodeSize, dedicated}, platform);
  if (allInOneSize) return [{...buildLine(allInOne, () => allInOneSize), unsharedVcpu: allInOneSize.unsharedVcpu}];

  const sizeControlPlane = (group: NodeGroupSizingInput) =>
    sizeControlPlaneNodes(group, hostsEtcd ? members : undefined);
  const rows = [
    runsOnControlPlane
      ? {
          ...buildLine(controlPlane, (group) => sizeControlPlaneWithPlatform(sizeControlPlane(group), group, platform)),
          source
        }
      : buildLine(controlPlane, sizeControlPlane)
  ];

  if (dedicated.etcd)
    rows.push(
      buildLine({role: "etcd", component: "etcd", hostsEtcd: true}, (group) => sizeDedicatedEtcdNodes(group, members))
    );
  if (dedicated.observability)
    rows.push(
      buildLine({role: "observability", component: "Prometheus", hostsEtcd: false}, sizeDedicatedPrometheusNodes)
    );
  if (dedicated.controllers)
    rows.push(buildLine({role: "controllers", component: "Controllers", hostsEtcd: false}, sizeControllerNodes));
  if (runsOnControlPlane) return rows;

  const workers = {role: "platform", component: "Platform workers", hostsEtcd: false} as const;
  if (hasVendorRecommendedNodeSize(platform, "platform", context)) {
    const row = {...workers, component: `${label} workers`};
    rows.push({
      ...buildLine(row, (group) => sizeVendorWorkers(sizeWorkersForClusterApiOnly(group), group, platform)),
      source
    });
  } else if (platform.components.length)
    rows.push(buildLine(workers, (group) => sizePlatformWorkerNodes(group, platform)));
  else if (!(dedicated.observability && dedicated.controllers))
    rows.push(buildLine(workers, sizeWorkersForClusterApiOnly));
  return rows;
}

/**
 * Enlarges BOM lines from the NKP scaling guide wherever the estimated load needs more. The load is spread over each
 * line's minimum node count.
 */
export function upsizeScalingGuideBomToFitLoad(
  rows: readonly BomLineHardware[],
  demand: TraceableManagementClusterDemand,
  context: ClusterContext
): BomLineHardware[] {
  // A node group that hosts another tier carries both loads. The control plane hosts etcd up to the Medium scale tier.
  // The controllers run on the observability nodes in Small, and on the platform nodes in XL.
  const {rule} = context;
  const maxNodeSize = {vcpu: rule("node-vcpu-cap"), memoryGiB: rule("node-memory-cap")};
  const dedicated = rows.some(({role}) => role === "controllers");

  const platform = getPlatformWithEnabledComponents(context);
  const runsOnControlPlane = isPlatformOnControlPlane(platform, context);
  const hasVendorWorkers = hasVendorRecommendedNodeSize(platform, "platform", context);
  const platformReservation = hasVendorWorkers ? undefined : computeCpuAndMemoryReservedForPlatform(demand, context);
  const runsControllers = ({role}: BomLineHardware) =>
    role === "controllers" || (!dedicated && role !== "control-plane" && role !== "etcd");

  const sizeByDemand = (row: BomLineHardware) => {
    const group = {row, demand, context, platformReservation, maxNodeSize, guideMinNodes: row.nodes.low};
    const calculated = sizeGroupByRole(group, row.nodes, !dedicated);
    if (runsOnControlPlane && row.role === "control-plane") return applyVendorSizing(calculated, group, platform, null);
    return hasVendorWorkers && runsControllers(row) ? sizeVendorWorkers(calculated, group, platform) : calculated;
  };
  return rows.map((row) => mergeBomLinesKeepingLargerSizes(row, buildCalculatedLine(row, sizeByDemand(row))));
}

function sizeGroupByRole(
  group: NodeGroupSizingInput,
  guideNodes: Operand,
  observabilityRunsControllers: boolean
): NodeCountAndSize {
  const {role} = group.row;
  if (role === "etcd") return sizeDedicatedEtcdNodes(group, guideNodes);
  if (role === "control-plane") return sizeControlPlaneNodes(group);
  if (role === "controllers") return sizeControllerNodes(group);
  return sizePrometheusReplicaNodes(group, role === "platform" || observabilityRunsControllers);
}

function buildCalculatedLine(
  row: NodeGroupSizingInput["row"] & Pick<BomLineHardware, "storageClass">,
  sizes: NodeCountAndSize
): BomLineHardware {
  const ranges = mapNodeGroupSizeFields((column): LowPlanHigh<ModelValue> => {
    const {low, plan, high} = toLowPlanHigh(sizes[column]);
    // A higher estimate can yield more but smaller nodes. Keep each bound at least as large as the previous one.
    const atLeast = (before: ModelValue, value: ModelValue) =>
      before === value || holdsForAllSamples(isAtMost, before, value)
        ? value
        : figure(
            `${row.component}: ${nodeGroupSizeFieldLabels[column].name}`,
            nodeGroupSizeFieldLabels[column].unit,
            maxFormula,
            before,
            value
          );
    // Storage is divided among the nodes, so the low estimate can have fewer, larger disks. Do not plan for those.
    const isDivided = column === "storageGB" && !holdsForAllSamples(isAtMost, low, plan);
    const likely = isDivided ? plan : atLeast(low, plan);
    return {low: isDivided ? plan : low, plan: likely, high: atLeast(likely, high)};
  });
  const {role, component, hostsEtcd, storageClass} = row;
  return createBomLineHardware(
    {role, component, hostsEtcd, storageClass, basis: "demand", source: "headroom"},
    ranges,
    ranges.nodes
  );
}

/**
 * Merges two BOM lines by taking the larger node count, vCPU, memory and disk. Each range stays ordered from low to
 * high.
 */
export function mergeBomLinesKeepingLargerSizes(guide: BomLineHardware, demand: BomLineHardware): BomLineHardware {
  const isEnough = (column: NodeGroupSizeField, bound: keyof LowPlanHigh) =>
    holdsForAllSamples(isAtMost, demand[column][bound], guide[column][bound]);
  if (nodeGroupSizeFields.every((column) => lowPlanHighKeys.every((bound) => isEnough(column, bound)))) return guide;
  const byDemand = nodeGroupSizeFields.some(
    (column) => toNumberFromOneSample(demand[column].plan) > toNumberFromOneSample(guide[column].plan)
  );

  const ranges = mapNodeGroupSizeFields((column): LowPlanHigh<ModelValue> => {
    const label = `${guide.component}: ${nodeGroupSizeFieldLabels[column].name}`;
    const takeMax = (bound: keyof LowPlanHigh, ...before: ModelValue[]) =>
      figure(
        label,
        nodeGroupSizeFieldLabels[column].unit,
        maxFormula,
        guide[column][bound],
        demand[column][bound],
        ...before
      );
    const low = takeMax("low");
    const plan = takeMax("plan", low);
    return {low, plan, high: takeMax("high", plan)};
  });

  const {basis, source} = byDemand ? demand : guide;
  return {...createBomLineHardware(guide, ranges, ranges.nodes), basis, source};
}

/**
 * Returns the assumed number of nodes in a management cluster, used to estimate its lease renewals and node metrics.
 */
export function getAssumedManagementNodeCount(context: ClusterContext): ModelValue {
  const {rule} = context;
  return sumValues("Management nodes", "nodes", [getEtcdMemberCount(context), rule("controller-nodes")]);
}

/** Returns the largest available node: the price book's largest instance, or the largest on-premises VM. */
export function getMaxNodeSize({scenario, catalog, rule}: ClusterContext): CpuAndMemory {
  const {priceBook} = scenario;
  if (priceBook === "onprem") return {vcpu: rule("largest-vcpu-onprem"), memoryGiB: rule("largest-memory-onprem")};
  const largest = catalog.largestInstances[priceBook];
  return mapCpuAndMemory((column) =>
    createValueCitingTableCell(getPriceTablePath(priceBook, "shapes"), largest, column)
  );
}

/**
 * Returns the performance targets with the etcd IOPS target raised, if necessary, to cover etcd's estimated peak
 * writes.
 */
export function raiseIopsTargetToDemand(
  targets: readonly TraceablePerformanceTarget[],
  demand: TraceableManagementClusterDemand,
  {rule}: ClusterContext
): TraceablePerformanceTarget[] {
  return targets.map((target) => {
    if (target.metric !== "iops" || typeof target.value === "string") return target;
    const value = figure("etcd disk IOPS", "IOPS")`
      max({highest published requirement}${target.value},
      ceil({disk writes per etcd write}${rule("etcd-ios-per-write")}
      × {peak writes/s}${demand.peakWritesPerSecond.likely}))`;
    const reason =
      "The highest figure that an upstream project publishes for this fleet size. The plan raises it if etcd would need more during a fleet upgrade";
    return {...target, value, reason};
  });
}

const VENDOR_SIZES_FILE = "platform/sizes.csv";

/** Returns whether the platform vendor publishes node sizes for a kind of node, such as control plane nodes. */
export function hasVendorRecommendedNodeSize(
  {row}: PlatformWithEnabledComponents,
  role: BomComponentRole,
  {catalog}: ClusterContext
): boolean {
  return row.sizedBy === "sizes" && catalog.makerSizes.some((size) => size.platform === row.id && size.role === role);
}

/**
 * Returns the vendor's published node size for a fleet size, extrapolated linearly beyond the largest published size.
 */
export function lookUpVendorRecommendedNodeSize(
  id: PlatformId,
  {clusters, machines}: ClusterAndMachineCounts,
  context: ClusterContext
): NodeCountAndSize<ModelValue> {
  const {catalog} = context;
  const row = branchOnModelValues(
    (count, nodes) => findVendorSizeRow(id, count, nodes, catalog.makerSizes),
    clusters,
    machines
  );
  const cell = (column: "nodes" | "vcpu" | "memoryGiB" | "storageGB" | "clustersTo" | "machinesTo") =>
    createValueCitingTableCell(VENDOR_SIZES_FILE, row, column);
  const clustersTo = cell("clustersTo");
  const machinesTo = cell("machinesTo");
  const isWithin =
    holdsForAllSamples(isAtMost, clusters, clustersTo) && holdsForAllSamples(isAtMost, machines, machinesTo);

  const size = (column: CpuOrMemoryKey) =>
    isWithin
      ? cell(column)
      : figure(`${row.label}: extrapolated ${cpuAndMemoryLabels[column]}`, cpuAndMemoryUnits[column])`
        ceil({vendor size}${cell(column)} × max(1, {clusters}${clusters} / {rated clusters}${clustersTo},
        {machines}${machines} / {rated machines}${machinesTo}))`;
  return {nodes: cell("nodes"), vcpu: size("vcpu"), memoryGiB: size("memoryGiB"), storageGB: cell("storageGB")};
}

/**
 * Estimates a platform's total CPU and memory usage as a fixed percentage of the capacity of its vendor's recommended
 * nodes.
 */
export function estimatePlatformUsageFromVendorSizes(
  id: PlatformId,
  load: ClusterAndMachineCounts,
  context: ClusterContext
): CpuAndMemory {
  const size = lookUpVendorRecommendedNodeSize(id, load, context);
  const used = formula("{utilization}% × {nodes} × {node size}");
  return applyFormulaToCpuAndMemory<ModelValue>(
    "Platform usage at the vendor's sizing",
    used,
    context.rule("maker-size-used"),
    size.nodes,
    size
  );
}

function findVendorSizeRow(
  id: PlatformId,
  clusters: number,
  machines: number,
  sizes: readonly VendorRecommendedNodeSizeRow[]
): VendorRecommendedNodeSizeRow {
  const platformSizes = sizes.filter(({platform}) => platform === id);
  const found =
    platformSizes.find((row) => clusters <= row.clustersTo && machines <= row.machinesTo) ?? platformSizes.at(-1);
  if (!found) throw new Error(`${VENDOR_SIZES_FILE}: no row for ${id}`);
  return found;
}

/** Returns whether the platform runs on the control plane nodes, so that the cluster has no workers. */
export function isPlatformOnControlPlane(platform: PlatformWithEnabledComponents, context: ClusterContext): boolean {
  return platform.row.sizedBy === "use" || hasVendorRecommendedNodeSize(platform, "control-plane", context);
}

/**
 * Returns the platform vendor's published nodes, or the size that fits the platform's benchmarked usage on a quorum of
 * `nodes`. `otherRequests` adds the pods that the published size or benchmark does not cover.
 */
export function computeVendorRequirement(
  nodes: Operand,
  {row: {component}, demand, context}: NodeGroupSizingInput,
  {row}: PlatformWithEnabledComponents,
  otherRequests: CpuAndMemory<Operand> | null
): CpuAndMemory<Operand> & {readonly nodes: Operand; readonly storageGB?: Operand} {
  const headroomPercent = context.input("headroomPercent");
  const size = (key: CpuOrMemoryKey, suffix: string) =>
    figure(`${component}: ${cpuAndMemoryLabels[key]}${suffix}`, cpuAndMemoryUnits[key]);

  if (row.sizedBy === "use") {
    const use = interpolateBenchmarkedCpuAndMemory(row.id, demand, context);
    const sizeForUsage = (key: CpuOrMemoryKey) => {
      const requests = otherRequests ? size(key, " used by all pods")`${use[key]} + ${otherRequests[key]}` : use[key];
      return size(key, " required per node")`
        ceil({total usage}${requests} / ((floor({nodes}${nodes} / 2) + 1) × (1 − {headroom}${headroomPercent}%)))`;
    };
    return {nodes, ...mapCpuAndMemory(sizeForUsage)};
  }

  const vendor = lookUpVendorRecommendedNodeSize(row.id, demand, context);
  if (!otherRequests) return vendor;

  // Enlarge the nodes if the other requests do not fit beside the platform, with headroom or with one node down.
  const used = estimatePlatformUsageFromVendorSizes(row.id, demand, context);
  const withOthers = (key: CpuOrMemoryKey) => size(key, " based on vendor sizing")`
    max({vendor size}${vendor[key]}, ceil(({platform usage}${used[key]} + {other pod requests}${otherRequests[key]})
    / min({nodes}${vendor.nodes} × (1 − {headroom}${headroomPercent}%), {nodes} − 1)))`;
  return {...vendor, ...mapCpuAndMemory(withOthers)};
}

/** Enlarges a node group to the size that its platform requires. */
function applyVendorSizing(
  calculated: NodeCountAndSize,
  group: NodeGroupSizingInput,
  platform: PlatformWithEnabledComponents,
  otherRequests: CpuAndMemory<Operand> | null
): NodeCountAndSize {
  const {component} = group.row;
  const vendor = computeVendorRequirement(calculated.nodes, group, platform, otherRequests);
  const sizes = mapCpuAndMemory((key) => {
    const size = (suffix: string) =>
      figure(`${component}: ${cpuAndMemoryLabels[key]}${suffix}`, cpuAndMemoryUnits[key]);
    return size(", capped at the largest node size")`
      min(${size(" including the platform")`max(${calculated[key]}, ${vendor[key]})`}, ${group.maxNodeSize[key]})`;
  });
  if (vendor.storageGB === undefined) return {...calculated, ...sizes};

  return {
    ...sizes,
    nodes: figure(`${component}: nodes`, "nodes")`max(${calculated.nodes}, ${vendor.nodes})`,
    storageGB: figure(`${component}: disk`, "GB")`max(${calculated.storageGB}, ${vendor.storageGB})`
  };
}

function sizeControlPlaneWithPlatform(
  calculated: NodeCountAndSize,
  group: NodeGroupSizingInput,
  platform: PlatformWithEnabledComponents
): NodeCountAndSize {
  const {demand, context} = group;
  const {component} = group.row;
  const requests = [
    sumPlatformRequests(platform, demand, context),
    ...listRequestsOnGeneralPurposeWorkers(group, platform)
  ];
  const sizes = applyVendorSizing(
    calculated,
    group,
    platform,
    applyFormulaToCpuAndMemory<Operand>("Non-platform pod requests", sumFormula, ...requests)
  );
  const disk = figure(`${component}: disk including metrics`, "GB");
  return {...sizes, storageGB: disk`max(${sizes.storageGB}, ${sizeGeneralPurposeWorkerDiskGB(group)})`};
}

function sizeVendorWorkers(
  calculated: NodeCountAndSize,
  group: NodeGroupSizingInput,
  platform: PlatformWithEnabledComponents
): NodeCountAndSize {
  const hasComponents = platform.components.length > 0;
  return applyVendorSizing(
    calculated,
    group,
    platform,
    hasComponents ? sumPlatformRequests(platform, group.demand, group.context) : null
  );
}
