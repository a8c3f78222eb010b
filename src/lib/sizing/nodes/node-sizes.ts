import type {Catalog} from "../../catalog/tables.js";
import {type Role, roleName} from "../../catalog/vocabulary.js";
import {largest, product, sum} from "../../engine/common-formulas.js";
import {type Estimate, eachLevel} from "../../engine/estimates.js";
import {type Formula, formula, variadicFormula} from "../../engine/formula.js";
import {nextOdd} from "../../engine/formula-compiler.js";
import {
  branchOn,
  estimateOf,
  type FormulaTag,
  figure,
  fromScenario,
  fromTable,
  holdsForAllSamples,
  type Operand,
  type Result,
  type Value
} from "../../engine/value.js";
import type {BillLineSpec} from "../../model/bill.js";
import type {FieldKey} from "../../scenario/fields.js";
import {type SizingContext, withMachineObjects} from "../base/context.js";
import {columns, type SizeDimension} from "../base/guide.js";
import {type AmountKey, amountBy, eachAmount, mapResources, type Resources} from "../base/resources.js";
import {managersMemory} from "../demand/controllers.js";
import type {DemandValues} from "../demand/demand.js";
import {
  defaultWorkerSize,
  ownRequest,
  PLATFORMS,
  type Platform,
  platformRequests,
  resolvePlatform
} from "../demand/platform.js";

export type Sizes<Each = Operand> = Readonly<Record<SizeDimension, Each>>;

export interface NodeSizingInput {
  readonly row: Pick<BillLineSpec, "role" | "component" | "hostsEtcd">;
  /** How many nodes share the load, where the guide says it: its fewest. */
  readonly shared?: Value;
  /** What the platform asks for on the controllers' nodes, with what is kept free; its own workers count it themselves. */
  readonly platformRoom?: Resources | undefined;
  readonly largest: Resources;
  /** What has nodes of its own, and is not on these. */
  readonly dedicated?: Dedicated;
  readonly demand: DemandValues;
  readonly context: SizingContext;
}

export const dedicatedFields = {
  etcd: "etcdNodes",
  observability: "observabilityNodes",
  controllers: "controllerNodes"
} as const satisfies Partial<Record<Role, FieldKey>>;
export type DedicatedTier = keyof typeof dedicatedFields;
export type Dedicated = Readonly<Record<DedicatedTier, boolean>>;

/** Three members of etcd, of which one may be lost, unless the scenario says five. */
export function etcdMembersOf({scenario, rule, input}: SizingContext): Value {
  return scenario.etcdMembers === "auto" ? rule("control-plane-nodes") : input("etcdMembers");
}

function allocatableOnWorker({eachNode}: Platform, context: SizingContext): Resources {
  const [usual, free] = [defaultWorkerSize(context), context.input("headroomPercent")];
  return amountBy<Value>("Usable capacity of a standard worker", leftForPods, usual, eachNode, free);
}

const leftForPods = formula("({node size} − {per-node overhead}) × (1 − {headroom}%)");

/** How much of a usual worker each node of a tier would fill: what it adds, it frees elsewhere from then on. */
export function workerFillRatio(tier: DedicatedTier, demand: DemandValues, context: SizingContext): Value {
  const platform = resolvePlatform(context);
  const {rule} = context;
  // without a platform beside it, Prometheus has its workers nearly for itself, and they grow with it
  const isAlone = tier === "observability" && platform.row.sizedBy === "demand";
  const room = isAlone ? allocatableOnMetricsNode(context) : allocatableOnWorker(platform, context);
  const members = etcdMembersOf(context);
  const inAll = (): [Value, Value, ...Value[]] => {
    if (tier === "controllers")
      return [demand.controllerCores.likely, demand.controllerMemoryGiB.likely, rule("controller-nodes")];
    if (tier === "etcd")
      return [
        figure("Total etcd CPU", "cores", product, members, rule("etcd-request")),
        figure("Total etcd memory", "GiB", product, members, demand.etcdMemoryGiB.likely)
      ];
    const {vcpu, memoryGiB} = monitoringRequests(platform, demand, context);
    return [estimateOf(vcpu).likely, estimateOf(memoryGiB).likely, rule("prometheus-replicas")];
  };
  const [vcpu, memoryGiB, ...nodes] = inAll();
  const terms = [vcpu, room.vcpu, memoryGiB, room.memoryGiB, ...nodes];
  return figure(`${roleName(tier)}: load per node relative to a standard worker`, "ratio", fillRatioFormula, ...terms);
}

