import type {MakerSize, PlatformUse} from "../../catalog/platform-schemas.js";
import {priceFile} from "../../catalog/price-books.js";
import type {PlatformId, Role} from "../../catalog/vocabulary.js";
import {largest, sum, sumValues} from "../../engine/common-formulas.js";
import {bounds, type Range} from "../../engine/estimates.js";
import {formula} from "../../engine/formula.js";
import {
  branchOn,
  figure,
  fromTable,
  holdsForAllSamples,
  type Operand,
  rangeOf,
  representativeNumber,
  type Value
} from "../../engine/value.js";
import {type BillLineSpec, withTotals} from "../../model/bill.js";
import {formatList} from "../../text/format.js";
import type {PartLoad, SizingContext} from "../base/context.js";
import {columnIds, columns, eachColumn, type SizeDimension} from "../base/guide.js";
import {
  type AmountKey,
  amountBy,
  amountUnits,
  amountWords,
  eachAmount,
  mapResources,
  type Resources
} from "../base/resources.js";
import type {DemandValues} from "../demand/demand.js";
import {type Platform, platformRequests, resolvePlatform, roomForPlatform} from "../demand/platform.js";
import type {TargetValues} from "../demand/targets.js";
import {
  controllerSizes,
  controlPlaneSizes,
  type Dedicated,
  etcdMembersOf,
  etcdSizes,
  metricsDisk,
  metricsSizes,
  type NodeSizingInput,
  platformWorkerSizes,
  prometheusSizes,
  type Sizes,
  selectDedicatedTiers,
  sharedRequests,
  smallFleetSizes,
  workerSizes
} from "./node-sizes.js";

const isAtMost = (less: number, more: number) => less <= more;

type Asked = Pick<BillLineSpec, "role" | "component" | "hostsEtcd">;

/**
 * What a management cluster needs by demand alone. What has no nodes of its own stands on the control plane, as kubeadm's
 * etcd does, or on the workers. No row is below what the maker of the platform says of its nodes, or what was measured.
 */
export function sizeNodeGroupsByDemand(
  demand: DemandValues,
  context: SizingContext,
  dedicated: Dedicated = selectDedicatedTiers(demand, context)
): BillLineSpec[] {
  const largest = largestNode(context);
  const members = etcdMembersOf(context);
  const platform = resolvePlatform(context);
  const {label, source} = platform.row;
  const rowOf = (row: Asked, sizes: (site: NodeSizingInput) => Sizes) =>
    sizedByDemand({...row, storageClass: "SSD"}, sizes({row, demand, context, largest, dedicated}));
  const onServers = isOnServers(platform, context);
  const hostsEtcd = !dedicated.etcd;
  const withEtcd = hostsEtcd ? ["Control plane", "etcd"] : ["Control plane"];
  const component = onServers ? formatList([...withEtcd, label]) : withEtcd.join(" with ");
  const controlPlane = {role: "control-plane", component, hostsEtcd} as const;
  const hasOwnNodes = dedicated.etcd || dedicated.observability || dedicated.controllers;
  const everything = {...controlPlane, component: `Control plane, etcd and ${label}`};
  const few = !hasOwnNodes && smallFleetSizes({row: everything, demand, context, largest, dedicated}, platform);
  if (few) return [{...rowOf(everything, () => few), unsharedVcpu: context.rule("node-vcpu-floor")}];
  const servers = (site: NodeSizingInput) => controlPlaneSizes(site, hostsEtcd ? members : undefined);
  const rows = [
    onServers
      ? {...rowOf(controlPlane, (site) => serversForAll(servers(site), site, platform)), source}
      : rowOf(controlPlane, servers)
  ];
  if (dedicated.etcd)
    rows.push(rowOf({role: "etcd", component: "etcd", hostsEtcd: true}, (site) => etcdSizes(site, members)));
  if (dedicated.observability)
    rows.push(rowOf({role: "observability", component: "Prometheus", hostsEtcd: false}, prometheusSizes));
  if (dedicated.controllers)
    rows.push(rowOf({role: "controllers", component: "Controllers", hostsEtcd: false}, controllerSizes));
  if (onServers) return rows;
  const workers = {role: "platform", component: "Platform workers", hostsEtcd: false} as const;
  if (isSizedByMaker(platform, "platform", context)) {
    const row = {...workers, component: `${label} workers`};
    rows.push({...rowOf(row, (site) => makersWorkers(workerSizes(site), site, platform)), source});
  } else if (platform.components.length) rows.push(rowOf(workers, (site) => platformWorkerSizes(site, platform)));
  else if (!(dedicated.observability && dedicated.controllers)) rows.push(rowOf(workers, workerSizes));
  return rows;
}

