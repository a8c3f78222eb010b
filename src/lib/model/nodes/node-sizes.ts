// Sizes each kind of node group in a management cluster from its demand.

import {
  maxFormula,
  nodeCountForReplicasFormula,
  productFormula,
  roundSizeUpToIntegerFormula,
  sumFormula,
  unroundedNodeCountForReplicasFormula
} from "../../common/engine/common-formulas.js";
import {buildLowLikelyHigh, type LowLikelyHigh} from "../../common/engine/estimates.js";
import {defineVariadicFormula, type Formula, formula} from "../../common/engine/formula.js";
import {roundUpToOdd} from "../../common/engine/formula-compiler.js";
import {
  branchOnModelValues,
  createValueCitingScenarioField,
  createValueCitingTableCell,
  type FormulaResultForOperands,
  type FormulaTemplateLiteralTag,
  figure,
  holdsForAllSamples,
  type ModelValue,
  type Operand,
  toLowLikelyHigh
} from "../../common/engine/value.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {getBomRoleDisplayName} from "../../inputs/catalog/vocabulary.js";
import type {DedicatedNodesEligibleTierId} from "../../inputs/tiers/registry.js";
import type {BomLineHardware} from "../base/bill.js";
import {type ClusterContext, keepOnlyMachinesWithMachineObject, type SizingContext} from "../base/context.js";
import {type NodeGroupSizeField, nodeGroupSizeFieldLabels} from "../base/guide.js";
import {
  applyFormulaToCpuAndMemory,
  type CpuAndMemory,
  type CpuOrMemoryKey,
  mapCpuAndMemory
} from "../base/resources.js";
import {estimateMemoryGiBPerControllerManager} from "../demand/controllers.js";
import type {TraceableManagementClusterDemand} from "../demand/demand.js";
import {
  getComponentResourceRequestsAtIdle,
  getDefaultWorkerNodeSize,
  getPlatformWithEnabledComponents,
  isPrometheusInPlatformBenchmark,
  PLATFORMS_FILE,
  type PlatformWithEnabledComponents,
  sumPlatformRequests
} from "../demand/platform.js";

/** The node count of a node group, with the vCPU, memory (GiB) and disk (GB) of each node. */
export type NodeCountAndSize<T = Operand> = Readonly<Record<NodeGroupSizeField, T>>;

/** The inputs for sizing one node group of a management cluster. */
export interface NodeGroupSizingInput {
  readonly row: Pick<BomLineHardware, "role" | "component" | "hostsEtcd">;
  /**
   * The NKP scaling guide's minimum node count for this group. If set, the load is divided by this count to size each
   * node.
   */
  readonly guideMinNodes?: ModelValue;
  /**
   * The CPU and memory to reserve for the platform, including headroom. It is set only if the platform shares the
   * controllers' nodes.
   */
  readonly platformReservation?: CpuAndMemory | undefined;
  readonly maxNodeSize: CpuAndMemory;
  /** The BOM tiers that run on dedicated nodes, and therefore add no load to the other node groups. */
  readonly dedicated?: Partial<HasDedicatedNodesByTier>;
  readonly demand: TraceableManagementClusterDemand;
  readonly context: ClusterContext;
}

/** Records whether each of etcd, observability and the controllers runs on dedicated nodes. */
export type HasDedicatedNodesByTier = Readonly<Record<DedicatedNodesEligibleTierId, boolean>>;

/** Returns the number of etcd members: the scenario's value, or by default three, which tolerates one failure. */
export function getEtcdMemberCount({scenario, rule, input}: ClusterContext): ModelValue {
  return scenario.etcdMembers === "auto" ? rule("control-plane-nodes") : input("etcdMembers");
}

/** Returns the CPU and memory that pods may use on a default-size worker node, after per-node overhead and headroom. */
function computeWorkerAllocatable({perNode}: PlatformWithEnabledComponents, context: ClusterContext): CpuAndMemory {
  const standardSize = getDefaultWorkerNodeSize(context);
  const headroomPercent = context.input("headroomPercent");
  return applyFormulaToCpuAndMemory<ModelValue>(
    "Usable capacity of a standard worker",
    allocatableFormula,
    standardSize,
    perNode,
    headroomPercent
  );
}

const allocatableFormula = formula("({node size} − {per-node overhead}) × (1 − {headroom}%)");

interface TierLoad extends CpuAndMemory {
  /** The number of nodes that the load is divided across. If it is omitted, the load is not divided. */
  readonly nodes?: ModelValue;
}