const fillRatioFormula = formula("max({cores} / {usable cores}, {memory} / {usable memory})[ / {nodes}]");

/** What has nodes of its own: as the scenario says, or as soon as each nearly fills a usual worker. */
export function selectDedicatedTiers(demand: DemandValues, context: SizingContext): Dedicated {
  const isMeasured = resolvePlatform(context).row.sizedBy === "use"; // with its own metrics among what it uses
  const isLarge = (share: number, percent: number) => share >= percent / 100;
  const isOwn = (tier: DedicatedTier) => {
    const chosen = context.scenario[dedicatedFields[tier]];
    if (chosen !== "auto") return chosen === "own";
    if (isMeasured && tier === "observability") return false;
    return branchOn(isLarge, workerFillRatio(tier, demand, context), context.rule("own-nodes-from"));
  };
  return {etcd: isOwn("etcd"), observability: isOwn("observability"), controllers: isOwn("controllers")};
}

/** Machines for a load that is there in several copies, spread over all of them, so that it grows by one at a time. */
export const machinesFor = formula("max({replicas}, ceil({replicas} × {load} / {node capacity}))");

/** The same, the last of them in part: each has what a full one has, so that one more makes none smaller. */
export const machinesFilled = formula("max({replicas}, {replicas} × {load} / {node capacity})");

type Metrics = Pick<DemandValues, "series" | "prometheusMemoryGB" | "prometheusCores" | "stateMetricsMemoryGB">;

function allocatableOnMetricsNode(context: SizingContext): Resources {
  const most = {vcpu: context.rule("metrics-node-vcpu"), memoryGiB: context.rule("node-memory-cap")};
  return amountBy<Value>(
    "Capacity of the largest Prometheus node",
    formula("{node size} − {per-node overhead}"),
    most,
    resolvePlatform(context).eachNode
  );
}

/** Nodes for Prometheus alone: two as large as they need, then more of the largest size that is used for them. */
function prometheusNodes(demand: Metrics, context: SizingContext, count = machinesFor): Estimate<Value> {
  const [needed, room] = [metricsRoom({demand, context}), allocatableOnMetricsNode(context)];
  const replicas = context.rule("prometheus-replicas");
  const nodes = mapResources((key) => figure("Prometheus nodes", "nodes", count, replicas, needed[key], room[key]));
  return estimateOf(figure("Prometheus nodes", "nodes", largest, nodes.vcpu, nodes.memoryGiB));
}

/**
 * Into how many parts Prometheus is split. On workers each fits one. On nodes of its own there are as many parts as nodes,
 * unless two nodes with all series on both are enough: so each node has two parts, and a third or fifth one is of use.
 */
export function prometheusShardCount(demand: Metrics, isOnOwnNodes: boolean, context: SizingContext): Value {
  const {limit, rule, input} = context;
  const most = figure("Max. series per Prometheus shard", "series")`
    {soft limit}${limit("series")} × (1 − {headroom}${input("headroomPercent")}%)`;
  const series = demand.series.likely;
  if (!isOnOwnNodes) {
    const memory = figure("Prometheus memory", "GiB")`{memory}${demand.prometheusMemoryGB.likely} GB in GiB`;
    return figure("Prometheus shards", "")`
      max(1, ceil({series}${series} / {max. series per shard}${most}),
      ceil({memory}${memory} / {usable worker memory}${allocatableOnWorker(resolvePlatform(context), context).memoryGiB}))`;
  }
  const nodes = prometheusNodes(demand, context).likely;
  const isOne = (count: number, replicas: number, load: number, advised: number) =>
    count <= replicas && load <= advised;
  return branchOn(isOne, nodes, rule("prometheus-replicas"), series, most)
    ? fromScenario("centraliseMetrics", "Prometheus is not sharded", "", 1)
    : nodes;
}