/**
 * The guide's rows, larger where demand asks more of them, the load spread over the nodes that the guide has at least. A role that
 * also hosts another's work carries both: the control plane etcd up to medium, the observability nodes the controllers
 * in small, the platform nodes in XL.
 */
export function raiseGuideRowsToDemand(
  rows: readonly BillLineSpec[],
  demand: DemandValues,
  context: SizingContext
): BillLineSpec[] {
  const {rule} = context;
  const largest = {vcpu: rule("node-vcpu-cap"), memoryGiB: rule("node-memory-cap")};
  const dedicated = rows.some(({role}) => role === "controllers");
  const platform = resolvePlatform(context);
  const hasServers = isOnServers(platform, context);
  const hasWorkers = isSizedByMaker(platform, "platform", context);
  const platformRoom = hasWorkers ? undefined : roomForPlatform(demand, context);
  const runsControllers = ({role}: BillLineSpec) =>
    role === "controllers" || (!dedicated && role !== "control-plane" && role !== "etcd");
  const asked = (row: BillLineSpec) => {
    const site = {row, demand, context, platformRoom, largest, shared: row.nodes.low};
    const own = sizesAt(site, row.nodes, !dedicated);
    if (hasServers && row.role === "control-plane") return applyVendorSizing(own, site, platform, null);
    return hasWorkers && runsControllers(row) ? makersWorkers(own, site, platform) : own;
  };
  return rows.map((row) => largerRow(row, sizedByDemand(row, asked(row))));
}

function sizesAt(site: NodeSizingInput, guideNodes: Operand, observabilityRunsControllers: boolean): Sizes {
  const {role} = site.row;
  if (role === "etcd") return etcdSizes(site, guideNodes);
  if (role === "control-plane") return controlPlaneSizes(site);
  if (role === "controllers") return controllerSizes(site);
  return metricsSizes(site, role === "platform" || observabilityRunsControllers);
}

function sizedByDemand(row: NodeSizingInput["row"] & Pick<BillLineSpec, "storageClass">, sizes: Sizes): BillLineSpec {
  const ranges = eachColumn((column): Range<Value> => {
    const {low, plan, high} = rangeOf(sizes[column]);
    // more of it may mean more nodes, which are then smaller: they are planned no smaller
    const atLeast = (before: Value, value: Value) =>
      holdsForAllSamples(isAtMost, before, value)
        ? value
        : figure(`${row.component}: ${columns[column].name}`, columns[column].unit, largest, before, value);
    // disks are divided over the nodes: fewer of them at the low end have larger ones, which say nothing of the plan's
    const isDivided = column === "storageGB" && !holdsForAllSamples(isAtMost, low, plan);
    const likely = isDivided ? plan : atLeast(low, plan);
    return {low: isDivided ? plan : low, plan: likely, high: atLeast(likely, high)};
  });
  return withTotals({...row, basis: "demand", source: "headroom"}, ranges, ranges.nodes);
}

/** The larger of both, figure by figure and bound by bound; a bound is never below the one before. */
export function largerRow(guide: BillLineSpec, demand: BillLineSpec): BillLineSpec {
  const isEnough = (column: SizeDimension, bound: keyof Range) =>
    holdsForAllSamples(isAtMost, demand[column][bound], guide[column][bound]);
  if (columnIds.every((column) => bounds.every((bound) => isEnough(column, bound)))) return guide;
  const byDemand = columnIds.some(
    (column) => representativeNumber(demand[column].plan) > representativeNumber(guide[column].plan)
  );
  const ranges = eachColumn((column): Range<Value> => {
    const label = `${guide.component}: ${columns[column].name}`;
    const most = (bound: keyof Range, ...before: Value[]) =>
      figure(label, columns[column].unit, largest, guide[column][bound], demand[column][bound], ...before);
    const low = most("low");
    const plan = most("plan", low);
    return {low, plan, high: most("high", plan)};
  });
  const {basis, source} = byDemand ? demand : guide;
  return {...withTotals(guide, ranges, ranges.nodes), basis, source};
}