/** Returns the likely estimate of the CPU and memory that a BOM tier requests in one management cluster. */
function estimateTierLoad(
  tier: DedicatedNodesEligibleTierId,
  demand: TraceableManagementClusterDemand,
  context: ClusterContext
): TierLoad {
  switch (tier) {
    case "controllers":
      return {
        vcpu: demand.controllerCores.likely,
        memoryGiB: demand.controllerMemoryGiB.likely,
        nodes: context.rule("controller-nodes")
      };
    case "etcd": {
      const members = getEtcdMemberCount(context);
      return {
        vcpu: figure("Total etcd CPU", "cores", productFormula, members, context.rule("etcd-request")),
        memoryGiB: figure("Total etcd memory", "GiB", productFormula, members, demand.etcdMemoryGiB.likely)
      };
    }
    case "observability": {
      const requests = estimateMonitoringRequests(getPlatformWithEnabledComponents(context), demand, context);
      return {
        vcpu: toLowLikelyHigh(requests.vcpu).likely,
        memoryGiB: toLowLikelyHigh(requests.memoryGiB).likely,
        nodes: context.rule("prometheus-replicas")
      };
    }
  }
}

/**
 * Returns the fraction of one worker node's CPU or memory, whichever is higher, that etcd, Prometheus or the
 * controllers (`tier`) would use. It decides when the tier moves to dedicated nodes.
 */
export function computeTierShareOfOneWorkerNode(
  tier: DedicatedNodesEligibleTierId,
  demand: TraceableManagementClusterDemand,
  context: ClusterContext
): ModelValue {
  // The load of the controllers and of Prometheus is divided by their node count, so that their dedicated nodes free
  // about as many workers as they add. etcd's load is deliberately not divided: the result is the total of all members,
  // despite the label's "per node". Three members therefore move out when each fills about a third of the
  // `own-nodes-from` threshold. No reason is recorded, but the argument for dividing does not apply to etcd, which
  // leaves the control plane and frees no workers.
  const platform = getPlatformWithEnabledComponents(context);

  // Without a platform, Prometheus is almost alone on its workers and they grow with it,
  // so it is compared with the largest metrics node instead of the standard worker.
  const growsWithWorkers = tier === "observability" && platform.row.sizedBy === "demand";
  const capacity = growsWithWorkers ? allocatableOnMetricsNode(context) : computeWorkerAllocatable(platform, context);
  const load = estimateTierLoad(tier, demand, context);

  const terms = [load.vcpu, capacity.vcpu, load.memoryGiB, capacity.memoryGiB];
  if (load.nodes !== undefined) terms.push(load.nodes);
  return figure(
    `${getBomRoleDisplayName(tier)}: load per node relative to a standard worker`,
    "ratio",
    fillRatioFormula,
    ...terms
  );
}

const fillRatioFormula = formula("max({cores} / {usable cores}, {memory} / {usable memory})[ / {nodes}]");

type MetricsDemand = Pick<
  TraceableManagementClusterDemand,
  "series" | "prometheusMemoryGB" | "prometheusCores" | "stateMetricsMemoryGB"
>;

function allocatableOnMetricsNode(context: ClusterContext): CpuAndMemory {
  const maxSize = {vcpu: context.rule("metrics-node-vcpu"), memoryGiB: context.rule("node-memory-cap")};
  return applyFormulaToCpuAndMemory<ModelValue>(
    "Capacity of the largest Prometheus node",
    formula("{node size} − {per-node overhead}"),
    maxSize,
    getPlatformWithEnabledComponents(context).perNode
  );
}

/** Counts the dedicated Prometheus nodes: two, or more if the load exceeds two nodes of the maximum size. */
function countPrometheusNodes(
  demand: MetricsDemand,
  context: ClusterContext,
  count = nodeCountForReplicasFormula
): LowLikelyHigh<ModelValue> {
  const needed = computePrometheusReplicaCapacity({demand, context});
  const capacity = allocatableOnMetricsNode(context);
  const replicas = context.rule("prometheus-replicas");
  const nodes = mapCpuAndMemory((key) =>
    figure("Prometheus nodes", "nodes", count, replicas, needed[key], capacity[key])
  );
  return toLowLikelyHigh(figure("Prometheus nodes", "nodes", maxFormula, nodes.vcpu, nodes.memoryGiB));
}

/**
 * Returns the number of Prometheus shards. On shared worker nodes, it is the fewest shards that each fit on one node.
 * On dedicated nodes, it is 1 if each of two nodes can hold all series, and otherwise one shard per node.
 */
