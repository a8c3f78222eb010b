// Assembles the node groups of one management cluster into BOM lines, combining calculated sizes with those from the
// guide, the platform vendor and benchmarks.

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

const isAtMost = (lower: number, upper: number) => lower <= upper;

type NodeGroupIdentity = Pick<BillLineSpec, "role" | "component" | "hostsEtcd">;

/**
 * Returns the BOM lines of a management cluster under calculated sizing. Without dedicated nodes, etcd runs on the
 * control plane, as in kubeadm, and other tiers run on the workers. No line is smaller than the platform vendor's
 * published size or the platform's measured usage.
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
  const buildLine = (row: NodeGroupIdentity, sizes: (group: NodeSizingInput) => Sizes) =>
    buildCalculatedLine({...row, storageClass: "SSD"}, sizes({row, demand, context, largest, dedicated}));

  const runsOnControlPlane = isPlatformOnControlPlane(platform, context);
  const hostsEtcd = !dedicated.etcd;
  const withEtcd = hostsEtcd ? ["Control plane", "etcd"] : ["Control plane"];
  const component = runsOnControlPlane ? formatList([...withEtcd, label]) : withEtcd.join(" with ");
  const controlPlane = {role: "control-plane", component, hostsEtcd} as const;

  const hasDedicatedNodes = dedicated.etcd || dedicated.observability || dedicated.controllers;
  const allInOne = {...controlPlane, component: `Control plane, etcd and ${label}`};
  const allInOneSize =
    !hasDedicatedNodes && smallFleetSizes({row: allInOne, demand, context, largest, dedicated}, platform);
  if (allInOneSize)
    return [{...buildLine(allInOne, () => allInOneSize), unsharedVcpu: context.rule("node-vcpu-floor")}];

  const sizeControlPlane = (group: NodeSizingInput) => controlPlaneSizes(group, hostsEtcd ? members : undefined);
  const rows = [
    runsOnControlPlane
      ? {
          ...buildLine(controlPlane, (group) => sizeControlPlaneWithPlatform(sizeControlPlane(group), group, platform)),
          source
        }
      : buildLine(controlPlane, sizeControlPlane)
  ];

  if (dedicated.etcd)
    rows.push(buildLine({role: "etcd", component: "etcd", hostsEtcd: true}, (group) => etcdSizes(group, members)));
  if (dedicated.observability)
    rows.push(buildLine({role: "observability", component: "Prometheus", hostsEtcd: false}, prometheusSizes));
  if (dedicated.controllers)
    rows.push(buildLine({role: "controllers", component: "Controllers", hostsEtcd: false}, controllerSizes));
  if (runsOnControlPlane) return rows;

  const workers = {role: "platform", component: "Platform workers", hostsEtcd: false} as const;
  if (isSizedByMaker(platform, "platform", context)) {
    const row = {...workers, component: `${label} workers`};
    rows.push({...buildLine(row, (group) => sizeVendorWorkers(workerSizes(group), group, platform)), source});
  } else if (platform.components.length) rows.push(buildLine(workers, (group) => platformWorkerSizes(group, platform)));
  else if (!(dedicated.observability && dedicated.controllers)) rows.push(buildLine(workers, workerSizes));
  return rows;
}

/**
 * Enlarges the guide's BOM lines where demand requires more, spreading the load over the guide's minimum node count.
 * A node group that hosts another tier carries both loads. The control plane hosts etcd up to the Medium tier. The
 * controllers run on the observability nodes in Small, and on the platform nodes in XL.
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
  const runsOnControlPlane = isPlatformOnControlPlane(platform, context);
  const hasVendorWorkers = isSizedByMaker(platform, "platform", context);
  const platformReservation = hasVendorWorkers ? undefined : roomForPlatform(demand, context);
  const runsControllers = ({role}: BillLineSpec) =>
    role === "controllers" || (!dedicated && role !== "control-plane" && role !== "etcd");

  const sizeByDemand = (row: BillLineSpec) => {
    const group = {row, demand, context, platformRoom: platformReservation, largest, shared: row.nodes.low};
    const calculated = sizeGroupByRole(group, row.nodes, !dedicated);
    if (runsOnControlPlane && row.role === "control-plane") return applyVendorSizing(calculated, group, platform, null);
    return hasVendorWorkers && runsControllers(row) ? sizeVendorWorkers(calculated, group, platform) : calculated;
  };
  return rows.map((row) => largerRow(row, buildCalculatedLine(row, sizeByDemand(row))));
}

function sizeGroupByRole(group: NodeSizingInput, guideNodes: Operand, observabilityRunsControllers: boolean): Sizes {
  const {role} = group.row;
  if (role === "etcd") return etcdSizes(group, guideNodes);
  if (role === "control-plane") return controlPlaneSizes(group);
  if (role === "controllers") return controllerSizes(group);
  return metricsSizes(group, role === "platform" || observabilityRunsControllers);
}

function buildCalculatedLine(
  row: NodeSizingInput["row"] & Pick<BillLineSpec, "storageClass">,
  sizes: Sizes
): BillLineSpec {
  const ranges = eachColumn((column): Range<Value> => {
    const {low, plan, high} = rangeOf(sizes[column]);
    // A higher estimate can yield more but smaller nodes. Keep each bound at least as large as the previous one.
    const atLeast = (before: Value, value: Value) =>
      holdsForAllSamples(isAtMost, before, value)
        ? value
        : figure(`${row.component}: ${columns[column].name}`, columns[column].unit, largest, before, value);
    // Storage is divided among the nodes, so the low estimate can have fewer, larger disks. Do not plan for those.
    const isDivided = column === "storageGB" && !holdsForAllSamples(isAtMost, low, plan);
    const likely = isDivided ? plan : atLeast(low, plan);
    return {low: isDivided ? plan : low, plan: likely, high: atLeast(likely, high)};
  });
  return withTotals({...row, basis: "demand", source: "headroom"}, ranges, ranges.nodes);
}

/** Returns a BOM line with the larger of two lines' values in every dimension, keeping low ≤ plan ≤ high. */
export function largerRow(guide: BillLineSpec, demand: BillLineSpec): BillLineSpec {
  const isEnough = (column: SizeDimension, bound: keyof Range) =>
    holdsForAllSamples(isAtMost, demand[column][bound], guide[column][bound]);
  if (columnIds.every((column) => bounds.every((bound) => isEnough(column, bound)))) return guide;
  const byDemand = columnIds.some(
    (column) => representativeNumber(demand[column].plan) > representativeNumber(guide[column].plan)
  );

  const ranges = eachColumn((column): Range<Value> => {
    const label = `${guide.component}: ${columns[column].name}`;
    const takeMax = (bound: keyof Range, ...before: Value[]) =>
      figure(label, columns[column].unit, largest, guide[column][bound], demand[column][bound], ...before);
    const low = takeMax("low");
    const plan = takeMax("plan", low);
    return {low, plan, high: takeMax("high", plan)};
  });

  const {basis, source} = byDemand ? demand : guide;
  return {...withTotals(guide, ranges, ranges.nodes), basis, source};
}