function columnOf(site: NodeSizingInput, column: SizeDimension): FormulaTag;
function columnOf<T extends readonly Operand[]>(
  site: NodeSizingInput,
  column: SizeDimension,
  rule: Formula,
  ...terms: T
): Result<T>;
function columnOf({row}: NodeSizingInput, column: SizeDimension, rule?: Formula, ...terms: Operand[]): unknown {
  const {name, unit} = columns[column];
  const label = `${row.component}: ${name} (calculated)`;
  return rule ? figure(label, unit, rule, ...terms) : figure(label, unit);
}

function clampNodeSize(site: NodeSizingInput, column: AmountKey, size: Operand): Operand {
  const kind = column === "vcpu" ? "vcpu" : "memory";
  const {rule} = site.context;
  return columnOf(site, column)`
    min(max({minimum}${rule(`node-${kind}-floor`)}, {required size}${size}), {maximum}${site.largest[column]})`;
}

export const roundedUp = formula("ceil({size})");

/** Dedicated etcd: as many members as in the guide, vCPU by etcd's hardware guide. */
export function etcdSizes(site: NodeSizingInput, members: Operand): Sizes {
  const {demand, context} = site;
  const memory = figure("Memory required per etcd member", "GiB")`
    max({minimum}${context.rule("etcd-memory-floor")},
    {usage}${demand.etcdMemoryGiB} / {target utilization}${context.limit("api-memory")}%)`;
  return {
    nodes: members,
    vcpu: etcdVcpu(site),
    memoryGiB: columnOf(site, "memoryGiB", roundedUp, memory),
    storageGB: etcdStorage(site)
  };
}

function etcdStorage(site: NodeSizingInput): Operand {
  const {rule} = site.context;
  const quota = site.demand.etcdQuotaGiB;
  return columnOf(site, "storageGB")`
    max({minimum}${rule("etcd-storage-floor")},
    ceil({disk-to-quota ratio}${rule("etcd-storage-quotas")} × {quota}${quota} GiB in GB))`;
}

const withHeadroom = formula("{usage} / {target utilization}%");

const gibForUse = variadicFormula(
  (share, gb, gib) => `${gib === undefined ? `${gb} GB in GiB` : `(${gb} GB in GiB + ${gib})`} / ${share}%`,
  ["target utilization", "memory", "colocated memory"]
);

/** What each node carries when one is lost, with what every node carries anyway. */
const perNode = formula("ceil({total} / ({nodes} − 1)[ + {per-node overhead}]), sized for N+1");

/** The same with etcd, whose cores are those of an example machine and need no rounding up. */
const perNodeWithEtcd = formula("round({total} / ({nodes} − 1) + {etcd vCPU}), sized for N+1");

/** Nodes of the largest size that carry everything with one lost, but not fewer than wanted. */
export const nodesAtCap: Formula = {
  names: ["minimum nodes", "total", "largest node size", "per-node overhead"],
  write: (nodes, shared, cap, fixed) =>
    `max(${nodes}, ceil(${shared} / ${fixed === undefined ? cap : `(${cap} − ${fixed})`}) + 1)`,
  apply: (nodes, shared, cap, fixed = 0) =>
    cap > fixed ? Math.max(nodes, Math.ceil(shared / (cap - fixed) - 1e-9) + 1) : nodes
};

export const oddNodesAtCap: Formula = {
  names: nodesAtCap.names,
  write: (...terms) => `next odd(${nodesAtCap.write(...terms)})`,
  apply: (...terms) => nextOdd(nodesAtCap.apply(...(terms as [number, number, number, number])))
};