export function countPrometheusShards(
  demand: MetricsDemand,
  isOnDedicatedNodes: boolean,
  context: ClusterContext
): ModelValue {
  // With one shard per dedicated node, each node runs two shard replicas, so an odd number of nodes is fully used.
  const {limit, rule, input} = context;
  const maxSeries = figure("Max. series per Prometheus shard", "series")`
    {soft limit}${limit("series")} × (1 − {headroom}${input("headroomPercent")}%)`;
  const series = demand.series.likely;

  if (!isOnDedicatedNodes) {
    const memory = figure("Prometheus memory", "GiB")`{memory}${demand.prometheusMemoryGB.likely} GB in GiB`;
    return figure("Prometheus shards", "")`
      max(1, ceil({series}${series} / {max. series per shard}${maxSeries}),
      ceil({memory}${memory} / {usable worker memory}${computeWorkerAllocatable(getPlatformWithEnabledComponents(context), context).memoryGiB}))`;
  }

  const nodes = countPrometheusNodes(demand, context).likely;
  const fitsOneShard = (count: number, replicas: number, load: number, seriesLimit: number) =>
    count <= replicas && load <= seriesLimit;
  return branchOnModelValues(fitsOneShard, nodes, rule("prometheus-replicas"), series, maxSeries)
    ? createValueCitingScenarioField("centraliseMetrics", "Prometheus is not sharded", "", 1)
    : nodes;
}

/**
 * Calculates a node group's node count, vCPU, memory or disk (`column`) and labels the result with the group's name.
 * Write the formula as a tagged template, or pass a `Formula` and its operands after `column`.
 */
export function evaluateNodeGroupSizeFormula(
  group: NodeGroupSizingInput,
  column: NodeGroupSizeField
): FormulaTemplateLiteralTag;
export function evaluateNodeGroupSizeFormula<T extends readonly Operand[]>(
  group: NodeGroupSizingInput,
  column: NodeGroupSizeField,
  rule: Formula,
  ...terms: T
): FormulaResultForOperands<T>;
export function evaluateNodeGroupSizeFormula(
  {row}: NodeGroupSizingInput,
  column: NodeGroupSizeField,
  rule?: Formula,
  ...terms: Operand[]
): unknown {
  const {name, unit} = nodeGroupSizeFieldLabels[column];
  const label = `${row.component}: ${name} (calculated)`;
  return rule ? figure(label, unit, rule, ...terms) : figure(label, unit);
}

function clampNodeSize(group: NodeGroupSizingInput, column: CpuOrMemoryKey, size: Operand): Operand {
  const kind = column === "vcpu" ? "vcpu" : "memory";
  const {rule} = group.context;
  return evaluateNodeGroupSizeFormula(group, column)`
    min(max({minimum}${rule(`node-${kind}-floor`)}, {required size}${size}), {maximum}${group.maxNodeSize[column]})`;
}

/** Returns the vCPU and unrounded memory (GiB) of a dedicated etcd node. The vCPU comes from etcd's hardware guide. */
export function computeEtcdMemberCapacity(group: NodeGroupSizingInput): CpuAndMemory<Operand> {
  const {demand, context} = group;
  const memoryGiB = figure("Memory required per etcd member", "GiB")`
    max({minimum}${context.rule("etcd-memory-floor")}, {usage}${demand.etcdMemoryGiB} / {target utilization}${context.limit("api-memory")}%)`;
  return {vcpu: selectEtcdVcpu(group), memoryGiB};
}

export function sizeDedicatedEtcdNodes(group: NodeGroupSizingInput, members: Operand): NodeCountAndSize {
  const {vcpu, memoryGiB} = computeEtcdMemberCapacity(group);
  return {
    nodes: members,
    vcpu,
    memoryGiB: evaluateNodeGroupSizeFormula(group, "memoryGiB", roundSizeUpToIntegerFormula, memoryGiB),
    storageGB: sizeEtcdDisk(group)
  };
}

function sizeEtcdDisk(group: NodeGroupSizingInput): Operand {
  const {rule} = group.context;
  const quota = group.demand.etcdQuotaGiB;
  return evaluateNodeGroupSizeFormula(group, "storageGB")`
    max({minimum}${rule("etcd-storage-floor")},
    ceil({disk-to-quota ratio}${rule("etcd-storage-quotas")} × {quota}${quota} GiB in GB))`;
}

const withHeadroom = formula("{usage} / {target utilization}%");

/**
 * Computes the memory (GiB) that a node needs: the memory of its main process, plus that of an optional colocated
 * process, divided by the target utilization.
 */
export const requiredNodeMemoryGiBFormula = defineVariadicFormula(
  (share, gb, gib) => `${gib === undefined ? `${gb} GB in GiB` : `(${gb} GB in GiB + ${gib})`} / ${share}%`,
  ["target utilization", "memory", "colocated memory"]
);