/** Returns the management cluster node count that demand estimates assume for lease renewals and node metrics. */
export function managementNodeCount(context: SizingContext): Value {
  const {rule} = context;
  return sumValues("Management nodes", "nodes", [etcdMembersOf(context), rule("controller-nodes")]);
}

/** Returns the largest available node: the price book's largest instance, or the largest on-premises VM. */
export function largestNode({scenario, catalog, rule}: SizingContext): Resources {
  const {priceBook} = scenario;
  if (priceBook === "onprem") return {vcpu: rule("largest-vcpu-onprem"), memoryGiB: rule("largest-memory-onprem")};
  const largest = catalog.largestInstances[priceBook];
  return mapResources((column) => fromTable(priceFile(priceBook, "shapes"), largest, column));
}

/**
 * Returns the targets with the IOPS target raised to etcd's estimated write load, if that exceeds the published value.
 */
export function targetsByDemand(
  targets: readonly TargetValues[],
  demand: DemandValues,
  {rule}: SizingContext
): TargetValues[] {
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

const VENDOR_SIZES_FILE = "platform/sizes.csv";
const PLATFORM_USAGE_FILE = "platform/use.csv";

/** Returns whether the platform vendor publishes node sizes for a role. */
export function isSizedByMaker({row}: Platform, role: Role, {catalog}: SizingContext): boolean {
  return row.sizedBy === "sizes" && catalog.makerSizes.some((size) => size.platform === row.id && size.role === role);
}

/**
 * Returns the vendor's published node size for a fleet size, extrapolated linearly beyond the largest published size.
 */
export function vendorSizes(id: PlatformId, {clusters, machines}: PartLoad, context: SizingContext): Sizes<Value> {
  const {catalog} = context;
  const row = branchOn((count, nodes) => findVendorSizeRow(id, count, nodes, catalog.makerSizes), clusters, machines);
  const cell = (column: "nodes" | "vcpu" | "memoryGiB" | "storageGB" | "clustersTo" | "machinesTo") =>
    fromTable(VENDOR_SIZES_FILE, row, column);
  const clustersTo = cell("clustersTo");
  const machinesTo = cell("machinesTo");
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

/** Estimates a platform's total CPU and memory usage as a fixed percentage of the nodes that its vendor recommends. */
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

function findVendorSizeRow(id: PlatformId, clusters: number, machines: number, sizes: readonly MakerSize[]): MakerSize {
  const platformSizes = sizes.filter(({platform}) => platform === id);
  const found =
    platformSizes.find((row) => clusters <= row.clustersTo && machines <= row.machinesTo) ?? platformSizes.at(-1);
  if (!found) throw new Error(`${VENDOR_SIZES_FILE}: no row for ${id}`);
  return found;
}

/** Interpolates a platform's total CPU and memory usage between benchmarks, extrapolating beyond the last two. */
export function measuredUse(
  id: PlatformId,
  {clusters}: Pick<PartLoad, "clusters">,
  {catalog}: SizingContext
): Resources {
  const points = catalog.platformUse.filter(({platform}) => platform === id);
  const endFor = (count: number) => points.findIndex((point, index) => index > 0 && count <= point.clusters);
  const end = branchOn(endFor, clusters);
  const [from, to] = points.slice(end < 0 ? -2 : end - 1);
  if (!from || !to) throw new Error(`${PLATFORM_USAGE_FILE}: at least two rows are required`);

  return eachAmount("Platform usage", (tag, key) => {
    const use = (row: PlatformUse) => fromTable(PLATFORM_USAGE_FILE, row, key === "vcpu" ? "cores" : "memoryGiB");
    return tag`{lower benchmark usage}${use(from)}
      + ({clusters}${clusters} − {lower benchmark clusters}${fromTable(PLATFORM_USAGE_FILE, from, "clusters")})
      / ({upper benchmark clusters}${fromTable(PLATFORM_USAGE_FILE, to, "clusters")} − {lower benchmark clusters})
      × ({upper benchmark usage}${use(to)} − {lower benchmark usage})`;
  });
}

/** Returns whether the platform runs on the control plane nodes, so that the cluster has no workers. */
function isPlatformOnControlPlane(platform: Platform, context: SizingContext): boolean {
  return platform.row.sizedBy === "use" || isSizedByMaker(platform, "control-plane", context);
}

/**
 * Enlarges a node group to the vendor's published size, or to the platform's measured usage with one node down.
 * `others` holds the requests that the vendor's or the measured figures do not include.
 */
function applyVendorSizing(
  calculated: Sizes,
  group: NodeSizingInput,
  {row}: Platform,
  otherRequests: Resources<Operand> | null
): Sizes {
  const {demand, context, largest: maxSize} = group;
  const {component} = group.row;
  const headroomPercent = context.input("headroomPercent");
  const size = (key: AmountKey, suffix: string) =>
    figure(`${component}: ${amountWords[key]}${suffix}`, amountUnits[key]);
  const enlarge = (key: AmountKey, required: Operand) => size(key, ", capped at the largest node size")`
    min(${size(key, " including the platform")`max(${calculated[key]}, ${required})`}, ${maxSize[key]})`;

  if (row.sizedBy === "use") {
    const use = measuredUse(row.id, demand, context);
    const sizeForUsage = (key: AmountKey) => {
      const requests = otherRequests ? size(key, " used by all pods")`${use[key]} + ${otherRequests[key]}` : use[key];
      return size(key, " required per node")`
        ceil({total usage}${requests} / (({nodes}${calculated.nodes} − 1) × (1 − {headroom}${headroomPercent}%)))`;
    };
    return {...calculated, ...mapResources((key) => enlarge(key, sizeForUsage(key)))};
  }

  const vendor = vendorSizes(row.id, demand, context);
  const used = otherRequests && makersUse(row.id, demand, context);
  // Enlarge the nodes if the other requests do not fit in the capacity that the platform leaves free.
  const withOthers = (key: AmountKey) =>
    used
      ? size(key, " based on vendor sizing")`
        max({vendor size}${vendor[key]}, ceil(({platform usage}${used[key]} + {other pod requests}${otherRequests[key]})
        / ({nodes}${vendor.nodes} × (1 − {headroom}${headroomPercent}%))))`
      : vendor[key];

  return {
    ...mapResources((key) => enlarge(key, withOthers(key))),
    nodes: figure(`${component}: nodes`, "nodes")`max(${calculated.nodes}, ${vendor.nodes})`,
    storageGB: figure(`${component}: disk`, "GB")`max(${calculated.storageGB}, ${vendor.storageGB})`
  };
}

function sizeControlPlaneWithPlatform(calculated: Sizes, group: NodeSizingInput, platform: Platform): Sizes {
  const {demand, context} = group;
  const {component} = group.row;
  const requests = [platformRequests(platform, demand, context), ...sharedRequests(group, platform)];
  const sizes = applyVendorSizing(
    calculated,
    group,
    platform,
    amountBy<Operand>("Non-platform pod requests", sum, ...requests)
  );
  const disk = figure(`${component}: disk including metrics`, "GB");
  return {...sizes, storageGB: disk`max(${sizes.storageGB}, ${metricsDisk(group)})`};
}

function sizeVendorWorkers(calculated: Sizes, group: NodeSizingInput, platform: Platform): Sizes {
  const hasComponents = platform.components.length > 0;
  return applyVendorSizing(
    calculated,
    group,
    platform,
    hasComponents ? platformRequests(platform, group.demand, group.context) : null
  );
}