/** API servers carry the load with one node lost. `members` are the nodes, where etcd decides how many there are. */
export function controlPlaneSizes(site: NodeSizingInput, members?: Value): Sizes {
  const {row, demand, context} = site;
  const {rule, limit} = context;
  const etcd = row.hostsEtcd ? [etcdVcpu(site)] : [];
  const memory = [demand.apiServerMemoryGB, ...(row.hostsEtcd ? [demand.etcdMemoryGiB] : [])];
  const cores = figure("CPU required for API servers", "cores", withHeadroom, demand.apiServerCores, limit("api-cpu"));
  const gib = figure("Memory required per API server", "GiB", gibForUse, limit("api-memory"), ...memory);
  const nodes = members ?? site.shared ?? rule("control-plane-nodes");
  const storage = row.hostsEtcd ? [etcdStorage(site)] : [];
  const [atCap, each] = row.hostsEtcd ? [oddNodesAtCap, perNodeWithEtcd] : [nodesAtCap, perNode];
  return {
    nodes: members ?? columnOf(site, "nodes", atCap, nodes, cores, site.largest.vcpu, ...etcd),
    vcpu: clampNodeSize(site, "vcpu", columnOf(site, "vcpu", each, cores, nodes, ...etcd)),
    memoryGiB: clampNodeSize(site, "memoryGiB", columnOf(site, "memoryGiB", roundedUp, gib)),
    storageGB: columnOf(site, "storageGB", largest, rule("node-storage-floor"), ...storage)
  };
}

function controllerRoom({demand, platformRoom, context: {limit}}: NodeSizingInput): Resources<Operand> {
  const [cores, gib] = [demand.controllerCores, demand.controllerMemoryGiB];
  const room = {
    vcpu: figure("CPU required for controllers", "cores", withHeadroom, cores, limit("controller-cpu")),
    memoryGiB: figure("Memory required for controllers", "GiB", withHeadroom, gib, limit("controller-memory"))
  };
  return platformRoom ? amountBy<Operand>("Controller and platform requirements", sum, room, platformRoom) : room;
}

/** Controllers on two nodes, of which one may be lost; more where the largest node is too small. */
export function controllerSizes(site: NodeSizingInput): Sizes {
  const {rule} = site.context;
  const room = controllerRoom(site);
  const nodes = site.shared ?? rule("controller-nodes");
  const carrying = mapResources((key) => columnOf(site, "nodes", nodesAtCap, nodes, room[key], site.largest[key]));
  return {
    nodes: columnOf(site, "nodes", largest, carrying.vcpu, carrying.memoryGiB),
    ...mapResources((key) => clampNodeSize(site, key, columnOf(site, key, perNode, room[key], nodes))),
    storageGB: rule("node-storage-floor")
  };
}

function metricsRoom({
  demand,
  context: {rule, limit, input}
}: {
  demand: Metrics;
  context: SizingContext;
}): Resources<Operand> {
  const [cores, most, free] = [demand.prometheusCores, rule("prometheus-memory-share"), input("headroomPercent")];
  const share = holdsForAllSamples((used, kept) => used + kept <= 100, most, free)
    ? most
    : figure("Target Prometheus memory utilization", "%")`100 − {headroom percentage}${free}`;
  const gb = figure("Prometheus and kube-state-metrics memory (all series)", "GB")`
    ${demand.prometheusMemoryGB} + ${demand.stateMetricsMemoryGB}`;
  return {
    vcpu: figure("CPU required per Prometheus replica", "cores", withHeadroom, cores, limit("controller-cpu")),
    memoryGiB: figure("Memory required per Prometheus replica", "GiB", gibForUse, share, gb)
  };
}

/** The disk of a node that a Prometheus may run on: its volume and the node's own system. */
export function metricsDisk(site: NodeSizingInput): Operand {
  const {demand, context, dedicated} = site;
  if (dedicated?.observability) return context.rule("node-storage-floor");
  return diskFor(site, prometheusVolume(demand.prometheusDiskGB, context));
}

function diskFor(site: NodeSizingInput, volumes: Operand): Operand {
  const {rule} = site.context;
  const both = columnOf(site, "storageGB", sum, volumes, rule("node-system-storage"));
  return columnOf(site, "storageGB", largest, rule("node-storage-floor"), both);
}

/** Each of the replicas takes several nodes where it is larger, with all that shares its node, than the largest node. */
function replicasFor(site: NodeSizingInput, need: Resources<Operand>): Operand {
  const nodes = mapResources(
    (key) => columnOf(site, "nodes")`
      {replicas}${site.context.rule("prometheus-replicas")}
      × max(1, ceil({replica size}${need[key]} / {largest node size}${site.largest[key]}))`
  );
  return columnOf(site, "nodes", largest, nodes.vcpu, nodes.memoryGiB);
}