/** Computes the load per node with one node down (N+1), plus the overhead that every node has. */
const perNodeLoadFormula = formula("ceil({total} / max(1, {nodes} − 1)[ + {per-node overhead}]), sized for N+1");

/**
 * Computes the vCPU per control plane node with stacked etcd and one node down (N+1). It rounds to the nearest vCPU
 * instead of up, because the vCPU for etcd is already that of a whole machine in etcd's hardware guide.
 */
const perNodeLoadWithEtcdFormula = formula("round({total} / ({nodes} − 1) + {etcd vCPU}), sized for N+1");

/** Counts the maximum-size nodes needed to carry a load with one node down. The result is at least a given minimum. */
export const nPlusOneNodeCountFormula: Formula = {
  names: ["minimum nodes", "total", "largest node size", "per-node overhead"],
  format: (nodes, shared, cap, fixed) =>
    `max(${nodes}, ceil(${shared} / ${fixed === undefined ? cap : `(${cap} − ${fixed})`}) + 1)`,
  apply: (nodes, shared, cap, fixed = 0) =>
    cap > fixed ? Math.max(nodes, Math.ceil(shared / (cap - fixed) - 1e-9) + 1) : nodes
};

/**
 * Counts the maximum-size nodes needed to carry a load with one node down, rounded up to an odd number for etcd quorum.
 */
export const oddNPlusOneNodeCountFormula: Formula = {
  names: nPlusOneNodeCountFormula.names,
  format: (...terms) => `next odd(${nPlusOneNodeCountFormula.format(...terms)})`,
  apply: (...terms) => roundUpToOdd(nPlusOneNodeCountFormula.apply(...(terms as [number, number, number, number])))
};

/**
 * Sizes control plane nodes to carry the API server load with one node down. If `members` (the number of stacked etcd
 * members) is given, it is used as the node count.
 */
export function sizeControlPlaneNodes(group: NodeGroupSizingInput, members?: ModelValue): NodeCountAndSize {
  const {row, context} = group;
  const {rule} = context;
  const etcd = row.hostsEtcd ? [selectEtcdVcpu(group)] : [];
  const {cores, gib} = computeApiServerCapacity(group);

  const nodes = members ?? group.guideMinNodes ?? rule("control-plane-nodes");
  const storage = row.hostsEtcd ? [sizeEtcdDisk(group)] : [];
  const countFormula = row.hostsEtcd ? oddNPlusOneNodeCountFormula : nPlusOneNodeCountFormula;
  const vcpuFormula = row.hostsEtcd ? perNodeLoadWithEtcdFormula : perNodeLoadFormula;

  return {
    nodes:
      members ??
      evaluateNodeGroupSizeFormula(group, "nodes", countFormula, nodes, cores, group.maxNodeSize.vcpu, ...etcd),
    vcpu: clampNodeSize(group, "vcpu", evaluateNodeGroupSizeFormula(group, "vcpu", vcpuFormula, cores, nodes, ...etcd)),
    memoryGiB: clampNodeSize(
      group,
      "memoryGiB",
      evaluateNodeGroupSizeFormula(group, "memoryGiB", roundSizeUpToIntegerFormula, gib)
    ),
    storageGB: evaluateNodeGroupSizeFormula(group, "storageGB", maxFormula, rule("node-storage-floor"), ...storage)
  };
}

/** Returns the cores of all API servers and the memory (GiB) of one, with any stacked etcd, at their target utilization. */
export function computeApiServerCapacity({
  row,
  demand,
  context
}: NodeGroupSizingInput): Record<"cores" | "gib", Operand> {
  const memory = [demand.apiServerMemoryGB, ...(row.hostsEtcd ? [demand.etcdMemoryGiB] : [])];
  const getTarget = (limitId: string) =>
    lowerTargetForHeadroom("Target API server utilization", context.limit(limitId), context);
  return {
    cores: figure("CPU required for API servers", "cores", withHeadroom, demand.apiServerCores, getTarget("api-cpu")),
    gib: figure(
      "Memory required per API server",
      "GiB",
      requiredNodeMemoryGiBFormula,
      getTarget("api-memory"),
      ...memory
    )
  };
}

/** Returns a target utilization in percent, lowered if necessary to leave the scenario's headroom. */
function lowerTargetForHeadroom(label: string, targetPercent: ModelValue, {input}: ClusterContext): ModelValue {
  const headroomPercent = input("headroomPercent");
  return holdsForAllSamples((used, headroom) => used + headroom <= 100, targetPercent, headroomPercent)
    ? targetPercent
    : figure(label, "%")`min({default target}${targetPercent}, 100 − {headroom percentage}${headroomPercent})`;
}