/** Nodes of a management cluster that renew leases and have series of their own, as demand asks for them. */
export function managementNodeCount(context: SizingContext): Value {
  const {rule} = context;
  return sumValues("Management nodes", "nodes", [etcdMembersOf(context), rule("controller-nodes")]);
}

/** The largest machine that money buys: of the price book's families, or on the largest host of one's own. */
export function largestNode({scenario, catalog, rule}: SizingContext): Resources {
  const {priceBook} = scenario;
  if (priceBook === "onprem") return {vcpu: rule("largest-vcpu-onprem"), memoryGiB: rule("largest-memory-onprem")};
  const largest = catalog.largestInstances[priceBook];
  return mapResources((column) => fromTable(priceFile(priceBook, "shapes"), largest, column));
}

/** The targets with the IOPS that follow from etcd's writes, where those are more than what is published. */
export function targetsByDemand(targets: readonly TargetValues[], demand: DemandValues, {rule}: SizingContext) {
  return targets.map((target) => {
    if (target.metric !== "iops" || typeof target.value === "string") return target;
    const value = figure("etcd disk IOPS", "IOPS")`
      max({highest published requirement}${target.value},
      ceil({disk writes per etcd write}${rule("etcd-ios-per-write")}
      × {peak writes/s}${demand.peakWritesPerSecond.likely}))`;
    const reason =
      "The higher of two values: the largest officially published requirement for this fleet size, and etcd's estimated write load during a fleet upgrade";
    return {...target, value, reason};
  });
}

const SIZES = "platform/sizes.csv";
const USE = "platform/use.csv";

export function isSizedByMaker({row}: Platform, role: Role, {catalog}: SizingContext): boolean {
  return row.sizedBy === "sizes" && catalog.makerSizes.some((size) => size.platform === row.id && size.role === role);
}

/** The size that a maker publishes for so many clusters and machines; beyond the largest, as much more in proportion. */
export function vendorSizes(id: PlatformId, {clusters, machines}: PartLoad, context: SizingContext): Sizes<Value> {
  const {catalog} = context;
  const row = branchOn((count, nodes) => sizeFor(id, count, nodes, catalog.makerSizes), clusters, machines);
  const cell = (column: "nodes" | "vcpu" | "memoryGiB" | "storageGB" | "clustersTo" | "machinesTo") =>
    fromTable(SIZES, row, column);
  const [clustersTo, machinesTo] = [cell("clustersTo"), cell("machinesTo")];
  const isWithin =
    holdsForAllSamples(isAtMost, clusters, clustersTo) && holdsForAllSamples(isAtMost, machines, machinesTo);
  const size = (column: AmountKey) =>
    isWithin
      ? cell(column)
      : figure(`${row.label}: extrapolated ${amountWords[column]}`, amountUnits[column])`
        ceil({vendor size}${cell(column)} × max(1, {clusters}${clusters} / {rated clusters}${clustersTo},
        {machines}${machines} / {rated machines}${machinesTo}))`;
  return {nodes: cell("nodes"), vcpu: size("vcpu"), memoryGiB: size("memoryGiB"), storageGB: cell("storageGB")};
}

export function makersUse(id: PlatformId, load: PartLoad, context: SizingContext): Resources {
  const size = vendorSizes(id, load, context);
  const used = formula("{utilization}% × {nodes} × {node size}");
  return amountBy<Value>(
    "Platform usage at the vendor's sizing",
    used,
    context.rule("maker-size-used"),
    size.nodes,
    size
  );
}

function sizeFor(id: PlatformId, clusters: number, machines: number, sizes: readonly MakerSize[]): MakerSize {
  const own = sizes.filter(({platform}) => platform === id);
  const found = own.find((row) => clusters <= row.clustersTo && machines <= row.machinesTo) ?? own.at(-1);
  if (!found) throw new Error(`${SIZES}: no row for ${id}`);
  return found;
}