/** Two replicas of Prometheus, a node each, and the controllers where they run here as well. */
export function metricsSizes(site: NodeSizingInput, withControllers: boolean): Sizes {
  const [metrics, room] = [metricsRoom(site), controllerRoom(site)];
  const nodes = site.shared ?? site.context.rule("controller-nodes");
  const size = (key: AmountKey) =>
    withControllers
      ? columnOf(site, key, perNode, room[key], nodes, metrics[key])
      : columnOf(site, key, roundedUp, metrics[key]);
  const onOne = withControllers ? amountBy("Prometheus and controller requirements", sum, metrics, room) : metrics; // the other is lost
  return {
    nodes: replicasFor(site, onOne),
    ...mapResources((key) => clampNodeSize(site, key, size(key))),
    storageGB: metricsDisk(site)
  };
}

export function prometheusSizes(site: NodeSizingInput): Sizes {
  const {demand, context} = site;
  const [metrics, {eachNode}] = [metricsRoom(site), resolvePlatform(context)];
  const [replicas, nodes] = [context.rule("prometheus-replicas"), prometheusNodes(demand, context)];
  const parts = prometheusShardCount(demand, true, context);
  const filled = prometheusNodes(demand, context, machinesFilled);
  const size = (key: AmountKey) => columnOf(site, key)`
    ceil({replicas}${replicas} × {replica size}${metrics[key]} / {nodes before rounding}${filled}
    + {per-node overhead}${eachNode[key]})`;
  // Like CPU and memory, the disk is sized for a full node, so that adding a node does not shrink the others.
  const kept = figure("Data per Prometheus shard on a full node", "GB")`
    {total data}${demand.prometheusDiskGB} / {shards}${parts} × {nodes}${nodes} / {nodes before rounding}${filled}`;
  const volumes = figure("Prometheus volume capacity per node", "GB")`
    {replicas}${replicas} × {shards}${parts} / {nodes}${nodes} × {volume size}${prometheusVolume(kept, context)}`;
  return {
    nodes,
    ...mapResources((key) => clampNodeSize(site, key, size(key))),
    storageGB: diskFor(site, volumes)
  };
}

/** Two workers for what has no nodes of its own: one carries the controllers, each a Prometheus. */
export function workerSizes(site: NodeSizingInput): Sizes {
  const {dedicated, context} = site;
  if (!dedicated?.observability) return metricsSizes(site, !dedicated?.controllers);
  return dedicated.controllers ? smallestNodes(context) : controllerSizes(site);
}

export function smallestNodes({rule}: SizingContext): Sizes<Value> {
  return {
    nodes: rule("controller-nodes"),
    vcpu: rule("node-vcpu-floor"),
    memoryGiB: rule("node-memory-floor"),
    storageGB: rule("node-storage-floor")
  };
}

/** What controllers and metrics ask for on these nodes; a platform that was measured has the metrics in what it uses. */
export function sharedRequests(
  {demand, context, dedicated}: NodeSizingInput,
  platform: Platform
): Resources<Operand>[] {
  const controllers = {vcpu: demand.controllerCores, memoryGiB: demand.controllerMemoryGiB};
  const hasMetrics = dedicated?.observability || platform.row.sizedBy === "use";
  return [
    ...(dedicated?.controllers ? [] : [controllers]),
    ...(hasMetrics ? [] : [monitoringRequests(platform, demand, context)])
  ];
}

const carried = "max({cores} / {usable cores per worker}, {memory} / {usable memory per worker})";
const usualWorkers = formula(`max({minimum workers}, ceil(${carried}) + 1)`);
const largerWorkers = formula(
  `max(ceil({minimum workers} / {size multiplier}), ceil(${carried} / {size multiplier}) + 1)`
);

/** The disk of a worker: of the usual size its own, and its part of the platform's volumes; a larger one has as much more. */
const diskWithVolumes = formula("{base disk} + ceil({platform volumes} / {workers})");
const largerDisk = formula("({base disk} + ceil({platform volumes} / {workers})) × {size multiplier}");