/**
 * Returns the CPU or memory that the kubelet and DaemonSets use on each node, as a list of formula operands. The list
 * is empty for the nodes of the NKP scaling guide, whose sizes already allow for them.
 */
const listNodeOverhead = ({guideMinNodes, context}: NodeGroupSizingInput, key: CpuOrMemoryKey): ModelValue[] =>
  guideMinNodes === undefined ? [getPlatformWithEnabledComponents(context).perNode[key]] : [];

export function computeControllerCapacity({
  demand,
  platformReservation,
  context
}: NodeGroupSizingInput): CpuAndMemory<Operand> {
  const getTarget = (limitId: string) =>
    lowerTargetForHeadroom("Target controller utilization", context.limit(limitId), context);
  const cores = demand.controllerCores;
  const gib = demand.controllerMemoryGiB;
  const capacity = {
    vcpu: figure("CPU required for controllers", "cores", withHeadroom, cores, getTarget("controller-cpu")),
    memoryGiB: figure("Memory required for controllers", "GiB", withHeadroom, gib, getTarget("controller-memory"))
  };
  return platformReservation
    ? applyFormulaToCpuAndMemory<Operand>(
        "Controller and platform requirements",
        sumFormula,
        capacity,
        platformReservation
      )
    : capacity;
}

/** Sizes controller nodes for N+1: two nodes, or more if the load exceeds the maximum node size. */
export function sizeControllerNodes(group: NodeGroupSizingInput): NodeCountAndSize {
  const {rule} = group.context;
  const capacity = computeControllerCapacity(group);
  const nodes = group.guideMinNodes ?? rule("controller-nodes");
  const nodesByResource = mapCpuAndMemory((key) =>
    evaluateNodeGroupSizeFormula(
      group,
      "nodes",
      nPlusOneNodeCountFormula,
      nodes,
      capacity[key],
      group.maxNodeSize[key],
      ...listNodeOverhead(group, key)
    )
  );
  return {
    nodes: evaluateNodeGroupSizeFormula(group, "nodes", maxFormula, nodesByResource.vcpu, nodesByResource.memoryGiB),
    ...mapCpuAndMemory((key) =>
      clampNodeSize(
        group,
        key,
        evaluateNodeGroupSizeFormula(
          group,
          key,
          perNodeLoadFormula,
          capacity[key],
          nodes,
          ...listNodeOverhead(group, key)
        )
      )
    ),
    storageGB: rule("node-storage-floor")
  };
}

export function computePrometheusReplicaCapacity({
  demand,
  context
}: {
  demand: MetricsDemand;
  context: ClusterContext;
}): CpuAndMemory<Operand> {
  const cores = demand.prometheusCores;
  const {rule, limit} = context;
  const share = lowerTargetForHeadroom(
    "Target Prometheus memory utilization",
    rule("prometheus-memory-share"),
    context
  );
  const gb = figure("Prometheus and kube-state-metrics memory (all series)", "GB")`
    ${demand.prometheusMemoryGB} + ${demand.stateMetricsMemoryGB}`;
  return {
    vcpu: figure("CPU required per Prometheus replica", "cores", withHeadroom, cores, limit("controller-cpu")),
    memoryGiB: figure("Memory required per Prometheus replica", "GiB", requiredNodeMemoryGiBFormula, share, gb)
  };
}

/**
 * Returns the disk size (GB) of a general-purpose worker node, including a Prometheus volume unless Prometheus has
 * dedicated nodes.
 */
export function sizeGeneralPurposeWorkerDiskGB(group: NodeGroupSizingInput): Operand {
  const {demand, context, dedicated} = group;
  if (dedicated?.observability) return context.rule("node-storage-floor");
  return sizeDiskWithVolumes(group, sizePrometheusVolumeGB(demand.prometheusDiskGB, context));
}

function sizeDiskWithVolumes(group: NodeGroupSizingInput, volumes: Operand): Operand {
  const {rule} = group.context;
  const both = evaluateNodeGroupSizeFormula(group, "storageGB", sumFormula, volumes, rule("node-system-storage"));
  return evaluateNodeGroupSizeFormula(group, "storageGB", maxFormula, rule("node-storage-floor"), both);
}

/**
 * Counts the nodes needed for all Prometheus replicas. A replica that exceeds the maximum node size spans several
 * nodes.
 */