/** What all nodes use of a platform that was measured, between two measured points and along the last two beyond them. */
export function measuredUse(
  id: PlatformId,
  {clusters}: Pick<PartLoad, "clusters">,
  {catalog}: SizingContext
): Resources {
  const points = catalog.platformUse.filter(({platform}) => platform === id);
  const endFor = (count: number) => points.findIndex((point, index) => index > 0 && count <= point.clusters);
  const end = branchOn(endFor, clusters);
  const [from, to] = points.slice(end < 0 ? -2 : end - 1);
  if (!from || !to) throw new Error(`${USE}: at least two rows are required`);
  return eachAmount("Platform usage", (of, key) => {
    const use = (row: PlatformUse) => fromTable(USE, row, key === "vcpu" ? "cores" : "memoryGiB");
    return of`{lower benchmark usage}${use(from)}
      + ({clusters}${clusters} − {lower benchmark clusters}${fromTable(USE, from, "clusters")})
      / ({upper benchmark clusters}${fromTable(USE, to, "clusters")} − {lower benchmark clusters})
      × ({upper benchmark usage}${use(to)} − {lower benchmark usage})`;
  });
}

/** Whether a platform has nodes of its own kind that carry everything, the control plane with it. */
function isOnServers(platform: Platform, context: SizingContext): boolean {
  return platform.row.sizedBy === "use" || isSizedByMaker(platform, "control-plane", context);
}

/**
 * Nodes as a maker sizes them, or for what was measured, with one node lost; never below what demand asks for.
 * `others` are requests that the maker's figures do not contain.
 */
function applyVendorSizing(
  own: Sizes,
  site: NodeSizingInput,
  {row}: Platform,
  others: Resources<Operand> | null
): Sizes {
  const {demand, context, largest: most} = site;
  const {component} = site.row;
  const free = context.input("headroomPercent");
  const size = (key: AmountKey, what: string) => figure(`${component}: ${amountWords[key]}${what}`, amountUnits[key]);
  const raised = (key: AmountKey, asked: Operand) => size(key, ", capped at the largest node size")`
    min(${size(key, " including the platform")`max(${own[key]}, ${asked})`}, ${most[key]})`;
  if (row.sizedBy === "use") {
    const use = measuredUse(row.id, demand, context);
    const forUse = (key: AmountKey) => {
      const all = others ? size(key, " used by all pods")`${use[key]} + ${others[key]}` : use[key];
      return size(key, " required per node")`
        ceil({total usage}${all} / (({nodes}${own.nodes} − 1) × (1 − {headroom}${free}%)))`;
    };
    return {...own, ...mapResources((key) => raised(key, forUse(key)))};
  }
  const maker = vendorSizes(row.id, demand, context);
  const used = others && makersUse(row.id, demand, context);
  // larger where the other requests do not fit into what the platform leaves
  const withOthers = (key: AmountKey) =>
    used
      ? size(key, " based on vendor sizing")`
        max({vendor size}${maker[key]}, ceil(({platform usage}${used[key]} + {other pod requests}${others[key]})
        / ({nodes}${maker.nodes} × (1 − {headroom}${free}%))))`
      : maker[key];
  return {
    ...mapResources((key) => raised(key, withOthers(key))),
    nodes: figure(`${component}: nodes`, "nodes")`max(${own.nodes}, ${maker.nodes})`,
    storageGB: figure(`${component}: disk`, "GB")`max(${own.storageGB}, ${maker.storageGB})`
  };
}

function serversForAll(own: Sizes, site: NodeSizingInput, platform: Platform): Sizes {
  const {demand, context} = site;
  const {component} = site.row;
  const all = [platformRequests(platform, demand, context), ...sharedRequests(site, platform)];
  const sizes = applyVendorSizing(own, site, platform, amountBy<Operand>("Non-platform pod requests", sum, ...all));
  const disk = figure(`${component}: disk including metrics`, "GB");
  return {...sizes, storageGB: disk`max(${sizes.storageGB}, ${metricsDisk(site)})`};
}

function makersWorkers(own: Sizes, site: NodeSizingInput, platform: Platform): Sizes {
  const hasMore = platform.components.length > 0;
  return applyVendorSizing(own, site, platform, hasMore ? platformRequests(platform, site.demand, site.context) : null);
}