/** As many of the usual size as carry what is asked for and what runs on every node, and one to spare. */
export function platformWorkerSizes(site: NodeSizingInput, platform: Platform): Sizes {
  const {demand, context} = site;
  const {rule} = context;
  const usual = defaultWorkerSize(context);
  const room = allocatableOnWorker(platform, context);
  const requests = [platformRequests(platform, demand, context), ...sharedRequests(site, platform)];
  const all = mapResources((key) => columnOf(site, key, sum, ...requests.map((amount) => amount[key])));
  const times = workerSizeMultiplier(site, usual.memoryGiB, room.memoryGiB);
  const isUsual = holdsForAllSamples((factor) => factor === 1, times);
  const least =
    platform.row.workers === null ? rule("controller-nodes") : fromTable(PLATFORMS, platform.row, "workers");
  const larger = isUsual ? [] : [times];
  const [count, disk] = isUsual ? [usualWorkers, diskWithVolumes] : [largerWorkers, largerDisk];
  const loads = [all.vcpu, room.vcpu, all.memoryGiB, room.memoryGiB];
  return {
    nodes: columnOf(site, "nodes", count, least, ...larger, ...loads),
    ...mapResources((key) => (isUsual ? usual[key] : columnOf(site, key, product, times, usual[key]))),
    storageGB: columnOf(site, "storageGB", disk, metricsDisk(site), platform.storageGB, least, ...larger)
  };
}

/**
 * A machine for each member of etcd, and everything on them, as a small fleet on hosts that are there needs no more: all fits with one lost, and with
 * what is to be kept free. They grow with the fleet into control plane and workers; undefined beyond that.
 */
export function smallFleetSizes(site: NodeSizingInput, platform: Platform): Sizes | undefined {
  const {demand, context} = site;
  const {scenario, rule, input} = context;
  const {sizedBy, workers} = platform.row;
  const isAnywhere = scenario.priceBook === "onprem" && scenario.hosts === "existing";
  if (!isAnywhere || sizedBy !== "requests" || workers !== null || !platform.components.length) return undefined;
  const [from, to] = [rule("small-fleet-clusters"), rule("usual-fleet-clusters")];
  if (!branchOn((clusters, end) => clusters < end, demand.clusters, to)) return undefined;
  const requests = [platformRequests(platform, demand, context), ...sharedRequests(site, platform)];
  const [nodes, free] = [etcdMembersOf(context), input("headroomPercent")];
  const servers = {
    vcpu: columnOf(site, "vcpu", sum, ...["api-server", "control-plane", "etcd"].map((id) => rule(`${id}-request`))),
    memoryGiB: columnOf(
      site,
      "memoryGiB"
    )`{API server memory}${demand.apiServerMemoryGB} GB in GiB + {etcd memory}${demand.etcdMemoryGiB}`
  };
  const floor = smallestNodes(context);
  const later = figure("Workers required once the fleet grows", "nodes")`
    min({standard count}${rule("control-plane-nodes")},
    {calculated count}${estimateOf(platformWorkerSizes(site, platform).nodes).likely})`;
  const usual = eachAmount(
    "Standard worker capacity per node",
    (of, key) => of`
      floor({workers}${later} × {worker size}${defaultWorkerSize(context)[key]} / {nodes}${nodes})`
  );
  const sizes = mapResources((key) => {
    const all = columnOf(site, key, sum, ...requests.map((amount) => amount[key]));
    const needed = columnOf(site, key)`
      ceil(max({total requests}${all} / ({nodes}${nodes} × (1 − {headroom}${free}%)), {total requests} / ({nodes} − 1))
      + {per-node overhead}${platform.eachNode[key]} + {control plane usage}${servers[key]})`;
    return columnOf(site, key)`
      max({required size}${needed}, {smallest node size}${floor[key]} + ceil({worker capacity per node}${usual[key]}
      × max(0, {clusters}${demand.clusters} − {small fleet threshold}${from})
      / ({standard fleet threshold}${to} − {small fleet threshold})))`;
  });
  const isMore = (key: AmountKey) =>
    branchOn((size, least, worker) => size > least + worker, estimateOf(sizes[key]).likely, floor[key], usual[key]);
  if (isMore("vcpu") || isMore("memoryGiB")) return undefined;
  return {
    nodes,
    ...sizes,
    storageGB: columnOf(site, "storageGB", diskWithVolumes, metricsDisk(site), platform.storageGB, nodes)
  };
}