function countReplicaNodes(group: NodeGroupSizingInput, need: CpuAndMemory<Operand>): Operand {
  const nodes = mapCpuAndMemory(
    (key) => evaluateNodeGroupSizeFormula(group, "nodes")`
      {replicas}${group.context.rule("prometheus-replicas")}
      × max(1, ceil({replica size}${need[key]} / {largest node size}${group.maxNodeSize[key]}))`
  );
  return evaluateNodeGroupSizeFormula(group, "nodes", maxFormula, nodes.vcpu, nodes.memoryGiB);
}

/** Sizes nodes that each run one Prometheus replica. If `withControllers` is true, they also run the controllers. */
export function sizePrometheusReplicaNodes(group: NodeGroupSizingInput, withControllers: boolean): NodeCountAndSize {
  const replica = computePrometheusReplicaCapacity(group);
  const metrics = mapCpuAndMemory((key) =>
    listNodeOverhead(group, key).reduce<Operand>(
      (required, overhead) =>
        evaluateNodeGroupSizeFormula(group, key)`{Prometheus replica}${required} + {per-node overhead}${overhead}`,
      replica[key]
    )
  );
  const capacity = computeControllerCapacity(group);
  const nodes = group.guideMinNodes ?? group.context.rule("controller-nodes");
  const size = (key: CpuOrMemoryKey) =>
    withControllers
      ? evaluateNodeGroupSizeFormula(group, key, perNodeLoadFormula, capacity[key], nodes, metrics[key])
      : evaluateNodeGroupSizeFormula(group, key, roundSizeUpToIntegerFormula, metrics[key]);

  // With one of two nodes down, the other runs a Prometheus replica and all controllers.
  const peakNodeLoad = withControllers
    ? applyFormulaToCpuAndMemory("Prometheus and controller requirements", sumFormula, metrics, capacity)
    : metrics;
  return {
    nodes: countReplicaNodes(group, peakNodeLoad),
    ...mapCpuAndMemory((key) => clampNodeSize(group, key, size(key))),
    storageGB: sizeGeneralPurposeWorkerDiskGB(group)
  };
}

export function sizeDedicatedPrometheusNodes(group: NodeGroupSizingInput): NodeCountAndSize {
  const {demand, context} = group;
  const metrics = computePrometheusReplicaCapacity(group);
  const {perNode} = getPlatformWithEnabledComponents(context);
  const replicas = context.rule("prometheus-replicas");
  const nodes = countPrometheusNodes(demand, context);
  const shards = countPrometheusShards(demand, true, context);
  const fractionalNodes = countPrometheusNodes(demand, context, unroundedNodeCountForReplicasFormula);
  const size = (key: CpuOrMemoryKey) => evaluateNodeGroupSizeFormula(group, key)`
    ceil({replicas}${replicas} × {replica size}${metrics[key]} / {nodes before rounding}${fractionalNodes}
    + {per-node overhead}${perNode[key]})`;

  // Like CPU and memory, the disk is sized for a full node, so that adding a node does not shrink the others.
  const dataPerShard = figure("Data per Prometheus shard on a full node", "GB")`
    {total data}${demand.prometheusDiskGB} / {shards}${shards} × {nodes}${nodes} / {nodes before rounding}${fractionalNodes}`;
  const volumes = figure("Prometheus volume capacity per node", "GB")`
    {replicas}${replicas} × {shards}${shards} / {nodes}${nodes} × {volume size}${sizePrometheusVolumeGB(dataPerShard, context)}`;

  return {
    nodes,
    ...mapCpuAndMemory((key) => clampNodeSize(group, key, size(key))),
    storageGB: sizeDiskWithVolumes(group, volumes)
  };
}

/**
 * Sizes the worker nodes of a management cluster that has no platform components. They run the controllers and
 * Prometheus, unless those have dedicated nodes.
 */
export function sizeWorkersForClusterApiOnly(group: NodeGroupSizingInput): NodeCountAndSize {
  const {dedicated, context} = group;
  if (!dedicated?.observability) return sizePrometheusReplicaNodes(group, !dedicated?.controllers);
  return dedicated.controllers ? getMinimumWorkerCountAndSize(context) : sizeControllerNodes(group);
}

export function getMinimumWorkerCountAndSize({rule}: ClusterContext): NodeCountAndSize<ModelValue> {
  return {
    nodes: rule("controller-nodes"),
    vcpu: rule("node-vcpu-floor"),
    memoryGiB: rule("node-memory-floor"),
    storageGB: rule("node-storage-floor")
  };
}

/**
 * Returns the CPU and memory requests of the controllers and of Prometheus, omitting either if it has dedicated nodes.
 * Prometheus is also omitted if the platform's benchmarked usage already includes it.
 */