/**
 * How many times the usual size a worker needs for the memory of the largest manager: a power of two, as machines are
 * sold. It is the same at every level, so that a higher one asks for more nodes and never for fewer. A Prometheus gets
 * larger nodes of its own, or is split.
 */
function workerSizeMultiplier(
  {demand, context, largest: most, dedicated}: NodeSizingInput,
  usual: Value,
  room: Value
): Value {
  if (dedicated?.controllers) return fromScenario("controllerNodes", "Worker size multiplier", "", 1);
  const managers = [
    ...managersMemory(withMachineObjects(demand), context),
    ...demand.operators.map(({memoryGiB}) => memoryGiB)
  ];
  const pod = figure("Largest pod memory", "GiB", largest, ...managers.map(({likely}) => likely));
  return figure("Worker size multiplier", "")`
    2^max(0, min(floor(log2({largest node size}${most.memoryGiB} / {standard worker size}${usual})),
    ceil(log2({largest pod memory}${pod} / {usable worker memory}${room}))))`;
}

type EtcdClass = Catalog["etcdClasses"][number];

const FILE = "upstream/etcd-hardware-classes.csv";

export function etcdClassFor(databaseMB: number, requestsPerSecond: number, {etcdClasses}: Catalog): EtcdClass {
  const holds = ({dataMBTo, requestsPerSecondBelow}: EtcdClass) =>
    (dataMBTo === null || databaseMB <= dataMBTo) &&
    (requestsPerSecondBelow === null || requestsPerSecond < requestsPerSecondBelow);
  const found = etcdClasses.find(holds) ?? etcdClasses.at(-1);
  if (!found) throw new Error(`${FILE}: no rows`);
  return found;
}

export function vcpuOfClass(id: string): Formula {
  return {
    prose: "looked-up",
    names: ["vCPU", "peak"],
    write: (vcpu, requests) =>
      `${vcpu} from etcd's ${id} hardware class, selected for a load of ${requests} requests/s`,
    apply: (vcpu) => vcpu
  };
}

/** The vCPU of an etcd member by its requests; what it stores takes memory and disk, not CPU. */
function etcdVcpu({demand, context: {catalog}}: NodeSizingInput): Estimate<Value> {
  return eachLevel((level) => {
    const requests = demand.peakWritesPerSecond[level];
    const row = branchOn((perSecond) => etcdClassFor(0, perSecond, catalog), requests);
    return figure("vCPU per etcd member", "vCPU", vcpuOfClass(row.id), fromTable(FILE, row, "vcpu"), requests);
  });
}

/** Whole GB, of which what is kept fills a share. The configuration claims it, and the disk has room for it. */
export function prometheusVolume<Kept extends Operand>(
  keptGB: Kept,
  {rule}: Pick<SizingContext, "rule">
): Result<[Kept]>;
export function prometheusVolume(keptGB: Operand, {rule}: Pick<SizingContext, "rule">): Operand {
  const needed = figure(
    "Disk required per Prometheus instance",
    "GB",
    withHeadroom,
    keptGB,
    rule("prometheus-disk-share")
  );
  return figure("Prometheus volume size", "GB", roundedUp, needed);
}

/** What the metrics of a management cluster take: the demand's, or what the platform's own Prometheus asks for. */
export function monitoringRequests({prometheus}: Platform, demand: DemandValues, {rule}: SizingContext) {
  const replicas = rule("prometheus-replicas");
  const found = {
    vcpu: figure("CPU of all Prometheus replicas", "cores", product, replicas, demand.prometheusCores),
    memoryGiB: figure("Memory of all Prometheus replicas and kube-state-metrics", "GiB")`
      ({replicas}${replicas} × {memory per replica}${demand.prometheusMemoryGB}
      + {kube-state-metrics memory}${demand.stateMetricsMemoryGB}) GB in GiB`
  };
  return prometheus ? amountBy<Operand>("Monitoring requests", largest, ownRequest(prometheus), found) : found;
}