export function listRequestsOnGeneralPurposeWorkers(
  {demand, context, dedicated}: Pick<NodeGroupSizingInput, "demand" | "context" | "dedicated">,
  platform: PlatformWithEnabledComponents
): CpuAndMemory<Operand>[] {
  const controllers = {vcpu: demand.controllerCores, memoryGiB: demand.controllerMemoryGiB};
  const isMonitoringCounted = dedicated?.observability || isPrometheusInPlatformBenchmark(context);
  return [
    ...(dedicated?.controllers ? [] : [controllers]),
    ...(isMonitoringCounted ? [] : [estimateMonitoringRequests(platform, demand, context)])
  ];
}

/** Sums the requests of the platform's components and of all other pods that have no dedicated nodes. */
export function sumWorkerRequests(
  group: NodeGroupSizingInput,
  platform: PlatformWithEnabledComponents
): CpuAndMemory<Operand> {
  const requests = [
    sumPlatformRequests(platform, group.demand, group.context),
    ...listRequestsOnGeneralPurposeWorkers(group, platform)
  ];
  return mapCpuAndMemory((key) =>
    evaluateNodeGroupSizeFormula(group, key, sumFormula, ...requests.map((amount) => amount[key]))
  );
}

const workerLoadExpression = "max({cores} / {usable cores per worker}, {memory} / {usable memory per worker})";
const standardWorkerCountFormula = formula(`max({minimum workers}, ceil(${workerLoadExpression}) + 1)`);
const enlargedWorkerCountFormula = formula(
  `max(ceil({minimum workers} / {size multiplier}), ceil(${workerLoadExpression} / {size multiplier}) + 1)`
);

/** Computes a worker node's disk size: its base disk plus an equal part of the platform's persistent volumes. */
export const totalDiskSizePerWorkerFormula = formula("{base disk} + ceil({platform volumes} / {workers})");
const enlargedDiskFormula = formula("({base disk} + ceil({platform volumes} / {workers})) × {size multiplier}");

/**
 * Sizes the platform's worker pool: enough default-size nodes for all requests and per-node overhead, plus one spare.
 */
export function sizePlatformWorkerNodes(
  group: NodeGroupSizingInput,
  platform: PlatformWithEnabledComponents
): NodeCountAndSize {
  const {context} = group;
  const {rule} = context;
  const standardSize = getDefaultWorkerNodeSize(context);
  const capacity = computeWorkerAllocatable(platform, context);
  const totalRequests = sumWorkerRequests(group, platform);

  const multiplier = computeWorkerSizeMultiplier(group, standardSize.memoryGiB, capacity.memoryGiB);
  const isStandardSize = holdsForAllSamples((factor) => factor === 1, multiplier);
  const minimum =
    platform.row.workers === null
      ? rule("controller-nodes")
      : createValueCitingTableCell(PLATFORMS_FILE, platform.row, "workers");
  const multiplierOperand = isStandardSize ? [] : [multiplier];
  const count = isStandardSize ? standardWorkerCountFormula : enlargedWorkerCountFormula;
  const disk = isStandardSize ? totalDiskSizePerWorkerFormula : enlargedDiskFormula;
  const loads = [totalRequests.vcpu, capacity.vcpu, totalRequests.memoryGiB, capacity.memoryGiB];

  return {
    nodes: evaluateNodeGroupSizeFormula(group, "nodes", count, minimum, ...multiplierOperand, ...loads),
    ...mapCpuAndMemory((key) =>
      isStandardSize
        ? standardSize[key]
        : evaluateNodeGroupSizeFormula(group, key, productFormula, multiplier, standardSize[key])
    ),
    storageGB: evaluateNodeGroupSizeFormula(
      group,
      "storageGB",
      disk,
      sizeGeneralPurposeWorkerDiskGB(group),
      platform.storageGB,
      minimum,
      ...multiplierOperand
    )
  };
}

/** Returns the likely memory (GiB) of the largest controller pod. */
export function estimateLargestPodMemoryGiB(
  demand: TraceableManagementClusterDemand,
  context: ClusterContext
): ModelValue {
  const managers = [
    ...estimateMemoryGiBPerControllerManager(keepOnlyMachinesWithMachineObject(demand), context),
    ...demand.operators.map(({memoryGiB}) => memoryGiB)
  ];
  return figure("Largest pod memory", "GiB", maxFormula, ...managers.map(({likely}) => likely));
}

/**
 * Returns the factor (1, 2, 4 and so on) by which the default worker node must grow to hold the largest controller pod.
 */
function computeWorkerSizeMultiplier(
  {demand, context, maxNodeSize, dedicated}: NodeGroupSizingInput,
  standardSize: ModelValue,
  capacity: ModelValue
): ModelValue {
  // Powers of two match instance sizes. Only the likely estimate is used, so a higher estimate never results in fewer
  // nodes. Prometheus is ignored, because it is sharded or moved to dedicated nodes instead.
  if (dedicated?.controllers) return createValueCitingScenarioField("controllerNodes", "Worker size multiplier", "", 1);
  const pod = estimateLargestPodMemoryGiB(demand, context);
  return figure("Worker size multiplier", "")`
    2^max(0, min(floor(log2({largest node size}${maxNodeSize.memoryGiB} / {standard worker size}${standardSize})),
    ceil(log2({largest pod memory}${pod} / {usable worker memory}${capacity}))))`;
}

type EtcdClass = Catalog["etcdClasses"][number];

const ETCD_CLASSES_FILE = "upstream/etcd-hardware-classes.csv";

/**
 * Returns the smallest example machine in etcd's hardware guide that supports a database size and request rate. If none
 * does, it returns the largest.
 */
export function findEtcdHardwareClass(
  databaseMB: number,
  requestsPerSecond: number,
  {etcdClasses}: Catalog
): EtcdClass {
  const holds = ({dataMBTo, requestsPerSecondBelow}: EtcdClass) =>
    (dataMBTo === null || databaseMB <= dataMBTo) &&
    (requestsPerSecondBelow === null || requestsPerSecond < requestsPerSecondBelow);
  const found = etcdClasses.find(holds) ?? etcdClasses.at(-1);
  if (!found) throw new Error(`${ETCD_CLASSES_FILE}: no rows`);
  return found;
}

/**
 * Creates a formula that returns its vCPU operand unchanged. Its text tells the user that the vCPU comes from size
 * class `id` in etcd's hardware guide, and for which request rate.
 */
export function createEtcdHardwareGuideVcpuFormula(id: string): Formula {
  return {
    prose: "looked-up",
    names: ["vCPU", "peak"],
    format: (vcpu, requests) =>
      `${vcpu} from etcd's ${id} hardware class, selected for a load of ${requests} requests/s`,
    apply: (vcpu) => vcpu
  };
}

/** Returns the vCPU per etcd member, based on the request rate alone. Stored data affects only memory and disk. */
function selectEtcdVcpu({demand, context: {catalog}}: NodeGroupSizingInput): LowLikelyHigh<ModelValue> {
  return buildLowLikelyHigh((level) => {
    const requests = demand.peakWritesPerSecond[level];
    const row = branchOnModelValues((perSecond) => findEtcdHardwareClass(0, perSecond, catalog), requests);
    return figure(
      "vCPU per etcd member",
      "vCPU",
      createEtcdHardwareGuideVcpuFormula(row.id),
      createValueCitingTableCell(ETCD_CLASSES_FILE, row, "vcpu"),
      requests
    );
  });
}

/** Returns the Prometheus volume size in whole GB: the retained data divided by the target disk utilization. */
export function sizePrometheusVolumeGB<Retained extends Operand>(
  retainedGB: Retained,
  {rule}: Pick<SizingContext, "rule">
): FormulaResultForOperands<[Retained]>;
export function sizePrometheusVolumeGB(retainedGB: Operand, {rule}: Pick<ClusterContext, "rule">): Operand {
  const needed = figure(
    "Disk required per Prometheus instance",
    "GB",
    withHeadroom,
    retainedGB,
    rule("prometheus-disk-share")
  );
  return figure("Prometheus volume size", "GB", roundSizeUpToIntegerFormula, needed);
}

/**
 * Returns the total CPU and memory requests of Prometheus and kube-state-metrics. The estimate is raised to the
 * requests of the platform's bundled Prometheus if those are higher.
 */
export function estimateMonitoringRequests(
  {prometheus}: PlatformWithEnabledComponents,
  demand: TraceableManagementClusterDemand,
  {rule}: ClusterContext
): CpuAndMemory<Operand> {
  const replicas = rule("prometheus-replicas");
  const estimated = {
    vcpu: figure("CPU of all Prometheus replicas", "cores", productFormula, replicas, demand.prometheusCores),
    memoryGiB: figure("Memory of all Prometheus replicas and kube-state-metrics", "GiB")`
      ({replicas}${replicas} × {memory per replica}${demand.prometheusMemoryGB}
      + {kube-state-metrics memory}${demand.stateMetricsMemoryGB}) GB in GiB`
  };
  return prometheus
    ? applyFormulaToCpuAndMemory<Operand>(
        "Monitoring requests",
        maxFormula,
        getComponentResourceRequestsAtIdle(prometheus),
        estimated
      )
    : estimated;
}
